package evaluate

import (
	"maps"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/rules"
)

// This file decides which refusals the user has accepted, by an approval, an annotation, the setting ignore
// or a baseline. A refusal that is only a warning, because the base had it, counts as accepted too.
//
// Suppose that a change gives a NodePool a disk type which the built-in schema lacks. Its verdict is that
// nothing rolls, because the edit is refused. Whoever accepts that finding says that the cluster takes the
// edit. The pool then does roll, and needs an approval like any other.

// Acceptance says how the user can accept a finding. With the zero value, no error is accepted.
type Acceptance struct {
	// Rules has every rule by its id.
	Rules map[string]model.Meta
	// Suppress marks the findings that the report will show as suppressed. It may be nil.
	Suppress func([]*model.Finding)
	// IgnoresByFile is true if an entry of the setting ignore has the key file.
	IgnoresByFile bool
	// MayHaveSuppressed selects the findings whose rule and object a suppression of the base names. It may be nil.
	MayHaveSuppressed func([]*model.Finding) []*model.Finding
	// Approvals returns the approvals that can accept an error. It is called only if there is one, and may be nil.
	Approvals func() Approvals
	// Approves reports whether the approve command is about to accept the errors of a rule. It may be nil.
	Approves func(rule string) bool
	// Command returns the command line that approves predictions of one rule. If it is nil, none is offered.
	Command func([]Prediction) string
}

// acceptor knows what is accepted in one management cluster.
type acceptor struct {
	options    Acceptance
	scope      *pipeline.Scope
	basis      approval.Basis
	rejectedBy map[model.Reference]apiserver.Validator
	matcher    func() *approval.Matcher

	isIntermediateState bool
}

func newAcceptor(in mgmtInput, options Options) *acceptor {
	mgmt := in.mgmt
	return &acceptor{
		options: options.Acceptance, scope: mgmt.Scope, basis: basisOf(mgmt), rejectedBy: in.rejectedBy, isIntermediateState: in.isIntermediateState,
		matcher: sync.OnceValue(func() *approval.Matcher { return predictionMatcher(mgmt, options) }),
	}
}

// newlyAdmitted returns the further objects whose refusals are all accepted. If only some are, the others
// still fail the check, and the verdicts stay.
func (a *acceptor) newlyAdmitted(result mgmtResult, earlier acceptedRefusals) map[model.Reference]bool {
	admitted := map[model.Reference]bool{}
	var failing []model.Finding
	for _, f := range result.Findings {
		switch {
		case f.Object == nil || earlier.objects[f.Object.Reference()]:
		case f.Severity == model.Error:
			failing = append(failing, f)
		case a.isDowngradedRefusal(f, result):
			admitted[f.Object.Reference()] = true
		}
	}

	a.markApproved(lists.Pointers(failing))
	refusals := lists.Filter(lists.Pointers(failing), refusesObject)
	a.markSuppressed(refusals)
	for _, f := range refusals {
		admitted[f.Object.Reference()] = true
	}
	for _, f := range refusals {
		if f.Suppressed == nil {
			delete(admitted, f.Object.Reference())
		}
	}
	return admitted
}

// isDowngradedRefusal reports whether a warning was a refusal when the rules gave their verdicts.
func (a *acceptor) isDowngradedRefusal(f model.Finding, result mgmtResult) bool {
	f = rules.BeforeDowngrade(f)
	if IsRefusal(&f) {
		return true
	}
	// Most warnings about a Cluster, such as that its class does not exist yet, never refused anything.
	return result.refusedPools[f.Object.Reference()] && a.options.Rules[f.Rule].Severity == model.Error && refusesObject(&f)
}

// markSuppressed applies the suppressions to findings of this management cluster.
func (a *acceptor) markSuppressed(findings []*model.Finding) {
	if a.options.Suppress == nil || len(findings) == 0 {
		return
	}
	for _, f := range findings {
		if findingNeedsFolder(f.Object.Reference(), a.scope.Ambiguous) {
			f.Folder = a.scope.Folder
		}
	}
	pipeline.AssignFindings(findings, a.scope)
	a.options.Suppress(findings)
}

// acceptedRefusals are the refusals that decide nothing when the pools are judged again.
type acceptedRefusals struct {
	objects map[model.Reference]bool
	// findings are the refusals as the user has seen them. The rules no longer report all of them.
	findings []model.Finding
	// mayStillFail has the updates that fail if the user is wrong. A forced apply then deletes the object.
	mayStillFail map[model.Reference]bool
}

// with adds the refusals that a result has for the admitted objects.
func (r acceptedRefusals) with(admitted map[model.Reference]bool, result mgmtResult) acceptedRefusals {
	refusing := map[ruleAndObject]bool{}
	for _, f := range result.Findings {
		f = rules.BeforeDowngrade(f) // A downgraded refusal stays in the report too.
		if refusesObject(&f) && admitted[f.Object.Reference()] {
			refusing[ruleAndObjectOf(&f)] = true
		}
	}
	added := lists.Filter(result.Findings, func(f model.Finding) bool { return refusing[ruleAndObjectOf(&f)] })

	return acceptedRefusals{
		objects:      union(r.objects, admitted),
		findings:     slices.Concat(r.findings, added),
		mayStillFail: union(r.mayStillFail, refusedObjects(added), result.refusedPools),
	}
}

// restoreFindings puts the accepted refusals in place of what their rules report now, so that the stored
// approvals and suppressions still match them.
func (r acceptedRefusals) restoreFindings(current []model.Finding) []model.Finding {
	if len(r.findings) == 0 {
		return current
	}
	accepted := map[ruleAndObject]bool{}
	for _, f := range r.findings {
		accepted[ruleAndObjectOf(&f)] = true
	}
	others := slices.DeleteFunc(current, func(f model.Finding) bool { return accepted[ruleAndObjectOf(&f)] })
	return append(others, r.findings...)
}

type ruleAndObject struct {
	rule   string
	object model.Reference
}

func ruleAndObjectOf(f *model.Finding) ruleAndObject {
	if f.Object == nil {
		return ruleAndObject{rule: f.Rule}
	}
	return ruleAndObject{f.Rule, f.Object.Reference()}
}

func union(sets ...map[model.Reference]bool) map[model.Reference]bool {
	all := map[model.Reference]bool{}
	for _, set := range sets {
		maps.Copy(all, set)
	}
	return all
}
