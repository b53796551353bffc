package approval

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Ledger has the approvals in a change and those in its base revision, by the pool that they are for. It
// keeps an approval from being used twice, by numbering the approvals of each pool:
//
//	Pull request 1  rolls a pool, and adds an approval with generation 1.
//	Pull request 2  rolls it again, and replaces that approval by one with generation 2.
//	git revert      brings back the first state with generation 1. The base has 2, so it is used up.
type Ledger struct {
	current, base *entryIndex

	History History
	// neededIn has, for each entry that has approved something in this run, the management clusters concerned.
	neededIn map[entryID]map[string]bool
}

// NewLedger returns an empty ledger.
func NewLedger() *Ledger {
	return &Ledger{current: newEntryIndex(), base: newEntryIndex(), neededIn: map[entryID]map[string]bool{}}
}

// Add records the approvals among the objects.
func (l *Ledger) Add(objects []*model.Object) error {
	for _, o := range objects {
		if err := l.current.addManifest(o); err != nil {
			return err
		}
	}
	return nil
}

// AddBase records the approvals of the base. Live objects are left out, because an approval may reach
// the cluster before the change that it is for.
func (l *Ledger) AddBase(objects []*model.Object) {
	for _, o := range objects {
		if !o.Rendered() { // It comes from a cluster.
			continue
		}
		_ = l.base.addManifest(o) // A change that repairs a damaged approval must be able to pass.
	}
}

// IsEmpty reports whether the change has no approvals at all.
func (l *Ledger) IsEmpty() bool { return len(l.current.bySubject) == 0 }

// Entries lists the approvals of a subject in a target; "" is any target.
func (l *Ledger) Entries(subject, target string) []Entry {
	return l.current.find(subject, target)
}

// Files lists the files that the approvals were read from.
func (l *Ledger) Files() []string { return slices.Sorted(maps.Keys(l.current.files)) }

// BaseFiles lists the files that the approvals of the base were read from.
func (l *Ledger) BaseFiles() []string { return slices.Sorted(maps.Keys(l.base.files)) }

// NeededIn lists the management clusters in which the gate has matched an entry with the change. There are many
// ways to match, so the approve command asks this before it removes an entry, instead of repeating them.
func (l *Ledger) NeededIn(e Entry) []string { return slices.Sorted(maps.Keys(l.neededIn[e.id()])) }

func (l *Ledger) recordMatch(e Entry, managementCluster string) {
	if l.neededIn[e.id()] == nil {
		l.neededIn[e.id()] = map[string]bool{}
	}
	l.neededIn[e.id()][managementCluster] = true
}

// IsUsedUp reports whether an entry was given for an earlier change: the base has, or once had, this
// entry or a later one. The digest alone cannot tell, because a pool may be deleted twice or roll for a
// new secret, and `git revert` brings back an old state together with its entry.
func (l *Ledger) IsUsedUp(e Entry) bool {
	if e.Generation > 0 {
		return e.Generation <= l.generationInBase(e) || l.wasUsedBeforeBase(e)
	}
	// Earlier releases did not number their entries, so these cannot be put in order.
	_, isMerged := l.inBase(e)
	return isMerged
}

// inBase returns an entry as the base has it.
func (l *Ledger) inBase(e Entry) (_ Entry, found bool) {
	return lists.Find(l.base.find(e.Subject, e.Target), func(old Entry) bool { return old.IsVersionOf(e) })
}

// Renew gives e a generation higher than those of the used entries for its subject, and of the entries
// that it replaces. That makes it a new entry, so it also gets the marker. The Position of e names the file
// that will hold it.
func (l *Ledger) Renew(e Entry, replaced []Entry) Entry {
	e = e.withMarker()
	e.Generation = 1 + max(l.generationInBase(e), l.generationInHistory(e), lastGeneration(replaced, e))
	return e
}

func (l *Ledger) generationInBase(e Entry) int {
	return lastGeneration(l.base.find(e.Subject, e.Target), e)
}

func lastGeneration(entries []Entry, of Entry) int {
	last := 0
	for _, e := range entries {
		if e.Overlaps(of) {
			last = max(last, e.Generation)
		}
	}
	return last
}
