package approve

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

const maxListedLines = 15

func (o *approveOptions) print(plan approvalPlan, store *approvalStore, edits []fileEdit) {
	updated, dropped := store.updated, store.dropped
	approved, removed, files := "Approved", "Removed these approvals:", "Commit these files with the change:"
	update := "Updated"
	if o.isProposal() {
		update = "Would update"
		approved, removed, files = "Would approve", "Would remove these approvals:", "Would change these files:"
	}
	switch {
	case o.removeExpired && len(dropped) == 0:
		fmt.Fprintln(o.Out, "No approval has expired.")
	case !o.removeExpired && len(plan.toWrite) == 0 && len(edits) > 0:
		fmt.Fprintln(o.Out, "No new approval is needed, but existing approval files need an update.")
	case !o.removeExpired && len(plan.toWrite) == 0:
		fmt.Fprintln(o.Out, "Nothing to approve.")
	}
	o.printList(approved+describeWindow(o.windowStart, o.windowEnd)+":", lists.Map(plan.toWrite, describeRecord))
	o.printList("Already approved (name a pool to approve it again):", lists.Map(plan.alreadyApproved, func(r approvalRecord) string { return describeEntry(r.printedEntry()) }))
	o.printList(update+" these merged approvals, so that they stay valid:", lists.Distinct(lists.Map(updated, describeEntry)))
	o.printList(removed, lists.Map(dropped, describeEntry))
	o.printWindows(plan.keptWindows, lostWindows(dropped, plan.toWrite, store.now), store.now)
	o.printList(files, o.describeEdits(edits, plan))
}

// isProposal reports whether the reader has yet to decide. The output then says "would", and lists everything.
func (o *approveOptions) isProposal() bool { return o.dryRun || o.offerFor != "" }

// describeEdits hides the whole name of a file that is named after a secret. Such a name may have only a part
// of the secret, or other punctuation, so that hideSecrets would not find it.
func (o *approveOptions) describeEdits(edits []fileEdit, plan approvalPlan) []string {
	isSecret := map[string]bool{}
	for _, r := range plan.toWrite {
		isSecret[r.fileName()] = o.hideSecrets(r.namedAfter) != r.namedAfter
	}
	return lists.Map(edits, func(e fileEdit) string {
		if dir, name := filepath.Split(e.name); isSecret[name] {
			e.name = dir + "approval-" + mask.Redacted + ".yaml"
		}
		return e.String()
	})
}

// maskError hides the secrets in an error, which may list the names of pools.
func (o *approveOptions) maskError(err error) error {
	if err == nil {
		return nil
	}
	if masked := o.hideSecrets(err.Error()); masked != err.Error() {
		return errors.New(masked)
	}
	return err
}

func (o *approveOptions) printList(heading string, lines []string) {
	o.writeList(o.Out, heading, lines)
}

func (o *approveOptions) writeList(w io.Writer, heading string, lines []string) {
	if len(lines) == 0 {
		return
	}
	if more := len(lines) - maxListedLines; more > 1 && !o.isProposal() {
		lines = append(lines[:maxListedLines], fmt.Sprintf("and %d more", more))
	}
	fmt.Fprint(w, feed.WrapLine(w, o.hideSecrets(heading)))
	for _, line := range lines {
		fmt.Fprint(w, feed.WrapLine(w, "  "+display.Clean(o.hideSecrets(line))))
	}
}

// warn writes a paragraph to standard error. The reader of an offer sees only standard output.
func (o *approveOptions) warn(text string) {
	w := o.ErrOut
	if o.offerFor != "" {
		w = o.Out
	}
	fmt.Fprint(w, feed.WrapLine(w, display.Clean(o.hideSecrets(text))))
}

func describeRecord(r approvalRecord) string {
	switch {
	case r.deletedCluster != "":
		return describeSubject(r.Entry) + ", with the whole Cluster " + r.deletedCluster
	case leavesNoMachines(r.Entry):
		return describeSubject(r.Entry)
	}
	return describeSubject(r.printedEntry()) + r.pace
}

// printedEntry says "delete" for a deleted object with an unknown effect, whose stored action is "apply".
func (r approvalRecord) printedEntry() approval.Entry {
	e := r.Entry
	if r.subject.IsDeletion {
		e.Action = approval.Delete
	}
	return e
}

// leavesNoMachines reports whether a pool that rolls also goes to zero, so that none of its machines is replaced.
func leavesNoMachines(e approval.Entry) bool {
	return e.Action == approval.Replace && e.ScaleDownTo != nil && *e.ScaleDownTo == 0
}

func describeSubject(e approval.Entry) string {
	if leavesNoMachines(e) {
		e.Action = approval.ScaleDown
	}
	text := strings.TrimSpace(string(e.Action) + " " + approval.PrintedSubject(e.Subject))
	if e.Target != "" {
		text += " in " + e.Target
	}
	if e.ScaleDownTo != nil {
		text += " (new size: " + strconv.Itoa(*e.ScaleDownTo) + ")"
	}
	return text
}

func describeEntry(e approval.Entry) string {
	return describeSubject(e) + ": " + strconv.Quote(mask.Report(e.Reason)) + describeWindow(e.NotBefore, e.Until)
}

func describeWindow(start, end time.Time) string {
	text := ""
	if !start.IsZero() {
		text += " from " + start.UTC().Format(time.RFC3339)
	}
	if !end.IsZero() {
		text += " until " + end.UTC().Format(time.RFC3339)
	}
	return text
}
