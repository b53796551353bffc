# Serves the health of all pools of a management cluster as Prometheus metrics:
#
#   kubectl apply -f gitops/rbac/explain-no-secrets.yaml
#   kubectl apply -k gitops/monitoring
#   kubectl apply -k gitops/monitoring/prometheus-operator   # or load alerts.yaml into Prometheus
#   kubectl apply -k gitops/monitoring/grafana               # or import its dashboard.json
#
# Set the namespace and the image first.
namespace: clusters
resources:
- rbac.yaml
- deployment.yaml
- service.yaml
images:
- name: rollout-pin
  newName: registry.example.com/rollout-pin
  newTag: v0.1.0
