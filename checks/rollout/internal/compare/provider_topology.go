package compare

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// generatedComparison says whether a pool's machines are replaced: certainly (Replace), possibly
// (Unsure) or at a set time (Due).
type generatedComparison struct {
	engine.Reasons
	strategy string
	// manualReason says why the provider does not start the rollout by itself.
	manualReason string
	ignored      []provider.IgnoredEdit
}

// compareGenerated compares the objects that a ClusterClass topology generates for a pool before and
// after the change. It uses Cluster API's own logic if it can, or else the data that describes the provider.
func (p *pool) compareGenerated(before, after engine.Made) (generatedComparison, error) {
	// old and changed are the pool's objects with template names that differ only if the templates do.
	old, changed, editedInPlace := engine.AlignedView(before, after)
	if judge, builtin := rolloutLogicOf(p.Kind); builtin {
		if engine.Equal(old, changed) {
			return generatedComparison{}, nil
		}
		reasons, err := judge.Replaces(old, changed, engine.Observed{}, p.topology.assessment.Now)
		return generatedComparison{Reasons: reasons, strategy: rolloutStrategy(after.Object)}, err
	}

	description := p.providerDescription(after)
	verdict := description.Compare(p.providerState(before, old), p.providerState(after, changed), p.topology.assessment.Now)
	out := generatedComparison{Reasons: engine.Reasons{Due: verdict.Due}, strategy: strategyOf(verdict), manualReason: verdict.ManualReason}
	out.ignored = verdict.Ignored
	switch {
	case verdict.Rolls():
		out.Replace = verdict.Changes[0].Path
	case verdict.Effect == provider.Unknown:
		out.Unsure = verdict.Changes[0].Path
	case editedInPlace && !description.Described():
		out.Unsure = "the bootstrap configuration"
	}
	return out, nil
}

// providerDescription returns the data that describes the provider of a generated control plane or MachinePool.
func (p *pool) providerDescription(generated engine.Made) *provider.Kind {
	if p.isControlPlaneEntry() {
		return provider.ControlPlane(provider.GroupKind(generated.Object))
	}
	return provider.MachinePool(provider.GroupKind(infrastructureOf(generated)))
}

// providerState returns the generated objects in the form that a provider's description compares. owner
// is the control plane or MachinePool itself, and is used in place of generated.Object.
func (p *pool) providerState(generated engine.Made, owner engine.Object) provider.State {
	if p.isControlPlaneEntry() {
		return provider.State{Object: owner}
	}
	return provider.State{
		Object: infrastructureOf(generated), MachinePool: owner, Cluster: generated.Cluster, BootstrapConfig: generated.Templates[strings.Join(bootstrapPath, ".")],
	}
}

func infrastructureOf(generated engine.Made) engine.Object {
	return generated.Templates[strings.Join(InfrastructurePath, ".")]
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

// versionsDiffer compares the versions of two worker pools.
func versionsDiffer(a, b engine.Object) bool {
	path := []string{"spec", "template", "spec", "version"}
	from, _, _ := unstructured.NestedString(a, path...)
	to, _, _ := unstructured.NestedString(b, path...)
	return engine.WithV(from) != engine.WithV(to)
}
