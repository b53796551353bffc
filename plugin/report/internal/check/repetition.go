package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// quotes reports whether the verdict and its next step say all that a note does.
func (v *Verdict) quotes(n model.NotEvaluated) bool {
	switch v.missing.about {
	case forPool:
	case forInput:
		// The verdict names the unknown parts instead, and never names the object.
		if v.hasUnknownParts() || n.Object != nil {
			return false
		}
	default:
		return false
	}
	return v.missing.what == display.Clean(n.Because) && v.isNextStep(n.How)
}

func (v *Verdict) isNextStep(remedy string) bool { return v.NextStep() == display.Clean(remedy) }

func isUnknown(f *model.Finding) bool { return f.Rule == "rollout/not-known" }

// withoutNextStep is the fix of an unknown change. Among several, one without a fix would look
// as if it had none.
func (v *Verdict) withoutNextStep(fix *model.Fix, alone bool) *model.Fix {
	switch {
	case fix == nil || !v.isNextStep(fix.Description):
		return fix
	case alone || fix.Description == "":
		return nil
	}
	return &model.Fix{Description: "take the next step above"}
}

// withoutRepeatedFixes gives the fix once for a run of unknown changes, such as an upgrade of ten charts.
func withoutRepeatedFixes(findings []*model.Finding) []*model.Finding {
	short := slices.Clone(findings)
	previous := ""
	for i, f := range findings {
		fix := ""
		if isUnknown(f) && f.Fix != nil && f.Suppressed == nil {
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
