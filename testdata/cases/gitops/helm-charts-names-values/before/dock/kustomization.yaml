helmCharts:
- {name: dock, repo: "https://charts.example.com", version: 1.0.0, releaseName: dock, valuesInline: {valuesFrom: [{kind: ConfigMap, name: dock-values}]}}
