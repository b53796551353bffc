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

// The revisions of a probe.
const (
	lastSynced = "synced"
	unchecked  = "unchecked"
)

// attempt is an operation, and the status of the Application when it starts.
type attempt struct{ operation, status fields }

var someResources = []fields{{"kind": "MachineDeployment", "name": "probe"}}

// syncOf is the operation that syncs every source to a revision.
func (p probe) syncOf(revision string, options fields) fields {
	sync := p.at(revision)
	maps.Copy(sync, options)
	return fields{"sync": sync}
}

func (p probe) selfHealOf(revision string, options fields) fields {
	selective := fields{"resources": someResources}
	maps.Copy(selective, options)

	operation := p.syncOf(revision, selective)
	operation["initiatedBy"] = fields{"automated": true}
	return operation
}

func (p probe) at(revision string) fields {
	if count := len(p.app.Get("spec", "sources").Items()); count > 0 {
		return fields{"revisions": slices.Repeat([]string{revision}, count)}
	}
	return fields{"revision": revision}
}

// statusAfterSync is that of an Application whose last whole sync succeeded, and is still current.
func (p probe) statusAfterSync() fields {
	spec, _ := p.idle["spec"].(fields)
	history := p.at(lastSynced)
	maps.Copy(history, spec)
	sync := p.at(lastSynced)
	sync["comparedTo"] = spec
	return fields{"history": []fields{history}, "sync": sync}
}

// withoutPreflight has one attempt for each way around the hook, so that each needs a validation of its own.
func (p probe) withoutPreflight() []attempt {
	synced := p.statusAfterSync()
	awaitsPruning := maps.Clone(synced)
	awaitsPruning["resources"] = []fields{{"requiresPruning": true}}
	outdated := fields{"history": synced["history"]}

	retried := p.selfHealOf(lastSynced, nil)
	retried["retry"] = fields{"refresh": true}
	pruning := p.selfHealOf(lastSynced, fields{"prune": true})

	return []attempt{
		{p.syncOf(unchecked, fields{"resources": someResources}), synced},
		{p.syncOf(unchecked, fields{"syncStrategy": fields{"apply": fields{}}}), synced},
		{p.syncOf(unchecked, fields{"syncStrategy": fields{"hook": fields{"force": true}}}), synced},
		{p.syncOf(unchecked, fields{"manifests": []string{"{}"}}), synced},
		{p.selfHealOf(unchecked, nil), synced},
		{retried, synced},
		{pruning, awaitsPruning},
		{pruning, outdated},
	}
}

// holdsSyncs reports whether a validating policy fails the syncs that skip the preflight, and admits a whole one.
func (p probe) holdsSyncs(policy inspect.Policy) bool {
	for _, a := range p.withoutPreflight() {
		if !p.fails(policy, a) {
			return false
		}
	}
	return !p.fails(policy, attempt{p.syncOf(unchecked, nil), p.statusAfterSync()})
}

// widensSelfHeal reports whether a mutating policy takes the list of resources from self-heal.
func (p probe) widensSelfHeal(policy inspect.Policy) bool {
	if !p.matches(policy, p.request(attempt{p.selfHealOf(lastSynced, nil), p.statusAfterSync()})) {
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

func (p probe) request(a attempt) fields {
	old := maps.Clone(p.idle)
	old["status"] = a.status
	object := maps.Clone(old)
	object["operation"] = a.operation

	request := fields{"namespace": p.app.Namespace, "name": p.app.Name, "operation": string(admissionv1.Update)}
	return fields{"object": object, "oldObject": old, "request": request}
}

func (p probe) fails(policy inspect.Policy, a attempt) bool {
	request := p.request(a)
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
