apiVersion: v1
kind: ConfigMap
metadata:
  name: k
data:
  k: |
{{ tpl (.Files.Get "files/k.yaml") . | indent 4 }}
