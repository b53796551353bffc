package locate

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
)

// clues help to find the edited line behind a rollout when the old and new value of its cause do not. A
// report does not show the text of a script, for example. And a pool that is deleted has no new value: the
// edit may be the removal of its file from the resources of a kustomization.
type clues struct {
	// before and after are the complete values of the changed field, even if reports never show them.
	before, after string
	// lineCountDelta is how much more often each line occurs in the new value than in the old one.
	lineCountDelta map[string]int
	// deletedFiles are the files of a deleted pool and of the HelmReleases and Kustomizations above it.
	// A removed line may have named one.
	deletedFiles []string
	// movedToFiles are the new files of objects that come from another file than before.
	movedToFiles []string
}

// cluesOf collects the clues for one cause of a rollout. outcomes have the old and the new manifests of the
// pool and of the objects that it uses.
func (l *Locator) cluesOf(r *rollout.Rollout, cause rollout.Cause, outcomes []*apply.Outcome) clues {
	c := valueClues(cause.Path, outcomes)
	if cause.Path == "" { // No field is known, but the text of the reason may quote the edited value.
		c.after += r.Why
	}

	pathInRepository := l.mgmt.Change.WithoutRevision
	for _, o := range outcomes {
		if len(o.RenderedInBase) == 0 { // The change creates it.
			continue
		}
		old := o.RenderedInBase[0]
		oldFile := pathInRepository(old.Origin.File)
		if r.How == rollout.Deleted {
			c.deletedFiles = append(c.deletedFiles, oldFile)
			// A unit's Definition is its HelmRelease, Kustomization or Application.
			for unit := old.Unit; unit != nil && unit.Definition != nil; unit = unit.ParentUnit {
				c.deletedFiles = append(c.deletedFiles, pathInRepository(unit.Definition.Origin.File))
			}
		}
		if len(o.RenderedInHead) > 0 && o.RenderedInHead[0].Origin.File != oldFile {
			c.movedToFiles = append(c.movedToFiles, o.RenderedInHead[0].Origin.File)
		}
	}
	return c
}

func valueClues(field string, outcomes []*apply.Outcome) clues {
	c := clues{lineCountDelta: map[string]int{}}
	for _, o := range outcomes {
		c.before += valuesAt(o.Old, field)
		c.after += valuesAt(o.Desired, field)
	}
	for line := range strings.Lines(c.before) {
		c.lineCountDelta[strings.TrimSpace(line)]--
	}
	for line := range strings.Lines(c.after) {
		c.lineCountDelta[strings.TrimSpace(line)]++
	}
	delete(c.lineCountDelta, "")
	return c
}

// isLineOfValue reports whether an edit is a whole line that the value gains or loses.
func (c clues) isLineOfValue(e edit) bool {
	return c.lineCountDelta[strings.TrimSpace(e.added)] > 0 || c.lineCountDelta[strings.TrimSpace(e.removed)] < 0
}

// valuesAt joins the scalars at and below a path of the first object. An empty path means the whole object.
func valuesAt(objects []*model.Object, field string) string {
	if len(objects) == 0 {
		return ""
	}
	return texts(objects[0].Follow(field))
}

func texts(v model.Value) string {
	var out strings.Builder
	for _, field := range v.Walk() {
		out.WriteString(field.Text() + "\n")
	}
	return out.String()
}

// identityKeys rename the objects of a kustomization or release, or make it deliver other objects.
var identityKeys = []string{"namespace", "namePrefix", "nameSuffix", "targetNamespace", "path", "prune"}

// score rates how well an edit matches the clues. A line that names a deleted or moved file is the best match.
func (c clues) score(e edit) int {
	onlyIn := func(line, text, other string) bool {
		value := lineValue(line)
		return containsValue(text, value) && !strings.Contains(other, value)
	}
	key, _ := keyValue(e.added + e.removed) // the first key, so normally that of the added line
	switch {
	case namesAnyFile(c.deletedFiles, e.File, e.removed), namesAnyFile(c.movedToFiles, e.File, e.added):
		return namesAffectedFile
	case len(c.deletedFiles) > 0 && slices.Contains(identityKeys, key):
		return changesIdentity
	case c.isLineOfValue(e):
		return wholeLineOfValue
	case onlyIn(e.added, c.after, c.before), onlyIn(e.removed, c.before, c.after):
		return partOfValue
	}
	return 0
}

// namesAnyFile reports whether a line of the file from names one of the files, or a folder above it.
// The path may be relative, as in a kustomization, or from the root, as in a Flux or Argo CD object.
func namesAnyFile(files []string, from, line string) bool {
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

// lineValue returns the value of a `key: value` line, or else the whole list item or line.
func lineValue(line string) string {
	key, value := keyValue(line)
	if !strings.Contains(withoutComment(line), ":") {
		return strings.Trim(key, " \r\"',")
	}
	return value
}
