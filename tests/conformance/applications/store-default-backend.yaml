apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: store, namespace: shop}
spec:
  ingressClassName: shared-alb
  defaultBackend: {service: {name: store, port: {number: 80}}}
