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

// Reaches returns a sentence that says how the edit may affect machines through ytt, or "" if it cannot.
// It looks from both revisions, since removing a value or a template matters as much as adding one.
func (e Edit) Reaches() string {
	base := ProjectOf(e.Base)
	head := ProjectOf(e.Head)
	return cmp.Or(e.effectIn(head, base), e.effectIn(base, head))
}

// effectIn tries each role that the file may have for ytt. Here and below, p is the revision that is
// examined, other is the one that it is compared with, and "" means no effect.
func (e Edit) effectIn(p, other *Project) string {
	if !p.g.Tree.IsFile(e.File) {
		return ""
	}
	if effect := e.effectAsLoadedFile(p, other); effect != "" {
		return effect
	}
	if !isYAML(e.File) {
		return ""
	}
	if effect := e.effectAsTemplateOrValues(p, other); effect != "" {
		return effect
	}
	return e.effectOfDataEntries(p, other)
}

// effectAsLoadedFile covers a file that a template gets through load() or data.read().
func (e Edit) effectAsLoadedFile(p, other *Project) string {
	templateFile := p.machineTemplateByInput()[e.File]
	if templateFile == "" || e.editsOnlyComments(p, other) {
		return ""
	}
	return "this file is an input of the ytt template " + p.g.Display(templateFile) + ", which generates machine-related objects"
}

func (e Edit) effectAsTemplateOrValues(p, other *Project) string {
	mayBeGivenToYtt := p.hasCode(e.File) || (p.generatesMachines() && e.mayBePlainValues(p))
	if !mayBeGivenToYtt {
		return ""
	}
	return p.effectOfChange(p.sourceOf(e.File), other.sourceOf(e.File))
}

// generatesMachines reports whether any ytt template writes machine-related objects. Only then can data
// values matter.
func (p *Project) generatesMachines() bool { return len(p.machineTemplates()) > 0 }

// effectOfDataEntries covers the file's ConfigMaps and Secrets, from which kapp-controller can take
// templates and data values.
func (e Edit) effectOfDataEntries(p, other *Project) string {
	valuesMayMatter := p.generatesMachines()
	entries, otherEntries := p.dataEntriesOf(e.File), other.dataEntriesOf(e.File)
	for _, name := range sortedEntries(entries) {
		entry := entries[name]
		if !entry.isTemplate() && !valuesMayMatter {
			continue
		}
		otherOrEmpty := cmp.Or(otherEntries[name], newSource(e.File, ""))
		if effect := p.effectOfChange(entry, otherOrEmpty); effect != "" && !e.IsReadByUnit(name.object) {
			return effect
		}
	}
	return ""
}

// hasCode reports whether a file has ytt code, which is in comments that begin with "#@".
func (p *Project) hasCode(name string) bool {
	if parsed := p.g.Manifests(name); parsed != nil {
		return parsed.Ytt
	}
	// The file was not read as a manifest. Most repositories have no ytt, and need not read it now.
	revisionUsesYtt := len(p.sources) > 0
	return revisionUsesYtt && p.sourceOf(name).code != ""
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
	if inChart || discover.IsMarker(e.File) { // a marker is a file such as kustomization.yaml
		return false
	}

	s := p.sourceOf(e.File)
	// KeysIn returns keys only for a values file. It misses one that looks like a manifest for its key "kind".
	hasKindButNoAPIVersion := len(s.kindsInText()) > 0 && !strings.Contains(s.text, "apiVersion")
	return hasKindButNoAPIVersion || len(p.g.KeysIn(p.g.Tree, e.File)) > 0
}

// effectOfChange describes how the change of a template or of data values may affect machines, or
// returns "".
func (p *Project) effectOfChange(s, other *source) string {
	if s.text == other.text {
		return ""
	}
	if s.isTemplate() {
		return p.effectOfTemplateChange(s, other)
	}

	changedPaths := p.valuesIn(s).changedSince(p.valuesIn(other))
	reader, key := p.machineTemplateReading(changedPaths)
	if reader == nil {
		return ""
	}
	return "this file changes the ytt data value \"" + string(key) + "\", from which " + p.g.Display(reader.file) + " generates machine-related objects. The effect is unknown, because check does not run ytt"
}

func (p *Project) effectOfTemplateChange(s, other *source) string {
	// If all code is like `version: #@ data.values.version`, the template is also checked as plain YAML,
	// which finds an edit of a literal field such as `replicas: 3`. That does not work for the pools inside
	// a kapp-controller App whose name is computed.
	isNameless := func(app *model.Object) bool { return app.Name == "" }
	isCheckedAsManifest := s.onlyFillsFields() && !slices.ContainsFunc(p.appsWithPools(s), isNameless)
	switch {
	case s.sameIgnoringComments(other):
		return ""
	case isCheckedAsManifest && s.sameCode(other):
		return ""
	case !p.newTemplate(s).writesMachines:
		return ""
	case s.isOverlay():
		return "this ytt overlay edits pools, and the plugin does not run ytt"
	}
	return "this ytt template generates pools, and the plugin does not run ytt"
}
