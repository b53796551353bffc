package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Two targets may be one management cluster, so they are judged together until something shows
// that they are not. The rules, which docs/repositories.md states for users:
//
//  1. Targets that have the same name for an object that rules read get a scope each (contestedNames).
//  2. So do two clusters of which one has controllers and the other machines (controllers.go).
//  3. Any other target joins the nearest scope around it, at last the outermost (scopeKeys.of).
//  4. A scope reports its own objects, and sees others only as their context (visibility.go).

// outermost is the key of the scope outside of all environments, which always exists.
var outermost target.Key

// namesakes are the outcomes of one name, one for each target that has it.
type namesakes []*apply.Outcome

func (n namesakes) name() model.Reference { return n[0].Reference }

// partition says which scope judges each target.
type partition struct {
	names []namesakes
	// keys are those of all scopes, and keysByNames those that the first rule alone would give.
	keys, keysByNames *scopeKeys
	sites             *sites
	// machineSites are the targets with machines in each scope.
	machineSites map[target.Key][]*site
	// ambiguous has the contested names, and is true for those that several selected targets have.
	ambiguous map[model.Reference]bool
	// index is nil while only the outermost scope has been asked for.
	index *nameIndex
}

// scopes partitions the outcomes by management cluster. The outermost scope is the first.
func (c *Change) scopes() []*Scope {
	p := newPartition(c.outcomes, c.Units)
	keys := p.keys.sorted()
	named := c.Units.Named
	namedKeys := lists.Map(keys, named)
	keysByNames := lists.Map(p.keysByNames.sorted(), named)

	var scopes []*Scope
	for _, key := range keys {
		s := p.newScope(c, key)
		// Approvals store this name, so controllers do not change one that the first rule gives.
		s.Folder = cmp.Or(label(named(p.keysByNames.of(key)), keysByNames), label(named(key), namedKeys))
		s.narrow()

		reportsNothing := len(s.silent) == len(s.list)
		if reportsNothing && key != outermost {
			continue
		}
		s.build(len(keysByNames) > 1)
		scopes = append(scopes, s)
	}
	return scopes
}

func newPartition(outcomes []*apply.Outcome, units *target.Comparison) *partition {
	p := &partition{
		names:        lists.Groups(namesakes(outcomes), func(o *apply.Outcome) model.Reference { return o.Reference }),
		sites:        findSites(outcomes, units),
		machineSites: map[target.Key][]*site{},
		ambiguous:    map[model.Reference]bool{},
	}

	var separate []target.Key
	for _, copies := range contestedNames(p.names, usedByHyperShift(outcomes)) {
		p.ambiguous[copies.name()] = len(lists.Filter(copies, selected)) > 1
		for _, o := range copies {
			separate = append(separate, o.Target)
		}
	}
	p.keysByNames = newScopeKeys(separate)
	p.keys = newScopeKeys(append(separate, p.sites.separateClusters()...))

	for _, s := range p.sites.withMachines {
		scope := p.keys.of(s.key)
		p.machineSites[scope] = append(p.machineSites[scope], s)
	}
	return p
}

// contestedNames lists the clusters, pools, templates and used objects that several targets have.
func contestedNames(names []namesakes, used map[model.Reference]bool) []namesakes {
	return lists.Filter(names, func(copies namesakes) bool {
		if len(copies) < 2 {
			return false
		}
		return kinds.Describes(copies.name().GroupKind) || used[copies.name()]
	})
}

// usedByHyperShift finds what NodePools and HostedClusters refer to, such as their ConfigMaps.
func usedByHyperShift(outcomes []*apply.Outcome) map[model.Reference]bool {
	used := map[model.Reference]bool{}
	for _, o := range outcomes {
		if o.Group != manifest.HyperShift {
			continue
		}
		for _, ref := range lists.Concat(o.Desired, manifest.References) {
			used[ref] = true
		}
	}
	return used
}

// newScope collects what a scope sees, and silences what is not its own.
func (p *partition) newScope(c *Change, key target.Key) *Scope {
	s := &Scope{
		change:    c,
		ambiguous: p.ambiguous,
		outcomes:  map[model.Reference]*apply.Outcome{},
		silent:    map[model.Reference]bool{},
	}
	for _, copies := range p.relevantNames(key) {
		o := p.visibleCopy(copies, key)
		if o == nil {
			continue
		}

		s.list = append(s.list, o)
		s.outcomes[o.Reference] = o
		if p.keys.of(o.Target) != key || isMerged(o) {
			s.silent[o.Reference] = true
		}
	}
	return s
}

// label is the folder of a target, with its destination only if that is needed.
func label(key target.Key, all []target.Key) string {
	if slices.ContainsFunc(all, func(other target.Key) bool { return other != key && other.Folder == key.Folder }) {
		return key.String()
	}
	return key.Folder
}

// scopeKeys are the targets that have a scope of their own.
type scopeKeys struct {
	innermostFirst []target.Key
	known          map[target.Key]target.Key
}

func newScopeKeys(separate []target.Key) *scopeKeys {
	keys := lists.Distinct(separate)
	slices.SortStableFunc(keys, func(a, b target.Key) int { return len(b.Folder) - len(a.Folder) })
	return &scopeKeys{innermostFirst: keys, known: map[target.Key]target.Key{}}
}

// sorted lists all scopes by name.
func (k *scopeKeys) sorted() []target.Key {
	keys := lists.Distinct(append([]target.Key{outermost}, k.innermostFirst...))
	slices.SortFunc(keys, func(a, b target.Key) int { return strings.Compare(a.String(), b.String()) })
	return keys
}

// of is the scope that judges a target: the nearest around it with its destination, else the
// nearest around its folder, else the outermost.
func (k *scopeKeys) of(t target.Key) target.Key {
	if key, ok := k.known[t]; ok {
		return key
	}

	key, found := k.nearestAround(t)
	if !found {
		key, _ = k.nearestAround(target.Key{Folder: t.Folder})
	}
	k.known[t] = key
	return key
}

func (k *scopeKeys) nearestAround(t target.Key) (target.Key, bool) {
	for _, key := range k.innermostFirst {
		if key.Contains(t) {
			return key, true
		}
	}
	return outermost, false
}
