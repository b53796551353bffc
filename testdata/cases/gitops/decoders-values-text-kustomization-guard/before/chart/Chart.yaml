apiVersion: v2
name: mill
version: 1.0.0
