package compare

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// admitProviderObjects predicts which objects of the input a provider's webhook refuses, such as an edited
// AWSMachineTemplate. Those webhooks are not compiled in, so package provider describes them as data.
func (m *assessment) admitProviderObjects() {
	for _, gk := range m.New.Kinds() {
		description, described := provider.Lookup(gk.Group, gk.Kind)
		if !described {
			continue
		}

		for _, o := range m.New.List(gk, "") {
			old, _ := m.Base.Get(gk, o.Namespace, o.Name)
			isUntouched := old == o // both states share the object
			if !isUntouched && m.shouldCheck(o) {
				m.admitProviderObject(description, old, o)
			}
		}
	}
}

// admitProviderObject records the refusals of one object. old is nil for a creation.
func (m *assessment) admitProviderObject(description *provider.Kind, old, o *model.Object) {
	// If eu-west-1 becomes ${REGION}, it is unknown whether the field changes. A version that is the same
	// variable on both sides does not prevent the comparison.
	if _, incomparable := model.WhyIncomparable(withPlaceholderVersions(old, o)); incomparable {
		return
	}

	stored := m.oldForAdmission(old, o) // nil if the deploy tool creates o under a new name
	admit := description.Admit
	if isTrimmed(stored, o) {
		admit = description.AdmitTrimmed
	}
	admission := admit(m.oldStore.data(stored), m.newStore.data(o))
	for _, r := range admission.Refusals {
		m.refuse(o, engine.Refusal(r))
	}
	if m.isAdmitted(o) && stored != nil && len(admission.Refusals) > 0 && description.Role != provider.RoleTemplate {
		m.immutableEdits = append(m.immutableEdits, o)
	}

	switch {
	case admission.Uncertain && description.IsFullyImmutable():
		// An edit of an immutable template may only spell out a default, or be allowed in some releases.
		m.maybeRefusedTemplates = append(m.maybeRefusedTemplates, o)
	case len(admission.Refusals) == 0 && description.IsFullyImmutable() && description.KnowsPointers(m.newStore.data(o)):
		m.acceptedTemplates = append(m.acceptedTemplates, o)
	case len(admission.Refusals) == 0:
		for _, doubt := range admission.Doubts {
			m.possibleRefusals = append(m.possibleRefusals, Refusal{o, engine.Refusal(doubt)})
		}
	}
}

// isTrimmed reports whether withoutServerDefaults could tell which fields of a stored object the manifests have set.
func isTrimmed(stored, o *model.Object) bool {
	return ownership.IsFromCluster(stored) && stored.Version() == o.Version() && ownership.Of(stored, convertedLike).Certain()
}

// refusalRisk says why the provider may still refuse the edit of a template that this package did not refuse.
// It is empty if the provider accepts the edit.
func (m *assessment) refusalRisk(template *model.Object) string {
	switch k, described := provider.Lookup(template.Group(), template.Kind); {
	case described && k.IsFullyImmutable() && !slices.Contains(m.acceptedTemplates, template):
		return "the provider's webhook refuses this edit, unless the edit only spells out a default value or your release of the provider allows it"
	case !described && strings.HasSuffix(template.Kind, "MachineTemplate"):
		return "most providers refuse this edit"
	}
	return ""
}

// generatedAdmission is what providers say about the generated objects of a pool.
type generatedAdmission struct{ refusals, doubts []engine.Refusal }

// admitGeneratedByProvider validates the generated objects that the topology controller edits in
// place: the control plane with the Cluster's infrastructure, or the infrastructure of a MachinePool.
// before and after are the objects that it generates for the pool.
func (p *pool) admitGeneratedByProvider(before, after engine.Made) generatedAdmission {
	var out generatedAdmission
	if !p.topology.before.isFullyGenerated() || !p.topology.after.isFullyGenerated() {
		return out
	}
	out.add(p.providerState(before, before.Object).Object, p.providerState(after, after.Object).Object)
	if p.isControlPlaneEntry() {
		out.add(before.Cluster, after.Cluster)
	}
	return out
}

func (a *generatedAdmission) add(old, changed engine.Object) {
	k, described := provider.Lookup(provider.GroupKind(changed))
	if !described || k.Role == provider.RoleTemplate { // a template is rotated, not edited
		return
	}
	withKind := func(r provider.Refusal) engine.Refusal {
		return engine.Refusal{Field: r.Field, Message: fmt.Sprintf("%s (%s)", r.Message, k.Name)}
	}
	admission := k.AdmitGenerated(old, changed)
	a.refusals = append(a.refusals, lists.Map(admission.Refusals, withKind)...)
	a.doubts = append(a.doubts, lists.Map(admission.Doubts, withKind)...)
}
