apiVersion: v2
name: namespaces
version: 1.0.0
