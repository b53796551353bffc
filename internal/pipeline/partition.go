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

// scopes splits the objects of a change into scopes, which the rules evaluate one at a time.
//
// Each object has a target, which is a folder and an Argo CD or Flux destination. Two targets may be one
// management cluster, so they share a scope until something shows that they are not: either both define
// the same pool, Cluster or template, or both install something that a cluster has only once.
//
//	prod/workers.yaml   MachineDeployment workers   scope "prod"
//	test/workers.yaml   MachineDeployment workers   scope "test", because the name is repeated
//	prod/b.yaml         a Cluster                   scope "prod", the nearest above it
//	a.yaml              any other object            the outermost scope, which comes first
//
// unaffected has the selected objects of the scopes that report nothing, and that are left out.
func (c *Change) scopes() (scopes []*Scope, unaffected []*model.Object) {
	p := newPartition(c.outcomes, c.Units)
	keys := p.keys.sorted()
	nameOf := p.scopeNamer(c.Units)
	hasSeveralEnvironments := len(p.environments.sorted()) > 1

	for _, key := range keys {
		s := p.newScope(c, key, func(copies objectCopies) *apply.Outcome { return p.visibleCopy(copies, key) })
		s.Folder = nameOf(key)
		s.markAffected()   // the objects that the change can reach
		s.markUnreported() // those that the user did not ask about
		if len(p.repeated) > 0 {
			p.addFurther(s, key)
		}
		p.addAlternatives(s, key, hasSeveralEnvironments)

		if key != outermostScope && !s.reportsAnything() {
			own := lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool { return p.keys.scopeOf(o.Target) == key && isInSelectedUnit(o) })
			unaffected = append(unaffected, lists.FlatMap(own, func(o *apply.Outcome) []*model.Object { return o.Desired })...)
			continue
		}
		s.buildSnapshots(s.withoutUnrelatedClusters(hasSeveralEnvironments))
		scopes = append(scopes, s)
	}
	p.markReportedTwice(scopes)
	return scopes, unaffected
}

func (s *Scope) reportsAnything() bool {
	return len(s.unreported) < len(s.orderedOutcomes) || slices.ContainsFunc(s.Further(), (*apply.Outcome).Changes) ||
		slices.ContainsFunc(s.Alternatives, func(a Alternative) bool { return a.reportsAnything() })
}

// scopeNamer returns a function that names a scope. Users' approvals store that name, so the environment
// comes first: if prod is split further because it installs a controller twice, both parts are still "prod".
func (p *partition) scopeNamer(units *target.Comparison) func(target.Key) string {
	allScopes := lists.Map(p.keys.sorted(), units.ReportedKey)
	allEnvironments := lists.Map(p.environments.sorted(), units.ReportedKey)
	return func(key target.Key) string {
		environmentName := scopeName(units.ReportedKey(p.environments.scopeOf(key)), allEnvironments)
		ownName := scopeName(units.ReportedKey(key), allScopes)
		return cmp.Or(environmentName, ownName)
	}
}

// outermostScope is the key of the scope for the top of the repository, which always exists.
var outermostScope target.Key

// objectCopies are the outcomes of one object name, one for each target that defines it.
type objectCopies []*apply.Outcome

func (n objectCopies) name() model.Reference { return n[0].Reference }

// partition assigns the objects of a change to scopes.
type partition struct {
	objects []objectCopies
	// keys are the targets that have a scope of their own.
	keys *scopeKeys
	// environments are the keys that repeat an object's name, like prod and test above.
	environments *scopeKeys
	// isDuplicated has those repeated names.
	isDuplicated map[model.Reference]bool
	// isAmbiguous has the repeated names to which reports must add the folder.
	isAmbiguous map[model.Reference]bool

	// repeated has the copies of each name with several definitions, in one target or in several.
	repeated map[model.Reference]objectCopies

	targets *targetIndex
	// poolsIn has the names of the pools and clusters, by the key of their scope.
	poolsIn map[target.Key]map[model.Reference]bool
	// targetsWithMachines has the targets with Clusters, pools or templates, by the key of their scope.
	targetsWithMachines map[target.Key][]*targetFacts
	// index is built when a scope other than the outermost needs it.
	index *nameIndex
}

