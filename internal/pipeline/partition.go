package pipeline

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file groups targets into scopes, which are evaluated one at a time. Two targets may be one
// management cluster, so they share a scope until something shows that they are not:
//
//  1. Targets that define the same name for an object that rules read get a scope each.
//  2. So do two different clusters of which one has controllers and the other machines (controllers.go).
//  3. Any other target joins the nearest scope in a folder above it, or else the outermost scope.
//  4. A scope reports its own objects, and sees others only as context (visibility.go).

// outermostScope is the key of the scope outside of all environments, which always exists.
var outermostScope target.Key

// objectCopies are the outcomes of one object name, one for each target that defines it.
type objectCopies []*apply.Outcome

func (n objectCopies) name() model.Reference { return n[0].Reference }

type partition struct {
	objects []objectCopies
	// keys identify all scopes, and keysByDuplicateNames those that rule 1 alone would give.
	keys, keysByDuplicateNames *scopeKeys
	targets                    *targetIndex
	targetsWithMachines        map[target.Key][]*targetFacts
	// ambiguous has a key for each duplicated name. The value is true if several selected targets define it.
	ambiguous map[model.Reference]bool
	// index is built when a scope other than the outermost needs it.
	index *nameIndex
}

// scopes partitions the outcomes by management cluster. The outermost scope is the first.
func (c *Change) scopes() []*Scope {
	p := newPartition(c.outcomes, c.Units)
	keys := p.keys.sorted()
	reportedKey := c.Units.ReportedKey
	reportedKeys := lists.Map(keys, reportedKey)
	environments := lists.Map(p.keysByDuplicateNames.sorted(), reportedKey)

	var scopes []*Scope
	for _, key := range keys {
		s := p.newScope(c, key)
		// Approvals store this name, so rule 2 must not change a name that rule 1 gives.
		s.Folder = cmp.Or(scopeName(reportedKey(p.keysByDuplicateNames.scopeOf(key)), environments), scopeName(reportedKey(key), reportedKeys))
		s.markAffected()
		s.markUnreported()

		reportsNothing := len(s.unreported) == len(s.orderedOutcomes)
		if reportsNothing && key != outermostScope {
			continue
		}
		s.buildSnapshots(len(environments) > 1)
		scopes = append(scopes, s)
	}
	p.markReportedTwice(scopes)
	return scopes
}

// markReportedTwice makes a name ambiguous if several scopes report it although they are not selected, as
// when the user selects only a ClusterClass that their Clusters share.
func (p *partition) markReportedTwice(scopes []*Scope) {
	reports := map[model.Reference]int{}
	for _, s := range scopes {
		for name := range s.outcomes {
			if _, duplicated := p.ambiguous[name]; duplicated && !s.unreported[name] {
				reports[name]++
				p.ambiguous[name] = p.ambiguous[name] || reports[name] > 1
			}
		}
	}
}

func newPartition(outcomes []*apply.Outcome, units *target.Comparison) *partition {
	p := &partition{
		objects:             lists.GroupBy(objectCopies(outcomes), func(o *apply.Outcome) model.Reference { return o.Reference }),
		targets:             indexTargets(outcomes, units),
		targetsWithMachines: map[target.Key][]*targetFacts{},
		ambiguous:           map[model.Reference]bool{},
	}

	var needOwnScope []target.Key
	for _, copies := range duplicatedNames(p.objects, usedByHyperShift(outcomes)) {
		p.ambiguous[copies.name()] = len(lists.Filter(copies, isInSelectedUnit)) > 1
		for _, o := range copies {
			needOwnScope = append(needOwnScope, o.Target)
		}
	}
	p.keysByDuplicateNames = newScopeKeys(needOwnScope)
	p.keys = newScopeKeys(append(needOwnScope, p.targets.separateClusters()...))

	for _, s := range p.targets.withMachines {
		scope := p.keys.scopeOf(s.key)
		p.targetsWithMachines[scope] = append(p.targetsWithMachines[scope], s)
	}
	return p
}

// duplicatedNames lists the clusters, pools, templates and used objects that several targets have.
func duplicatedNames(names []objectCopies, used map[model.Reference]bool) []objectCopies {
	return lists.Filter(names, func(copies objectCopies) bool {
		if len(copies) < 2 {
			return false
		}
		return kinds.DescribesMachines(copies.name().GroupKind) || used[copies.name()]
	})
}

// usedByHyperShift finds what NodePools and HostedClusters refer to, such as their ConfigMaps.
func usedByHyperShift(outcomes []*apply.Outcome) map[model.Reference]bool {
	used := map[model.Reference]bool{}
	for _, o := range outcomes {
		if o.Group != wellknown.HyperShiftGroup {
			continue
		}
		for _, ref := range lists.FlatMap(o.Desired, manifest.References) {
			used[ref] = true
		}
	}
	return used
}

// newScope collects the objects that a scope sees, and marks those of other scopes as not reported.
func (p *partition) newScope(c *Change, key target.Key) *Scope {
	s := &Scope{
		change:     c,
		ambiguous:  p.ambiguous,
		outcomes:   map[model.Reference]*apply.Outcome{},
		unreported: map[model.Reference]bool{},
	}
	for _, copies := range p.relevantObjects(key) {
		o := p.visibleCopy(copies, key)
		if o == nil {
			continue
		}

		s.orderedOutcomes = append(s.orderedOutcomes, o)
		s.outcomes[o.Reference] = o
		if p.keys.scopeOf(o.Target) != key || isMerged(o) {
			s.unreported[o.Reference] = true
		}
	}
	return s
}

// scopeName returns the folder of a target, with its destination if the folder alone is ambiguous.
func scopeName(key target.Key, all []target.Key) string {
	if slices.ContainsFunc(all, func(other target.Key) bool { return other != key && other.Folder == key.Folder }) {
		return key.String()
	}
	return key.Folder
}

// scopeKeys are the targets that have a scope of their own.
type scopeKeys struct {
	innermostFirst []target.Key
	cache          map[target.Key]target.Key
}

func newScopeKeys(separate []target.Key) *scopeKeys {
	keys := lists.Distinct(separate)
	slices.SortStableFunc(keys, func(a, b target.Key) int { return len(b.Folder) - len(a.Folder) })
	return &scopeKeys{innermostFirst: keys, cache: map[target.Key]target.Key{}}
}

func (k *scopeKeys) sorted() []target.Key {
	keys := lists.Distinct(append([]target.Key{outermostScope}, k.innermostFirst...))
	slices.SortFunc(keys, func(a, b target.Key) int { return strings.Compare(a.String(), b.String()) })
	return keys
}

// scopeOf returns the nearest scope above a target that has its destination, else the nearest above its
// folder, else the outermost.
func (k *scopeKeys) scopeOf(t target.Key) target.Key {
	if key, ok := k.cache[t]; ok {
		return key
	}

	key, found := k.nearestAround(t)
	if !found {
		key, _ = k.nearestAround(target.Key{Folder: t.Folder})
	}
	k.cache[t] = key
	return key
}

func (k *scopeKeys) nearestAround(t target.Key) (target.Key, bool) {
	for _, key := range k.innermostFirst {
		if key.Contains(t) {
			return key, true
		}
	}
	return outermostScope, false
}
