package compare

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// admitProviderObjects validates the objects of the input whose provider is described.
func (m *assessment) admitProviderObjects() {
	for _, gk := range m.New.Kinds() {
		k, described := provider.Lookup(gk.Group, gk.Kind)
		if !described {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			old, _ := m.Base.Get(gk, o.Namespace, o.Name)
			if old == o || !m.examines(o) {
				continue
			}
			if _, blank := model.Incomparable(withOpaqueVersions(old, o)); blank {
				continue
			}

			admission := k.Admit(m.before.data(m.updated(old, o)), m.after.data(o))
			for _, r := range admission.Refusals {
				m.refusals = append(m.refusals, Refusal{o, engine.Refusal(r)})
			}

			if admission.Uncertain && k.Frozen() {
				m.doubtful = append(m.doubtful, o)
			}
		}
	}
}

// RefusalRisk says why a template edit that was not refused here may still be. It is
// empty if the provider accepts the edit.
func RefusalRisk(gk model.GroupKind) string {
	switch k, described := provider.Lookup(gk.Group, gk.Kind); {
	case described && k.Frozen():
		return "the provider refuses this edit, unless it only writes out a default or the installed release allows it"
	case !described && strings.HasSuffix(gk.Kind, "MachineTemplate"):
		return "most providers refuse this edit"
	}
	return ""
}
