apiVersion: v1
kind: ConfigMap
metadata: {name: footer}
data: {text: hello}
