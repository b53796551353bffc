package planned

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	tfjson "github.com/hashicorp/terraform-json"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Rule is the ID of the rule that reports a pool which rolls whenever its join token is renewed.
const Rule = "pool/bootstrap-rolls"

// Input is one plan, or two that differ in the join token alone.
type Input struct {
	Plans []*Plan
	Table *provider.Table
	// Locate returns the source position of a resource. It is nil if the source is not available.
	Locate func(address string) model.Position
}

// Answer is the effect of the plans on the pool.
type Answer struct {
	Plans []string `json:"plans"`
	// Rolls says whether instances of the pool are replaced or restarted: by the
	// plan, or by the new token when there are two. It is yes, no or unknown.
	Rolls     string     `json:"rolls"`
	Resources []Resource `json:"resources"`
}

type evaluation struct {
	Input
	// plan is the last plan, which holds the values after the change.
	plan                 *Plan
	resources            []Resource
	machineResourceCount int
	// otherVariablesDiffer is true if two plans differ in more than the token.
	otherVariablesDiffer bool
	// rolls starts as No. Anything that cannot be evaluated raises it to Maybe, and a rollout to Yes.
	rolls  flow.Certainty
	result model.Result
}

// comparesTwoTokens reports whether there are two plans, made with different join tokens. Only what the
// second does in addition to the first then counts.
func (e *evaluation) comparesTwoTokens() bool { return len(e.Plans) == 2 }

// Evaluate determines from Terraform plans whether the instances of a pool are replaced or restarted.
//
// With one plan it only answers that question, because the rollout may be intended. Two plans must be
// made from the same state with different join tokens. The token is renewed every few minutes, so a
// rollout that only the second plan has is an error finding. Evaluate fails if both have the same
// bootstrap data.
func Evaluate(in Input) (*Answer, model.Result, error) {
	e := &evaluation{Input: in, plan: in.Plans[len(in.Plans)-1]}
	if e.comparesTwoTokens() {
		if err := e.compareVariables(); err != nil {
			return nil, model.Result{}, err
		}
	}
	e.collectResources()
	e.noteIdenticalPlans()
	for i := range e.resources {
		e.evaluateResource(&e.resources[i])
	}
	if e.machineResourceCount == 0 {
		e.noteNotEvaluated("the plan has no resource that lint recognises as a scaling group or a machine", "check yourself whether the plan replaces a "+
			"resource that manages machines")
	}
	if e.plan.Partial {
		e.noteNotEvaluated("the plan is incomplete, so it may not show every replacement", "fix any errors, and create the plan again without -target")
	}
	e.result.Sort()
	return e.answer(), e.result, nil
}

func (e *evaluation) answer() *Answer {
	out := &Answer{Rolls: map[flow.Certainty]string{flow.No: "no", flow.Maybe: "unknown", flow.Yes: "yes"}[e.rolls], Resources: []Resource{}}
	for _, p := range e.Plans {
		out.Plans = append(out.Plans, p.Name)
	}
	for _, r := range e.resources {
		if r.Verdict != None {
			out.Resources = append(out.Resources, r)
		}
	}
	return out
}

func (e *evaluation) collectResources() {
	for _, address := range slices.Sorted(maps.Keys(e.plan.changes)) {
		c := e.plan.changes[address]
		r := plannedChange(c)
		if e.comparesTwoTokens() {
			r = additionalChange(e.Plans[0].changes[address], c)
		}
		// Plans from terraform test may use a mock provider. Only a replacement proves that it was not
		// one.
		fromTerraformTest := e.plan.Tested
		mayBeMocked := fromTerraformTest && r.Verdict != Replace && r.Verdict != Unknown && !e.isRealProvider(c.ProviderName)
		if mayBeMocked && (r.Verdict != None || e.managesMachines(c)) {
			r.setUnknown("the plan may come from a mock provider, which plans every change in place")
		}
		if e.Locate != nil {
			r.Position = e.Locate(address)
		}
		e.resources = append(e.resources, r)
	}
}

