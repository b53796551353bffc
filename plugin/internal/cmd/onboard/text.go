package onboard

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/plural"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// How many items a list names, unless the output is wide.
const (
	fewPools   = 5
	fewFiles   = 3
	fewUnits   = 5
	fewReasons = 2
	// These count groups of lines.
	fewClusters = 3
	fewRemedies = 3
	fewCommits  = 3
)

// Print writes the report for people. In a wide style, no list is cut short.
func (r *Report) Print(w io.Writer, style report.Style) error {
	p := &printer{wide: style.Wide, width: lineWidth(style), remedies: map[remedy]string{}}
	if r.notesRelease {
		p.remedies[remedy{declareRelease: true}] = "the note on values files below"
	}

	p.found(r)
	p.unreadable(r.Unreadable)
	p.history(r.Commits)
	p.files(r.Files)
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
	// remedies says where each remedy is printed.
	remedies map[remedy]string
}

func (p *printer) line(text string) {
	p.out.WriteString(wrapped(text, p.width) + "\n")
}

func (p *printer) list(indent string, items []string, few int) {
	shown := p.shown(len(items), few)
	for _, item := range items[:shown] {
		p.line(indent + item)
	}
	p.more(indent, len(items)-shown)
}

// shown is how many items of a list are printed. One more takes no more room than saying so.
func (p *printer) shown(all, few int) int {
	if p.wide || all <= few+1 {
		return all
	}
	return few
}

func (p *printer) more(indent string, omitted int) {
	if omitted > 0 {
		p.line(fmt.Sprintf("%sand %d more (-o wide lists all)", indent, omitted))
	}
}

// found says what the gate protects.
func (p *printer) found(r *Report) {
	const noPools = "Found no pools of Cluster API or HyperShift"
	switch {
	case r.Pools() > 0:
		p.pools(r.Survey)
		p.otherKinds(lists.Filter(r.OtherKinds, func(k KindCount) bool { return k.Manager != "" }))
	case len(r.OtherKinds) > 0:
		p.line(noPools + ", but other objects that the gate guards.")
		p.otherKinds(r.OtherKinds)
	case len(r.templates) > 0:
		p.line(noPools + ", but templates of clusterctl.")
	case len(r.Unreadable) > 0:
		p.line(noPools + " in what could be read. They may be in the units below.")
	case len(r.unreadValues) > 0:
		p.line(noPools + ", but values files that no unit reads.")
	case slices.ContainsFunc(r.Commits, func(c Commit) bool { return c.Result != Passes }):
		p.line(noPools + " in the work tree.")
	default:
		p.line(noPools + ", so the gate has nothing to protect here.")
	}
}

func (p *printer) otherKinds(all []KindCount) {
	if len(all) == 0 {
		return
	}
	p.line("The gate cannot count the machines behind these, so a change that may replace some needs an approval:")
	p.list("  ", lists.Map(all, func(k KindCount) string {
		return fmt.Sprintf("%s (%s): %s", k.Kind, cmp.Or(k.Manager, k.Group, "core"), plural.Count(k.Objects, "object"))
	}), fewUnits)
}

func (p *printer) pools(s Survey) {
	p.line("Found " + plural.Count(s.Pools(), "pool") + " for " + plural.Count(len(s.ManagementClusters), "management cluster") + ":")
	shown := p.shown(len(s.ManagementClusters), fewClusters)
	for _, m := range s.ManagementClusters[:shown] {
		if len(s.ManagementClusters) == 1 && m.Name == "" {
			p.line("  " + p.poolNames(m)) // the heading has said the rest
			continue
		}

		p.line("  " + cmp.Or(m.Name, "(default)") + ": " + m.size())
		if len(m.Pools) > 0 {
			p.line("    " + p.poolNames(m))
		}
	}
	p.more("  ", len(s.ManagementClusters)-shown)
}

func (p *printer) poolNames(m ManagementCluster) string {
	names := lists.Map(m.Pools, Pool.title)
	if p.wide || len(names) <= fewPools+1 {
		return strings.Join(names, ", ")
	}
	return lists.Few(names, fewPools) + " (-o wide lists all)"
}

