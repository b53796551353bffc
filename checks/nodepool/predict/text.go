package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// texts are the fields that the rules read as strings.
var texts = [][]string{
	{"clusterName"},
	{"release", "image"},
	{"arch"},
	{"pausedUntil"},
	{"osImageStream", "name"},
	{"platform", "type"},
	{"management", "upgradeType"},
	{"management", "replace", "strategy"},
}

// ambiguous reports what is read as text and YAML reads as something else, for
// example `pausedUntil: true`. A null is as good as no value.
func ambiguous(o *model.Object) []model.Finding {
	list := lists.Map(texts, func(path []string) model.Value { return o.Get("spec").Get(path...) })
	for _, ref := range references {
		for _, item := range o.Get("spec", ref.field).Items() {
			list = append(list, item.Get("name"))
		}
	}
	return model.AmbiguousScalars(o, lists.Filter(list, model.Value.Exists)...)
}
