apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: store, namespace: shop}
spec:
  parentRefs: [{name: public, namespace: ingress}]
  rules: [{backendRefs: [{name: store, port: 80}]}]
