apiVersion: v2
name: metrics
version: 1.1.0
