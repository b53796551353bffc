package checkrun

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// audit catches a pull request that suppresses its own failing findings. It clears the marks of
// the suppressed findings on copies, and applies only the suppressions that existed before the change.
// Each finding that is left gets a warning. If the base overrides the change, it also
// loses its suppression, and fails the check.
func (s suppressions) audit(findings []*model.Finding) []model.Finding {
	suppressed := lists.Filter(findings, s.policy.needsAudit)
	if len(suppressed) == 0 || s.writesBaseline {
		return nil
	}

	onlyBaseCounts := s.policy.baseOverridesChange()
	var warnings []model.Finding
	for _, f := range suppressedOnlyByChange(suppressed, s.trusted()) {
		warning := weakenedGateFinding("the change suppresses "+f.Rule+" by "+f.Suppressed.By, f.Subject, f.Position, onlyBaseCounts)
		warning.Object = f.Object
		warning.Folder, warning.ManagementCluster = f.Folder, f.ManagementCluster
		warnings = append(warnings, warning)
		if onlyBaseCounts {
			f.Suppressed = nil
		}
	}
	return warnings
}

// suppressedOnlyByChange returns the suppressed findings that the trusted suppressions do not cover.
func suppressedOnlyByChange(suppressed []*model.Finding, trusted suppress.Suppressor) []*model.Finding {
	judgedByBase := lists.Map(suppressed, func(f *model.Finding) *model.Finding {
		unsuppressed := *f
		unsuppressed.Suppressed = nil
		return &unsuppressed
	})
	trusted.Apply(judgedByBase)

	var out []*model.Finding
	for i, f := range suppressed {
		if judgedByBase[i].Suppressed == nil {
			out = append(out, f)
		}
	}
	return out
}

// namedInBase selects the findings whose rule and object a trusted suppression names. They stand for the errors
// of earlier changes, whose subjects, values and dates are unknown.
func (s suppressions) namedInBase(findings []*model.Finding) []*model.Finding {
	trusted := s.trusted()
	trusted.Ignores = lists.Map(trusted.Ignores, func(entry suppress.Ignore) suppress.Ignore {
		entry.Subject, entry.Until = "", ""
		return entry
	})
	trusted.Apply(findings)

	return lists.Filter(findings, func(f *model.Finding) bool {
		return f.Suppressed != nil || slices.ContainsFunc(trusted.Baseline, func(entry suppress.BaselineEntry) bool {
			return entry.Rule == f.Rule && entry.Object != nil && entry.Object.Reference() == f.Object.Reference()
		})
	})
}

// needsAudit reports whether a finding is suppressed, and would otherwise fail a gated check.
func (p Policy) needsAudit(f *model.Finding) bool {
	switch {
	case f.Suppressed == nil, model.IsSuppressedBy(f, model.ByApproval): // An approval is meant to come with its change.
		return false
	case gate.Enforces(f.Rule): // a limit on rollouts, such as --no-rollout
		return true
	case p.baseRef == "", !p.IsGated():
		return false
	}
	// Audit every failing finding, or a change could excuse its own errors without an approval.
	return document.Context{FailOn: p.options.FailOn}.Fails(&model.Finding{Severity: f.Severity})
}

// trustedSuppressor returns a suppressor with only the suppressions that the change cannot have added.
func (req *Request) trustedSuppressor(inBase suppression.RunInputs) suppress.Suppressor {
	s := req.Suppressions.LoadedSuppressor("check", inBase)
	s.Identities = s.Identities.BeforeChange()
	if trust := req.Policy.baseTrust; trust != nil {
		s.Ignores, s.Baseline = trust.ignores, trust.baseline
	}
	return s
}
