module github.com/rollout-pin/kubectl-rollout-pin/hack/upstream

go 1.27.0

require (
	github.com/rollout-pin/kubectl-rollout-pin v0.0.0-00010101000000-000000000000
	go.yaml.in/yaml/v3 v3.0.6
)

replace github.com/rollout-pin/kubectl-rollout-pin => ../..
