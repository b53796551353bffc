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
	current, base *entryIndex

	// History searches git for the approvals that were deleted before the base, which stay used up. It is
	// called at most once, when a pool has no approval in the base. It may be nil.
	History func() []*model.Object
	// removed are the entries of History, nil until they are needed.
	removed *entryIndex
}

// NewLedger returns an empty ledger.
func NewLedger() *Ledger {
	return &Ledger{current: newEntryIndex(), base: newEntryIndex()}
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
		if isLive := !o.Rendered(); isLive {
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
func (l *Ledger) Files() []string {
	var files []string
	for _, entries := range l.current.bySubject {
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
	_, isMerged := l.inBase(e)
	return isMerged
}

// inBase returns an entry as the base has it.
func (l *Ledger) inBase(e Entry) (_ Entry, found bool) {
	for _, old := range l.base.find(e.Subject, e.Target) {
		if old.IsVersionOf(e) {
			return old, true
		}
	}
	return Entry{}, false
}

// Renew gives e a generation higher than those of the used entries for its subject, and of the entries
// that it replaces. That makes it a new entry, so it also gets the marker.
func (l *Ledger) Renew(e Entry, replaced []Entry) Entry {
	e = e.withMarker()
	e.Generation = 1 + lastGeneration(slices.Concat(l.usedEntries(e), replaced), e)
	return e
}

// usedEntries lists the entries of the base for the subject of e, and if needed those that it once had.
func (l *Ledger) usedEntries(e Entry) []Entry {
	inBase := l.base.find(e.Subject, e.Target)
	// The entries for a rollout and for a scale-down are removed separately, so one says nothing about the
	// other. Before the marker, a pool had only one entry.
	showsLastGeneration := func(old Entry) bool { return !e.HasMarker() || (old.Action == ScaleDown) == (e.Action == ScaleDown) }
	if l.History == nil || slices.ContainsFunc(inBase, showsLastGeneration) {
		return inBase
	}
	if l.removed == nil {
		l.removed = newEntryIndex()
		for _, o := range l.History() {
			_ = l.removed.addManifest(o) // a damaged manifest approved nothing
		}
	}
	return append(inBase, l.removed.find(e.Subject, e.Target)...)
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

// entryIndex has the entries of one revision. Hundreds of management clusters (targets) may have pools of
// the same names, and each of them sees all approval manifests.
type entryIndex struct {
	bySubject map[string][]Entry
	byTarget  map[subjectInTarget][]Entry
	decoded   map[*model.Object]bool
	// accepted are the entries with the action Accept.
	accepted []Entry
}

type subjectInTarget struct{ subject, target string }

func newEntryIndex() *entryIndex {
	return &entryIndex{bySubject: map[string][]Entry{}, byTarget: map[subjectInTarget][]Entry{}, decoded: map[*model.Object]bool{}}
}

// addManifest adds the entries of an object, unless it holds no approvals or was added before.
func (x *entryIndex) addManifest(o *model.Object) error {
	if x.decoded[o] || !IsManifest(o) {
		return nil
	}
	entries, err := Decode(o)
	if err != nil {
		return err
	}
	x.decoded[o] = true
	for _, e := range entries {
		x.add(e)
	}
	return nil
}

func (x *entryIndex) add(e Entry) {
	key := subjectInTarget{e.Subject, e.Target}
	x.bySubject[e.Subject] = append(x.bySubject[e.Subject], e)
	x.byTarget[key] = append(x.byTarget[key], e)
	if e.Action == Accept {
		x.accepted = append(x.accepted, e)
	}
}

// find returns a new list of the entries that may be about a pool. An empty target matches all others.
func (x *entryIndex) find(subject, target string) []Entry {
	if target == "" {
		return slices.Clone(x.bySubject[subject])
	}
	return slices.Concat(x.byTarget[subjectInTarget{subject, target}], x.byTarget[subjectInTarget{subject, ""}])
}
