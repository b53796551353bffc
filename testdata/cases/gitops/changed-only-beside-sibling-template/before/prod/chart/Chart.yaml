apiVersion: v2
name: templates
version: 1.0.0
