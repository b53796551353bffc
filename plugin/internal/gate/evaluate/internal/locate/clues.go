package locate

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

// clues are what an edited line may share with a cause, beside the values that the cause shows.
type clues struct {
	// before and after are the whole values, also of a field that is never shown.
	before, after string
	// gained is how much more often a line is in the new value than in the old one.
	gained map[string]int
	// paths are the files of a deleted pool and of its units, which a dropped entry leads to.
	paths []string
	// moved is the file that an object now comes from, if that is another one than before.
	moved []string
}

func (l *Locator) cluesOf(r *rollout.Rollout, cause rollout.Cause, outcomes []*apply.Outcome) clues {
	c := valueClues(cause.Path, outcomes)
	if cause.Path == "" {
		c.after += r.Why
	}
	for _, o := range outcomes {
		if r.How == rollout.Deleted && len(o.Base) > 0 {
			c.paths = append(c.paths, l.sides.Change.WithoutRevision(o.Base[0].Origin.File))
			for u := o.Base[0].Unit; u != nil && u.Definition != nil; u = u.Owner {
				c.paths = append(c.paths, l.sides.Change.WithoutRevision(u.Definition.Origin.File))
			}
		}
		onBothSides := len(o.Head) > 0 && len(o.Base) > 0
		if onBothSides && o.Head[0].Origin.File != l.sides.Change.WithoutRevision(o.Base[0].Origin.File) {
			c.moved = append(c.moved, o.Head[0].Origin.File)
		}
	}
	return c
}

func valueClues(field string, outcomes []*apply.Outcome) clues {
	c := clues{gained: map[string]int{}}
	for _, o := range outcomes {
		c.before += valuesAt(o.Old, field)
		c.after += valuesAt(o.Desired, field)
	}
	for line := range strings.Lines(c.before) {
		c.gained[strings.TrimSpace(line)]--
	}
	for line := range strings.Lines(c.after) {
		c.gained[strings.TrimSpace(line)]++
	}
	delete(c.gained, "")
	return c
}

// inText reports whether an edit is a whole line that the value gains or loses.
func (c clues) inText(e edit) bool {
	return c.gained[strings.TrimSpace(e.added)] > 0 || c.gained[strings.TrimSpace(e.removed)] < 0
}

// valuesAt joins the texts at and below a path; without a path, those of whole objects.
func valuesAt(objects []*model.Object, field string) string {
	if len(objects) == 0 {
		return ""
	}
	return texts(objects[0].Follow(field))
}

func texts(v model.Value) string {
	var out strings.Builder
	out.WriteString(v.Text() + "\n")
	for _, field := range v.Fields() {
		out.WriteString(texts(field))
	}
	for _, item := range v.Items() {
		out.WriteString(texts(item))
	}
	return out.String()
}

// identityKeys give the objects of a unit other names, or make it deliver others.
var identityKeys = []string{"namespace", "namePrefix", "nameSuffix", "targetNamespace", "path", "prune"}

func (c clues) score(e edit) int {
	onlyIn := func(line, text, other string) bool {
		value := lineValue(line)
		return holdsValue(text, value) && !strings.Contains(other, value)
	}
	key, _ := keyValue(e.added + e.removed)
	switch {
	case leadsTo(c.paths, e.File, e.removed), leadsTo(c.moved, e.File, e.added):
		return 5 * valueMatch
	case len(c.paths) > 0 && slices.Contains(identityKeys, key), c.inText(e):
		return 3 * valueMatch
	case onlyIn(e.added, c.after, c.before), onlyIn(e.removed, c.before, c.after):
		return 2 * valueMatch
	}
	return 0
}

// leadsTo reports whether a line names one of the files or a folder above it, as a kustomization
// does from its own folder and a unit from the root.
func leadsTo(files []string, from, line string) bool {
	value := lineValue(line)
	if value == "" {
		return false
	}
	for _, entry := range []string{path.Join(path.Dir(from), value), path.Clean(value)} {
		if slices.ContainsFunc(files, func(file string) bool { return file == entry || strings.HasPrefix(file, entry+"/") }) {
			return true
		}
	}
	return false
}

// lineValue is the value of a key, or else the whole list item or line of text.
func lineValue(line string) string {
	key, value := keyValue(line)
	if !strings.Contains(line, ":") {
		return strings.Trim(key, " \r\"',")
	}
	return value
}
