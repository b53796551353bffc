package doctor

import (
	"maps"
	"slices"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// rejects reports whether a ValidatingAdmissionPolicy would refuse the update of an Argo CD Application
// that starts a sync. Only a validation that is false counts, not one that fails to evaluate.
func (sim syncSimulator) rejects(policy inspect.Policy, a syncAttempt) bool {
	request := sim.admissionRequest(a)
	if !sim.policyMatches(policy, request) {
		return false
	}

	// A variable keeps its error as a value, so that the error matters only where the variable is used.
	variables := celObject{}
	request["variables"] = variables
	for _, variable := range policy.Spec.Variables {
		variables[variable.Name] = evaluateCEL(variable.Expression, request)
	}
	return slices.ContainsFunc(policy.Spec.Validations, func(v admissionv1.Validation) bool { return evaluateCEL(v.Expression, request) == types.False })
}

// admissionRequest returns the CEL variables for the update that adds the operation to the Application.
func (sim syncSimulator) admissionRequest(a syncAttempt) celObject {
	old := maps.Clone(sim.idleApp)
	old["status"] = a.status
	object := maps.Clone(old)
	object["operation"] = a.operation

	request := celObject{"namespace": sim.app.Namespace, "name": sim.app.Name, "operation": string(admissionv1.Update)}
	return celObject{"object": object, "oldObject": old, "request": request}
}

func (sim syncSimulator) policyMatches(policy inspect.Policy, request celObject) bool {
	// A policy with parameters does not count, because a missing parameter can turn it off.
	if policy.Spec.ParamKind != nil || !sim.isSelected(policy.Spec.MatchConstraints) {
		return false
	}
	return !slices.ContainsFunc(policy.Spec.MatchConditions, func(c admissionv1.MatchCondition) bool { return evaluateCEL(c.Expression, request) != types.True })
}

// matchingBindings returns the bindings of a policy that select the Application.
func (sim syncSimulator) matchingBindings(policy inspect.Policy) []admissionv1.ValidatingAdmissionPolicyBindingSpec {
	return slices.DeleteFunc(slices.Clone(policy.Bindings), func(binding admissionv1.ValidatingAdmissionPolicyBindingSpec) bool {
		return !sim.isSelected(binding.MatchResources)
	})
}

// isSelected reports whether the constraints of a policy or binding select the Application. Omitted
// constraints select everything.
func (sim syncSimulator) isSelected(match *admissionv1.MatchResources) bool {
	switch {
	case match == nil:
		return true
	case !selects(match.NamespaceSelector, sim.namespaceLabels), !selects(match.ObjectSelector, sim.appLabels):
		return false
	case slices.ContainsFunc(match.ExcludeResourceRules, sim.ruleMatches):
		return false
	}
	return len(match.ResourceRules) == 0 || slices.ContainsFunc(match.ResourceRules, sim.ruleMatches)
}

func (sim syncSimulator) ruleMatches(rule admissionv1.NamedRuleWithOperations) bool {
	switch {
	case !containsOrWildcard(rule.APIGroups, sim.app.Group()), !containsOrWildcard(rule.APIVersions, sim.app.Version()), !containsOrWildcard(rule.Operations, admissionv1.Update):
		return false
	case !containsOrWildcard(rule.Resources, "applications") && !slices.Contains(rule.Resources, "*/*"):
		return false
	case rule.Scope != nil && *rule.Scope == admissionv1.ClusterScope:
		return false
	}
	return len(rule.ResourceNames) == 0 || slices.Contains(rule.ResourceNames, sim.app.Name)
}

func containsOrWildcard[T ~string](list []T, item T) bool {
	return slices.Contains(list, item) || slices.Contains(list, "*")
}

func selects(selector *metav1.LabelSelector, set labels.Set) bool {
	if selector == nil {
		return true
	}
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(set)
}

// celCostLimit is the API server's limit for one expression.
const celCostLimit = 1_000_000

var celEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.OptionalTypes(),
		cel.Variable("object", cel.DynType), cel.Variable("oldObject", cel.DynType),
		cel.Variable("request", cel.DynType), cel.Variable("variables", cel.DynType))
})

// evaluateCEL evaluates an expression. It returns an error as a CEL value, which is neither true nor
// false.
func evaluateCEL(expression string, request celObject) ref.Val {
	env, err := celEnvironment()
	if err != nil {
		return types.WrapErr(err)
	}
	parsed, issues := env.Parse(expression)
	if issues.Err() != nil {
		return types.WrapErr(issues.Err())
	}
	program, err := env.Program(parsed, cel.CostLimit(celCostLimit))
	if err != nil {
		return types.WrapErr(err)
	}

	value, _, err := program.Eval(request)
	if err != nil {
		return types.WrapErr(err)
	}
	return value
}
