package check

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// shortenedFindings returns the findings for a report that people read from top to bottom. A finding that
// asks for an approval is written to stand alone, with the size and cause of the rollout. Such a report has
// already listed those, and ends with the approve command, so only the finding's short Statement is kept:
//
//	MachineDeployment prod/web needs an approval
//	fix: revert the change, or approve it as shown below
func (d *Check) shortenedFindings() []*model.Finding {
	findings := d.Findings()
	v := VerdictOf(d)
	hasOneUnknownRollout := len(lists.Filter(findings, isUnknownRolloutFinding)) == 1

	return lists.Map(findings, func(f *model.Finding) *model.Finding {
		if !gate.Approvable(f.Rule) {
			return withoutConsequence(f)
		}

		short := *f
		short.Message = cmp.Or(f.Statement, f.Message)
		if isUnknownRolloutFinding(f) {
			short.Fix = v.withoutNextStep(f.Fix, hasOneUnknownRollout)
		}
		if short.Fix != nil && len(d.Approve) > 0 {
			short.Fix = model.ReplaceRemedy(short.Fix, model.RemedyApprove, "approve it as shown below")
		}
		return &short
	})
}

func isUnknownRolloutFinding(f *model.Finding) bool { return f.Rule == "rollout/not-known" }

// withoutNextStep removes advice, such as "run with --fetch", that the "next" line below the verdict already
// gives. If several rollouts are unknown, it refers to that line instead, so that none seems to lack advice.
func (v *Verdict) withoutNextStep(fix *model.Fix, isOnlyUnknown bool) *model.Fix {
	switch {
	case fix == nil || !v.isNextStep(fix.Description):
		return fix
	case isOnlyUnknown || fix.Description == "":
		return nil
	}
	return &model.Fix{Description: `see "next" at the top of this report`}
}

// withoutRepeatedFixes replaces the advice by "as above" where consecutive unknown changes, such as
// upgrades of ten charts, have the same.
func withoutRepeatedFixes(findings []*model.Finding) []*model.Finding {
	short := slices.Clone(findings)
	previous := ""
	for i, f := range findings {
		fix := ""
		if isUnknownRolloutFinding(f) && f.Fix != nil && f.Suppressed == nil {
			fix = f.Fix.Description
		}

		if fix != "" && fix == previous {
			same := *f
			same.Fix = &model.Fix{Description: "as above"}
			short[i] = &same
		}
		previous = fix
	}
	return short
}

// withoutRepeatedSteps is for an upgrade that Cluster API refuses, and that takes several edits instead. The
// Cluster's paragraph lists those edits under "what to do instead", so its findings only refer to that list.
func (d *Check) withoutRepeatedSteps(findings []*model.Finding) []*model.Finding {
	type clusterInFolder struct {
		model.Reference
		folder string
	}
	listsSteps := map[clusterInFolder]bool{}
	for _, c := range d.Clusters {
		if len(c.nextEdits()) > 1 {
			listsSteps[clusterInFolder{c.New.Reference(), c.Folder}] = true
		}
	}

	short := slices.Clone(findings)
	for i, f := range findings {
		if !hasSteps(f.Fix) || f.Object == nil || !listsSteps[clusterInFolder{f.Object.Reference(), f.Folder}] {
			continue
		}
		same := *f
		same.Fix = &model.Fix{Description: "take the steps under \"what to do instead\" above"}
		if remarks := slices.IndexFunc(f.Fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyCaveat }); remarks >= 0 {
			same.Fix = model.AppendRemedies(same.Fix, f.Fix.Remedies[remarks:]...)
		}
		short[i] = &same
	}
	return short
}

func hasSteps(fix *model.Fix) bool {
	return fix != nil && slices.ContainsFunc(fix.Remedies, func(r model.Remedy) bool { return r.Kind == model.RemedyStep })
}
