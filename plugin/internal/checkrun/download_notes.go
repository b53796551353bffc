package checkrun

import (
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
)

// noteDownloads notes which downloads failed, what version ranges and branches were resolved to, and which
// hosts were refused.
func (req *Request) noteDownloads(doc *check.Check, client *fetch.Client, change *pipeline.Change, gaps []evaluate.Gap) {
	doc.AddNotes(failedDownloadNotes(client.Failures(), gaps))

	addOns := addOnCharts(change)
	isRoutine := func(r fetch.Resolution) bool { return r.Outage == "" && addOns[path.Base(r.Source)] }
	doc.AddNotesAt(check.InWideNotes, lists.Map(lists.Filter(client.Resolved(), isRoutine), resolutionNote))

	// A report shortens a long series of notes, which must not hide an outage among ordinary resolutions.
	for _, series := range lists.GroupBy(slices.DeleteFunc(client.Resolved(), isRoutine), func(r fetch.Resolution) bool { return r.Outage != "" }) {
		doc.AddNotes(lists.Map(series, resolutionNote))
	}
	if hosts := client.Refused(); len(hosts) > 0 {
		flag := shell.Command("--fetch-allow %s", strings.Join(hosts, ","))
		advice := "add " + flag + " or the setting fetchAllow."
		if req.Policy.baseRef != "" { // The setting is read from the base.
			advice = "add " + flag + " to the command, or first merge the setting fetchAllow in a separate change."
		}
		doc.Notes = append(doc.Notes, "Downloads were refused. If you trust these hosts, "+advice)
	}
}

// addOnCharts is true for the name of each chart of which no release may have a cluster, a pool or a template.
// A release that the run did not need to render counts as an add-on, since no answer depends on its version.
func addOnCharts(change *pipeline.Change) map[string]bool {
	addOns := map[string]bool{}
	for _, u := range slices.Concat(change.Units.Base, change.Units.Head) {
		for _, chart := range render.ChartNames(u.Unit) {
			if soFar, seen := addOns[chart]; soFar || !seen {
				addOns[chart] = u.Pending || !u.Content.Has(manifest.Clusters|manifest.Machines)
			}
		}
	}
	return addOns
}

// failedDownloadNotes leaves out the failures that block the change, since the report has those already.
// gitops/ci/action.yml searches for the first words of the note.
func failedDownloadNotes(failures []*fetch.Failure, gaps []evaluate.Gap) []string {
	return lists.Distinct(lists.FilterMap(failures, func(failure *fetch.Failure) (string, bool) {
		isReported := slices.ContainsFunc(gaps, func(g evaluate.Gap) bool { return g.Blocks() && errors.Is(g.Err, failure) })
		return "A download failed, so its content was not checked: " + strings.TrimSuffix(failure.Description(), ".") + ".", !isReported
	}))
}

func resolutionNote(r fetch.Resolution) string {
	note := fmt.Sprintf("%s %s was resolved to %s", r.Source, r.Requested, r.Resolved)
	if r.Cached {
		note += " (cached from an earlier run)"
	}
	if r.Outage != "" {
		note += ", because the download failed: " + r.Outage
	}
	return note + "."
}

// downloadLog says what a run is waiting for. A URL may contain a variable from a Secret, and rendering
// finds more of those while downloads run, so mu guards them as well as the log.
type downloadLog struct {
	mu      sync.Mutex
	request *Request
}

func (l *downloadLog) printWaiting(source string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.request.Log != nil {
		fmt.Fprintln(l.request.Log, "Waiting for the download of "+l.request.Mask(source))
	}
}

// synchronized wraps the function with which rendering records a secret value.
func (l *downloadLog) synchronized(conceal func(name, value string)) func(name, value string) {
	if conceal == nil {
		return nil
	}
	return func(name, value string) {
		l.mu.Lock()
		defer l.mu.Unlock()
		conceal(name, value)
	}
}
