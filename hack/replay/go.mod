module github.com/rollout-pin/kubectl-rollout-pin/hack/replay

go 1.26.0
