package target

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// layout says which folders of one revision define what. It is the evidence for which folders are separate
// management clusters: if envs/eu/pools and envs/us/pools both define the pool workers, envs/eu and envs/us
// are two such environments.
type layout struct {
	// units are the Kustomizations, charts and so on that are applied. The folder of each is its
	// ManagementClusterPath, which for a nested one is that of the Flux installation or root above it.
	units []*Unit
	// definers maps the name of each Cluster, pool, template and root to the units that define it.
	definers map[nameAtDestination][]*Unit
}

// nameAtDestination includes the destination because copies for different destinations are in different
// targets anyway, and say nothing about folders.
type nameAtDestination struct {
	model.Reference
	destination string
}

func layoutOf(units []*Unit) *layout {
	l := &layout{units: DeliveredUnits(units), definers: make(map[nameAtDestination][]*Unit, len(units))}
	for _, u := range l.units {
		for _, o := range identifyingObjects(u) {
			name := nameAtDestination{o.Reference(), u.Destination}
			l.definers[name] = append(l.definers[name], u)
		}
	}
	return l
}

// fluxFolders lists the folders from which a Flux installation is bootstrapped.
func (l *layout) fluxFolders() []string {
	return lists.SortedUnique(lists.FilterMap(l.units, func(u *Unit) (string, bool) { return u.ManagementClusterPath, u.Bootstrap }))
}

// foldersWithPoolsAndController lists the folders with pools that install the same controller as another.
// A cluster runs such a controller only once, so those folders are separate management clusters.
func (l *layout) foldersWithPoolsAndController() []string {
	type controllerAtDestination struct{ name, destination string }
	installers := map[controllerAtDestination][]*Unit{}
	for object := range objectsOf(l.units) {
		if in := install.Of(object.Object.Object); in != nil {
			key := controllerAtDestination{in.SingletonName(), object.Unit.Destination}
			installers[key] = append(installers[key], object.Unit)
		}
	}

	hasPools := withAncestors(l.foldersWithPools())
	var folders []string
	for _, units := range installers {
		candidates := lists.SortedUnique(distinguishingFolders(units))
		withPools := lists.Filter(candidates, func(folder string) bool { return hasPools[folder] })
		if len(withPools) > 1 {
			folders = append(folders, withPools...)
		}
	}
	return folders
}

func withAncestors(folders map[string]bool) map[string]bool {
	all := map[string]bool{}
	for folder := range folders {
		for dir := range revision.Ancestors(folder) {
			all[dir] = true
		}
	}
	return all
}

// foldersWithPools has the folders of the units that deliver pools or clusters.
func (l *layout) foldersWithPools() map[string]bool {
	folders := map[string]bool{}
	for object := range objectsOf(l.units) {
		if !folders[object.Unit.ManagementClusterPath] && kinds.HasVerdict(object.GroupKind()) {
			folders[object.Unit.ManagementClusterPath] = true
		}
	}
	return folders
}

func (l *layout) keepsPoolFoldersOf(base *layout) bool {
	remaining := l.foldersWithPools()
	for folder := range base.foldersWithPools() {
		if !remaining[folder] {
			return false
		}
	}
	return true
}

// foldersByDefinition lists, for each Flux or Argo CD object of each cluster, the folders that define it.
// There are several if folders that seem to be one cluster each have, say, a HelmRelease cni.
func (l *layout) foldersByDefinition(environments map[string]bool) map[entryKey][]string {
	folders := map[entryKey][]string{}
	for _, u := range l.units {
		if u.Definition == nil || u.ParentUnit == nil {
			continue
		}

		// An Application is itself stored where its parent deploys to, whatever its own destination is.
		definedIn := Key{Destination: u.ParentUnit.Destination, Folder: innermost(environments, u.ManagementClusterPath)}
		key := entryKey{u.Definition.Reference(), definedIn}
		folders[key] = append(folders[key], u.ManagementClusterPath)
	}
	return folders
}

// identifyingObjects returns the objects whose names show which cluster a unit belongs to: its
// clusters, pools and templates, and the definition of a root unit.
func identifyingObjects(u *Unit) []*render.Object {
	objects := lists.Filter(u.Objects, func(o *render.Object) bool { return kinds.DescribesMachines(o.GroupKind()) })
	if u.Root() == u {
		objects = append(objects, u.Definition)
	}
	return objects
}

// Root returns the topmost Kustomization, Application or the like at or above a unit, or nil. A
// top-level HelmRelease is an ordinary application, not a root.
func (u *Unit) Root() *Unit {
	top := u.topmostDefinition()
	if top.Definition == nil || top.Kind == manifest.HelmRelease.Kind {
		return nil
	}
	return top
}

// HaveSeparateRoots reports whether two units are below different installations of Flux, or below different roots of
// one name. A cluster has only one of each.
func HaveSeparateRoots(a, b *Unit) bool {
	rootOfA, rootOfB := a.Root(), b.Root()
	if rootOfA == nil || rootOfB == nil || rootOfA == rootOfB {
		return false
	}
	return rootOfA.ID == rootOfB.ID || rootOfA.Bootstrap && rootOfB.Bootstrap
}

// distinguishingFolders lists the outermost folders that tell units apart:
// envs/eu and envs/us for envs/eu/pools and envs/us/pools.
func distinguishingFolders(units []*Unit) []string {
	if len(units) < 2 {
		return nil
	}

	// After sorting, each folder is next to the one with which it shares the longest prefix.
	paths := lists.Map(units, func(u *Unit) []string { return strings.Split(u.ManagementClusterPath, "/") })
	slices.SortFunc(paths, slices.Compare)

	var folders []string
	for i := 1; i < len(paths); i++ {
		shared := commonPrefixLength(paths[i-1], paths[i])
		for _, parts := range paths[i-1 : i+1] {
			if shared != len(parts) && parts[0] != "." { // Neither folder contains the other.
				folders = append(folders, strings.Join(parts[:shared+1], "/"))
			}
		}
	}
	return folders
}

// outermostFolderWithout returns the outermost folder that contains folder but not other, or "".
func outermostFolderWithout(folder, other string) string {
	parts := strings.Split(folder, "/")
	shared := commonPrefixLength(parts, strings.Split(other, "/"))
	if shared == len(parts) || folder == "." {
		return ""
	}
	return strings.Join(parts[:shared+1], "/")
}

func commonPrefixLength(a, b []string) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}
