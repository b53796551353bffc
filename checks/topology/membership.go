package topology

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

var unmanaged = model.ExampleObject("cluster.x-k8s.io/v1beta2", "Cluster", "prod", `  resourceVersion: "4711"
spec:
  paused: false
`)
