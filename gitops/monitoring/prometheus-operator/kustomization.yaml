# Lets the Prometheus Operator scrape the exporter and load the alert rules. Use the exporter's
# namespace. If your Prometheus selects these objects by a label, add it:
#
#   labels:
#   - pairs: {release: kube-prometheus-stack}
namespace: clusters
resources:
- servicemonitor.yaml
- prometheusrule.yaml
