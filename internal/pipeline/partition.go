package pipeline

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// scopes partitions the outcomes by management cluster.
func (c *Change) scopes() []*Scope {
	groups := lists.Groups(c.outcomes, func(o *apply.Outcome) checks.Reference { return o.Reference })
	separate, ambiguous := c.contested(groups)
	// A target without contested names is evaluated with the environment around it.
	var homes manifest.Memo[target.Key, target.Key]
	home := func(k target.Key) target.Key {
		return homes.Get(k, func() target.Key {
			for _, candidate := range []target.Key{k, {Folder: k.Folder}} {
				if i := slices.IndexFunc(separate, func(s target.Key) bool { return s.Contains(candidate) }); i >= 0 {
					return separate[i]
				}
			}
			return target.Key{}
		})
	}
	keys := lists.Distinct(append([]target.Key{{}}, separate...))
	slices.SortFunc(keys, func(a, b target.Key) int { return strings.Compare(a.String(), b.String()) })
	names := sync.OnceValue(func() *nameIndex { return newNameIndex(groups, home) })
	return lists.Pick(keys, func(key target.Key) (*Scope, bool) {
		relevant, outermost := groups, key == target.Key{}
		if !outermost {
			relevant = names().around(key)
		}
		s := &Scope{Folder: label(key, keys), change: c, ambiguous: ambiguous, outcomes: map[checks.Reference]*apply.Outcome{}, silent: map[checks.Reference]bool{}}
		for _, group := range relevant {
			if o := visible(group, key, home); o != nil {
				s.list, s.outcomes[o.Reference] = append(s.list, o), o
				if home(o.Target) != key || o.Head == nil && o.Base == nil {
					s.silent[o.Reference] = true
				}
			}
		}
		if s.narrow(); !outermost && len(s.silent) == len(s.list) {
			return nil, false
		}
		s.build(len(keys) > 1)
		return s, true
	})
}

// label is the folder of a target, with its destination only if that is needed.
func label(key target.Key, all []target.Key) string {
	if slices.ContainsFunc(all, func(other target.Key) bool { return other != key && other.Folder == key.Folder }) {
		return key.String()
	}
	return key.Folder
}

// contested finds the targets that share a name which rules read, the innermost first.
func (c *Change) contested(groups [][]*apply.Outcome) (keys []target.Key, ambiguous map[checks.Reference]bool) {
	used, ambiguous := map[checks.Reference]bool{}, map[checks.Reference]bool{}
	for _, o := range c.outcomes {
		if o.Group == manifest.HyperShift {
			for _, ref := range lists.Concat(o.Desired, manifest.References) {
				used[ref] = true
			}
		}
	}
	for _, group := range groups {
		if ref := group[0].Reference; len(group) > 1 && (kinds.Describes(ref.GroupKind) || used[ref]) {
			keys = append(keys, lists.Map(group, func(o *apply.Outcome) target.Key { return o.Target })...)
			ambiguous[ref] = len(lists.Filter(group, selected)) > 1
		}
	}
	keys = lists.Distinct(keys)
	slices.SortStableFunc(keys, func(a, b target.Key) int { return len(b.Folder) - len(a.Folder) })
	return keys, ambiguous
}

// visible picks what a scope sees under a name: its own object, that of the nearest
// environment around it, or the only one.
func visible(group []*apply.Outcome, key target.Key, home func(target.Key) target.Key) *apply.Outcome {
	if i := slices.IndexFunc(group, func(o *apply.Outcome) bool { return home(o.Target) == key }); i >= 0 {
		return group[i]
	}
	if around := lists.Filter(group, func(o *apply.Outcome) bool { return o.Target.Contains(key) }); len(around) > 0 {
		return slices.MaxFunc(around, func(a, b *apply.Outcome) int { return len(a.Target.Folder) - len(b.Target.Folder) })
	}
	if len(group) == 1 {
		return group[0]
	}
	if key != (target.Key{}) || kinds.OwnsMachines(group[0].GroupKind) {
		return nil
	}
	// Outside of every environment any copy may be meant, and the rules say so if one changes.
	all := &apply.Outcome{Entry: &target.Entry{Reference: group[0].Reference}}
	for _, o := range group {
		all.Desired, all.Old = append(all.Desired, o.Desired...), append(all.Old, o.Old...)
		if o.Changes() {
			all.Action = apply.Update
		}
	}
	return all
}

// nameIndex finds the names that bear on one target, so that the cost of a scope does not
// grow with the number of other targets.
type nameIndex struct {
	groups   [][]*apply.Outcome
	home     func(target.Key) target.Key
	position map[checks.Reference]int
	// The rest are positions in groups. Shared are the objects outside of all targets that
	// rules find without a reference, such as CRDs and approvals.
	own    map[target.Key][]int
	users  map[checks.Reference][]int
	shared []int
}

func newNameIndex(groups [][]*apply.Outcome, home func(target.Key) target.Key) *nameIndex {
	x := &nameIndex{groups: groups, home: home, position: map[checks.Reference]int{}, own: map[target.Key][]int{}, users: map[checks.Reference][]int{}}
	for i, group := range groups {
		for _, o := range group {
			key := home(o.Target)
			x.position[o.Reference], x.own[key] = i, append(x.own[key], i)
			if key == (target.Key{}) && manifest.ContentOf(o.GroupKind)&^manifest.Values == 0 {
				x.shared = append(x.shared, i)
			}
			for _, ref := range references(o) {
				x.users[ref] = append(x.users[ref], i)
			}
		}
	}
	return x
}

func references(o *apply.Outcome) []checks.Reference {
	return lists.Concat(slices.Concat(o.Desired, o.Old), func(object *checks.Object) []checks.Reference {
		return append(manifest.References(object), clusterOf(object))
	})
}

// around lists a target's own names, the users of those that only it has, and whatever
// all of them refer to.
func (x *nameIndex) around(key target.Key) [][]*apply.Outcome {
	found := slices.Clone(x.own[key])
	extend := func(next func(group []*apply.Outcome) []int) {
		seen := map[int]bool{}
		for i := 0; i < len(found); i++ {
			if !seen[found[i]] {
				seen[found[i]] = true
				found = append(found, next(x.groups[found[i]])...)
			}
		}
	}
	extend(func(group []*apply.Outcome) []int {
		if len(group) > 1 {
			return nil
		}
		return x.users[group[0].Reference]
	})
	extend(func(group []*apply.Outcome) []int {
		return lists.Pick(references(cmp.Or(visible(group, key, x.home), new(apply.Outcome))), func(ref checks.Reference) (int, bool) {
			i, ok := x.position[ref]
			return i, ok
		})
	})
	return lists.Map(lists.Set(append(found, x.shared...)), func(i int) []*apply.Outcome { return x.groups[i] })
}
