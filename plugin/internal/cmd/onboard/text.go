package onboard

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
)

// The number of items that each list shows, unless the output is wide.
const (
	maxPools    = 5
	maxFiles    = 3
	maxUnits    = 5
	maxReasons  = 2
	maxClusters = 3
	maxCommits  = 3
	maxSteps    = 4
	maxFlags    = 5
)

// Print writes the report of `init` for people: the pools, the past commits that the gate would have blocked, and
// the steps that would unblock them. The wide output also lists each part that could not be rendered.
func (r *Report) Print(w io.Writer, style display.Style) error {
	p := &printer{wide: style.Wide, width: lineWidth(style), printedRemedies: map[string]bool{}}
	var omittedSteps int
	p.steps, omittedSteps = p.selectSteps(r.steps())

	p.printOverview(r)
	p.printUnreadable(r.Unreadable)
	p.printHistory(r.Commits)
	p.printFiles(r.Files)
	p.printNotes(slices.DeleteFunc(slices.Clone(r.Notes), p.isShownAsStep))
	p.printSteps(omittedSteps)
	p.printNotes(r.conclusion)
	_, err := io.WriteString(w, p.out.String())
	return err
}

type printer struct {
	out   strings.Builder
	wide  bool
	width int
	// steps are those at the end of the report. No other section repeats their remedies.
	steps           []step
	printedRemedies map[string]bool
}

func (p *printer) printNotes(notes []string) {
	for _, note := range notes {
		p.line("")
		p.line(note)
	}
}

func (p *printer) line(text string) {
	p.out.WriteString(wrapLine(text, p.width) + "\n")
}

func (p *printer) list(indent string, items []string, limit int) {
	shown := p.shownCount(len(items), limit)
	for _, item := range items[:shown] {
		p.line(indent + item)
	}
	p.printOmitted(indent, len(items)-shown)
}

// shownCount returns how many items to print. It never prints "and 1 more" instead of one item.
func (p *printer) shownCount(total, limit int) int {
	if p.wide || total <= limit+1 {
		return total
	}
	return limit
}

func (p *printer) printOmitted(indent string, omitted int) {
	if omitted > 0 {
		p.line(fmt.Sprintf("%sand %d more (-o wide lists all)", indent, omitted))
	}
}

func (p *printer) printOverview(r *Report) {
	const noPools = "Found no pools of Cluster API or HyperShift"
	switch {
	case r.Pools() > 0:
		p.printPools(r.Survey)
		p.printOtherKinds(lists.Filter(r.OtherKinds, func(k KindCount) bool { return k.Manager != "" }))
	case len(r.OtherKinds) > 0:
		p.line(noPools + ", but found other objects that the gate protects.")
		p.printOtherKinds(r.OtherKinds)
	case len(r.clusterctlTemplates) > 0:
		p.line(noPools + ", but found templates of clusterctl.")
	case len(r.Unreadable) > 0:
		p.line(noPools + " in the manifests that could be rendered. The pools may be in the unrendered parts.")
	case len(r.unreadValues) > 0:
		p.line(noPools + ", but found Helm values files that no HelmRelease or Application reads.")
	case slices.ContainsFunc(r.Commits, func(c Commit) bool { return c.Result != Passes }):
		p.line(noPools + " in the work tree.")
	default:
		p.line(noPools + ", so the gate has nothing to protect here.")
	}
}

func (p *printer) printOtherKinds(all []KindCount) {
	if len(all) == 0 {
		return
	}
	p.line("The gate cannot count the machines of the following objects, so any change that may replace their machines needs an approval:")
	p.list("  ", lists.Map(all, func(k KindCount) string {
		return fmt.Sprintf("%s (%s): %s", k.Kind, cmp.Or(k.Manager, k.Group, "core"), plural.Count(k.Objects, "object"))
	}), maxUnits)
}

func (p *printer) printPools(s Survey) {
	p.line("Found " + plural.Count(s.Pools(), "pool") + " for " + plural.Count(len(s.ManagementClusters), "management cluster") + ":")
	shown := p.shownCount(len(s.ManagementClusters), maxClusters)
	for _, m := range s.ManagementClusters[:shown] {
		if len(s.ManagementClusters) == 1 && m.Name == "" {
			p.line("  " + p.poolNames(m)) // The heading already has the counts.
			continue
		}

		p.line("  " + cmp.Or(m.Name, "(default)") + ": " + m.countsText())
		if len(m.Pools) > 0 {
			p.line("    " + p.poolNames(m))
		}
	}
	p.printOmitted("  ", len(s.ManagementClusters)-shown)
}

func (p *printer) poolNames(m ManagementCluster) string {
	names := lists.Map(m.Pools, Pool.title)
	if p.wide || len(names) <= maxPools+1 {
		return strings.Join(names, ", ")
	}
	return lists.JoinAtMost(names, maxPools) + " (-o wide lists all)"
}

