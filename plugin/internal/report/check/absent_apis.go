package check

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
)

// absentAPIs has a clause for Cluster API and for HyperShift, if the cluster does not serve it.
func (d *Check) absentAPIs() []string {
	return lists.FilterMap(d.Result.NotEvaluated, func(n model.NotEvaluated) (string, bool) { return n.Because, isAboutAbsentAPI(n) })
}

func isAboutAbsentAPI(n model.NotEvaluated) bool { return n.ID == evidence.APINotInstalled }

// notesForJSON adds the absent APIs to the notes, because JSON has no verdict line that would name them.
func (d *Check) notesForJSON() []string {
	sentences := lists.Map(d.absentAPIs(), func(clause string) string { return "Check the kubeconfig context: " + clause + "." })
	return slices.Concat(sentences, d.Notes)
}
