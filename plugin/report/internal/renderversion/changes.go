package renderversion

import (
	"cmp"
	"fmt"
	"slices"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// writeChanges writes the differences in the rendered output, grouped by document:
//
//	ConfigMap/kube-system/kubelet
//	  ~ /data/maxPods  110 -> 250
//	  ~ /data/script  ...t; echo start; exit 0 -> ...t; echo start; exit 1
//
//	Secret/kube-system/join
//	  + /data/token  (value hidden: it may be secret, and no flag shows it)
func (r *Render) writeChanges(p *display.Page) {
	hintWritten := false
	for _, same := range lists.GroupBy(r.Changes, documentTitle) {
		p.BlankLine()
		p.Line(p.Bold(display.Clean(documentTitle(same[0]))))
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

// maxShown bounds how many changes of one document a page shows; JSON has all.
const maxShown = 20

func isInHiddenEmbeddedFile(c rendering.Change) bool { return mask.HidesDocument(c) }

// documentTitle names the changed document, after the set of input values that it was rendered with, if any.
func documentTitle(c rendering.Change) string {
	name := cmp.Or(c.File, c.Document)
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
		return "(value hidden: it may be secret, and no flag shows it)" + typeChange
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
