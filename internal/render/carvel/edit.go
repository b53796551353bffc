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

// Edit is the change of one file.
type Edit struct {
	File       string
	Base, Head *render.Graph
	// IsTaken reports whether a unit takes a ConfigMap or Secret of the file, and so accounts for it.
	IsTaken func(model.Reference) bool
}

// Reaches says how the edit may reach a machine through ytt. It is empty if it does not.
func (e Edit) Reaches() string {
	base := ProjectOf(e.Base)
	head := ProjectOf(e.Head)
	return cmp.Or(e.reachesIn(head, base), e.reachesIn(base, head))
}

// reachesIn judges what one revision has and the other one lacks.
func (e Edit) reachesIn(p, other *Project) string {
	if !p.g.Tree.IsFile(e.File) {
		return ""
	}
	if user := p.users()[e.File]; user != "" && !e.editsOnlyComments(p, other) {
		return "ytt gives it to " + p.g.Display(user) + ", which writes machine-related objects"
	}

	if !isYAML(e.File) {
		return ""
	}
	hasTemplates := len(p.machineTemplates()) > 0
	if p.hasCode(e.File) || hasTemplates && e.mayBePlainValues(p) {
		if why := p.judge(p.sourceOf(e.File), other.sourceOf(e.File)); why != "" {
			return why
		}
	}

	entries := p.entriesOf(e.File)
	others := other.entriesOf(e.File)
	for _, name := range sortedEntries(entries) {
		s := entries[name]
		if !hasTemplates && !s.isTemplate() {
			continue
		}
		if why := p.judge(s, cmp.Or(others[name], newSource(e.File, ""))); why != "" && !e.IsTaken(name.object) {
			return why
		}
	}
	return ""
}

// hasCode also looks into files that discovery skips, such as hidden ones, if the revision uses ytt.
func (p *Project) hasCode(name string) bool {
	if f := p.g.Manifests(name); f != nil {
		return f.Ytt
	}
	return len(p.sources) > 0 && p.sourceOf(name).code != ""
}

// editsOnlyComments is false for a file that may be read as text.
func (e Edit) editsOnlyComments(p, other *Project) bool {
	isLibrary := isYAML(e.File) && strings.Contains(path.Base(e.File), ".lib.")
	return isLibrary && p.sourceOf(e.File).sameText(other.sourceOf(e.File))
}

// mayBePlainValues is false for manifests, and for the files that another tool defines.
func (e Edit) mayBePlainValues(p *Project) bool {
	inChart := p.g.Tree.IsFile(path.Join(path.Dir(e.File), discover.ChartFile))
	if inChart || discover.IsMarker(e.File) {
		return false
	}

	s := p.sourceOf(e.File)
	hasKeyKind := len(s.kindsInText()) > 0 && !strings.Contains(s.text, "apiVersion")
	return hasKeyKind || len(render.KeysIn(p.g, p.g.Tree, e.File)) > 0
}

// judge compares a source with that of the other revision.
func (p *Project) judge(s, other *source) string {
	if s.text == other.text {
		return ""
	}
	if !s.isTemplate() {
		v := p.valuesIn(s)
		reader, key := p.readerOf(v.changedSince(p.valuesIn(other)))
		if reader == nil {
			return ""
		}
		return "it changes the ytt data value " + string(key) + ", from which " + p.g.Display(reader.file) + " writes machine-related objects"
	}

	// The rules judge the fields that no code touches. An App without a name is no unit.
	isNameless := func(app *model.Object) bool { return app.Name == "" }
	isJudged := s.onlyFillsFields() && !slices.ContainsFunc(p.appsWithPools(s), isNameless)
	switch {
	case s.sameText(other), isJudged && s.sameCode(other), !p.newTemplate(s).writesMachines:
		return ""
	case s.isOverlay():
		return "it changes a ytt overlay for pools, and ytt is not run"
	}
	return "it changes a ytt template for pools, and ytt is not run"
}
