resources:
- web.yaml
- batch
