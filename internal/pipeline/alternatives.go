package pipeline

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The rules read one definition of each name. If a scope may get another one, and that one changes, the rules run
// again on an alternative of the scope, which has it in place of the first:
//
//	east/tuning.yaml   ConfigMap tuning   unchanged, and read in the scope itself
//	west/tuning.yaml   ConfigMap tuning   edited, and read in an alternative

// MaxAlternatives limits how often the rules run again for one scope.
const MaxAlternatives = 64

// Alternative is a scope with other definitions of some names. It reports only the objects that the change affects.
type Alternative struct {
	*Scope
	// Definitions are those that the rules judge here. Equal changes of one name are judged together.
	Definitions []*apply.Outcome
}

// Without returns the scope of an alternative without some objects, which the change must not edit.
func (a Alternative) Without(omitted map[model.Reference]bool) *Scope {
	isOmitted := func(o *model.Object) bool { return omitted[o.Reference()] }
	s := *a.Scope
	s.Desired, s.Base = s.Desired.Without(isOmitted), s.Base.Without(isOmitted)
	s.orderedOutcomes = lists.Filter(s.orderedOutcomes, func(o *apply.Outcome) bool { return !omitted[o.Reference] })
	s.outcomes = map[model.Reference]*apply.Outcome{}
	for _, o := range s.orderedOutcomes {
		s.outcomes[o.Reference] = o
	}
	return &s
}

// addAlternatives sets Alternatives and Unjudged. markAffected has to run first.
func (p *partition) addAlternatives(s *Scope, key target.Key, hasSeveralEnvironments bool) {
	if !s.change.HasBase() {
		return
	}
	var groups []*definitionGroup
	for _, definitions := range groupByFolder(append(p.definitionsForRules(s, key), apply.IfHelmSwitches(s.orderedOutcomes)...)) {
		i := slices.IndexFunc(groups, func(g *definitionGroup) bool { return g.canTake(definitions) })
		switch {
		case i >= 0:
			groups[i].take(definitions)
		case len(groups) < MaxAlternatives:
			groups = append(groups, &definitionGroup{byName: map[model.Reference]definition{}})
			groups[len(groups)-1].take(definitions)
		default:
			s.Unjudged = append(s.Unjudged, lists.Map(definitions, func(d definition) *apply.Outcome { return d.Outcome })...)
		}
	}

	for _, g := range groups {
		alternative := p.newScope(s.change, key, func(copies objectCopies) *apply.Outcome {
			return cmp.Or(g.byName[copies.name()].Outcome, p.visibleCopy(copies, key), g.bestMatch(p.suppliedCopies(copies, key)))
		})
		alternative.Folder, alternative.isAlternative = s.Folder, true
		alternative.markAffected()
		alternative.markUnreported()
		alternative.buildSnapshots(alternative.withoutUnrelatedClusters(hasSeveralEnvironments))
		s.Alternatives = append(s.Alternatives, Alternative{Scope: alternative, Definitions: g.all})
	}
}

// definitionsForRules lists the changed definitions that the scope hides, and whose effect only the rules can tell.
// The effect of the others, such as an add-on or a host, shows in their own manifests.
func (p *partition) definitionsForRules(s *Scope, key target.Key) []*apply.Outcome {
	if len(p.repeated) == 0 {
		return nil
	}
	hidden := lists.Filter(p.hiddenDefinitions(s, key), func(o *apply.Outcome) bool {
		return (o.Changes() || o.Role == target.ReferenceTarget) && o.Role != target.SpareCopy && !p.addsNothingTo(s.outcomes[o.Reference], o, key)
	})
	if len(hidden) == 0 {
		return nil
	}

	changesController := lists.Set(controllerChanges(slices.Concat(s.orderedOutcomes, hidden)))
	pools := s.refsWhere(func(o *apply.Outcome) bool { return kinds.OwnsMachines(o.GroupKind) })
	usedByPools := sync.OnceValue(func() map[model.Reference]bool { return s.deps.Used(pools...) })
	return lists.Filter(hidden, func(o *apply.Outcome) bool {
		switch {
		case changesController[o], kinds.DescribesMachines(o.GroupKind) && p.keys.scopeOf(o.Target) == key:
			return true
		case len(pools) == 0:
			return false
		}
		mayLoseDataOfPool := losesData(o) && slices.ContainsFunc(pools, func(pool model.Reference) bool { return pool.Namespace == o.Namespace })
		return s.outcomes[o.Reference] == nil || usedByPools()[o.Reference] || mayLoseDataOfPool
	})
}

// addsNothingTo reports whether the rules would learn nothing from a hidden definition that the visible one, which may
// be nil, does not show: both are deleted, or another folder removes its copy or adds an equal one. For the scope
// prod, whose rules read the template in prod/machines.yaml:
//
//	templates/old.yaml is removed        true, because the pools keep the visible one
//	templates/new.yaml is added          true only if it equals the visible one
//	templates/large.yaml is edited       false, because the pools may use it instead
//	prod/more.yaml changes in any way    false, because the scope's own definitions are applied together
//
// A merged outcome stands for several folders, and so does not show that the pools keep a definition.
func (p *partition) addsNothingTo(visible, hidden *apply.Outcome, key target.Key) bool {
	switch {
	case visible == nil, hidden.Role == target.ReferenceTarget && hidden.Whole() == visible:
		return false
	case visible.MayBeDeleted():
		return hidden.MayBeDeleted()
	case isMerged(visible), p.keys.scopeOf(hidden.Target) == key, hidden.Whole() == visible:
		return false
	}
	return isRemoved(hidden) || len(hidden.Old) == 0 && slices.EqualFunc(hidden.Desired, visible.Desired, manifest.Equal)
}

