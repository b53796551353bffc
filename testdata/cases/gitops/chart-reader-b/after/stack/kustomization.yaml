helmCharts:
- name: stack
  repo: https://charts.example.com
  version: 1.0.0
  valuesInline: {existingConfigMap: shop-settings}
