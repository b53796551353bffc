package compare

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// admitProviderObjects validates the providers' objects in the input against the descriptions in
// package provider, since their webhooks are not linked in.
func (m *assessment) admitProviderObjects() {
	for _, gk := range m.New.Kinds() {
		description, described := provider.Lookup(gk.Group, gk.Kind)
		if !described {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			old, _ := m.Base.Get(gk, o.Namespace, o.Name)
			if old == o || !m.shouldCheck(o) {
				continue
			}
			if _, incomparable := model.WhyIncomparable(withPlaceholderVersions(old, o)); incomparable {
				continue
			}

			admission := description.Admit(m.oldStore.data(m.oldForAdmission(old, o)), m.newStore.data(o))
			for _, r := range admission.Refusals {
				m.refuse(o, engine.Refusal(r))
			}

			if admission.Uncertain && description.IsFullyImmutable() {
				m.maybeRefusedTemplates = append(m.maybeRefusedTemplates, o)
			}
		}
	}
}

// RefusalRisk says why the provider may still refuse a template edit that this package did not refuse.
// It is empty if the provider accepts edits.
func RefusalRisk(gk model.GroupKind) string {
	switch k, described := provider.Lookup(gk.Group, gk.Kind); {
	case described && k.IsFullyImmutable():
		return "the provider's webhook refuses this edit, unless the edit only spells out a default value or your release of the provider allows it"
	case !described && strings.HasSuffix(gk.Kind, "MachineTemplate"):
		return "most providers refuse this edit"
	}
	return ""
}

// providerRefusals validates the generated objects that the topology controller edits in
// place: the control plane with the Cluster's infrastructure, or the infrastructure of a MachinePool.
func (p *pool) providerRefusals(before, after engine.Made) []engine.Refusal {
	if !p.topology.before.isFullyGenerated() || !p.topology.after.isFullyGenerated() {
		return nil
	}
	out := generatedRefusals(p.providerState(before, before.Object).Object, p.providerState(after, after.Object).Object)
	if p.isControlPlaneEntry() {
		out = append(out, generatedRefusals(before.Cluster, after.Cluster)...)
	}
	return out
}

func generatedRefusals(old, changed engine.Object) []engine.Refusal {
	k, described := provider.Lookup(provider.GroupKind(changed))
	if !described || k.Role == provider.RoleTemplate { // a template is rotated, not edited
		return nil
	}
	return lists.Map(k.AdmitGenerated(old, changed).Refusals, func(r provider.Refusal) engine.Refusal {
		return engine.Refusal{Field: r.Field, Message: fmt.Sprintf("%s (%s)", r.Message, k.Name)}
	})
}
