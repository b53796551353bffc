package topology

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Outcome is the result of evaluating the change of one Cluster.
type Outcome struct {
	model.Result
	// Plan is what rolls, in order, unless the change is refused; see Steps.
	Plan []plan.Step
	// Held are the pools that a pin or an annotation keeps from the new version.
	Held []string
	// Stalled says where a chained upgrade stops, "" when it does not.
	Stalled string
	// Undecided says what the steps depend on if they are unknown, and is otherwise empty.
	Undecided string
	// Conditional is true if missing input could change the plan.
	Conditional bool
	// Headroom is how many minors the control plane can go up before a pin blocks it. It is nil without
	// pins.
	Headroom *int
	// Stays describes the pools of Held.
	Stays []Stay
	// Stuck, if set, says what happens to a change that admission accepts but the controller cannot
	// plan.
	Stuck string
	// Refused is true if any error rejects the whole Cluster.
	Refused bool
	// NextEdits lists the steps by which a refused change can be made.
	NextEdits []string
}

// Evaluator runs the rules. It may be used from any goroutine.
type Evaluator struct{ allRules, topologyRemovedRules, classOnlyRules []Rule }

// NewEvaluator prepares the rules.
func NewEvaluator() *Evaluator {
	return &Evaluator{
		allRules: Rules(), topologyRemovedRules: []Rule{onUpdate(topologyRemoved)},
		classOnlyRules: []Rule{versionNotInClass, classVersionRemoved},
	}
}

// Evaluate runs the rules on one change, and adds its upgrade plan.
func (e *Evaluator) Evaluate(c *Change) Outcome {
	if c.representative != nil {
		out := e.Evaluate(c.representative)
		shared := out.Result
		out.Result = model.Result{}
		c.copyResult(shared, &out.Result)
		return out
	}

	rules := e.allRules
	switch {
	case c.topologyRemoved:
		rules = e.topologyRemovedRules
	case c.onlyClassChanges:
		rules = e.classOnlyRules
	}

	out := Outcome{Result: dropSuperseded(model.Run(rules, c))}
	out.Held = c.plan.Held
	out.Headroom = c.plan.Headroom
	out.Stays = c.heldPools()
	if c.plannable && c.planErr == nil {
		out.Plan = c.plan.Steps
		out.Stalled = c.plan.Stall.String()
	}
	out.Undecided = c.whyStepsUnknown()
	out.Stuck = c.stuckMessage()

	out.Judge(out.Findings)
	if out.Refused {
		out.NextEdits = c.nextEdits(out.Findings)
	}
	out.Conditional = c.notesAffectPlan(out.NotEvaluated)
	if c.Reported() {
		out.Findings = append(out.Findings, model.AmbiguousScalarFindings(c.New.Object, c.New.stringFields()...)...)
	}
	return out
}

// Steps returns the plan, or nil if the change is refused.
func (o Outcome) Steps() []plan.Step {
	if o.Refused {
		return nil
	}
	return o.Plan
}

// Judge sets Refused from all findings about the Cluster, which may include those of other packages. It
// clears Stuck if admission refuses the change.
func (o *Outcome) Judge(findings []model.Finding) {
	o.Refused = Refused(findings)
	if slices.ContainsFunc(findings, func(f model.Finding) bool { return f.Rule != unplannableID && isRefusal(f) }) {
		o.Stuck = ""
	}
}

// Refused reports whether a finding about a Cluster means that its change is rejected. Errors of the
// machinepool/ and rollout/ rules do not. Nor does a pin that the API lacks, which may just be dropped.
func Refused(findings []model.Finding) bool { return slices.ContainsFunc(findings, isRefusal) }

func isRefusal(f model.Finding) bool {
	if f.Severity != model.Error || f.Rule == fieldNotServedID {
		return false
	}
	return !strings.HasPrefix(f.Rule, "machinepool/") && !strings.HasPrefix(f.Rule, "rollout/")
}