// markReportedTwice extends isAmbiguous, which all scopes share, by the names that several of them report.
// The user may have selected none of those objects, but a ClusterClass that they use.
func (p *partition) markReportedTwice(scopes []*Scope) {
	isReported := map[model.Reference]bool{}
	for _, s := range scopes {
		for name := range s.outcomes {
			if !p.isDuplicated[name] || s.unreported[name] {
				continue
			}
			if isReported[name] {
				p.isAmbiguous[name] = true
			}
			isReported[name] = true
		}
	}
}

func newPartition(outcomes []*apply.Outcome, units *target.Comparison) *partition {
	p := &partition{
		objects:             lists.GroupBy(objectCopies(outcomes), func(o *apply.Outcome) model.Reference { return o.Reference }),
		targets:             indexTargets(outcomes, units),
		targetsWithMachines: map[target.Key][]*targetFacts{},
		poolsIn:             map[target.Key]map[model.Reference]bool{},
		repeated:            map[model.Reference]objectCopies{},
		isDuplicated:        map[model.Reference]bool{},
		isAmbiguous:         map[model.Reference]bool{},
	}

	var needOwnScope []target.Key
	for _, copies := range duplicatedNames(p.objects, usedByHyperShift(outcomes)) {
		p.isDuplicated[copies.name()] = true
		p.isAmbiguous[copies.name()] = len(lists.Filter(copies, isInSelectedUnit)) > 1
		for _, o := range copies {
			needOwnScope = append(needOwnScope, o.Target)
		}
	}
	p.environments = newScopeKeys(needOwnScope)
	p.keys = newScopeKeys(append(needOwnScope, p.targets.separateClusters()...))

	for _, s := range p.targets.withMachines {
		scope := p.keys.scopeOf(s.key)
		p.targetsWithMachines[scope] = append(p.targetsWithMachines[scope], s)
	}

	for _, copies := range p.objects {
		if len(copies) > 1 || len(copies[0].Further) > 0 {
			p.repeated[copies.name()] = copies
		}
	}
	for _, o := range outcomes {
		if scope := p.keys.scopeOf(o.Target); len(p.repeated) > 0 && kinds.OwnsMachines(o.GroupKind) {
			if p.poolsIn[scope] == nil {
				p.poolsIn[scope] = map[model.Reference]bool{}
			}
			p.poolsIn[scope][o.Reference] = true
		}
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

// newScope collects the objects of a scope. It adds those of other scopes that the rules need, such as a
// shared ClusterClass, but leaves it to their own scope to report them. choose returns the definition of a name that
// the rules read, or nil.
func (p *partition) newScope(c *Change, key target.Key, choose func(objectCopies) *apply.Outcome) *Scope {
	s := &Scope{
		change:       c,
		isDuplicated: p.isDuplicated,
		isAmbiguous:  p.isAmbiguous,
		outcomes:     map[model.Reference]*apply.Outcome{},
		hidesCopies:  map[model.Reference]bool{},
		unreported:   map[model.Reference]bool{},
	}
	chosen := func(copies objectCopies) objectCopies {
		if o := choose(copies); o != nil {
			return objectCopies{o}
		}
		return nil
	}
	for _, copies := range p.relevantObjects(key, chosen) {
		o := choose(copies)
		if o == nil {
			continue
		}

		s.orderedOutcomes = append(s.orderedOutcomes, o)
		s.outcomes[o.Reference] = o
		belongsToOtherScope := p.keys.scopeOf(o.Target) != key
		standsForSeveralCopies := isMerged(o)
		repeatsOtherScope := o.CopyOf != nil && p.keys.scopeOf(o.CopyOf.Target) != key
		if belongsToOtherScope || standsForSeveralCopies || repeatsOtherScope {
			s.unreported[o.Reference] = true
		}
	}
	return s
}

// addFurther lists the definitions that belong to a scope, and that its rules do not read.
func (p *partition) addFurther(s *Scope, key target.Key) {
	for _, visible := range s.orderedOutcomes {
		for _, o := range p.repeated[visible.Reference] {
			switch {
			case p.keys.scopeOf(o.Target) != key:
			case o == visible:
				s.further = append(s.further, o.Definitions()[1:]...)
			case o.CopyOf == nil:
				s.further = append(s.further, o.Definitions()...)
				// The approval of a controller has always been named after the scope alone.
				s.hidesCopies[o.Reference] = p.targets.controllerInstalledBy[o.Reference] == ""
			}
		}
	}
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
