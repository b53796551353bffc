#@data/values
---
version: v1.33.2
owner: shop
