ignore:
- rule: rollout/not-known
  file: "HEAD:hosted"
  reason: another repository supplies the ConfigMap
