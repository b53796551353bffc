package approval

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Ledger has the approvals in a change and those in its base revision, by the pool that they are for. It
// keeps an approval from being used twice, by numbering the approvals of each pool:
//
//	Pull request 1  rolls a pool, and adds an approval with generation 1.
//	Pull request 2  rolls it again, and replaces that approval by one with generation 2.
//	git revert      brings back the first state with generation 1. The base has 2, so it is used up.
type Ledger struct {
	// These are keyed by Entry.Subject, which names the pool. Several management clusters (targets) may
	// have a pool of that name, so Entry.Overlaps tells whether two approvals can mean the same one.
	current, base map[string][]Entry

	// History searches git for the approvals that were deleted before the base, which stay used up. It is
	// called at most once, when a pool has no approval in the base. It may be nil.
	History func() []*model.Object
	// removed are the entries of History, nil until they are needed.
	removed map[string][]Entry
}

// NewLedger returns an empty ledger.
func NewLedger() *Ledger {
	return &Ledger{current: map[string][]Entry{}, base: map[string][]Entry{}}
}

// Add records the approvals among the objects.
func (l *Ledger) Add(objects []*model.Object) error {
	for _, o := range objects {
		if err := indexEntries(l.current, o); err != nil {
			return err
		}
	}
	return nil
}

// AddBase records the approvals of the base. Live objects are left out, because an approval may reach
// the cluster before the change that it is for.
func (l *Ledger) AddBase(objects []*model.Object) {
	for _, o := range objects {
		if isLive := !o.Rendered(); isLive {
			continue
		}
		_ = indexEntries(l.base, o) // A change that repairs a damaged approval must be able to pass.
	}
}

func indexEntries(into map[string][]Entry, o *model.Object) error {
	if !IsManifest(o) {
		return nil
	}
	entries, err := Decode(o)
	for _, e := range entries {
		into[e.Subject] = append(into[e.Subject], e)
	}
	return err
}

// Entries lists the approvals of a subject in a target; "" is any target.
func (l *Ledger) Entries(subject, target string) []Entry {
	return slices.DeleteFunc(slices.Clone(l.current[subject]), func(e Entry) bool { return !e.appliesTo(target) })
}

// Files lists the files that the approvals were read from.
func (l *Ledger) Files() []string {
	var files []string
	for _, entries := range l.current {
		for _, e := range entries {
			files = append(files, e.Position.File)
		}
	}
	slices.Sort(files)
	return slices.Compact(files)
}

// IsUsedUp reports whether an entry was given for an earlier change: the base has, or once had, this
// entry or a later one. The digest alone cannot tell, because a pool may be deleted twice or roll for a
// new secret, and `git revert` brings back an old state together with its entry.
func (l *Ledger) IsUsedUp(e Entry) bool {
	if e.Generation > 0 {
		return e.Generation <= lastGeneration(l.usedEntries(e), e)
	}
	// Earlier releases did not number their entries, so these cannot be put in order.
	return slices.ContainsFunc(l.base[e.Subject], func(old Entry) bool {
		return old.Overlaps(e) && old.Digest == e.Digest && old.Generation == 0
	})
}

// Renew gives e a generation higher than those of the used entries for its subject, and of the entries
// that it replaces.
func (l *Ledger) Renew(e Entry, replaced []Entry) Entry {
	e.Generation = 1 + lastGeneration(slices.Concat(l.usedEntries(e), replaced), e)
	return e
}

// usedEntries lists the entries of the base for the subject of e, or else those that it once had.
func (l *Ledger) usedEntries(e Entry) []Entry {
	if l.History == nil || slices.ContainsFunc(l.base[e.Subject], e.Overlaps) {
		return l.base[e.Subject]
	}
	if l.removed == nil {
		l.removed = map[string][]Entry{}
		for _, o := range l.History() {
			_ = indexEntries(l.removed, o) // a damaged manifest approved nothing
		}
	}
	return l.removed[e.Subject]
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
