package compare

import (
	"fmt"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// comparison is the result for two objects that a topology generates.
type comparison struct {
	engine.Reasons
	how string
	// manual says why the provider does not start the rollout by itself.
	manual string
}

// replaces compares what the two sides of a topology generate for a pool.
func (p *pool) replaces(before, after engine.Made) (comparison, error) {
	old, changed, edited := engine.AlignedView(before, after)
	if judge, builtin := judgeOf(p.Kind); builtin {
		if engine.Equal(old, changed) {
			return comparison{}, nil
		}
		reasons, err := judge.Replaces(old, changed, engine.Observed{}, p.topology.Now)
		return comparison{Reasons: reasons, how: strategy(after.Object)}, err
	}

	k := p.provider(after)
	v := k.Compare(p.state(before, old), p.state(after, changed), p.topology.Now)
	out := comparison{Reasons: engine.Reasons{Due: v.Due}, how: howOf(v), manual: v.Manual}
	switch {
	case v.Rolls():
		out.Replace = v.Changes[0].Path
	case v.Effect == provider.Unknown:
		out.Unsure = v.Changes[0].Path
	case edited && !k.Described():
		out.Unsure = "the bootstrap configuration"
	}
	return out, nil
}

// provider describes a generated control plane or MachinePool.
func (p *pool) provider(made engine.Made) *provider.Kind {
	if p.Pool == "" {
		return provider.ControlPlane(provider.GroupKind(made.Object))
	}
	return provider.MachinePool(provider.GroupKind(infrastructureOf(made)))
}

// state arranges generated objects for a provider; owner stands for made.Object.
func (p *pool) state(made engine.Made, owner engine.Object) provider.State {
	if p.Pool == "" {
		return provider.State{Object: owner}
	}
	return provider.State{
		Object: infrastructureOf(made), MachinePool: owner, Cluster: made.Cluster, BootstrapConfig: made.Templates[strings.Join(bootstrapPath, ".")],
	}
}

func infrastructureOf(made engine.Made) engine.Object {
	return made.Templates[strings.Join(InfrastructurePath, ".")]
}

// providerRefusals validates the generated objects that the topology controller edits in
// place: the control plane with the Cluster's infrastructure, or the infrastructure of a MachinePool.
func (p *pool) providerRefusals(before, after engine.Made) []engine.Refusal {
	if !p.topology.before.complete() || !p.topology.after.complete() {
		return nil
	}
	out := generatedRefusals(p.state(before, before.Object).Object, p.state(after, after.Object).Object)
	if p.Pool == "" {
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

// complete reports whether a side that exists was generated from all its templates and patches.
func (v *view) complete() bool {
	if v.cluster == nil {
		return true
	}

	b := v.blueprint
	if !b.readable() || len(b.Missing) > 0 {
		return false
	}
	return !b.External && !v.unpatched
}

// versionsDiffer compares the versions of two worker pools.
func versionsDiffer(a, b engine.Object) bool {
	path := []string{"spec", "template", "spec", "version"}
	from, _, _ := unstructured.NestedString(a, path...)
	to, _, _ := unstructured.NestedString(b, path...)
	return engine.WithV(from) != engine.WithV(to)
}
