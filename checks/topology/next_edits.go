package topology

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// mustFixFirst lists the rules whose errors no sequence of edits can avoid.
var mustFixFirst = map[string]bool{
	versionSyntaxID: true, notInClassID: true, "topology/class-missing": true, "topology/gate-off": true,
	"topology/pool-name-invalid": true, "topology/upgrade-concurrency-invalid": true,
	"topology/added-to-existing": true, "topology/removed-from-existing": true,
	"pin/syntax": true, "pin/not-in-class-versions": true, "pin/class-version-removed": true, "pin/feature-gate": true,
	fieldNotServedID: true, "pin/annotation-conflict": true, "pin/max-minor-skew": true, "pin/downgrade": true,
}

func isUnavoidableError(f model.Finding) bool {
	return f.Severity == model.Error && mustFixFirst[f.Rule]
}

// nextEdits tells the user how to make a refused change: the errors to fix first, or else a sequence of
// edits that admission accepts.
func (c *Change) nextEdits(findings []model.Finding) []string {
	unavoidable := lists.Filter(findings, isUnavoidableError)
	if len(unavoidable) > 0 {
		return lists.Map(unavoidable, fixErrorStep)
	}
	if !c.plannerRan || c.neverSettles() { // Each step of a sequence waits for the Cluster to settle.
		return nil
	}

	conditionBlocksPins := c.editsPins() && c.stability.conditionReason != ""
	edits := plan.NextEdits(c.planInputOrZero(), c.stability.isStable() && !conditionBlocksPins)
	if len(edits) == 1 && c.equalsEdit(edits[0]) {
		return nil // The planner does not know the reason for the refusal.
	}
	return plan.Sentences(edits)
}

// equalsEdit reports whether an edit is the change itself.
func (c *Change) equalsEdit(edit plan.Edit) bool {
	if edit.Create {
		return len(edit.Pins) == 0
	}
	if edit.Wait || len(edit.Release) > 0 {
		return false
	}

	topologyVersion := edit.Version.Version
	if topologyVersion.IsZero() {
		topologyVersion = c.From()
	}
	getsOtherPin := func(p *Pool) bool {
		for _, pin := range edit.Pins {
			if slices.Contains(pin.Pools, p.String()) {
				return !version.SameText(pin.To.Version, p.pin)
			}
		}
		return p.isPinEdited()
	}
	return version.SameText(topologyVersion, c.To()) && !slices.ContainsFunc(c.Pools, getsOtherPin)
}

func fixErrorStep(f model.Finding) string {
	text := "fix " + f.Rule
	if f.Subject != "" {
		text += " of " + f.Subject
	}
	if f.Fix != nil {
		text += ": " + f.Fix.Description
	}
	return text
}

// withConsistentAdvice rewrites advice that concerns both the topology version and a pool's pinned
// version. Each rule sees only its own fault, so one could say to raise the pin first, and another to
// upgrade first. nextEdits is the sequence that avoids all faults.
func (c *Change) withConsistentAdvice(findings []model.Finding, nextEdits []string) []model.Finding {
	editsBoth := c.changesVersion() && c.editsPins()
	hasSequence := len(nextEdits) > 0 && !slices.ContainsFunc(findings, isUnavoidableError)

	return lists.Map(findings, func(f model.Finding) model.Finding {
		warnsOfOrder := f.Rule == withTopologyChangeID || f.Rule == firstPinRollsID
		advisesBoth := f.Rule == skewPinnedWorker.ID || f.Rule == pinAboveControlPlane.ID
		switch {
		case !editsBoth && !advisesBoth:
			return f
		case hasSequence && (warnsOfOrder || isRefusal(f)):
			f.Fix = model.NewFix(lists.Map(nextEdits, asStep)...)
		case warnsOfOrder:
			return withAdvice(f, "correct the reported errors, and edit the pool's pin and spec.topology.version in separate changes")
		}
		return f
	})
}

func asStep(text string) model.Remedy { return model.Remedy{Kind: model.RemedyStep, Text: text} }
