package onboard

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// The number of items that each list shows, unless the output is wide.
const (
	maxPools    = 5
	maxFiles    = 3
	maxUnits    = 5
	maxReasons  = 2
	maxClusters = 3
	maxRemedies = 3
	maxCommits  = 3
)

// Print writes the report of `init` for people: the pools, the units (charts, Kustomizations, ...) that
// could not be rendered, and the past commits that the gate would have blocked.
func (r *Report) Print(w io.Writer, style report.Style) error {
	p := &printer{wide: style.Wide, width: lineWidth(style), hasReleaseNote: r.hasReleaseNote}
	p.printOverview(r)
	p.printUnreadable(r.Unreadable)
	p.printHistory(r.Commits)
	p.printProposals(r.Proposals)
	p.printFiles(r.Files)
	for _, note := range r.Notes {
		p.line("")
		p.line(note)
	}
	_, err := io.WriteString(w, p.out.String())
	return err
}

type printer struct {
	out   strings.Builder
	wide  bool
	width int
	// hasReleaseNote is true if the report ends with an example for the setting releases.
	hasReleaseNote bool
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
	if !p.wide {
		all = withFirstRemedy(lists.Map(all, withoutSourceURL))
	}
	p.line("")
	p.line("Could not render " + plural.Count(countUnits(all), "part") + " of the repository. A change to such a part may fail the gate.")

	groups := lists.GroupBy(all, func(u Unreadable) string { return u.Remedy })
	shown := p.shownCount(len(groups), maxRemedies)
	for _, same := range groups[:shown] {
		p.line("")
		p.list("  ", p.unreadableLines(same), maxUnits)
		p.line("  Remedy: " + same[0].Remedy + ".")
	}
	if shown < len(groups) {
		p.line("")
		p.printOmitted("  ", countUnits(slices.Concat(groups[shown:]...)))
	}
}

var localCopyAdvice = regexp.MustCompile(`(local copy with --source )\S+=PATH`)

// withoutSourceURL lets the charts of all repositories share one remedy.
func withoutSourceURL(u Unreadable) Unreadable {
	u.Remedy = localCopyAdvice.ReplaceAllString(u.Remedy, "${1}URL=PATH")
	return u
}

// countUnits counts distinct units, although several management clusters may each have a copy.
func countUnits(all []Unreadable) int {
	return len(lists.Distinct(lists.Map(all, func(u Unreadable) string { return u.Unit })))
}

// withFirstRemedy keeps only each unit's first remedy, so that the lines add up to the heading's count.
func withFirstRemedy(all []Unreadable) []Unreadable {
	var kept []Unreadable
	for _, ofUnit := range lists.GroupBy(all, func(u Unreadable) string { return u.Unit }) {
		kept = append(kept, lists.Filter(ofUnit, func(u Unreadable) bool { return u.Remedy == ofUnit[0].Remedy })...)
	}
	return kept
}

// unreadableLines returns one line for each unit, so that one unit cannot fill the list.
func (p *printer) unreadableLines(all []Unreadable) []string {
	var lines []string
	for _, ofUnit := range lists.GroupBy(all, func(u Unreadable) string { return u.Unit }) {
		described := lists.Distinct(lists.Map(ofUnit, Unreadable.describe))
		if p.wide || len(described) == 1 {
			lines = append(lines, described...)
			continue
		}
		lines = append(lines, fmt.Sprintf("%s, and %d more like it", described[0], len(described)-1))
	}
	return lines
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
	{NeedsDownload, "A download is needed; run init --fetch to see what the CI job will say"},
}

func (p *printer) printHistory(commits []Commit) {
	if len(commits) == 0 {
		return
	}
	blocked := lists.Filter(commits, func(c Commit) bool { return c.Result != Passes })
	p.line("")
	p.line(fmt.Sprintf("Replayed %s: the gate would have blocked %d and passed %d.", plural.Count(len(commits), "commit"), len(blocked), len(commits)-len(blocked)))
	for _, group := range blockedResultHeadings {
		same := lists.Filter(blocked, func(c Commit) bool { return c.Result == group.result })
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
	withNewHosts := lists.Filter(commits, func(c Commit) bool { return len(c.NewHosts) > 0 })
	if len(withNewHosts) > 0 {
		hosts := lists.FlatMap(withNewHosts, func(c Commit) []string { return c.NewHosts })
		slices.Sort(hosts)
		p.line("")
		p.line(plural.Count(len(withNewHosts), "commit") + " began to download from a new host (" + lists.JoinAtMost(slices.Compact(hosts), maxUnits) +
			"). CI downloads from a new host only if the setting fetchAllow on the base branch already lists that host.")
	}
}

func (p *printer) printCommit(c Commit) {
	p.line("  " + ShortID(c.ID) + " " + c.Time.Format("2006-01-02") + " " + c.Subject)
	p.list("    ", c.Reasons, maxReasons)
	if c.File != "" {
		p.line("    File: " + c.File)
	}
}

// printNextStep prints the remedy for a group of commits.
func (p *printer) printNextStep(sameRemedy []Commit) {
	label := "    Next: "
	if len(sameRemedy) > 1 {
		label = "  Next, for these " + plural.Count(len(sameRemedy), "commit") + ": "
	}
	p.line(label + p.remedyOf(sameRemedy[0]))
}

func (p *printer) remedyOf(c Commit) string {
	if c.needsRelease && p.hasReleaseNote {
		return declareReleaseAdvice
	}
	return c.Next
}

// printProposals lists the candidates for --unrelated, so that the user can try them before --write.
func (p *printer) printProposals(proposals []Proposal) {
	if len(proposals) == 0 {
		return
	}
	p.line("")
	p.line("Each of these flags names a part of the repository that could not be rendered. If you know that a part creates no machines, run init again with its flag, so that changes to that part pass the gate without an approval:")
	p.list("  ", lists.Map(proposals, func(proposal Proposal) string {
		return shell.Command("--unrelated %s", proposal.Glob) + proposal.trailingComment()
	}), maxUnits)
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
