apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: orders
  namespace: shop
  annotations: {alb.ingress.kubernetes.io/listen-ports: '[{"HTTP": 80}]'}
spec:
  ingressClassName: shared-alb
  rules:
    - host: orders.apps.acme.test
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: orders, port: {number: 80}}}}
