apiVersion: v2
name: ch
version: 1.0.0
