package approval

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A pool's new entry replaces its merged one, which may have allowed more than a rollout:
//
//	Commit 1  upgrades the controller, which rolls the pool. The entry has generation 1.
//	Commit 2  edits the pool's image. The entry has generation 2, and knows of no upgrade.
//
// For both commits to pass together, the new entry inherits the source "controller upgrade of generation 1".
// That counts only where generation 1 is not used up, so it approves nothing in the second commit.

// These texts are stored as the names of sources, and must never change.
const (
	upgradeName  = "controller upgrade"
	deletionName = "deletion"
	ofGeneration = " of generation "
)

// InheritedSources returns what a new entry for a pool takes over from the merged entry that matches the base.
func (m *Matcher) InheritedSources(r rollout.Rollout) []Source {
	merged := m.Ledger.base.find(poolID(r), m.Change.Target)
	if len(merged) == 0 || m.Live || m.Change.Base == nil {
		return nil
	}
	before, after := m.forBase().PoolSubject(r), m.PoolSubject(r)
	if after.Action == ScaleDown || len(after.excerpts()) == 0 {
		return nil // The merged entry stays, or the pool is gone.
	}

	var out []Source
	for _, e := range merged {
		if !e.hasOldFormat() && !e.Expired(m.Now) && before.hasManifestsOf(e) {
			out = append(out, e.sourcesFor(after)...)
		}
	}
	return latestOfEach(out)
}

// latestOfEach keeps one inherited upgrade and one inherited deletion, so that an entry cannot grow.
func latestOfEach(inherited []Source) []Source {
	byName := lists.GroupBy(inherited, func(s Source) string {
		name, _, _ := s.inheritedFrom()
		return name
	})
	return lists.Map(byName, func(sources []Source) Source {
		return slices.MaxFunc(sources, func(a, b Source) int {
			_, generationA, _ := a.inheritedFrom()
			_, generationB, _ := b.inheritedFrom()
			return cmp.Compare(generationA, generationB)
		})
	})
}

// sourcesFor returns the upgrade and the deletion that an entry allows, unless the next subject has its own.
func (e Entry) sourcesFor(next Subject) []Source {
	sources := e.Sources
	if e.Action == Delete {
		sources = append(slices.Clip(sources), Source{Object: deletionName, Digest: hash(deletionName)})
	}

	var out []Source
	for _, source := range sources {
		name, _, isInherited := source.inheritedFrom()
		if !isInherited {
			source.Object += ofGeneration + strconv.Itoa(e.Generation)
		}
		if name == upgradeName && next.upgrade == "" || name == deletionName && next.Action != Delete {
			out = append(out, source)
		}
	}
	return out
}

func (s Source) inheritedFrom() (name string, generation int, isInherited bool) {
	name, number, _ := strings.Cut(s.Object, ofGeneration)
	generation, err := strconv.Atoi(number)
	return name, generation, err == nil
}

// withInherited returns an entry that also allows what it has inherited from the commits after the base.
func (m *Matcher) withInherited(e Entry, s Subject) Entry {
	for _, source := range e.Sources {
		name, generation, isInherited := source.inheritedFrom()
		earlier := e
		earlier.Generation = generation
		switch {
		case !isInherited || m.Ledger.isGenerationUsed(earlier):
		case name == upgradeName:
			e.Sources = append(slices.Clip(e.Sources), Source{Object: name, Digest: source.Digest})
		case name == deletionName && e.Action == Replace && s.Action == Delete && !m.Live:
			e.Action = Delete // A preflight cannot tell what is used up, and would allow deletions for good.
		}
	}
	return e
}
