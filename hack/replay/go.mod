module github.com/rollout-pin/kubectl-rollout-pin/hack/replay

go 1.27.0

require github.com/rollout-pin/kubectl-rollout-pin v0.0.0-00010101000000-000000000000

replace github.com/rollout-pin/kubectl-rollout-pin => ../..
