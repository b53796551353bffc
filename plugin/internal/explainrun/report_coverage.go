package explainrun

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
)

// coverageNotes returns a "not evaluated" note for each part of the input that was not examined, so
// that unread input never looks like a pass.
func coverageNotes(req *Request, explained explanation) []model.NotEvaluated {
	notes := slices.Concat(explained.unread.emptyFiles.Notes(), unreadableFiles(explained.scope.snapshot))
	if note, misspelt := unknownNamespace(req, explained.scope); misspelt {
		notes = append(notes, note)
	}
	return notes
}

// unknownNamespace returns a note if --namespace matches no object of the files, and so hides their
// pools.
func unknownNamespace(req *Request, sc scope) (model.NotEvaluated, bool) {
	if req.readsCluster() || sc.query.namespace == "" || sc.totalPools == 0 {
		return model.NotEvaluated{}, false
	}
	for _, gk := range sc.snapshot.Kinds() {
		if len(sc.snapshot.List(gk, sc.query.namespace)) > 0 {
			return model.NotEvaluated{}, false
		}
	}

	var existing []string
	for pool := range sc.excluded {
		existing = append(existing, pool.Namespace)
	}
	return model.NotEvaluated{
		ID:      "input",
		Because: fmt.Sprintf("--namespace %q matches no object", sc.query.namespace),
		How:     "the input has pools in " + lists.JoinAtMost(lists.SortedUnique(existing), 5),
	}, true
}

// unreadableFiles returns a note for each file in a directory that could not be read or rendered.
func unreadableFiles(s *model.Snapshot) []model.NotEvaluated {
	// Broken files go first, because a summary names only one file, and hundreds of remote charts may
	// be unrendered.
	var broken, unrendered []model.Problem
	for _, p := range s.Problems() {
		if p.Idle { // the file is not applied to any cluster
			continue
		}
		if p.Unrendered { // its own advice names flags of check
			p.How = "if it generates pools, render it and pass the output to explain, or run check, which renders it for you"
			unrendered = append(unrendered, p)
		} else {
			broken = append(broken, p)
		}
	}
	return checkrun.UnreadFileNotes(append(broken, unrendered...))
}
