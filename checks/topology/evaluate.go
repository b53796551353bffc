package topology

import (
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Outcome is the result of evaluating the change of one Cluster.
type Outcome struct {
	model.Result
	// Plan lists the upgrade steps in order. It is set even for a refused change; Steps is not.
	Plan []plan.Step
	// Held names the pools that a pinned version or an annotation keeps from the new version.
	Held []string
	// Stalled is set if Plan ends before the new version and waits for the user, for example because a
	// deferred pool would fall too far behind. It says where the upgrade stops.
	Stalled string
	// Undecided is set if this tool cannot compute Plan, for example for an upgrade over two minors
	// whose ClusterClass was not given. It says what the steps depend on.
	Undecided string
	// Conditional is true if input that a check lacked could change the plan, or refuse it.
	Conditional bool
	// Headroom is how many minors the control plane can rise before a pin blocks it, or nil without pins.
	Headroom *int
	// Stays has the version and the reason for each pool in Held.
	Stays []Stay
	// Stuck is set if admission accepts the change, but Cluster API's own controller finds no plan, as
	// from v1.31.4 to v1.31.4-rc.1. It says what the controller does then.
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
		return e.evaluateDuplicate(c)
	}
	out := Outcome{Result: dropSuperseded(model.Run(e.rulesFor(c), c))}
	out.Held = c.plan.Held
	out.Headroom = c.plan.Headroom
	out.Stays = c.heldPools()
	if c.plannerRan && c.planErr == nil {
		out.Plan = c.plan.Steps
		out.Stalled = c.plan.Stall.String()
	}
	out.Undecided = c.whyStepsUnknown()
	out.Stuck = c.stuckMessage()

	out.Judge(out.Findings)
	if out.Refused {
		out.NextEdits = c.nextEdits(out.Findings)
		out.Findings = c.withConsistentAdvice(out.Findings, out.NextEdits)
	}
	out.Conditional = c.notesAffectPlan(out.NotEvaluated)
	if !c.onlyClassChanges {
		out.Findings = append(out.Findings, model.AmbiguousScalarFindings(c.New.Object, c.New.stringFields()...)...)
	}
	return out
}

// evaluateDuplicate evaluates a Cluster that differs only in its name from another, its representative.
func (e *Evaluator) evaluateDuplicate(c *Change) Outcome {
	out := e.Evaluate(c.representative)
	var renamed model.Result
	c.copyResult(out.Result, &renamed)
	out.Result = renamed
	return out
}

func (e *Evaluator) rulesFor(c *Change) []Rule {
	switch {
	case c.topologyRemoved:
		return e.topologyRemovedRules
	case c.onlyClassChanges:
		return e.classOnlyRules
	}
	return e.allRules
}

// Steps returns the plan, or nil if the change is refused.
func (o Outcome) Steps() []plan.Step {
	if o.Refused {
		return nil
	}
	return o.Plan
}

// Judge sets Refused from all findings about the Cluster, which may include those of other packages. It
// clears Stuck if admission refuses the change, because the controller then never sees it.
func (o *Outcome) Judge(findings []model.Finding) {
	o.Refused = Refused(findings)
	refusedByAdmission := func(f model.Finding) bool { return f.Rule != unplannableID && isRefusal(f) }
	if slices.ContainsFunc(findings, refusedByAdmission) {
		o.Stuck = ""
	}
}

// Refused reports whether a finding means that admission rejects a Cluster's change. Errors of the
// machinepool/ and rollout/ rules do not, nor does a pin field that the CRD lacks, which may be dropped.
func Refused(findings []model.Finding) bool { return slices.ContainsFunc(findings, isRefusal) }

func isRefusal(f model.Finding) bool {
	if f.Severity != model.Error {
		return false
	}
	if refuser, isOwnRule := refusersByRule()[f.Rule]; isOwnRule {
		return refuser != model.RefusedByNobody
	}
	// Programs also pass the findings of rules that this package cannot import. A test of the catalog keeps
	// this answer equal to what those rules declare.
	return !strings.HasPrefix(f.Rule, "machinepool/") && !strings.HasPrefix(f.Rule, "rollout/")
}

var refusersByRule = sync.OnceValue(func() map[string]model.Refuser {
	refusers := map[string]model.Refuser{}
	for _, rule := range Rules() {
		refusers[rule.ID] = rule.RefusedBy
	}
	return refusers
})
