package check

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Unit is rendered and applied as a whole: a Flux Kustomization, a HelmRelease, an Argo CD Application,
// a kustomization, a chart or a folder.
type Unit struct {
	Kind      string `json:"kind"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name"`
	// Target is the management cluster that receives the manifests.
	Target   string `json:"target"`
	Changed  bool   `json:"changed"`
	Rendered bool   `json:"rendered"`
	// Reason says why the unit was not rendered.
	Reason string `json:"reason,omitempty"`
	// Skipped is true when the unit was left out on purpose, by --unrelated or
	// --changed-only. Such a unit does not make the verdict unknown.
	Skipped bool `json:"skipped,omitempty"`
}

func (u Unit) title() string { return u.Kind + " " + display.JoinNonEmpty("/", u.Namespace, u.Name) }

// titleWithCount names units that have the same title in several management clusters.
func titleWithCount(units []Unit) string {
	if len(units) == 1 {
		return units[0].title()
	}
	return units[0].title() + " (" + display.Count(len(units), "time") + ")"
}

// ChangedFiles accounts for the files that differ from the base revision.
type ChangedFiles struct {
	Changed int `json:"changed"`
	// Unread counts the changed files that no unit reads.
	Unread int `json:"unread"`
	// Excluded counts the changed files that --ignore or --unrelated left out.
	Excluded int `json:"excluded"`
}

// Values for the parameter of unrendered.
const changedUnits, unchangedUnits = true, false

// unrendered lists the changed, or the unchanged, units that failed to render.
func (d *Check) unrendered(changed bool) []Unit {
	return lists.Filter(d.Units, func(u Unit) bool { return !u.Rendered && !u.Skipped && u.Changed == changed })
}

// OmissionTexts says, one sentence each, which parts of the repository the check left out.
func OmissionTexts(d *Check, style display.Style) []string {
	var out []string
	if units := d.unrendered(unchangedUnits); len(units) > 0 {
		noun := "unchanged unit"
		if d.Files == nil { // only a git base shows whether a unit changed
			noun = "unit"
		}
		out = append(out, display.Count(len(units), noun)+" could not be rendered: "+display.SomeOf(lists.GroupBy(units, Unit.title), 3, titleWithCount)+".")
	}
	if text := d.filesText(style); text != "" {
		out = append(out, text)
	}
	for _, same := range d.notesBySeries() {
		if more := len(same) - style.Limit; more > 1 && style.Limit > 0 && !style.Wide {
			same = append(same[:style.Limit:style.Limit], "And "+display.Thousands(more)+" more like these (--limit 0 names all).")
		}
		out = append(out, same...)
	}
	return out
}

// countUnreadFiles returns how many changed files no unit reads. It is 0 if they are all documentation.
// Otherwise it includes documentation, so that all formats show the same number.
func (d *Check) countUnreadFiles() int {
	unreadNonDocs := len(lists.Filter(d.Changes, func(c evaluate.Change) bool { return c.PassesUnread }))
	if unreadNonDocs == 0 || d.Files == nil {
		return unreadNonDocs
	}
	return max(unreadNonDocs, d.Files.Unread)
}

// filesText counts the changed files that were left out, unless the verdict has done so.
func (d *Check) filesText(style display.Style) string {
	f := d.Files
	if f == nil {
		return ""
	}

	var parts []string
	counted := VerdictOf(d).mentionsUnreadFiles() && !style.Wide
	if f.Unread > 0 && !counted {
		parts = append(parts, display.Thousands(f.Unread)+" not read by any unit")
	}
	if f.Excluded > 0 {
		parts = append(parts, display.Thousands(f.Excluded)+" excluded by --ignore or --unrelated")
	}
	if len(parts) == 0 {
		return ""
	}
	return display.Count(f.Changed, "changed file") + ": " + strings.Join(parts, ", ") + "."
}

// AddNotes adds a series of notes that say the same of different objects. Reports for people
// show only the first few of a series.
func (d *Check) AddNotes(series []string) {
	if d.seriesStart == nil {
		d.seriesStart = map[int]int{}
	}
	first := len(d.Notes)
	for i := range series {
		d.seriesStart[first+i] = first
	}
	d.Notes = append(d.Notes, series...)
}

// notesBySeries groups the notes by the AddNotes call that added them. Any other note forms its own
// group.
func (d *Check) notesBySeries() [][]string {
	var out [][]string
	for i, note := range d.Notes {
		if first, inSeries := d.seriesStart[i]; !inSeries || first == i {
			out = append(out, nil)
		}
		out[len(out)-1] = append(out[len(out)-1], note)
	}
	return out
}