// countsText omits a count of 0, because pools are often defined apart from their Clusters.
func (m ManagementCluster) countsText() string {
	var counts []string
	if m.Clusters > 0 {
		counts = append(counts, plural.Count(m.Clusters, "Cluster"))
	}
	if len(m.Pools) > 0 {
		counts = append(counts, plural.Count(len(m.Pools), "pool"))
	}
	return strings.Join(counts, ", ")
}

func (p Pool) title() string {
	if strings.HasPrefix(p.Name, p.Cluster) {
		return p.Name
	}
	return path.Join(p.Cluster, p.Name)
}

func (p *printer) printUnreadable(all []Unreadable) {
	if len(all) == 0 {
		return
	}
	p.line("")
	heading := "Could not render " + plural.Count(countUnits(all), "part") + " of the repository"
	if !p.wide {
		names := lists.Distinct(lists.Map(all, func(u Unreadable) string { return u.Unit }))
		p.line(heading + ": " + lists.JoinAtMost(names, maxFiles) + ". A change to such a part may fail the gate (-o wide says why).")
		return
	}

	p.line(heading + ". A change to such a part may fail the gate.")
	for _, same := range lists.GroupBy(all, func(u Unreadable) string { return u.Remedy }) {
		p.line("")
		for _, line := range lists.Distinct(lists.Map(same, Unreadable.describe)) {
			p.line("  " + line)
		}
		p.line("  Remedy: " + same[0].Remedy + ".")
	}
}

// countUnits counts distinct units, although several management clusters may each have a copy.
func countUnits(all []Unreadable) int {
	return len(lists.Distinct(lists.Map(all, func(u Unreadable) string { return u.Unit })))
}

func (u Unreadable) describe() string {
	at := u.File
	if u.Line > 0 {
		at += ":" + strconv.Itoa(u.Line)
	}
	if at == "" || strings.HasSuffix(u.Unit, " "+at) {
		return u.Unit + ": " + u.Reason
	}
	return u.Unit + " (" + at + "): " + u.Reason
}

// blockedResultHeadings are in the order of the output.
var blockedResultHeadings = []struct {
	result  Result
	heading string
}{
	{Rolls, "Machines are replaced or deleted, so an approval is needed"},
	{Invalid, "The manifests do not build, or a rule reports an error"},
	{NotKnown, "The effect on machines is unknown, so these may be false alarms"},
	{NeedsDownload, "A download is needed, so the CI job may pass these"},
}

// historyHeading counts apart the commits that need a download, because the CI job downloads.
func historyHeading(commits []Commit) string {
	count := func(result Result) int {
		return len(lists.Filter(commits, func(c Commit) bool { return c.Result == result }))
	}
	passed, unjudged := count(Passes), count(NeedsDownload)
	start := fmt.Sprintf("Replayed %s: the gate would have blocked %d and passed %d", plural.Count(len(commits), "commit"), len(commits)-passed-unjudged, passed)
	if unjudged == 0 {
		return start + "."
	}
	return fmt.Sprintf("%s; %d could not be judged without a download.", start, unjudged)
}

func (p *printer) printHistory(commits []Commit) {
	if len(commits) == 0 {
		return
	}
	p.line("")
	p.line(historyHeading(commits))
	for _, group := range blockedResultHeadings {
		same := lists.Filter(commits, func(c Commit) bool { return c.Result == group.result })
		if len(same) == 0 {
			continue
		}
		p.line("")
		p.line(group.heading + " (" + plural.Count(len(same), "commit") + "):")
		shown := p.shownCount(len(same), maxCommits)
		for _, sameRemedy := range lists.GroupBy(same[:shown], p.remedyOf) {
			for _, c := range sameRemedy {
				p.printCommit(c)
			}
			p.printNextStep(sameRemedy)
		}
		p.printOmitted("  ", len(same)-shown)
	}
}

func (p *printer) printCommit(c Commit) {
	p.line("  " + ShortID(c.ID) + " " + c.Time.Format("2006-01-02") + " " + c.Subject)
	p.list("    ", c.Reasons, maxReasons)
	if c.File != "" {
		p.line("    File: " + c.File)
	}
}

// printNextStep prints the remedy for a group of commits, unless the report has it elsewhere.
func (p *printer) printNextStep(sameRemedy []Commit) {
	remedy := p.remedyOf(sameRemedy[0])
	if remedy == "" || p.printedRemedies[remedy] {
		return
	}
	p.printedRemedies[remedy] = true

	label := "    Next: "
	if len(sameRemedy) > 1 {
		label = "  Next, for these " + plural.Count(len(sameRemedy), "commit") + ": "
	}
	p.line(label + remedy)
}

// remedyOf returns the next step for a commit, or "" if the steps at the end of the report may unblock it.
func (p *printer) remedyOf(c Commit) string {
	if c.isUnblockedBy(p.steps) {
		return ""
	}
	return c.Next
}

func (p *printer) printFiles(files []File) {
	if len(files) > 0 {
		p.line("")
	}
	for _, f := range files {
		if f.Written {
			p.line("Wrote " + f.Path + ".")
		} else {
			p.line("Kept " + f.Path + ", which already exists.")
		}
	}
}
