package topology

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Outcome is the answer about one change.
type Outcome struct {
	model.Result
	// Plan is what rolls, in order, unless the change is refused; see Steps.
	Plan []plan.Step
	// Held are the pools that a pin or an annotation keeps from the new version.
	Held []string
	// Stalled says where a chained upgrade stops, "" when it does not.
	Stalled string
	// Undecided says on what the steps depend where none is sure; empty when they
	// are known.
	Undecided string
	// Conditional is true when missing evidence could change the plan.
	Conditional bool
	// Headroom is nil without pins.
	Headroom *int
	// Stays describes the pools of Held.
	Stays []Stay
	// Stuck tells what becomes of a change that admission takes and the controller
	// cannot plan; empty when it can, and when admission refuses.
	Stuck string
	// Refused is true when there is an error that counts: admission takes all or
	// nothing.
	Refused bool
	// NextEdits is how a refused change can be made after all, in order.
	NextEdits []string
}

// Evaluator runs the rules. It may be used from any goroutine.
type Evaluator struct{ rules, dropped, class []Rule }

// NewEvaluator prepares the rules.
func NewEvaluator() *Evaluator {
	return &Evaluator{
		rules: Rules(), dropped: []Rule{comparing(topologyRemoved)},
		class: []Rule{versionNotInClass, classVersionRemoved},
	}
}

// Evaluate judges one change.
func (e *Evaluator) Evaluate(c *Change) Outcome {
	if c.first != nil {
		out := e.Evaluate(c.first)
		first := out.Result
		out.Result = model.Result{}
		c.says(first, &out.Result)
		return out
	}
	rules := e.rules
	switch {
	case c.dropped:
		rules = e.dropped
	case c.bystander:
		rules = e.class
	}
	out := Outcome{Result: yield(model.Run(rules, c))}
	out.Held, out.Headroom, out.Stays = c.plan.Held, c.plan.Headroom, c.stays()
	if c.plannable && c.planErr == nil {
		out.Plan, out.Stalled = c.plan.Steps, c.plan.Stall.String()
	}
	out.Undecided, out.Stuck = c.undecided(), c.stuck()
	if out.Judge(out.Findings); out.Refused {
		out.NextEdits = c.nextEdits(out.Findings)
	}
	out.Conditional = c.conditional(out.NotEvaluated)
	if c.Reported() {
		out.Findings = append(out.Findings, model.AmbiguousScalars(c.New.Object, c.New.strings()...)...)
	}
	return out
}

// Steps is the plan, none for a change that is refused.
func (o Outcome) Steps() []plan.Step {
	if o.Refused {
		return nil
	}
	return o.Plan
}

// Judge decides from all findings about the Cluster, also those of other groups,
// whether the change is refused.
func (o *Outcome) Judge(findings []model.Finding) {
	o.Refused = Refused(findings)
	if slices.ContainsFunc(findings, func(f model.Finding) bool { return f.Rule != unplannableID && refuses(f) }) {
		o.Stuck = ""
	}
}

// Refused reports whether one of the findings about a Cluster stops its change.
// Errors about the contract of MachinePools and those of the user's own limits do
// not: the Cluster is accepted. Nor does a pin that the API lacks, which may just be dropped.
func Refused(findings []model.Finding) bool { return slices.ContainsFunc(findings, refuses) }

func refuses(f model.Finding) bool {
	if f.Severity != model.Error || f.Rule == fieldNotServedID {
		return false
	}
	return !strings.HasPrefix(f.Rule, "machinepool/") && !strings.HasPrefix(f.Rule, "rollout/")
}
