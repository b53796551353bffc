helmCharts:
- {name: vpn, repo: https://charts.example.com, version: 1.0.0, releaseName: vpn, valuesInline: {nodePools: [web]}}
