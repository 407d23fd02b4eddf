apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: store, namespace: shop}
spec:
  ingressClassName: traefik
  rules:
    - host: store.apps.acme.test
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: store, port: {number: 80}}}}
