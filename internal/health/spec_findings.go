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
// before the general advice, or into the last of the numbered steps. The health and the cause stay, because a finding is only a prediction.
// missing are the templates that the input lacks, which a run against a cluster then reads.
func AddSpecFindings(r *Report, findings []model.Finding, missing []model.Reference) {
	r.specFindings = findings[:min(len(findings), maxSpecFindings)]
	r.missingObjects = append(r.missingObjects, missing...)

	a := &r.Assessment
	advice := a.Ending.Within(a.Advice)
	var also []Link
	var fixes []string
	for _, f := range r.specFindings {
		message := f.Message
		if f.Fix != nil {
			fixes = append(fixes, chain.Sanitize(standaloneFix(f)))
			if a.Ending.HasSteps() { // Some messages end in their fix, and the cause stands above the warning.
				message = strings.TrimSuffix(message, "; "+f.Fix.Description)
			}
		}
		also = append(also, Link{Object: r.Pool, Reason: "FoundByCheck", Message: "check finds " + f.Rule + ": " + chain.Sanitize(message)})
	}
	a.Also = append(also, a.Also...)

	switch fixes = lists.Distinct(fixes); {
	case len(fixes) == 0:
		return
	case a.Ending.HasSteps():
		a.Ending = a.Ending.WithEdit(strings.Join(fixes, "; and "))
	default:
		advice = lists.Distinct(slices.Concat(fixes, advice))
	}
	a.Advice = a.Ending.Around(advice)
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
