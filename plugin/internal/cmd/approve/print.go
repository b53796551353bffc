package approve

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
)

const maxListedLines = 15

func (o *approveOptions) print(plan approvalPlan, store *approvalStore, edits []fileEdit) {
	updated, dropped := store.updated, store.dropped
	approved, removed, files := "Approved", "Removed these approvals:", "Commit these files with the change:"
	update := "Updated"
	if o.dryRun {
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
	o.printList("Already approved (name a pool to approve it again):", lists.Map(plan.alreadyApproved, func(r approvalRecord) string { return describeEntry(r.Entry) }))
	o.printList(update+" these merged approvals, so that they stay valid:", lists.Distinct(lists.Map(updated, describeEntry)))
	o.printList(removed, lists.Map(dropped, describeEntry))
	o.printWindows(plan.keptWindows, lostWindows(dropped, plan.toWrite, store.now), store.now)
	o.printList(files, lists.Map(edits, fileEdit.String))
}

func (o *approveOptions) printList(heading string, lines []string) {
	o.writeList(o.Out, heading, lines)
}

func (o *approveOptions) writeList(w io.Writer, heading string, lines []string) {
	if len(lines) == 0 {
		return
	}
	if more := len(lines) - maxListedLines; more > 1 && !o.dryRun {
		lines = append(lines[:maxListedLines], fmt.Sprintf("and %d more", more))
	}
	fmt.Fprint(w, feed.WrapLine(w, heading))
	for _, line := range lines {
		fmt.Fprint(w, feed.WrapLine(w, "  "+display.Clean(line)))
	}
}

// warn writes a paragraph to standard error.
func (o *approveOptions) warn(text string) {
	fmt.Fprint(o.ErrOut, feed.WrapLine(o.ErrOut, display.Clean(text)))
}

func describeRecord(r approvalRecord) string {
	if r.deletedCluster != "" {
		return describeSubject(r.Entry) + ", with the whole Cluster " + r.deletedCluster
	}
	return describeSubject(r.Entry)
}

func describeSubject(e approval.Entry) string {
	text := strings.TrimSpace(string(e.Action) + " " + e.Subject)
	if e.Target != "" {
		text += " in " + e.Target
	}
	if e.ScaleDownTo != nil {
		text += " (new size: " + strconv.Itoa(*e.ScaleDownTo) + ")"
	}
	return text
}

func describeEntry(e approval.Entry) string {
	return describeSubject(e) + ": " + strconv.Quote(e.Reason) + describeWindow(e.NotBefore, e.Until)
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
