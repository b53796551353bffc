package trial

import (
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
)

// Failure is a place at which a simulated `terraform apply` of a module ends with an error. The simulation
// uses sample inputs, so the methods below help to tell a fault of the module from an artifact of the samples.
type Failure struct {
	Cause Cause
	At    hcl.Range
	// Subject is the address of the declaration, without instance keys.
	Subject string
	// Reason quotes no value, since that could be a secret.
	Reason string

	// dependencies has a bit for each input that the declaration, such as a resource, had read when it failed.
	// exprDependencies has only those of the failing expression.
	dependencies, exprDependencies dependencySet
	// standalone is a false condition that can be evaluated without its block, or nil.
	standalone hclsyntax.Expression
}

// Cause says why an apply ends, or may end, with an error.
type Cause int

// The causes.
const (
	// EvaluationError is an expression that cannot be evaluated.
	EvaluationError Cause = iota
	// ConditionFalse is a validation, precondition or postcondition that is false.
	ConditionFalse
	// ConditionUnknown is such a condition whose value is unknown.
	ConditionUnknown
)

// Failures lists what fails anywhere in the module and in the local modules that it calls.
func (r *Run) Failures() []Failure {
	r.evaluateAll()
	return r.failures
}

// CertainlyRepeats reports whether a condition that was false in another run is false in this one too.
// Unlike Failures, it evaluates only what that condition reads.
func (r *Run) CertainlyRepeats(f Failure) bool {
	return f.standalone != nil && PartialToUnknown(r.root.value(f.standalone, emptyContext())).RawEquals(cty.False)
}

// DependsOnUserVariables reports whether other values of user variables may avoid the failure.
func (f Failure) DependsOnUserVariables() bool { return f.dependencies.has(readsUserVariables) }

// FailsForAnyUserVariables reports whether f occurs whatever users set the module's own variables to.
// It does if it recurs when they are all unknown.
func (r *Run) FailsForAnyUserVariables(f Failure) bool {
	if !f.DependsOnUserVariables() {
		return true
	}

	e := r.evaluator.withEmptyCache()
	e.userVariablesUnknown = true
	return e.Start(r.Inputs, r.Cloud).hasFailure(f)
}

// ReadsClusterOutputs reports whether the failing expression read the simulated captf_cluster_outputs.
// That input has the outputs of the cluster's own Terraform module, whose real content is unknown.
func (r *Run) ReadsClusterOutputs(f Failure) bool {
	return f.exprDependencies.has(r.evaluator.inputBit(contract.ClusterOutputs))
}

// MayBeDueToClusterOutputs reports whether f may be an artifact of the simulated captf_cluster_outputs,
// because it disappears when that input is unknown.
func (r *Run) MayBeDueToClusterOutputs(f Failure) bool {
	if !r.ReadsClusterOutputs(f) {
		return false
	}
	if f.exprDependencies.has(readsMembers) { // It depends on the machines.
		return false // the input only serves to find the pool's machines
	}
	withUnknownOutputs := r.With(map[string]cty.Value{contract.ClusterOutputs: cty.DynamicVal}, r.Cloud)
	return !withUnknownOutputs.hasFailure(f)
}

func (r *Run) hasFailure(f Failure) bool {
	return slices.ContainsFunc(r.Failures(), func(other Failure) bool { return other.At == f.At && other.Cause == f.Cause })
}

// DependsOnlyOn reports whether the failing declaration read some of these inputs, and nothing else.
func (r *Run) DependsOnlyOn(f Failure, inputs ...string) bool {
	others := f.dependencies
	for _, input := range inputs {
		others &^= r.evaluator.inputBit(input)
	}
	return f.dependencies != 0 && others == 0
}

// DependsOn reports whether the failing declaration read an input.
func (r *Run) DependsOn(f Failure, input string) bool {
	return f.dependencies.has(r.evaluator.inputBit(input))
}
