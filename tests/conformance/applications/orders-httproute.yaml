apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: orders, namespace: shop}
spec:
  parentRefs: [{name: public, namespace: ingress, sectionName: https}]
  hostnames: [orders.apps.acme.test]
  rules: [{backendRefs: [{name: orders, port: 80}]}]
