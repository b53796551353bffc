releases:
- name: fern
  namespace: meadow
  chart: chart
  values: [fern/private.yaml, fern/values.yaml]