// managesMachines reports whether a resource is a scaling group or a machine, according to the table of
// resource types or to the module's outputs.
func (e *evaluation) managesMachines(c *tfjson.ResourceChange) bool {
	typeFacts, _ := e.Table.Resource(c.Type)
	isGroupOrMachine := typeFacts != nil && (typeFacts.Kind == provider.Group || typeFacts.Kind == provider.Machine)
	return isGroupOrMachine || e.plan.isOutputAsGroup(c)
}

func (e *evaluation) evaluateResource(r *Resource) {
	address := withoutInstanceKeys(r.Address)
	if !e.managesMachines(r.change) {
		if typeFacts, _ := e.Table.Resource(r.Type); typeFacts == nil && (r.Verdict == Replace || r.Verdict == Delete) {
			e.noteNotEvaluated(fmt.Sprintf("%s replaces %s, and lint does not know whether that resource manages machines", e.changeDescription(), address), "check in the provider's documentation whether replacing the resource replaces machines")
		}
		return
	}
	e.machineResourceCount++
	switch {
	case r.Verdict == Unknown:
		e.noteNotEvaluated(fmt.Sprintf("the effect on %s is unknown, because %s", address, r.Because), "create both plans with the real Terraform provider, "+
			"against the state of an existing pool")
	case r.Verdict == Delete && len(e.Plans) == 1:
		e.noteNotEvaluated("the plan removes "+address, "check that you intend to scale down or delete the pool")
	case r.Verdict == Replace, r.Verdict == Delete:
		e.recordRollout(r, fmt.Sprintf("%s replaces %s%s", e.changeDescription(), address, describeReplacePaths(r.ReplacePaths)))
	case r.Verdict == Update:
		e.evaluateUpdate(r, address)
		e.noteLaterTemplateRollout(r, address)
	case r.Verdict == None:
		e.noteLaterTemplateRollout(r, address)
	}
}

// evaluateUpdate records whether an in-place update of a scaling group rolls its instances.
func (e *evaluation) evaluateUpdate(r *Resource, address string) {
	typeFacts, providerFacts := e.Table.Resource(r.Type)
	if typeFacts == nil {
		e.noteNotEvaluated(fmt.Sprintf("%s changes %s in place, and lint does not know whether that replaces its machines", e.changeDescription(), address), "check in the provider's documentation how the resource updates its instances")
		return
	}
	switch certainty, mechanism := e.updateRollsInstances(r, typeFacts, providerFacts); certainty {
	case flow.Yes:
		r.Rolls = mechanism
		e.recordRollout(r, fmt.Sprintf("%s rolls the instances of %s (%s)", e.changeDescription(), address, mechanism))
	case flow.Maybe:
		e.noteNotEvaluated(fmt.Sprintf("%s changes %s, and lint cannot tell whether the change rolls its instances (%s)", e.changeDescription(), address, mechanism), "check the resource's arguments that the plan shows as known after apply")
	}
}

func describeReplacePaths(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	return ", because " + strings.Join(paths, ", ") + " cannot change in place"
}

func (e *evaluation) changeDescription() string {
	if e.comparesTwoTokens() {
		return "a new join token"
	}
	return "the plan"
}

// recordRollout records that machines are replaced or restarted. That is a finding only with two plans,
// as the rollout in a single plan may be intended. If the plans differ in more than the token, the
// cause is unknown and nothing is recorded.
func (e *evaluation) recordRollout(r *Resource, message string) {
	if e.otherVariablesDiffer {
		return
	}
	e.rolls = flow.Yes
	if len(e.Plans) < 2 {
		return
	}
	e.result.Findings = append(e.result.Findings, model.Finding{
		Rule: Rule, Severity: model.Error, Subject: withoutInstanceKeys(r.Address), Position: r.Position,
		Message: "the two plans show that " + message + ". The join token is renewed about every 7.5 minutes, so the pool never stops rolling",
	})
}

func (e *evaluation) noteNotEvaluated(reason, remedy string) {
	e.rolls = max(e.rolls, flow.Maybe)
	e.result.NotEvaluated = append(e.result.NotEvaluated, model.NotEvaluated{ID: "plan", Rules: []string{Rule}, Because: reason, How: remedy})
}
