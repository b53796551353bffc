package health

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// maxSpecFindings keeps the advice on the first screen.
const maxSpecFindings = 2

// NewMachineFailsSilently reports whether a new machine is overdue, and no object reports an error.
func NewMachineFailsSilently(r *Report) bool { return r.newMachineFailsSilently }

// AddSpecFindings lists what check finds about a pool's new machines beside the cause, and puts the fixes
// before the general advice. The health and the cause stay, because a finding is only a prediction.
// missing are the templates that the input lacks, which a run against a cluster then reads.
func AddSpecFindings(r *Report, findings []model.Finding, missing []model.Reference) {
	r.specFindings = findings[:min(len(findings), maxSpecFindings)]
	r.missingObjects = append(r.missingObjects, missing...)

	a := &r.Assessment
	for _, f := range slices.Backward(r.specFindings) {
		message := "check finds " + f.Rule + ": " + chain.Sanitize(f.Message)
		a.Also = slices.Insert(a.Also, 0, Link{Object: r.Pool, Reason: "FoundByCheck", Message: message})
		if f.Fix != nil {
			// Such a fix is an edit of the spec, so it must follow the warning against that.
			a.Advice = a.Ending.Around(lists.Distinct(slices.Insert(a.Ending.Within(a.Advice), 0, chain.Sanitize(standaloneFix(f)))))
		}
	}
}

// standaloneFix returns a finding's fix for a reader who has not seen its message, to which a fix such as
// "remove it" refers. It puts the setting first: "for kube-apiserver --cloud-provider, remove it".
func standaloneFix(f model.Finding) string {
	subjectIsStage := f.Rule == provider.ControllerTooOld // such as "init", which names no setting
	if f.Subject == "" || subjectIsStage || strings.Contains(f.Fix.Description, f.Subject) {
		return f.Fix.Description
	}
	return "for " + f.Subject + ", " + f.Fix.Description
}
