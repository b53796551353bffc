package onboard

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Survey is what the work tree delivers.
type Survey struct {
	// ManagementClusters are those that get a cluster or a pool.
	ManagementClusters []ManagementCluster `json:"managementClusters"`
	// OtherKinds count the objects that the gate guards although they are no pools, such as
	// the clusters of EKS Anywhere or Rancher.
	OtherKinds []KindCount  `json:"otherKinds"`
	Unreadable []Unreadable `json:"unreadable"`

	// unreadValues are the values files that no unit reads.
	unreadValues []string
	// templates are the files of clusterctl, whose pools are those of no cluster.
	templates []string
	// toolWarnings are about the tools that make or deliver pools, and that the gate does not run.
	toolWarnings []string
	// releases are the proposed entries of that setting.
	releases []Release
	// units also has those outside the folder to check.
	units []*render.Unit
}

// KindCount is the number of objects of a kind.
type KindCount struct {
	Kind  string `json:"kind"`
	Group string `json:"group"`
	// Manager is the product that the kind belongs to, if it is a known one.
	Manager string `json:"manager,omitempty"`
	Objects int    `json:"objects"`
}

// ManagementCluster is named by its folder and destination, or "" if nothing tells it from others.
type ManagementCluster struct {
	Name     string `json:"name"`
	Clusters int    `json:"clusters"`
	Pools    []Pool `json:"pools"`

	// topologies is true if a Cluster has one. release is the oldest Cluster API that is installed.
	topologies bool
	release    install.Release
}

// Pool is a pool or a control plane, as an object or as a part of a Cluster's topology.
type Pool struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster,omitempty"`
	Name      string `json:"name"`
}

// Unreadable is a unit, or a part of one, that could not be rendered.
type Unreadable struct {
	Unit              string `json:"unit"`
	ManagementCluster string `json:"managementCluster"`
	model.Position
	Reason string `json:"reason"`
	Remedy string `json:"remedy"`
	// NeedsDownload is true if --fetch would try to get it.
	NeedsDownload bool `json:"needsDownload,omitempty"`

	// glob is the entry of the setting unrelated that would excuse it, "" if none is proposed.
	glob string
}

// NewSurvey describes a rendered revision. mask hides the values of Secrets in names and messages.
func NewSurvey(side *pipeline.Side, machineKinds []kinds.Link, mask func(string) string) Survey {
	s := Survey{ManagementClusters: []ManagementCluster{}, Unreadable: []Unreadable{}, units: side.Units()}
	byName := map[string]*ManagementCluster{}
	installed := map[string]*model.Builder{}
	units := target.Compare(side.Selected(), nil, false).Head
	rendered := lists.Map(units, func(u *target.Unit) *render.Unit { return u.Unit })
	s.unreadValues = lists.Map(side.UnreadValues(), mask)
	s.toolWarnings = toolWarnings(side, mask)
	s.OtherKinds = countOtherKinds(units, machineKinds, mask)
	for _, u := range units {
		s.templates = append(s.templates, lists.Map(target.ClusterctlTemplates(u), mask)...)
		for _, o := range u.Objects {
			if target.IsClusterctlTemplate(u, o) {
				continue
			}
			showsRelease := !install.CoreRelease(o.Object).Version.IsZero()
			if !showsRelease && !kinds.HasVerdict(o.GroupKind()) {
				continue
			}
			name := mask(u.Target.String())
			if installed[name] == nil {
				installed[name] = model.NewBuilder()
			}
			if showsRelease {
				installed[name].Add(o.Object)
				continue
			}
			if byName[name] == nil {
				byName[name] = &ManagementCluster{Name: name, Pools: []Pool{}}
			}
			byName[name].add(o.Object, mask)
		}

		release, proposed := proposeRelease(u.Unit, mask)
		if proposed {
			s.addRelease(release)
		}
		for _, gap := range obstacles(u.Unit) {
			if proposed {
				gap.How = declareChart
			}
			s.Unreadable = append(s.Unreadable, unreadable(u, gap, proposedGlob(u.Unit, gap, rendered), mask))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		m := byName[name]
		slices.SortFunc(m.Pools, func(a, b Pool) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
		})
		m.Pools = slices.Compact(m.Pools)
		m.release, _ = install.CoreReleases(installed[name].Snapshot())
		s.ManagementClusters = append(s.ManagementClusters, *m)
	}
	s.Unreadable = report.NonNil(lists.Distinct(s.Unreadable))
	return s
}

