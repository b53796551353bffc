apiVersion: v2
name: pools
version: 9.0.0
