package predict

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// stringFields are the fields of a NodePool's spec that the rules read as strings.
var stringFields = [][]string{
	{"clusterName"},
	{"release", "image"},
	{"arch"},
	{"pausedUntil"},
	{"osImageStream", "name"},
	{"platform", "type"},
	{"management", "upgradeType"},
	{"management", "replace", "strategy"},
}

// ambiguousScalarFindings reports string fields that YAML reads as another type, such as `pausedUntil:
// true`. Null counts as absent.
func ambiguousScalarFindings(o *model.Object) []model.Finding {
	list := lists.Map(stringFields, func(path []string) model.Value { return o.Get("spec").Get(path...) })
	for _, ref := range configLists {
		for _, item := range o.Get("spec", ref.field).Items() {
			list = append(list, item.Get("name"))
		}
	}
	return model.AmbiguousScalarFindings(o, lists.Filter(list, model.Value.Exists)...)
}
