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

// layout is the folder structure of one revision. It shows which folders are environments, that is,
// separate management clusters.
type layout struct {
	// units omits the undelivered ones. Each unit belongs to the folder in its ManagementClusterPath.
	units []*Unit
	// definers maps the name of each identifying object to the units that define it.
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

func (l *layout) fluxFolders() []string {
	return lists.SortedUnique(lists.FilterMap(l.units, func(u *Unit) (string, bool) { return u.ManagementClusterPath, u.Bootstrap }))
}

// foldersWithPoolsAndController lists the folders with pools that install the same controller as another.
func (l *layout) foldersWithPoolsAndController() []string {
	type controllerAtDestination struct{ name, destination string }
	installers := map[controllerAtDestination][]*Unit{}
	for m := range members(l.units) {
		if in := install.Of(m.Object.Object); in != nil {
			key := controllerAtDestination{in.SingletonName(), m.Unit.Destination}
			installers[key] = append(installers[key], m.Unit)
		}
	}

	hasPools := map[string]bool{}
	for home := range l.poolHomes() {
		for dir := range revision.Ancestors(home) {
			hasPools[dir] = true
		}
	}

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

// poolHomes has the homes of the units that deliver pools or clusters.
func (l *layout) poolHomes() map[string]bool {
	homes := map[string]bool{}
	for m := range members(l.units) {
		if !homes[m.Unit.ManagementClusterPath] && kinds.HasVerdict(m.GroupKind()) {
			homes[m.Unit.ManagementClusterPath] = true
		}
	}
	return homes
}

func (l *layout) keepsPoolHomesOf(base *layout) bool {
	remaining := l.poolHomes()
	for home := range base.poolHomes() {
		if !remaining[home] {
			return false
		}
	}
	return true
}

// unitHomes maps each unit definition to the homes of its units. There are several if folders that seem
// to be one target define the same unit.
func (l *layout) unitHomes(environments map[string]bool) map[entryKey][]string {
	homes := map[entryKey][]string{}
	for _, u := range l.units {
		if u.Definition == nil || u.ParentUnit == nil {
			continue
		}

		// A definition is an object of its owner, wherever the unit itself delivers to.
		definedIn := Key{Destination: u.ParentUnit.Destination, Folder: innermost(environments, u.ManagementClusterPath)}
		key := entryKey{u.Definition.Reference(), definedIn}
		homes[key] = append(homes[key], u.ManagementClusterPath)
	}
	return homes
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

// distinguishingFolders lists the outermost folders that tell the homes of units apart:
// envs/eu and envs/us for envs/eu/pools and envs/us/pools.
func distinguishingFolders(units []*Unit) []string {
	if len(units) < 2 {
		return nil
	}

	// After sorting, each home is next to the one with which it shares the longest prefix.
	homes := lists.Map(units, func(u *Unit) []string { return strings.Split(u.ManagementClusterPath, "/") })
	slices.SortFunc(homes, slices.Compare)

	var folders []string
	for i := 1; i < len(homes); i++ {
		shared := commonPrefixLength(homes[i-1], homes[i])
		for _, home := range homes[i-1 : i+1] {
			if shared < len(home) && home[0] != "." {
				folders = append(folders, strings.Join(home[:shared+1], "/"))
			}
		}
	}
	return folders
}

// outermostFolderWithout returns the outermost folder that contains home but not other, or "".
func outermostFolderWithout(home, other string) string {
	parts := strings.Split(home, "/")
	shared := commonPrefixLength(parts, strings.Split(other, "/"))
	if shared == len(parts) || home == "." {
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
