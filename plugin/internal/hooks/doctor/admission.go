package doctor

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"
	"github.com/google/cel-go/common/types/ref"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// This file finds out what admission policies would do with a sync. A policy counts for what
// it does and not for its name, since one that matches no Application fails silently. A dry
// run would ask the API server itself, but needs the right to start syncs.

// celCostLimit is the API server's limit for one expression.
const celCostLimit = 1_000_000

var celEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.OptionalTypes(),
		cel.Variable("object", cel.DynType), cel.Variable("oldObject", cel.DynType),
		cel.Variable("request", cel.DynType), cel.Variable("variables", cel.DynType))
})

// fields is an object as CEL reads it.
type fields = map[string]any

// probe makes up requests that start a sync of an Application.
type probe struct {
	app *model.Object
	// idle is the Application without an operation.
	idle              fields
	labels, namespace labels.Set
}

func newProbe(app *model.Object, namespace labels.Set) (probe, error) {
	p := probe{app: app, idle: fields{}, labels: labels.Set{}, namespace: namespace}
	for _, key := range []string{"metadata", "spec"} {
		plain, err := app.Get(key).Plain()
		if err != nil {
			return p, fmt.Errorf("read %s of the Application: %w", key, err)
		}
		p.idle[key] = plain
	}
	for key, value := range app.Get("metadata", "labels").Fields() {
		p.labels[key] = value.Text()
	}
	return p, nil
}

// The operations of a probe. No history has their revision.
var (
	someResources = []fields{{"kind": "MachineDeployment", "name": "probe"}}
	wholeSync     = fields{"sync": fields{"revision": "probe"}}
	selectiveSync = fields{"sync": fields{"revision": "probe", "resources": someResources}}
	applySync     = fields{"sync": fields{"revision": "probe", "syncStrategy": fields{"apply": fields{}}}}
	selfHealSync  = fields{"sync": fields{"revision": "probe", "resources": someResources}, "initiatedBy": fields{"automated": true}}
)

// holdsSyncs reports whether a validating policy fails the syncs that run no hook, and no other.
func (p probe) holdsSyncs(policy inspect.Policy) bool {
	for _, operation := range []fields{selectiveSync, applySync, selfHealSync} {
		if !p.fails(policy, operation) {
			return false
		}
	}
	return !p.fails(policy, wholeSync)
}

// widensSelfHeal reports whether a mutating policy takes the list of resources from self-heal.
func (p probe) widensSelfHeal(policy inspect.Policy) bool {
	if !p.matches(policy, p.request(selfHealSync)) {
		return false
	}
	for _, mutation := range policy.Spec.Mutations {
		if strings.Contains(mutation.JSONPatch.Expression, "'/operation/sync/resources'") {
			return true
		}
	}
	return false
}

// bindings returns those of a policy that select the Application.
func (p probe) bindings(policy inspect.Policy) []admissionv1.ValidatingAdmissionPolicyBindingSpec {
	return slices.DeleteFunc(slices.Clone(policy.Bindings), func(binding admissionv1.ValidatingAdmissionPolicyBindingSpec) bool {
		return !p.isSelected(binding.MatchResources)
	})
}

func (p probe) request(operation fields) fields {
	object := maps.Clone(p.idle)
	object["operation"] = operation
	request := fields{"namespace": p.app.Namespace, "name": p.app.Name, "operation": string(admissionv1.Update)}
	return fields{"object": object, "oldObject": p.idle, "request": request}
}

func (p probe) fails(policy inspect.Policy, operation fields) bool {
	request := p.request(operation)
	if !p.matches(policy, request) {
		return false
	}

	// An error is kept as a value, so that it only counts where the variable is used.
	variables := fields{}
	request["variables"] = variables
	for _, variable := range policy.Spec.Variables {
		variables[variable.Name] = evaluate(variable.Expression, request)
	}
	return slices.ContainsFunc(policy.Spec.Validations, func(v admissionv1.Validation) bool { return evaluate(v.Expression, request) == types.False })
}

func (p probe) matches(policy inspect.Policy, request fields) bool {
	// A missing parameter can turn a policy off.
	if policy.Spec.ParamKind != nil || !p.isSelected(policy.Spec.MatchConstraints) {
		return false
	}
	return !slices.ContainsFunc(policy.Spec.MatchConditions, func(c admissionv1.MatchCondition) bool { return evaluate(c.Expression, request) != types.True })
}

// isSelected reads the constraints of a policy or binding. Those that are left out select everything.
func (p probe) isSelected(match *admissionv1.MatchResources) bool {
	switch {
	case match == nil:
		return true
	case !selects(match.NamespaceSelector, p.namespace), !selects(match.ObjectSelector, p.labels):
		return false
	case slices.ContainsFunc(match.ExcludeResourceRules, p.isCovered):
		return false
	}
	return len(match.ResourceRules) == 0 || slices.ContainsFunc(match.ResourceRules, p.isCovered)
}

func (p probe) isCovered(rule admissionv1.NamedRuleWithOperations) bool {
	switch {
	case !listed(rule.APIGroups, p.app.Group()), !listed(rule.APIVersions, p.app.Version()), !listed(rule.Operations, admissionv1.Update):
		return false
	case !listed(rule.Resources, "applications") && !slices.Contains(rule.Resources, "*/*"):
		return false
	case rule.Scope != nil && *rule.Scope == admissionv1.ClusterScope:
		return false
	}
	return len(rule.ResourceNames) == 0 || slices.Contains(rule.ResourceNames, p.app.Name)
}

func listed[T ~string](list []T, item T) bool {
	return slices.Contains(list, item) || slices.Contains(list, "*")
}

func selects(selector *metav1.LabelSelector, set labels.Set) bool {
	if selector == nil {
		return true
	}
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	return err == nil && parsed.Matches(set)
}

// evaluate returns an error as a value, which is neither true nor false.
func evaluate(expression string, request fields) ref.Val {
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
