package carvel

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
)

// Edit is the change of one file between two revisions, Base and Head. The file may be an input of ytt,
// which is not run: its effect is estimated from the text of the templates.
type Edit struct {
	File       string
	Base, Head *render.Graph
	// IsReadByUnit reports whether a Flux or Argo CD unit reads a ConfigMap or Secret, and so checks it.
	IsReadByUnit func(model.Reference) bool
}

// Reaches says how the edit may affect machines through ytt. It is empty if it cannot.
func (e Edit) Reaches() string {
	base := ProjectOf(e.Base)
	head := ProjectOf(e.Head)
	return cmp.Or(e.effectIn(head, base), e.effectIn(base, head))
}

// effectIn describes how the file in revision p, compared with the other revision, may affect machines.
func (e Edit) effectIn(p, other *Project) string {
	if !p.g.Tree.IsFile(e.File) {
		return ""
	}
	// A template may load the file.
	if templateFile := p.machineTemplateByInput()[e.File]; templateFile != "" && !e.editsOnlyComments(p, other) {
		return "this file is an input of the ytt template " + p.g.Display(templateFile) + ", which generates machine-related objects"
	}

	if !isYAML(e.File) {
		return ""
	}
	// The file itself may be a template or data values.
	hasTemplates := len(p.machineTemplates()) > 0
	if p.hasCode(e.File) || hasTemplates && e.mayBePlainValues(p) {
		if effect := p.effectOfChange(p.sourceOf(e.File), other.sourceOf(e.File)); effect != "" {
			return effect
		}
	}

	// Its ConfigMaps and Secrets may contain templates or data values.
	dataEntries := p.dataEntriesOf(e.File)
	otherDataEntries := other.dataEntriesOf(e.File)
	for _, name := range sortedEntries(dataEntries) {
		s := dataEntries[name]
		if !hasTemplates && !s.isTemplate() {
			continue
		}
		if effect := p.effectOfChange(s, cmp.Or(otherDataEntries[name], newSource(e.File, ""))); effect != "" && !e.IsReadByUnit(name.object) {
			return effect
		}
	}
	return ""
}

// hasCode reports whether a file has ytt code. It also reads files that discovery skips, if the
// revision uses ytt.
func (p *Project) hasCode(name string) bool {
	if f := p.g.Manifests(name); f != nil {
		return f.Ytt
	}
	return len(p.sources) > 0 && p.sourceOf(name).code != ""
}

// editsOnlyComments reports whether only comments change in a YAML library. Other files may be read as text.
func (e Edit) editsOnlyComments(p, other *Project) bool {
	isLibrary := isYAML(e.File) && strings.Contains(path.Base(e.File), ".lib.")
	return isLibrary && p.sourceOf(e.File).sameIgnoringComments(other.sourceOf(e.File))
}

// mayBePlainValues reports whether the file may be ytt data values without annotations. Manifests and
// the files of other tools are not.
func (e Edit) mayBePlainValues(p *Project) bool {
	inChart := p.g.Tree.IsFile(path.Join(path.Dir(e.File), discover.ChartFile))
	if inChart || discover.IsMarker(e.File) {
		return false
	}

	s := p.sourceOf(e.File)
	hasKindButNoAPIVersion := len(s.kindsInText()) > 0 && !strings.Contains(s.text, "apiVersion")
	return hasKindButNoAPIVersion || len(p.g.KeysIn(p.g.Tree, e.File)) > 0
}

// effectOfChange describes how the change of a template or of data values may affect machines, or
// returns "".
func (p *Project) effectOfChange(s, other *source) string {
	if s.text == other.text {
		return ""
	}
	if !s.isTemplate() {
		v := p.valuesIn(s)
		reader, key := p.readerOf(v.changedSince(p.valuesIn(other)))
		if reader == nil {
			return ""
		}
		return "this file changes the ytt data value \"" + string(key) + "\", from which " + p.g.Display(reader.file) + " generates machine-related objects. The effect is unknown, because check does not run ytt"
	}

	// The rules check the fields that no code touches. They cannot check an App without a name.
	isNameless := func(app *model.Object) bool { return app.Name == "" }
	isCheckedByRules := s.onlyFillsFields() && !slices.ContainsFunc(p.appsWithPools(s), isNameless)
	switch {
	case s.sameIgnoringComments(other), isCheckedByRules && s.sameCode(other), !p.newTemplate(s).writesMachines:
		return ""
	case s.isOverlay():
		return "this ytt overlay edits pools, and the plugin does not run ytt"
	}
	return "this ytt template generates pools, and the plugin does not run ytt"
}
