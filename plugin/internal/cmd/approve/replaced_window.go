package approve

import (
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

// A new approval replaces the earlier one of its pool, whose window may be all that holds a rollout back:
//
//	Monday   An upgrade is merged. Its approval has a window that opens on Saturday, so a preflight blocks the sync.
//	Tuesday  A bot edits the same pool. Without that window, the new approval would start both rollouts at once.

// setWindows gives each record the window of the flags, or else that of the waiting entry which it replaces. It
// returns the records that keep a window in that way.
func (o *approveOptions) setWindows(records []approvalRecord, store *approvalStore) (keeping []approval.Entry) {
	for i := range records {
		r := &records[i]
		r.NotBefore, r.Until = o.windowStart, o.windowEnd
		waiting := lists.Filter(store.entriesReplacedBy(*r), func(e approval.Entry) bool { return e.NotBefore.After(store.now) })
		if o.hasWindow() || len(waiting) == 0 {
			continue
		}
		last := slices.MaxFunc(waiting, func(a, b approval.Entry) int { return a.NotBefore.Compare(b.NotBefore) })
		r.NotBefore, r.Until = last.NotBefore, last.Until
		keeping = append(keeping, r.Entry)
	}
	return keeping
}

// lostWindows returns the dropped entries whose window has not ended, and is in no new entry of their pool.
func lostWindows(dropped []approval.Entry, written []approvalRecord, now time.Time) []approval.Entry {
	return lists.Filter(dropped, func(e approval.Entry) bool {
		return approval.HasWindowAfter(e, now) && !slices.ContainsFunc(written, func(r approvalRecord) bool {
			return r.Overlaps(e) && r.NotBefore.Equal(e.NotBefore) && r.Until.Equal(e.Until)
		})
	})
}

// printWindows says what became of the windows of the replaced entries.
func (o *approveOptions) printWindows(kept, lost []approval.Entry, now time.Time) {
	keep, drop := "Kept", "Dropped"
	if o.isProposal() {
		keep, drop = "Would keep", "Would drop"
	}
	describe := func(e approval.Entry) string {
		return approval.PrintedSubject(e.Subject) + describeWindow(e.NotBefore, e.Until)
	}

	o.printList(keep+" these maintenance windows, which have not opened yet:", lists.Distinct(lists.Map(kept, describe)))
	if len(kept) > 0 {
		again := "repeat this command"
		if o.offerFor != "" {
			again = "run approve yourself"
		}
		fmt.Fprintln(o.Out, "The rollout is approved only from then on. To start earlier, "+again+" with --not-before TIME, or with --not-before 0s to start at once.")
	}
	o.printList(drop+" these maintenance windows:", lists.Distinct(lists.Map(lost, func(e approval.Entry) string {
		if e.NotBefore.After(now) {
			return describe(e)
		}
		return describe(e) + ", which is already open"
	})))
}
