package approve

import (
	"fmt"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

const maxListedLines = 15

func (o *approveOptions) print(plan approvalPlan, dropped []approval.Entry, edits []fileEdit) {
	approved, removed, files := "Approved", "Removed these approvals:", "Commit these files with the change:"
	if o.dryRun {
		approved, removed, files = "Would approve", "Would remove these approvals:", "Would change these files:"
	}
	switch {
	case o.removeExpired && len(dropped) == 0:
		fmt.Fprintln(o.Out, "No approval has expired.")
	case !o.removeExpired && len(plan.toWrite) == 0:
		fmt.Fprintln(o.Out, "Nothing to approve.")
	}
	o.printList(approved+describeWindow(o.windowStart, o.windowEnd)+":", lists.Map(plan.toWrite, func(r approvalRecord) string { return describeSubject(r.Entry) }))
	o.printList("Already approved (name a pool to approve it again):", lists.Map(plan.alreadyApproved, func(r approvalRecord) string { return describeEntry(r.Entry) }))
	o.printList(removed, lists.Map(dropped, describeEntry))
	o.printList(files, lists.Map(edits, fileEdit.String))
}

func (o *approveOptions) printList(heading string, lines []string) {
	if len(lines) == 0 {
		return
	}
	if more := len(lines) - maxListedLines; more > 1 && !o.dryRun {
		lines = append(lines[:maxListedLines], fmt.Sprintf("and %d more", more))
	}
	fmt.Fprintln(o.Out, heading)
	for _, line := range lines {
		fmt.Fprintln(o.Out, "  "+report.Clean(line))
	}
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

// warnOfSharedChart warns if dir belongs to a chart with several releases. Each would deliver
// the same ConfigMap, which Helm refuses and Argo CD reports as a shared resource.
func (o *approveOptions) warnOfSharedChart(run *gateRun, dir string) {
	chart, found := enclosingChart(dir)
	if !found {
		return
	}
	// Collect the releases that render the chart. An object's Origin names its template and its
	// release.
	var releases []string
	for _, target := range run.managementClusters {
		for _, obj := range target.Change.New.All() {
			relative, err := filepath.Rel(chart, workdir.RelativePath(obj.Origin.File))
			if err == nil && filepath.IsLocal(relative) && obj.Origin.Template != "" {
				release := obj.Origin.Unit
				if obj.Origin.By == "" {
					release = "" // No HelmRelease or Application installs the chart.
				}
				releases = append(releases, release)
			}
		}
	}
	var problem string
	switch releases = lists.SortedUnique(releases); {
	case len(releases) > 1:
		problem = "is shared by " + lists.JoinAtMost(releases, cli.DefaultLimit) + ", and each of them"
	case len(releases) == 0 || run.Input.ChangedOnly: // Some releases may not have been rendered.
		problem = "may be shared by several releases, and each of them"
	default:
		return
	}
	fmt.Fprintln(o.ErrOut, report.Clean("warning: the chart "+chart+" "+problem+
		" would apply the same approval ConfigMap: keep the approvals in a folder that only one HelmRelease or Application reads"))
}

func enclosingChart(dir string) (chart string, found bool) {
	dir, err := filepath.Abs(dir)
	for ; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		chart = filepath.Dir(dir)
		if filepath.Base(dir) == "templates" && workdir.IsRegularFile(filepath.Join(chart, discover.ChartFile)) {
			return workdir.RelativePath(chart), true
		}
	}
	return "", false
}
