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

// This file evaluates admission policies against simulated requests to sync an Argo CD Application.
// The policies must refuse the syncs that skip the preflight hook. They are evaluated, not looked up
// by name, because a policy that matches no Application fails silently. A server-side dry run is no
// option, as it needs the permission to start syncs.

// celCostLimit is the API server's limit for one expression.
const celCostLimit = 1_000_000

var celEnvironment = sync.OnceValues(func() (*cel.Env, error) {
	return cel.NewEnv(cel.OptionalTypes(),
		cel.Variable("object", cel.DynType), cel.Variable("oldObject", cel.DynType),
		cel.Variable("request", cel.DynType), cel.Variable("variables", cel.DynType))
})

type celObject = map[string]any

// syncSimulator builds admission requests that start a sync of an Application, and evaluates policies
// on them.
type syncSimulator struct {
	app *model.Object
	// idleApp is the Application without an operation or status.
	idleApp                    celObject
	appLabels, namespaceLabels labels.Set
}

func newSyncSimulator(app *model.Object, namespaceLabels labels.Set) (syncSimulator, error) {
	sim := syncSimulator{app: app, idleApp: celObject{}, appLabels: labels.Set{}, namespaceLabels: namespaceLabels}
	for _, key := range []string{"metadata", "spec"} {
		plain, err := app.Get(key).Plain()
		if err != nil {
			return sim, fmt.Errorf("read %s of the Application: %w", key, err)
		}
		sim.idleApp[key] = plain
	}
	for key, value := range app.Get("metadata", "labels").Fields() {
		sim.appLabels[key] = value.Text()
	}
	return sim, nil
}

// The revisions in simulated requests: one that was synced, and one that the preflight has not seen.
const (
	syncedRevision    = "synced"
	uncheckedRevision = "unchecked"
)

// syncAttempt is an operation, and the status of the Application when it starts.
type syncAttempt struct{ operation, status celObject }

var selectedResources = []celObject{{"kind": "MachineDeployment", "name": "probe"}}

// syncOperation returns the operation that syncs every source to a revision.
func (sim syncSimulator) syncOperation(revision string, options celObject) celObject {
	sync := sim.revisionFields(revision)
	maps.Copy(sync, options)
	return celObject{"sync": sync}
}

func (sim syncSimulator) selfHealOperation(revision string, options celObject) celObject {
	selective := celObject{"resources": selectedResources}
	maps.Copy(selective, options)

	operation := sim.syncOperation(revision, selective)
	operation["initiatedBy"] = celObject{"automated": true}
	return operation
}

func (sim syncSimulator) revisionFields(revision string) celObject {
	if count := len(sim.app.Get("spec", "sources").Items()); count > 0 {
		return celObject{"revisions": slices.Repeat([]string{revision}, count)}
	}
	return celObject{"revision": revision}
}

// syncedStatus returns the status of an Application whose last full sync succeeded and is still
// current.
func (sim syncSimulator) syncedStatus() celObject {
	spec, _ := sim.idleApp["spec"].(celObject)
	history := sim.revisionFields(syncedRevision)
	maps.Copy(history, spec)
	sync := sim.revisionFields(syncedRevision)
	sync["comparedTo"] = spec
	return celObject{"history": []celObject{history}, "sync": sync}
}

// bypassAttempts returns one attempt for each way to sync without the hook.
func (sim syncSimulator) bypassAttempts() []syncAttempt {
	synced := sim.syncedStatus()
	awaitsPruning := maps.Clone(synced)
	awaitsPruning["resources"] = []celObject{{"requiresPruning": true}}
	withoutSyncStatus := celObject{"history": synced["history"]}

	retried := sim.selfHealOperation(syncedRevision, nil)
	retried["retry"] = celObject{"refresh": true}
	pruning := sim.selfHealOperation(syncedRevision, celObject{"prune": true})

	return []syncAttempt{
		{sim.syncOperation(uncheckedRevision, celObject{"resources": selectedResources}), synced}, // A selective sync.
		{sim.syncOperation(uncheckedRevision, celObject{"syncStrategy": celObject{"apply": celObject{}}}), synced},
		{sim.syncOperation(uncheckedRevision, celObject{"syncStrategy": celObject{"hook": celObject{"force": true}}}), synced},
		{sim.syncOperation(uncheckedRevision, celObject{"manifests": []string{"{}"}}), synced}, // Local manifests.
		{sim.selfHealOperation(uncheckedRevision, nil), synced},
		{retried, synced},
		{pruning, awaitsPruning},
		{pruning, withoutSyncStatus},
	}
}

// enforcesPreflight reports whether a validating policy rejects all syncs that skip the preflight, and
// admits a full sync.
func (sim syncSimulator) enforcesPreflight(policy inspect.Policy) bool {
	for _, a := range sim.bypassAttempts() {
		if !sim.rejects(policy, a) {
			return false
		}
	}
	return !sim.rejects(policy, syncAttempt{sim.syncOperation(uncheckedRevision, nil), sim.syncedStatus()})
}

// makesSelfHealFull reports whether a mutating policy removes the list of resources from a self-heal
// operation. That turns it into a full sync, which runs hooks.
func (sim syncSimulator) makesSelfHealFull(policy inspect.Policy) bool {
	if !sim.policyMatches(policy, sim.admissionRequest(syncAttempt{sim.selfHealOperation(syncedRevision, nil), sim.syncedStatus()})) {
		return false
	}
	for _, mutation := range policy.Spec.Mutations {
		if strings.Contains(mutation.JSONPatch.Expression, "'/operation/sync/resources'") {
			return true
		}
	}
	return false
}

// matchingBindings returns the bindings of a policy that select the Application.
func (sim syncSimulator) matchingBindings(policy inspect.Policy) []admissionv1.ValidatingAdmissionPolicyBindingSpec {
	return slices.DeleteFunc(slices.Clone(policy.Bindings), func(binding admissionv1.ValidatingAdmissionPolicyBindingSpec) bool {
		return !sim.isSelected(binding.MatchResources)
	})
}

func (sim syncSimulator) admissionRequest(a syncAttempt) celObject {
	old := maps.Clone(sim.idleApp)
	old["status"] = a.status
	object := maps.Clone(old)
	object["operation"] = a.operation

	request := celObject{"namespace": sim.app.Namespace, "name": sim.app.Name, "operation": string(admissionv1.Update)}
	return celObject{"object": object, "oldObject": old, "request": request}
}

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

func (sim syncSimulator) policyMatches(policy inspect.Policy, request celObject) bool {
	// A policy with parameters does not count, because a missing parameter can turn it off.
	if policy.Spec.ParamKind != nil || !sim.isSelected(policy.Spec.MatchConstraints) {
		return false
	}
	return !slices.ContainsFunc(policy.Spec.MatchConditions, func(c admissionv1.MatchCondition) bool { return evaluateCEL(c.Expression, request) != types.True })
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
