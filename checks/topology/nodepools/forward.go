// Package nodepools forwards to [predict], whose documentation has the fields and methods of these types.
//
// This package is kept for compatibility. New programs should use package plugin.
package nodepools

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
)

// Input is [predict.Input].
type Input = predict.Input

// Change is [predict.Change].
type Change = predict.Change

// The constants of package predict.
const (
	Removed = predict.Removed
)

// Rules calls [predict.Rules].
func Rules() []checks.Rule[*Input] { return predict.Rules() }

// Evaluate calls [predict.Evaluate].
func Evaluate(in *Input) ([]Change, checks.Result) { return predict.Evaluate(in) }

// Reads calls [predict.Reads].
func Reads(gk checks.GroupKind) bool { return predict.Reads(gk) }

// HAProxySource calls [predict.HAProxySource].
func HAProxySource(pool, hostedCluster *checks.Object) string {
	return predict.HAProxySource(pool, hostedCluster)
}

// Triggers calls [predict.Triggers].
func Triggers(nodePool, hostedCluster *checks.Object) (changes []string, objects []checks.Reference) {
	return predict.Triggers(nodePool, hostedCluster)
}
