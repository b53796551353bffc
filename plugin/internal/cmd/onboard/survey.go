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

// Survey lists the pools that the repository's work tree delivers, and the units (Kustomizations,
// HelmReleases, charts, ...) that could not be rendered.
type Survey struct {
	// ManagementClusters are the management clusters that receive a Cluster or a pool.
	ManagementClusters []ManagementCluster `json:"managementClusters"`
	// OtherKinds counts the guarded objects that are not pools, such as Rancher's clusters.
	OtherKinds []KindCount  `json:"otherKinds"`
	Unreadable []Unreadable `json:"unreadable"`

	// unreadValues are the Helm values files that no unit reads.
	unreadValues        []string
	clusterctlTemplates []string
	// toolWarnings name tools, such as ytt, that pools depend on and that the gate does not run.
	toolWarnings []string
	// releases are proposed entries for the setting "releases".
	releases []Release
	// units includes the units outside the checked folder.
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

// ManagementCluster is named after its folder and destination. The name may be empty.
type ManagementCluster struct {
	Name     string `json:"name"`
	Clusters int    `json:"clusters"`
	Pools    []Pool `json:"pools"`

	// hasTopologies is true if a Cluster has a topology.
	hasTopologies bool
	// oldestRelease is the oldest installed release of Cluster API.
	oldestRelease install.Release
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

	// unrelatedGlob is the proposed entry for the setting "unrelated", if any.
	unrelatedGlob string
}

// NewSurvey describes a rendered revision (side). machineKinds are extra kinds that the settings
// declare to affect machines. mask hides the values of Secrets in names and messages.
func NewSurvey(side *pipeline.Side, machineKinds []kinds.Link, mask func(string) string) Survey {
	s := Survey{ManagementClusters: []ManagementCluster{}, Unreadable: []Unreadable{}, units: side.Units()}
	clustersByName := map[string]*ManagementCluster{}
	controllersByCluster := map[string]*model.Builder{}
	// Comparing with no base only assigns each unit to its management cluster, its Target.
	const singleCluster = false
	units := target.Compare(side.Selected(), nil, singleCluster).Head
	rendered := lists.Map(units, func(u *target.Unit) *render.Unit { return u.Unit })
	s.unreadValues = lists.Map(side.UnreadValues(), mask)
	s.toolWarnings = toolWarnings(side, mask)
	s.OtherKinds = countOtherKinds(units, machineKinds, mask)

	for _, u := range units {
		s.clusterctlTemplates = append(s.clusterctlTemplates, lists.Map(target.ClusterctlTemplates(u), mask)...)
		for _, o := range u.Objects {
			if target.IsClusterctlTemplate(u, o) {
				continue
			}
			isClusterAPIController := !install.CoreRelease(o.Object).Version.IsZero()
			if !isClusterAPIController && !kinds.HasVerdict(o.GroupKind()) { // Clusters and pools have verdicts.
				continue
			}
			name := mask(u.Target.String())
			if controllersByCluster[name] == nil {
				controllersByCluster[name] = model.NewBuilder()
			}
			if isClusterAPIController {
				controllersByCluster[name].Add(o.Object)
				continue
			}
			if clustersByName[name] == nil {
				clustersByName[name] = &ManagementCluster{Name: name, Pools: []Pool{}}
			}
			clustersByName[name].add(o.Object, mask)
		}

		// List what could not be rendered. A chart that lacks values gets a proposed Helm release
		// instead of its usual advice.
		release, proposed := proposeRelease(u.Unit, mask)
		if proposed {
			s.addRelease(release)
		}
		for _, gap := range actionableGaps(u.Unit) {
			if proposed {
				gap.Advice.SetText(declareReleaseAdvice)
			}
			s.Unreadable = append(s.Unreadable, newUnreadable(u, gap, proposedGlob(u.Unit, gap, rendered), mask))
		}
	}

	for _, name := range slices.Sorted(maps.Keys(clustersByName)) {
		m := clustersByName[name]
		slices.SortFunc(m.Pools, func(a, b Pool) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Kind, b.Kind))
		})
		m.Pools = slices.Compact(m.Pools)
		m.oldestRelease, _ = install.CoreReleases(controllersByCluster[name].Snapshot())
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
			case kinds.HasVerdict(gk), target.IsClusterctlTemplate(u, o): // These are listed elsewhere.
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

// actionableGaps returns the gaps (parts that could not be rendered) that a user can act on now.
func actionableGaps(u *render.Unit) []render.Gap {
	var others, downloads []render.Gap
	for _, gap := range u.Gaps {
		switch {
		case gap.Excluded: // The user has exempted it.
		case gap.Cause == render.MattersIfChanged && !u.NotApplied: // The unit is applied, and usable until that part changes.
		case errors.Is(gap.Err, fetch.ErrDisabled):
			downloads = append(downloads, gap)
		default:
			others = append(others, gap)
		}
	}
	if len(downloads) > 0 {
		return downloads // The other gaps may be caused by the missing downloads.
	}
	return others
}

func newUnreadable(u *target.Unit, gap render.Gap, glob string, mask func(string) string) Unreadable {
	out := Unreadable{
		Unit: mask(u.String()), ManagementCluster: mask(u.Target.String()),
		Position: gap.Position, Reason: mask(gap.Reason), Remedy: mask(gap.Advice.Text()),
		NeedsDownload: errors.Is(gap.Err, fetch.ErrDisabled),
	}
	out.File = mask(out.File)
	// A glob that contains a secret is not proposed.
	if mask(glob) == glob {
		out.unrelatedGlob = glob
	}
	return out
}

// Pools counts the pools of all management clusters.
func (s Survey) Pools() int {
	n := 0
	for _, m := range s.ManagementClusters {
		n += len(m.Pools)
	}
	return n
}

// isEmpty reports whether nothing was found that the gate guards.
func (s Survey) isEmpty() bool {
	return len(s.ManagementClusters)+len(s.OtherKinds)+len(s.clusterctlTemplates) == 0
}

func (s Survey) templatesNote() string {
	return "These are templates of clusterctl: " + lists.JoinAtMost(lists.SortedUnique(s.clusterctlTemplates), maxFiles) + ". An edit of such a template fails the gate. " +
		"If you use the templates only to create new clusters, leave them out with --ignore. Otherwise give the values of their variables with --set."
}

// releaseWithoutPins returns an installed Cluster API release if no management cluster with a topology
// supports worker version pins. Otherwise it returns "".
func (s Survey) releaseWithoutPins() string {
	release := ""
	for _, m := range s.ManagementClusters {
		if !m.hasTopologies {
			continue
		}
		if !m.oldestRelease.IgnoresPins() {
			return ""
		}
		release = m.oldestRelease.Version.String()
	}
	return release
}
