helmCharts:
- {name: dock, repo: "https://charts.example.com", version: 1.0.0, releaseName: dock, additionalValuesFiles: [more.yaml]}
