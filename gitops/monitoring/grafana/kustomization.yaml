# The dashboard, with the label by which the sidecar of Grafana's Helm chart finds it.
namespace: clusters
configMapGenerator:
- name: rollout-pin-dashboard
  files: [rollout-pin.json=dashboard.json]
  options:
    disableNameSuffixHash: true
    labels: {grafana_dashboard: "1"}
