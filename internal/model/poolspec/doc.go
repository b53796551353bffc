// Package poolspec reads the pause, rollout strategy and size of a pool, for every kind and API
// version. It interprets values as Kubernetes does, and returns them with their positions.
package poolspec

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

const nodePool = "NodePool"

func annotation(holder model.Value, key string) model.Value {
	return holder.Find("metadata", "annotations", key)
}
