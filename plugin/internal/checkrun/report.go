package checkrun

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/evidence"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// maxNamesInMessage is how many names a note lists.
const maxNamesInMessage = 5

// newReport builds the report of `check` from the compared input and the verdicts about it.
func (req *Request) newReport(c *comparison, evaluation *evaluate.Result) *check.Check {
	options := req.Policy.options
	doc := check.Of(options.Profile, evaluation)
	doc.New = !c.change.HasBase() && !c.baseUnknown
	doc.BaseRef = req.Policy.baseRef
	doc.Summary.Read = &c.change.Stats
	doc.FailOn = options.FailOn
	doc.RequireComplete = options.RequireComplete
	doc.Merge(model.Result{NotEvaluated: slices.Concat(c.notEvaluated, prunedObjectNotes(c))})

	// The log has these warnings too, but a pull request shows only the report.
	if problem := req.Policy.baseProblem; problem != "" {
		doc.Notes = append(doc.Notes, problem)
	}
	doc.Notes = append(doc.Notes, options.Topology.Gates.Warnings()...)

	doc.Units = reportedUnits(c.change, evaluation.Gaps)
	doc.AddNotes(repairNotes(c.change.Repairs, evaluation.Gaps))
	req.noteDownloads(doc, c.downloads, c.change, evaluation.Gaps)
	doc.AddNotesAt(check.BelowPools, req.unfinishedRolloutNotes(c.change, evaluation))
	return doc
}

// prunedObjectNotes names each object that may be pruned from a cluster or dump, and whose content is unknown.
func prunedObjectNotes(c *comparison) []model.NotEvaluated {
	return lists.Map(c.change.PrunedUnexamined(c.unexamined), func(ref model.Reference) model.NotEvaluated {
		how := "check the change with --base-ref"
		switch {
		case ref.GroupKind == manifest.Secret: // It is never read from a cluster, and belongs in no dump.
		case !c.change.Live:
			how += "; if the dump lacks the object, add it"
		default:
			how += "; if the role cannot read the object, grant the verb get on " + strings.TrimSuffix(ref.Kind+"."+ref.Group, ".")
		}
		return model.NotEvaluated{
			ID:      evidence.PrunedObject,
			Because: ref.Kind + " " + path.Join(ref.Namespace, ref.Name) + " may be pruned, and its content, which may affect machines, is unknown",
			How:     how,
		}
	})
}

// UnreadFileNotes returns a "not evaluated" note for each file that could not be read.
func UnreadFileNotes(problems []model.Problem) []model.NotEvaluated {
	var out []model.NotEvaluated
	for _, p := range problems {
		if p.Evidence != "" {
			continue // about a kind in a cluster, not a file
		}
		n := model.NotEvaluated{ID: "unreadable-file", Because: p.Message, How: p.How}
		if at := document.Place(p.Position); at != "" {
			n.Because = at + ": " + p.Message
		}
		if n.How == "" {
			n.How = "fix the file, or exclude it with --ignore if it affects no machines"
		}
		out = append(out, n)
	}
	return out
}
