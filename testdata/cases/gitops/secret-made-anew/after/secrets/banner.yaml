apiVersion: v1
kind: ConfigMap
metadata:
  name: banner
  namespace: fleet
data:
  text: hello
