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

// Rule is the id that reports a new token that rolls the pool.
const Rule = "pool/bootstrap-rolls"

// Input is one plan, or two that differ in the join token alone.
type Input struct {
	Plans []*Plan
	Table *provider.Table
	// Locate finds where a resource is written, when its module is at hand.
	Locate func(address string) model.Position
}

// Answer is what the plans say.
type Answer struct {
	Plans []string `json:"plans"`
	// Rolls tells whether members of the pool are replaced or restarted: by the
	// plan, or by the new token when there are two. It is yes, no or unknown.
	Rolls     string     `json:"rolls"`
	Resources []Resource `json:"resources"`
}

type evaluation struct {
	Input
	// plan is the last one; it holds the values after the change.
	plan      *Plan
	resources []Resource
	members   int
	// mixed is true when more than the token differs between two plans.
	mixed  bool
	rolls  flow.Certainty
	result model.Result
}

// Evaluate reads the verdicts out of the plans. It fails when the second plan was
// not made with another value than the first.
func Evaluate(in Input) (*Answer, model.Result, error) {
	e := &evaluation{Input: in, plan: in.Plans[len(in.Plans)-1]}
	if len(in.Plans) == 2 {
		if err := e.compareVariables(); err != nil {
			return nil, model.Result{}, err
		}
	}
	e.compare()
	e.sameChanges()
	for i := range e.resources {
		e.judge(&e.resources[i])
	}
	if e.members == 0 {
		e.open("the plan has no resource that is known to manage machines", "review the replaced resources")
	}
	if e.plan.Partial {
		e.open("the plan is incomplete", "plan without -target, and fix all errors")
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

// compare lists the resources with what the plans do to them.
func (e *evaluation) compare() {
	for _, address := range slices.Sorted(maps.Keys(e.plan.changes)) {
		c := e.plan.changes[address]
		r := alone(c)
		if len(e.Plans) == 2 {
			r = beyond(e.Plans[0].changes[address], c)
		}
		if e.plan.Tested && r.Verdict != Replace && r.Verdict != Unknown && !e.real(c.ProviderName) && (r.Verdict != None || e.holdsMembers(c)) {
			r.unknown("the plan may come from a mock provider, which plans every change in place")
		}
		if e.Locate != nil {
			r.Position = e.Locate(address)
		}
		e.resources = append(e.resources, r)
	}
}

// holdsMembers reports groups and machines: those that the table knows, and what
// the module gives out as its group.
func (e *evaluation) holdsMembers(c *tfjson.ResourceChange) bool {
	row, _ := e.Table.Resource(c.Type)
	return row != nil && (row.Kind == provider.Group || row.Kind == provider.Machine) || e.plan.reported(c)
}

// judge adds a resource to the answer.
func (e *evaluation) judge(r *Resource) {
	address := static(r.Address)
	if !e.holdsMembers(r.change) {
		if row, _ := e.Table.Resource(r.Type); row == nil && (r.Verdict == Replace || r.Verdict == Delete) {
			e.open(fmt.Sprintf("%s replaces %s, which may or may not manage machines", e.cause(), address), "check what the resource manages")
		}
		return
	}
	e.members++
	switch {
	case r.Verdict == Unknown:
		e.open(fmt.Sprintf("the effect on %s is unknown: %s", address, r.Because), "create both plans with the real provider, for an existing pool")
	case r.Verdict == Delete && len(e.Plans) == 1:
		e.open("the plan removes "+address, "check whether the pool is scaled down or deleted")
	case r.Verdict == Replace, r.Verdict == Delete:
		e.found(r, fmt.Sprintf("%s replaces %s%s", e.cause(), address, forArguments(r.ReplacePaths)))
	case r.Verdict == Update:
		e.judgeUpdate(r, address)
	}
}

// judgeUpdate asks the table what a group does with a change that it gets in place.
func (e *evaluation) judgeUpdate(r *Resource, address string) {
	row, file := e.Table.Resource(r.Type)
	if row == nil {
		e.open(fmt.Sprintf("%s changes %s in place, with an unknown effect on its machines", e.cause(), address), "check how the resource updates its instances")
		return
	}
	switch c, name := e.rollsBy(r, row, file); c {
	case flow.Yes:
		r.Rolls = name
		e.found(r, fmt.Sprintf("%s rolls the instances of %s (%s)", e.cause(), address, name))
	case flow.Maybe:
		e.open(fmt.Sprintf("%s changes %s, and perhaps its instances (%s)", e.cause(), address, name), "check the values that are known only after apply")
	}
}

func forArguments(paths []string) string {
	if len(paths) == 0 {
		return ""
	}
	return ", as " + strings.Join(paths, ", ") + " cannot change in place"
}

func (e *evaluation) cause() string {
	if len(e.Plans) == 2 {
		return "a new token"
	}
	return "the plan"
}

// found reports members that are replaced or restarted. One plan alone does not
// say whether they are meant to be, and two that differ in more than the token do
// not say why.
func (e *evaluation) found(r *Resource, message string) {
	if e.mixed {
		return
	}
	e.rolls = flow.Yes
	if len(e.Plans) < 2 {
		return
	}
	e.result.Findings = append(e.result.Findings, model.Finding{
		Rule: Rule, Severity: model.Error, Subject: static(r.Address), Position: r.Position,
		Message: message + ": the provider planned it, and the token is renewed about every 7.5 minutes",
	})
}

func (e *evaluation) open(because, how string) {
	e.rolls = max(e.rolls, flow.Maybe)
	e.result.NotEvaluated = append(e.result.NotEvaluated, model.NotEvaluated{ID: "plan", Rules: []string{Rule}, Because: because, How: how})
}
