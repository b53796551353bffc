module github.com/rollout-pin/kubectl-rollout-pin/hack/mutate

go 1.27.0
