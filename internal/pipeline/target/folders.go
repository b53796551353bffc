package target

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// assign gives every unit its target. Folders count as environments if each has its own
// Flux installation, or if they define the same names: one cluster cannot hold both.
func (c *Comparison) assign() {
	folders := map[string]bool{}
	head, base := Awake(c.Head), Awake(c.Base)
	if len(installations(base)) > 1 || movesInstallation(head, base) {
		for _, home := range append(installations(base), installations(head)...) {
			folders[home] = true
		}
	}
	before := definers(base)
	for _, units := range before {
		separate(units, folders)
	}
	for name, units := range definers(head) {
		// A copy that the change adds may be a mistake, unless it is delivered separately.
		if len(before[name]) > 1 || manifest.DefinesUnit(name.GroupKind) || len(lists.Filter(units, (*Unit).sharesCluster)) < 2 {
			separate(units, folders)
		}
	}
	for _, u := range slices.Concat(c.Head, c.Base) {
		u.Target.Destination = u.Destination
		for dir := range revision.Ancestors(u.Home) {
			if folders[dir] {
				u.Target.Folder = dir
				break
			}
		}
	}
	if len(folders) > 0 {
		renamed := renames(head, base)
		for _, u := range c.Base {
			if to, ok := renamed[u.Target.Folder]; ok {
				u.Target.Folder = to
			}
		}
	}
}

// sharesCluster reports whether nothing suggests that the unit has a cluster of its own.
func (u *Unit) sharesCluster() bool {
	return u.Selected && !u.belowFlux() && u.Kind != string(discover.Chart)
}

// belowFlux reports whether the topmost definition above a unit is one of a Flux installation.
func (u *Unit) belowFlux() bool {
	kind := u.seed().Kind
	return kind == manifest.Kustomization.Kind || kind == manifest.FluxInstance.Kind
}

func installations(units []*Unit) []string {
	return lists.Set(lists.Pick(units, func(u *Unit) (string, bool) { return u.Home, u.Bootstrap }))
}

// movesInstallation reports whether the only Flux installation leaves its folder for one of several.
func movesInstallation(head, base []*Unit) bool {
	before, after := installations(base), installations(head)
	if len(before) != 1 || len(after) < 2 {
		return false
	}
	return before[0] != "." && !slices.Contains(after, before[0])
}

// telling yields the names that show which cluster a unit belongs to.
func telling(u *Unit) []*render.Object {
	objects := lists.Filter(u.Objects, func(o *render.Object) bool { return kinds.Describes(o.GroupKind()) })
	if u.Definition != nil && u.seed() == u && u.Kind != manifest.HelmRelease.Kind {
		objects = append(objects, u.Definition)
	}
	return objects
}

func definers(units []*Unit) map[entryKey][]*Unit {
	out := make(map[entryKey][]*Unit, len(units))
	for _, u := range units {
		for _, o := range telling(u) {
			key := entryKey{o.Reference(), Key{Destination: u.Destination}}
			out[key] = append(out[key], u)
		}
	}
	return out
}

// separate adds the outermost folders that tell the units apart.
func separate(units []*Unit, folders map[string]bool) {
	if len(units) < 2 {
		return
	}
	homes := lists.Map(units, func(u *Unit) []string { return strings.Split(u.Home, "/") })
	slices.SortFunc(homes, slices.Compare)
	for i := 1; i < len(homes); i++ {
		a, b, shared := homes[i-1], homes[i], 0
		for shared < min(len(a), len(b)) && a[shared] == b[shared] {
			shared++
		}
		for _, home := range [][]string{a, b} {
			if shared < len(home) && home[0] != "." {
				folders[strings.Join(home[:shared+1], "/")] = true
			}
		}
	}
}

// renames finds what the folders that only the base has are called now: each is the one
// in which most of its names are new, with most of them unchanged.
func renames(head, base []*Unit) map[string]string {
	type move struct{ from, to string }
	remains, known, added := map[string]bool{"": true}, map[entryKey]bool{}, map[checks.Reference][]Member{}
	for _, u := range base {
		for _, o := range telling(u) {
			known[entryKey{o.Reference(), u.Target}] = true
		}
	}
	for _, u := range head {
		for _, o := range telling(u) {
			if remains[u.Target.Folder] = true; !known[entryKey{o.Reference(), u.Target}] {
				added[o.Reference()] = append(added[o.Reference()], Member{o, u})
			}
		}
	}
	votes := map[move]int{}
	for _, u := range lists.Filter(base, func(u *Unit) bool { return !remains[u.Target.Folder] }) {
		for _, o := range telling(u) {
			for _, now := range added[o.Reference()] {
				m := move{u.Target.Folder, now.Unit.Target.Folder}
				if votes[m]++; manifest.Equal(o.Object, now.Object.Object) {
					votes[m]++
				}
				if path.Base(m.from) == path.Base(m.to) {
					votes[m] += 2
				}
			}
		}
	}
	renamed := map[string]string{}
	for len(votes) > 0 {
		from, to := map[string]int{}, map[string]int{}
		for m, n := range votes {
			from[m.from] += n
			to[m.to] += n
		}
		margin := func(m move) int { return 3*votes[m] - from[m.from] - to[m.to] } // over its competitors
		best := slices.MinFunc(slices.Collect(maps.Keys(votes)), func(a, b move) int {
			return cmp.Or(margin(b)-margin(a), cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to))
		})
		renamed[best.from] = best.to
		maps.DeleteFunc(votes, func(m move, _ int) bool { return m.from == best.from || m.to == best.to })
	}
	return renamed
}
