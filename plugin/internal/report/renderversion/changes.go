package renderversion

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// writeChanges writes the differences in the rendered output, grouped by document:
//
//	ConfigMap/kube-system/kubelet
//	  ~ /data/maxPods  110 -> 250
//	  ~ /data/script  ...t; echo start; exit 0 -> ...t; echo start; exit 1
//
//	Secret/kube-system/join
//	  + /data/token  (value hidden: it may contain a secret)
//
//	30 documents: ConfigMap/a, ConfigMap/b, ConfigMap/c and 27 more
//	  ~ /metadata/labels/version  2.0.0 -> 2.1.0
func (r *Render) writeChanges(p *display.Page) {
	hintWritten := false
	for _, section := range changeSections(r.Changes) {
		same := section.changes
		p.BlankLine()
		section.writeTitle(p)
		for _, c := range same[:min(len(same), maxShown)] {
			p.Line("  " + changeText(c, p.Wide))
		}
		if more := len(same) - maxShown; more > 0 {
			p.Line(p.Faint(fmt.Sprintf("  and %d more; -o json has all", more)))
		}
		if !hintWritten && slices.ContainsFunc(same, isInHiddenEmbeddedFile) {
			p.Line(p.Wrap("To see which fields of an embedded file changed, add --open-embedded.", "  ", "  "))
			hintWritten = true
		}
	}
}

func (r *Render) hiddenValuesText() string {
	if !slices.ContainsFunc(r.Changes, hasHiddenValue) {
		return ""
	}
	return "No flag shows a hidden value. To review one, run `git diff` on its source."
}

// changeSection is a list of changes, each of which occurs in all of the documents.
type changeSection struct {
	documents []string
	changes   []rendering.Change
}

// changeSections lists each distinct change once. The changes of the fewest documents come first, so
// that a label which changes everywhere does not bury them.
func changeSections(changes []rendering.Change) []changeSection {
	var sections []changeSection
	indexByDocuments := map[string]int{}
	for _, identical := range lists.GroupBy(changes, identityOf) {
		documents := lists.Map(identical, documentTitle)
		key := strings.Join(documents, "\x00")
		i, found := indexByDocuments[key]
		if !found {
			i = len(sections)
			indexByDocuments[key] = i
			sections = append(sections, changeSection{documents: documents})
		}
		sections[i].changes = append(sections[i].changes, identical[0])
	}
	slices.SortStableFunc(sections, func(a, b changeSection) int { return cmp.Compare(len(a.documents), len(b.documents)) })
	return sections
}

// changeIdentity is equal for changes that are printed as one.
type changeIdentity struct{ line, from, to, document string }

func identityOf(c rendering.Change) changeIdentity {
	id := changeIdentity{line: changeText(c, false)}
	// The line may have only an excerpt of each value.
	if c.From != nil {
		id.from = *c.From
	}
	if c.To != nil {
		id.to = *c.To
	}
	// Hidden values and whole documents may differ although their lines are equal.
	if c.Secret || c.Path == "" {
		id.document = documentTitle(c)
	}
	return id
}

func (s changeSection) writeTitle(p *display.Page) {
	if len(s.documents) == 1 {
		p.Line(p.Bold(display.Clean(s.documents[0])))
		return
	}

	named := 3
	if p.Wide {
		named = len(s.documents)
	}
	title := display.Count(len(s.documents), "document") + ": " + lists.JoinAtMost(s.documents, named)
	for line := range strings.SplitSeq(p.Wrap(display.Clean(title), "", "    "), "\n") {
		p.Line(p.Bold(line))
	}
}

// maxShown bounds how many changes of one document a page shows; JSON has all.
const maxShown = 20

func isInHiddenEmbeddedFile(c rendering.Change) bool { return c.HidesDocument }

func hasHiddenValue(c rendering.Change) bool { return c.Secret && !isInHiddenEmbeddedFile(c) }

// documentTitle names the changed document, after the set of input values that it was rendered with, if any.
func documentTitle(c rendering.Change) string {
	name := cmp.Or(c.File, c.Document)
	// A pin records only the position of a document without a name, counted from 0.
	if index, err := strconv.Atoi(strings.TrimPrefix(c.Document, "#")); err == nil && c.File == "" && c.Path == "" && c.Kind == rendering.Removed {
		name = fmt.Sprintf("document %d of the earlier output (its file is not recorded)", index+1)
	}
	if c.Case == "" {
		return name
	}
	return c.Case + ": " + name
}

// changeText returns a line such as "~ /data/hostname  pool-a -> pool-b".
func changeText(c rendering.Change, wide bool) string {
	sign := map[string]string{rendering.Added: "+ ", rendering.Removed: "- ", rendering.Changed: "~ "}[c.Kind]
	path := c.Path
	if path == "" {
		path = "(document " + c.Kind + ")"
	}
	out := sign + display.Clean(path)
	if values := valueText(c, wide); values != "" {
		out += "  " + values
	}
	if c.Source != nil {
		out += "  from " + display.Clean(c.Source.String())
	}
	if c.OnlyWhiteSpace {
		out += "  (only white space differs)"
	}
	return out
}

func valueText(c rendering.Change, wide bool) string {
	typeChange := ""
	if c.FromKind != "" {
		typeChange = fmt.Sprintf(" (%s -> %s)", c.FromKind, c.ToKind)
	}
	switch {
	case isInHiddenEmbeddedFile(c):
		return "(content hidden: the embedded file may contain secrets)" + typeChange
	case c.Secret:
		return "(value hidden: it may contain a secret)" + typeChange
	case c.From != nil && c.To != nil:
		return valueExcerpt(*c.From, *c.To, wide) + " -> " + valueExcerpt(*c.To, *c.From, wide) + typeChange
	case c.From != nil:
		return valueExcerpt(*c.From, "", wide) + typeChange
	case c.To != nil:
		return valueExcerpt(*c.To, "", wide) + typeChange
	}
	return typeChange
}

// valueExcerpt shortens a long value to the part where it differs from other.
// Wide output has all of that part, and the table its beginning.
func valueExcerpt(value, other string, wide bool) string {
	const width, margin = 60, 20
	a, b := []rune(value), []rune(other)
	if max(len(a), len(b)) <= width {
		return cmp.Or(display.Clean(value), `""`)
	}
	prefix, suffix, shorter := 0, 0, min(len(a), len(b))
	for prefix < shorter && a[prefix] == b[prefix] {
		prefix++
	}
	for prefix+suffix < shorter && a[len(a)-1-suffix] == b[len(b)-1-suffix] {
		suffix++
	}
	start, end := max(0, prefix-margin), min(len(a), len(a)-suffix+margin)
	if !wide {
		end = min(end, start+width)
	}
	text := display.Clean(string(a[start:end]))
	if start > 0 {
		text = "..." + text
	}
	if end < len(a) {
		text += "..."
	}
	return cmp.Or(text, `""`)
}
