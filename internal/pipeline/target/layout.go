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

// layout is what the rules about environments know of one revision.
type layout struct {
	// units are those that are not dormant.
	units []*Unit
	// definers are the units that have an identifying object of each name.
	definers map[destinedName][]*Unit
}

// destinedName is a name at a destination. Copies for different destinations are in
// different targets anyway, and say nothing about folders.
type destinedName struct {
	model.Reference
	destination string
}

func layoutOf(units []*Unit) *layout {
	l := &layout{units: Awake(units), definers: make(map[destinedName][]*Unit, len(units))}
	for _, u := range l.units {
		for _, o := range identifyingObjects(u) {
			name := destinedName{o.Reference(), u.Destination}
			l.definers[name] = append(l.definers[name], u)
		}
	}
	return l
}

// fluxFolders lists the folders of the Flux installations.
func (l *layout) fluxFolders() []string {
	return lists.Set(lists.Pick(l.units, func(u *Unit) (string, bool) { return u.Home, u.Bootstrap }))
}

// foldersWithPoolsAndController lists the folders with pools that install the same controller as another.
func (l *layout) foldersWithPoolsAndController() []string {
	type destinedController struct{ name, destination string }
	installers := map[destinedController][]*Unit{}
	for m := range members(l.units) {
		if in := install.Of(m.Object.Object); in != nil {
			key := destinedController{in.Controller.Name, m.Unit.Destination}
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
		candidates := lists.Set(distinguishingFolders(units))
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
		if !homes[m.Unit.Home] && kinds.HasVerdict(m.GroupKind()) {
			homes[m.Unit.Home] = true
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

// unitHomes has the homes of the units that each definition stands for. There are several
// if folders that seem to be one target define the same unit.
func (l *layout) unitHomes(environments map[string]bool) map[entryKey][]string {
	homes := map[entryKey][]string{}
	for _, u := range l.units {
		if u.Definition == nil || u.Owner == nil {
			continue
		}

		// A definition is an object of its owner, wherever the unit itself delivers to.
		definedIn := Key{Destination: u.Owner.Destination, Folder: innermost(environments, u.Home)}
		key := entryKey{u.Definition.Reference(), definedIn}
		homes[key] = append(homes[key], u.Home)
	}
	return homes
}

// identifyingObjects are those whose names show which cluster a unit belongs to: its clusters,
// pools and templates, and the definition of a root unit.
func identifyingObjects(u *Unit) []*render.Object {
	objects := lists.Filter(u.Objects, func(o *render.Object) bool { return kinds.Describes(o.GroupKind()) })
	if u.Root() == u {
		objects = append(objects, u.Definition)
	}
	return objects
}

// Root is the topmost Kustomization, Application or the like at or above a unit, nil if there
// is none. A HelmRelease that nothing delivers is just an application.
func (u *Unit) Root() *Unit {
	top := u.seed()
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

	// In this order, the home that is most like another is next to it.
	homes := lists.Map(units, func(u *Unit) []string { return strings.Split(u.Home, "/") })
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

// branchOff is the outermost folder that holds one home but not another, "" if there is none.
func branchOff(home, other string) string {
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