// size leaves out a count of 0: a repository often holds pools whose Clusters are defined elsewhere.
func (m ManagementCluster) size() string {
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

func (p *printer) unreadable(all []Unreadable) {
	if len(all) == 0 {
		return
	}
	if !p.wide {
		all = withFirstRemedy(all)
	}
	p.line("")
	p.line("Could not read " + plural.Count(countUnits(all), "unit") + ". A change of one may fail the gate.")

	groups := lists.Groups(all, func(u Unreadable) string { return u.Remedy })
	shown := p.shown(len(groups), fewRemedies)
	for _, same := range groups[:shown] {
		p.line("")
		p.list("  ", p.obstacles(same), fewUnits)
		p.line("  Remedy: " + same[0].Remedy + ".")
		p.remedies[remedy{text: same[0].Remedy}] = "the remedy for " + same[0].Unit + " above"
	}
	if shown < len(groups) {
		p.line("")
		p.more("  ", countUnits(slices.Concat(groups[shown:]...)))
	}
}

// countUnits counts the copies of a unit in several management clusters once, as they are listed.
func countUnits(all []Unreadable) int {
	return len(lists.Distinct(lists.Map(all, func(u Unreadable) string { return u.Unit })))
}

// withFirstRemedy lists each unit under one remedy, so that the lines add up to the heading.
func withFirstRemedy(all []Unreadable) []Unreadable {
	var kept []Unreadable
	for _, ofUnit := range lists.Groups(all, func(u Unreadable) string { return u.Unit }) {
		kept = append(kept, lists.Filter(ofUnit, func(u Unreadable) bool { return u.Remedy == ofUnit[0].Remedy })...)
	}
	return kept
}

// obstacles has one line for each unit, or a unit with many remote files would fill the list.
func (p *printer) obstacles(all []Unreadable) []string {
	var lines []string
	for _, ofUnit := range lists.Groups(all, func(u Unreadable) string { return u.Unit }) {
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

// blockedResults are in the order of the output, each with its heading.
var blockedResults = []struct {
	result  Result
	heading string
}{
	{Rolls, "Machines are replaced or deleted, so an approval is needed"},
	{Invalid, "A build or a rule fails"},
	{NotKnown, "The effect is unknown; these may be false alarms"},
	{NeedsDownload, "A download is needed; run init --fetch to see what the CI job will say"},
}

func (p *printer) history(commits []Commit) {
	if len(commits) == 0 {
		return
	}
	blocked := lists.Filter(commits, func(c Commit) bool { return c.Result != Passes })
	p.line("")
	p.line(fmt.Sprintf("Replayed %s: the gate would have blocked %d and passed %d.", plural.Count(len(commits), "commit"), len(blocked), len(commits)-len(blocked)))
	for _, group := range blockedResults {
		same := lists.Filter(blocked, func(c Commit) bool { return c.Result == group.result })
		if len(same) == 0 {
			continue
		}
		p.line("")
		p.line(group.heading + " (" + plural.Count(len(same), "commit") + "):")
		shown := p.shown(len(same), fewCommits)
		for _, alike := range lists.Groups(same[:shown], Commit.remedy) {
			for _, c := range alike {
				p.commit(c)
			}
			p.next(alike)
		}
		p.more("  ", len(same)-shown)
	}
	introducing := lists.Filter(commits, func(c Commit) bool { return len(c.NewHosts) > 0 })
	if len(introducing) > 0 {
		hosts := lists.Concat(introducing, func(c Commit) []string { return c.NewHosts })
		slices.Sort(hosts)
		p.line("")
		p.line(plural.Count(len(introducing), "commit") + " began to use a host (" + lists.Few(slices.Compact(hosts), fewUnits) +
			"). CI downloads from a new host only if the setting fetchAllow of the base names it.")
	}
}

func (p *printer) commit(c Commit) {
	p.line("  " + Short(c.ID) + " " + c.Time.Format("2006-01-02") + " " + c.Subject)
	p.list("    ", c.Reasons, fewReasons)
	if c.File != "" {
		p.line("    File: " + c.File)
	}
}

// next follows the commits that have the same remedy. It refers to one that is printed elsewhere.
func (p *printer) next(alike []Commit) {
	label := "    Next: "
	if len(alike) > 1 {
		label = "  Next, for these " + plural.Count(len(alike), "commit") + ": "
	}

	first := alike[0]
	if place, printed := p.remedies[first.remedy()]; printed {
		p.line(label + "see " + place)
		return
	}
	p.line(label + first.Next)
	p.remedies[first.remedy()] = "the remedy for " + Short(alike[len(alike)-1].ID) + " above"
}

func (p *printer) files(files []File) {
	if len(files) > 0 {
		p.line("")
	}
	for _, f := range files {
		if f.Written {
			p.line("Wrote " + f.Path + ".")
		} else {
			p.line("Kept " + f.Path + ", which exists.")
		}
	}
}
