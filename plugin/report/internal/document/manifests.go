package document

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// assumedBase is the evidence that is missing whenever the base is a manifest.
const assumedBase = "persisted-is-live"

type question struct{ id, text string }

// clusterKnows words what manifests never say, by the id of the missing evidence.
var clusterKnows = []question{
	{assumedBase, "whether the base is applied"},
	{"control-plane-version", "which version the control plane runs"},
	{"running-worker-version", "which versions the pools run"},
	{"cluster-stability", "whether a rollout under way refuses a new version"},
	{"class-kubernetes-versions", "which versions the ClusterClass allows"},
	{"crd-serves-pin", "whether its CRD keeps pins"},
	{"bootstrap-kind", "how Machines of pinned pools are bootstrapped"},
}

// briefly tells once for each object what a comparison of manifests always leaves
// open, instead of note by note.
func briefly(list []model.NotEvaluated) []model.NotEvaluated {
	open := map[model.ObjectRef][]string{}
	for _, n := range list {
		if known(n) {
			open[*n.Object] = append(open[*n.Object], n.ID)
		}
	}
	out := make([]model.NotEvaluated, 0, len(list))
	for _, n := range list {
		if !known(n) || len(open[*n.Object]) < 2 || !slices.Contains(open[*n.Object], assumedBase) {
			out = append(out, n)
		} else if n.ID == assumedBase {
			out = append(out, onlyCluster(n, open[*n.Object]))
		}
	}
	return out
}

// known reports whether the cluster answers it. A base that is wrong is another matter.
func known(n model.NotEvaluated) bool {
	return n.Object != nil && !n.InvalidBase &&
		slices.ContainsFunc(clusterKnows, func(k question) bool { return k.id == n.ID })
}

func onlyCluster(n model.NotEvaluated, ids []string) model.NotEvaluated {
	known := lists.Filter(clusterKnows, func(k question) bool { return slices.Contains(ids, k.id) })
	texts := lists.Map(known, func(k question) string { return k.text })
	last := len(texts) - 1
	return model.NotEvaluated{
		ID: "cluster-state", Object: n.Object,
		Because: "manifests were compared with manifests, and only the cluster knows " + strings.Join(texts[:last], ", ") + " and " + texts[last],
		How:     "use --base live; -o wide lists these " + display.Thousands(len(ids)) + " notes apart",
	}
}
