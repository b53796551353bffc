package compare

import (
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
)

// generatedComparison says what the difference between two generated states of a pool does to its machines.
type generatedComparison struct {
	replaces   bool
	mayReplace bool      // a field changes whose effect is not known
	due        time.Time // of a rollout that is scheduled for later, or zero
	strategy   string    // such as Replace or OnDelete
	// manualReason is set if the provider does not start the rollout by itself, and says why.
	manualReason string
	ignored      []provider.IgnoredEdit
	// providerObjectsDiffer is true if anything changes that a provider makes machines from.
	providerObjectsDiffer bool
}

// compareGenerated compares the objects that a ClusterClass topology generates for a pool before and
// after the change. It uses Cluster API's own logic if it can, or else the data that describes the provider.
func (p *pool) compareGenerated(before, after engine.Made) (generatedComparison, error) {
	// Generated templates have random names, which would make every pool seem to roll. In oldPool and
	// newPool, the references have different names only if the content of the templates differs.
	oldPool, newPool, editedInPlace := engine.AlignedView(before, after)
	now := p.topology.assessment.Now
	if controller, isClusterAPIKind := rolloutLogicOf(p.Kind); isClusterAPIKind {
		if engine.Equal(oldPool, newPool) {
			return generatedComparison{}, nil
		}
		var noLiveState engine.Observed
		reasons, err := controller.Replaces(oldPool, newPool, noLiveState, now)
		return generatedComparison{
			replaces:   reasons.Replace != "",
			mayReplace: reasons.Unsure != "",
			due:        reasons.Due,
			strategy:   rolloutStrategy(after.Object),
		}, err
	}

	description := p.providerDescription(after)
	verdict := description.Compare(p.providerState(before, oldPool), p.providerState(after, newPool), now)
	out := generatedComparison{due: verdict.Due, strategy: strategyOf(verdict), manualReason: verdict.ManualReason}
	out.ignored = verdict.Ignored
	out.providerObjectsDiffer = editedInPlace || !engine.Equal(oldPool["spec"], newPool["spec"]) || !engine.Equal(before.Cluster["spec"], after.Cluster["spec"])
	switch {
	case verdict.Rolls():
		out.replaces = true
	case verdict.Effect == provider.Unknown:
		out.mayReplace = true
	case editedInPlace && !description.Described():
		out.mayReplace = true // an unknown provider may react to the edit of an object that a MachinePool refers to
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

// versionsDiffer compares the versions of two worker pools.
func versionsDiffer(a, b engine.Object) bool {
	path := []string{"spec", "template", "spec", "version"}
	from, _, _ := unstructured.NestedString(a, path...)
	to, _, _ := unstructured.NestedString(b, path...)
	return engine.WithV(from) != engine.WithV(to)
}
