package hooks

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// ConcealReplaced calls conceal for each secret value that the change removes from a live object, as
// when a variable is rotated or no longer used. A report would otherwise print it as the old value.
func (p *Plan) ConcealReplaced(change *pipeline.Change, conceal func(name, value string)) {
	variables := lists.Map(p.secrets, manifest.DecodedData)
	for _, scope := range change.Scopes {
		for _, o := range scope.Desired.All() {
			if live, exists := scope.Base.Get(o.GroupKind(), o.Namespace, o.Name); exists {
				concealReplaced(live, o, variables, conceal)
			}
		}
	}
}

func concealReplaced(live, desired *model.Object, variables []map[string]string, conceal func(name, value string)) {
	for _, used := range desired.Placeholders {
		if old := live.Follow(used.Field).Text(); used.Secret && old != desired.Follow(used.Field).Text() {
			conceal("previous "+used.Name, old)
		}
	}
	for _, data := range variables {
		for name, value := range data {
			value = strings.TrimSpace(value)
			if live.Get("spec").Mentions(value) && !desired.Mentions(value) {
				conceal(name, value)
			}
		}
	}
}