// hiddenDefinitions lists the definitions that may apply in a scope, but that its rules do not read.
func (p *partition) hiddenDefinitions(s *Scope, key target.Key) []*apply.Outcome {
	var hidden []*apply.Outcome
	for _, copies := range p.relevantObjects(key, func(copies objectCopies) objectCopies { return p.possibleCopies(copies, key) }) {
		for _, o := range p.possibleCopies(copies, key) {
			if visible := s.outcomes[o.Reference]; o != visible {
				hidden = append(append(hidden, o), replacements(visible, o)...)
			}
			hidden = append(hidden, o.Further...)
		}
	}
	return hidden
}

// replacements returns the updates that happen if the ConfigMap of another folder takes the place of a removed plain
// one, as when the files of two sites are merged into a shared folder. visible may be nil.
func replacements(visible, other *apply.Outcome) []*apply.Outcome {
	if visible == nil || visible.GroupKind != manifest.ConfigMap || !isRemoved(visible) || len(other.Desired) == 0 || len(other.RenderedInHead) == 0 {
		return nil
	}
	return lists.FilterMap(visible.Definitions(), func(removed *apply.Outcome) (*apply.Outcome, bool) {
		if len(removed.Old) == 0 || len(removed.RenderedInBase) == 0 || removed.RenderedInBase[0].Unit.IsControllerManaged() {
			return nil, false
		}
		pair := &target.Entry{Reference: visible.Reference, Target: visible.Target, RenderedInBase: removed.RenderedInBase[:1], RenderedInHead: other.RenderedInHead[:1]}
		return &apply.Outcome{Entry: pair, Of: visible, Action: apply.Update, Old: removed.Old[:1], Desired: other.Desired[:1]}, true
	})
}

// definition is an outcome, with a digest of all that the rules see of it.
type definition struct {
	*apply.Outcome
	digest string
}

// groupByFolder keeps the definitions of a folder together, because they probably apply together. No group has a
// name twice.
func groupByFolder(outcomes []*apply.Outcome) [][]definition {
	type nameInFolder struct {
		model.Reference
		folder string
	}
	type groupKey struct {
		folder     string
		occurrence int
	}
	occurrences := map[nameInFolder]int{}
	keys := map[*apply.Outcome]groupKey{}
	for _, o := range outcomes {
		name := nameInFolder{o.Reference, folderOf(o)}
		occurrences[name]++
		keys[o] = groupKey{name.folder, occurrences[name]}
	}

	definitions := lists.Map(outcomes, func(o *apply.Outcome) definition {
		contents := lists.Map(slices.Concat(o.Old, o.Desired), func(object *model.Object) string { return manifest.Canonical(object.Value) })
		return definition{o, manifest.Hash(append(contents, fmt.Sprint(o.Action, o.OnlyFor), o.WhyMayChange.String())...)}
	})
	return lists.GroupBy(definitions, func(d definition) groupKey { return keys[d.Outcome] })
}

// folderOf returns the folder of the definition that makes an outcome differ from the first of its name.
func folderOf(o *apply.Outcome) string {
	keepsFirstInHead := o.Of != nil && len(o.RenderedInHead) > 0 && slices.Index(o.Of.RenderedInHead, o.RenderedInHead[0]) == 0
	if len(o.RenderedInHead) == 0 || keepsFirstInHead && len(o.RenderedInBase) > 0 {
		return o.RenderedInBase[0].Unit.ManagementClusterPath
	}
	return o.RenderedInHead[0].Unit.ManagementClusterPath
}

// definitionGroup has the definitions of one alternative.
type definitionGroup struct {
	byName map[model.Reference]definition
	all    []*apply.Outcome
}

// canTake reports whether the group has no other change of any of the names.
func (g *definitionGroup) canTake(definitions []definition) bool {
	return !slices.ContainsFunc(definitions, func(d definition) bool {
		taken, found := g.byName[d.Reference]
		return found && taken.digest != d.digest
	})
}

func (g *definitionGroup) take(definitions []definition) {
	for _, d := range definitions {
		g.byName[d.Reference] = cmp.Or(g.byName[d.Reference], d)
		g.all = append(g.all, d.Outcome)
	}
}

// bestMatch picks the unchanged copy that links the scope's pools with the definitions of the group, or nil. For a
// template in templates/prod, that is a ClusterClass that names it, and preferably the one in classes/prod.
func (g *definitionGroup) bestMatch(copies objectCopies) *apply.Outcome {
	score := func(o *apply.Outcome) (total int) {
		if slices.ContainsFunc(references(o), func(ref model.Reference) bool { return g.byName[ref].Outcome != nil }) {
			total += 2
		}
		if path.Base(o.Target.Folder) == path.Base(g.all[0].Target.Folder) {
			total++
		}
		return total
	}
	if len(copies) == 0 {
		return nil
	}
	return slices.MaxFunc(copies, func(a, b *apply.Outcome) int { return score(a) - score(b) })
}
