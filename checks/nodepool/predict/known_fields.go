package predict

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// knownSubfields lists the fields whose effect is known, for each block of a NodePool outside spec.platform.
// For a list, they are those of its items. A newer operator may replace nodes for any other field.
var knownSubfields = map[string][]string{
	"spec.autoScaling":                      {"max", "min"},
	"spec.config":                           {"name"},
	"spec.management":                       {"autoRepair", "inPlace", "replace", "upgradeType"},
	"spec.management.inPlace":               {"maxUnavailable"},
	"spec.management.replace":               {"rollingUpdate", "strategy"},
	"spec.management.replace.rollingUpdate": {"maxSurge", "maxUnavailable"},
	"spec.osImageStream":                    {"name"},
	"spec.release":                          {"image"},
	"spec.taints":                           {"effect", "key", "value"},
	"spec.tuningConfig":                     {"name"},
}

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

var knownBlocks = slices.Sorted(maps.Keys(knownSubfields))

// unknownSubfieldEffects returns an unknown effect for each edit of a field that knownSubfields lacks.
func (p *pool) unknownSubfieldEffects() []effect {
	if p.before == p.after {
		return nil
	}
	var out []effect
	for _, path := range lists.SortedUnique(append(unknownSubfields(p.before), unknownSubfields(p.after)...)) {
		if now := p.after.Follow(path); !equalValues(p.before.Follow(path), now) {
			out = append(out, effect{rolls: nodepool.Unknown, field: path, edits: editAt(p.after, now), reason: fieldHasUnknownEffect.With(path)})
		}
	}
	return out
}

func unknownSubfields(nodePool *model.Object) (paths []string) {
	for _, path := range knownBlocks {
		block := fieldAt(nodePool.Value, path)
		for _, mapping := range append(block.Items(), block) {
			for name, field := range mapping.Fields() {
				if !slices.Contains(knownSubfields[path], name) {
					paths = append(paths, field.Path())
				}
			}
		}
	}
	return paths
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
