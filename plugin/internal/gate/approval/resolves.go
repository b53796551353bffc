package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Resolves reports whether an approval helps with a finding. Every format offers the approve command by this test.
//
// It does not help a pool whose approval only waits for its window, or that would then exceed --max-machines. Nor
// does it help with an unreadable file, which has nothing that an approval could name.
func Resolves(f *model.Finding) bool {
	if f.Suppressed != nil || !gate.Approvable(f.Rule) {
		return false
	}
	isAboutUnit := f.RepeatedNote != "" && (f.Object != nil || f.Subject != "")
	isApproval := func(r model.Remedy) bool { return r.Kind == model.RemedyApprove }
	return isAboutUnit || (f.Fix != nil && slices.ContainsFunc(f.Fix.Remedies, isApproval))
}
