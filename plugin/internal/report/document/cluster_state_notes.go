package document

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// baseAppliedNoteID is the id of the note that a run has whenever it compares the change with manifests
// instead of a live cluster.
const baseAppliedNoteID = "persisted-is-live"

type question struct{ id, text string }

// clusterStateQuestions are the facts that only a live cluster can supply, by the id of their "not
// evaluated" note.
var clusterStateQuestions = []question{
	{baseAppliedNoteID, "whether the base is applied"},
	{"control-plane-version", "which version the control plane runs"},
	{"running-worker-version", "which versions the pools run"},
	{"cluster-stability", "whether a new version is refused because a rollout is in progress"},
	{"class-kubernetes-versions", "which versions the ClusterClass allows"},
	{"crd-serves-pin", "whether the Cluster CRD keeps version pins"},
	{"bootstrap-kind", "how Machines of pinned pools are bootstrapped"},
}

// mergeClusterStateNotes shortens the "not evaluated" section of a run that compares files. Each Cluster then has
// a note for several of clusterStateQuestions, all with the same remedy, so they become one:
//
//	the change was compared with manifests, but only the live cluster shows whether the base is applied and
//	which version the control plane runs
func mergeClusterStateNotes(list []model.NotEvaluated) []model.NotEvaluated {
	idsByObject := map[model.ObjectRef][]string{}
	for _, n := range list {
		if isClusterStateNote(n) {
			idsByObject[*n.Object] = append(idsByObject[*n.Object], n.ID)
		}
	}

	out := make([]model.NotEvaluated, 0, len(list))
	for _, n := range list {
		if !isClusterStateNote(n) {
			out = append(out, n)
			continue
		}

		ids := idsByObject[*n.Object]
		comparedWithManifests := slices.Contains(ids, baseAppliedNoteID)
		switch {
		case len(ids) < 2 || !comparedWithManifests:
			out = append(out, n)
		case n.ID == baseAppliedNoteID: // The merged note takes the place of this one, and the others are dropped.
			out = append(out, clusterStateNote(n, ids))
		}
	}
	return out
}

// isClusterStateNote reports whether a live cluster would answer the note. A note about an invalid base
// does not count.
func isClusterStateNote(n model.NotEvaluated) bool {
	return n.Object != nil && !n.InvalidBase &&
		slices.ContainsFunc(clusterStateQuestions, func(k question) bool { return k.id == n.ID })
}

func clusterStateNote(n model.NotEvaluated, ids []string) model.NotEvaluated {
	questions := lists.Filter(clusterStateQuestions, func(k question) bool { return slices.Contains(ids, k.id) })
	texts := lists.Map(questions, func(k question) string { return k.text })
	last := len(texts) - 1
	return model.NotEvaluated{
		ID: "cluster-state", Object: n.Object,
		Because: "the change was compared with manifests, but only the live cluster shows " + strings.Join(texts[:last], ", ") + " and " + texts[last],
		How:     "use --base live; -o wide lists these " + display.Thousands(len(ids)) + " notes separately",
	}
}
