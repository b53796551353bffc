resources:
- web.yaml
# - batch
