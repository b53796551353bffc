package onboard

import (
	"cmp"
	"maps"
	"slices"

	"github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// unitsOfManagementClusters returns the units that make up the management clusters, with their targets assigned anew.
// It omits what only repeats pools: a kustomization that lists the folders which Flux or Argo CD applies, and packaged
// copies of a chart.
func unitsOfManagementClusters(all []*target.Unit) []*target.Unit {
	kept := lists.Filter(target.WithoutListings(all), func(u *target.Unit) bool {
		archive := archiveAbove(u)
		return archive == nil || !isCopyOfChart(archive, all)
	})
	units := assignManagementClusters(lists.Map(kept, func(u *target.Unit) *render.Unit { return u.Unit }))
	for _, u := range units {
		if archive := archiveAbove(u); archive != nil && u.Destination == archive.Destination {
			u.Target.Destination = "" // That of an archive only pairs it with its next version.
		}
	}
	return units
}

// archiveAbove returns the packaged chart that u is, or that defines u. It returns nil if there is none.
func archiveAbove(u *target.Unit) *target.Unit {
	for u.ParentUnit != nil {
		u = u.ParentUnit
	}
	if u.Kind == string(discover.Chart) && revision.IsArchive(u.File) {
		return u
	}
	return nil
}

// isCopyOfChart reports whether the repository also has the source or a release of a packaged chart, or a newer archive.
func isCopyOfChart(archive *target.Unit, all []*target.Unit) bool {
	return slices.ContainsFunc(all, func(other *target.Unit) bool {
		if other == archive || other.Chart == "" || other.Chart != archive.Chart {
			return false
		}
		return archiveAbove(other) == nil || isNewerArchive(other, archive)
	})
}

// isNewerArchive reports whether the packaged chart a has a higher version than b. It goes by file names if the
// versions are equal or invalid.
func isNewerArchive(a, b *target.Unit) bool {
	versionOfA, errOfA := version.NewVersion(a.ChartVersion)
	versionOfB, errOfB := version.NewVersion(b.ChartVersion)
	if errOfA != nil || errOfB != nil || versionOfA.Equal(versionOfB) {
		return a.File > b.File
	}
	return versionOfA.GreaterThan(versionOfB)
}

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
			case kinds.HasVerdict(o.GroupKind()):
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
