package onboard

import (
	"cmp"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
)

// managementClustersOf groups the rendered Clusters and pools of a repository by the management cluster
// that Flux or Argo CD applies them to. If the repository also installs Cluster API there, it records
// the version. mask hides the values of Secrets in names.
func managementClustersOf(units []*target.Unit, mask func(string) string) []ManagementCluster {
	clustersAndPools := map[string][]*model.Object{}
	controllers := map[string][]*model.Object{}
	for _, u := range units {
		name := mask(u.Target.String())
		for _, o := range u.Objects {
			switch {
			case target.IsClusterctlTemplate(u, o): // The report lists templates separately.
			case installsClusterAPI(o.Object):
				controllers[name] = append(controllers[name], o.Object)
			case isClusterOrPool(o.GroupKind()):
				clustersAndPools[name] = append(clustersAndPools[name], o.Object)
			}
		}
	}

	out := []ManagementCluster{}
	for _, name := range slices.Sorted(maps.Keys(clustersAndPools)) {
		m := ManagementCluster{Name: name, Pools: []Pool{}, oldestRelease: oldestReleaseOf(controllers[name])}
		for _, o := range clustersAndPools[name] {
			m.add(o, mask)
		}
		slices.SortFunc(m.Pools, comparePools)
		m.Pools = slices.Compact(m.Pools)
		out = append(out, m)
	}
	return out
}

// add records a pool, or a Cluster with the pools that its topology declares.
func (m *ManagementCluster) add(o *model.Object, mask func(string) string) {
	add := func(kind, cluster, name string) {
		m.Pools = append(m.Pools, Pool{Kind: kind, Namespace: mask(o.Namespace), Cluster: mask(cluster), Name: mask(name)})
	}
	if kinds.RoleOf(o.GroupKind()) != kinds.Cluster {
		add(o.Kind, o.Find("spec", "clusterName").Text(), o.Name)
		return
	}
	m.Clusters++
	topology := o.Find("spec", "topology")
	if topology.Exists() {
		m.hasTopologies = true
		add("ControlPlane", o.Name, "control-plane")
	}
	for _, pool := range topology.Find("workers", "machineDeployments").Items() {
		add("MachineDeployment", o.Name, pool.Find("name").Text())
	}
	for _, pool := range topology.Find("workers", "machinePools").Items() {
		add("MachinePool", o.Name, pool.Find("name").Text())
	}
}

func installsClusterAPI(o *model.Object) bool { return !install.CoreRelease(o).Version.IsZero() }

func isClusterOrPool(kind model.GroupKind) bool { return kinds.HasVerdict(kind) }

func oldestReleaseOf(controllers []*model.Object) install.Release {
	b := model.NewBuilder()
	for _, o := range controllers {
		b.Add(o)
	}
	oldest, _ := install.CoreReleases(b.Snapshot())
	return oldest
}

func comparePools(a, b Pool) int {
	return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
}
