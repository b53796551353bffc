helmCharts:
- {name: dock, repo: "https://charts.example.com", version: 1.0.0, releaseName: dock, valuesFile: values.yaml}
