package compare

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/plan"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// ClusterAPI is the version of Cluster API that gives the verdicts.
const ClusterAPI = engine.Version

// Input is what a check compares.
type Input struct {
	// New is the wanted state.
	New *model.Snapshot
	// Base is the persisted state, nil when nothing exists yet.
	Base *model.Snapshot
	// Whole is true when what Base lacks does not exist: it was read from a
	// cluster, or from a revision of the same files.
	Whole bool
	// Removed is what the input no longer has; Base does not hold it either.
	Removed []*model.Object
	// Gone are the classes, templates, Secrets, ConfigMaps, hosts and IP pools that
	// the input no longer has, and Base does.
	Gone []*model.Object
	// Gates are the feature gates of the controllers that are known, by name.
	Gates map[string]bool
	// Now is the time of the controllers.
	Now time.Time
	// Selects limits the objects that are judged.
	Selects func(*model.Object) bool
	// Refused reports whether other rules refuse the change of a Cluster.
	Refused func(*model.Object) bool
	// Pins is true when an entry of a topology may have a version of its own.
	Pins bool
	// Rejected lists what the API server refuses by schema or in a dry run: object, field and reason.
	Rejected []model.Finding
	// Renamed reports whether the deploy tool creates a changed object under a new name
	// instead of updating it. It may be nil.
	Renamed func(*model.Object) bool
	// Resize corrects Machines and Most of a pool whose written size may not be its real one,
	// before the pool is taken for empty. It may be nil.
	Resize func(*Rollout)
	// Steps is the upgrade plan of a Cluster. It may be nil; then only the final version is checked.
	Steps func(cluster *model.Object) []plan.Step
}

// Kinds that the verdicts speak about or rest on.
var (
	ClusterKind      = model.GroupKind{Group: ClusterGroup, Kind: "Cluster"}
	ClassKind        = model.GroupKind{Group: ClusterGroup, Kind: "ClusterClass"}
	MachinePoolKind  = model.GroupKind{Group: ClusterGroup, Kind: "MachinePool"}
	DeploymentKind   = model.GroupKind{Group: ClusterGroup, Kind: "MachineDeployment"}
	machineSetKind   = model.GroupKind{Group: ClusterGroup, Kind: "MachineSet"}
	machineKind      = model.GroupKind{Group: ClusterGroup, Kind: "Machine"}
	KubeadmPlaneKind = model.GroupKind{Group: "controlplane." + ClusterGroup, Kind: "KubeadmControlPlane"}
)

const (
	// ClusterGroup is the API group of Cluster API itself.
	ClusterGroup = "cluster.x-k8s.io"
	clusterLabel = "cluster.x-k8s.io/cluster-name"
	// OwnedLabel marks what a topology generates.
	OwnedLabel = "topology.cluster.x-k8s.io/owned"
)

// Reads reports whether objects of the kind can matter to the verdicts, so that
// sources need not keep others.
func Reads(gk model.GroupKind) bool {
	if gk.Group == ClusterGroup {
		return true
	}

	group, provided := strings.CutSuffix(gk.Group, "."+ClusterGroup)
	// Addons say nothing about machines, and command line tools read their files themselves.
	return provided && !slices.Contains([]string{"addons", "clusterctl", "bootstrap.aws.infrastructure"}, group)
}

// judgeOf finds the controller of a kind if it is linked in. Other kinds are evaluated by
// the description of their provider.
func judgeOf(kind string) (_ engine.Judge, builtin bool) {
	switch kind {
	case DeploymentKind.Kind:
		return engine.MachineDeployments{}, true
	case KubeadmPlaneKind.Kind:
		return engine.KubeadmControlPlanes{}, true
	}
	return nil, false
}

// webhookOf finds Cluster API's webhook for a kind that owns machines.
func webhookOf(kind string) engine.Hook {
	if judge, builtin := judgeOf(kind); builtin {
		return judge.Admit
	}
	if kind == MachinePoolKind.Kind {
		return engine.AdmitMachinePool
	}
	return func(_, _ engine.Object) ([]engine.Refusal, error) { return nil, nil }
}

// Evaluate compares a change, lets check read the result, and returns the verdicts in order with
// everything that there is to say. Cluster API's feature gates are those of the input while check runs.
func Evaluate(in Input, check func(*Change) model.Result) (out []Rollout, result model.Result) {
	err := engine.With(in.Gates, func() { out, result = answers(in, check) })
	if err != nil {
		result.NotEvaluated = append(result.NotEvaluated, model.NotEvaluated{ID: "topology", Because: err.Error(), How: "correct --feature-gates"})
	}
	return out, result
}

func answers(in Input, check func(*Change) model.Result) ([]Rollout, model.Result) {
	m := newAssessment(in)
	result := check(newChange(m))
	result.NotEvaluated = append(result.NotEvaluated, m.dangling()...)
	for _, o := range in.Removed {
		p := m.pruned(o)
		m.complete(p)
		m.pools = append(m.pools, p)
	}

	for _, p := range m.pools {
		p.deleteUnsized()
		result.NotEvaluated = append(result.NotEvaluated, p.missing...)
	}
	return m.rollouts(), result
}

// rollouts are the verdicts in order. Both lists are in order already, but for objects of
// a Cluster in the second one that no topology makes.
func (m *assessment) rollouts() []Rollout {
	n := len(m.pools)
	pools := m.pools
	for _, c := range m.alike {
		n += len(c.pools)
	}

	out := make([]Rollout, 0, n)
	for _, c := range m.alike {
		for len(pools) > 0 && cmp.Or(cmp.Compare(pools[0].Namespace, c.Namespace), cmp.Compare(pools[0].Cluster, c.Name)) < 0 {
			out = append(out, pools[0].Rollout)
			pools = pools[1:]
		}

		for _, p := range c.pools {
			out = append(out, p.Rollout)
			r := &out[len(out)-1]
			r.Namespace = c.Namespace
			r.Cluster = c.Name
		}
	}

	for _, p := range pools {
		out = append(out, p.Rollout)
	}

	slices.SortFunc(out, func(a, b Rollout) int { return a.Compare(&b) })
	return out
}

// Compare orders verdicts: by namespace, Cluster, kind and name.
func (r *Rollout) Compare(other *Rollout) int {
	return cmp.Or(strings.Compare(r.Namespace, other.Namespace), strings.Compare(r.Cluster, other.Cluster), strings.Compare(r.Folder, other.Folder),
		strings.Compare(r.Kind, other.Kind), strings.Compare(r.Pool, other.Pool), strings.Compare(r.Name, other.Name))
}