func countOtherKinds(units []*target.Unit, machineKinds []kinds.Link, mask func(string) string) []KindCount {
	counts := map[model.GroupKind]int{}
	for _, u := range units {
		for _, o := range u.Objects {
			switch gk := o.GroupKind(); {
			case kinds.HasVerdict(gk), target.IsClusterctlTemplate(u, o):
			case kinds.MachineRelated(o.Object), kinds.AnyHasKind(machineKinds, gk), kinds.Manager(gk) != "":
				counts[gk]++
			}
		}
	}
	out := []KindCount{}
	for gk, n := range counts {
		out = append(out, KindCount{Kind: mask(gk.Kind), Group: mask(gk.Group), Manager: kinds.Manager(gk), Objects: n})
	}
	slices.SortFunc(out, func(a, b KindCount) int { return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.Kind, b.Kind)) })
	return out
}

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
		m.topologies = true
		add("ControlPlane", o.Name, "control-plane")
	}
	for _, pool := range topology.Find("workers", "machineDeployments").Items() {
		add("MachineDeployment", o.Name, pool.Find("name").Text())
	}
	for _, pool := range topology.Find("workers", "machinePools").Items() {
		add("MachinePool", o.Name, pool.Find("name").Text())
	}
}

// obstacles are the gaps of a unit that a user can act on now.
func obstacles(u *render.Unit) []render.Gap {
	var all, downloads []render.Gap
	for _, gap := range u.Gaps {
		switch {
		case gap.Excluded:
		case gap.Cause == render.Latent && !u.Idle: // nothing is missing until what it covers changes
		case errors.Is(gap.Err, fetch.ErrDisabled):
			downloads = append(downloads, gap)
		default:
			all = append(all, gap)
		}
	}
	if len(downloads) > 0 {
		return downloads // a patch of a missing resource fails too, until that is downloaded
	}
	return all
}

func unreadable(u *target.Unit, gap render.Gap, glob string, mask func(string) string) Unreadable {
	out := Unreadable{
		Unit: mask(u.String()), ManagementCluster: mask(u.Target.String()),
		Position: gap.Position, Reason: mask(gap.Reason), Remedy: mask(gap.How),
		NeedsDownload: errors.Is(gap.Err, fetch.ErrDisabled),
	}
	out.File = mask(out.File)
	if mask(glob) == glob {
		out.glob = glob
	}
	return out
}

// Pools counts those of all management clusters.
func (s Survey) Pools() int {
	n := 0
	for _, m := range s.ManagementClusters {
		n += len(m.Pools)
	}
	return n
}

// guardsNothing reports whether no unit is known to deliver anything that the gate guards.
func (s Survey) guardsNothing() bool {
	return len(s.ManagementClusters)+len(s.OtherKinds)+len(s.templates) == 0
}

// templatesNote says what to do about the templates of clusterctl.
func (s Survey) templatesNote() string {
	return "These are templates of clusterctl: " + lists.Few(lists.Set(s.templates), fewFiles) + ". An edit of one fails the gate. " +
		"If they only create clusters, leave them out with --ignore. Otherwise give their variables with --set."
}

// withoutPins names a release of Cluster API that holds no worker version pin, if every
// management cluster with a topology installs such a one. It is "" otherwise.
func (s Survey) withoutPins() string {
	release := ""
	for _, m := range s.ManagementClusters {
		if !m.topologies {
			continue
		}
		if !m.release.HoldsNoPin() {
			return ""
		}
		release = m.release.Version.String()
	}
	return release
}
