# Translates the values that concern traffic as Traefik's chart of this version does. After changing
# either, compare them: set UPSTREAM_CHARTS, and run tests/conformance/test_traefik.py.
apiVersion: v2
name: traefik
version: 41.3.0
