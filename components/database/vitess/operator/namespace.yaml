apiVersion: v1
kind: Namespace
metadata:
  name: vitess-operator
  labels: { pod-security.kubernetes.io/enforce: restricted }
