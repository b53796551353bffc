package carvel

import (
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Project is the ytt templates and values of a revision. The function fields are computed lazily.
type Project struct {
	g         *render.Graph
	manifests []string
	// sources are the files and ConfigMap or Secret entries that contain ytt code.
	sources   []*source
	byFile    manifest.Memo[string, *source]
	usedFiles manifest.Memo[*source, []string]

	files                       func() []string
	machineKinds                func() map[string]bool
	templates, machineTemplates func() []*template
	// machineTemplateByInput maps a file to a template that uses it and writes machine-related objects.
	machineTemplateByInput func() map[string]string
}

// template is a source that gives objects, with all that it loads.
type template struct {
	*source
	parts          []*source
	valueReads     valueReads
	writesMachines bool
}

type projectKey struct{}

// ProjectOf returns the Project of a revision. It reads only the files that have ytt's marker, "#@".
func ProjectOf(g *render.Graph) *Project {
	return render.OncePerGraph(g, projectKey{}, func() *Project { return newProject(g) })
}

func newProject(g *render.Graph) *Project {
	p := &Project{g: g}
	p.manifests = lists.Filter(g.ParsedFiles(), func(name string) bool { return g.Manifests(name) != nil })
	for _, name := range p.manifests {
		if g.Manifests(name).Ytt {
			entries := p.dataEntriesOf(name)
			all := append(lists.Map(sortedEntries(entries), func(e dataEntry) *source { return entries[e] }), p.sourceOf(name))
			p.sources = append(p.sources, lists.Filter(all, func(s *source) bool { return s.code != "" })...)
		}
	}

	p.files = sync.OnceValue(func() []string { return lists.FlatMap(g.Paths, g.Tree.Files) })
	p.machineKinds = sync.OnceValue(p.findMachineKinds)
	p.templates = sync.OnceValue(func() []*template { return lists.Map(lists.Filter(p.sources, (*source).isTemplate), p.newTemplate) })
	p.machineTemplates = sync.OnceValue(func() []*template {
		return lists.Filter(p.templates(), func(t *template) bool { return t.writesMachines })
	})
	p.machineTemplateByInput = sync.OnceValue(p.indexMachineTemplateInputs)
	return p
}

// sourceOf is empty for a file that does not exist.
func (p *Project) sourceOf(name string) *source {
	return p.byFile.Get(name, func() *source {
		text, _ := p.g.Tree.ReadFile(name) // ytt could not read it either
		return newSource(name, string(text))
	})
}

// dataEntry names an entry of a ConfigMap or Secret.
type dataEntry struct {
	object model.Reference
	key    string
}

func (p *Project) dataEntriesOf(name string) map[dataEntry]*source {
	f := p.g.Manifests(name)
	if f == nil {
		return nil
	}

	entries := map[dataEntry]*source{}
	for _, o := range f.Objects {
		if o.GroupKind() != manifest.ConfigMap && o.GroupKind() != manifest.Secret {
			continue
		}
		for key, text := range manifest.DecodedData(o) {
			entries[dataEntry{o.Reference(), key}] = newSource(name, text)
		}
	}
	return entries
}

func sortedEntries(entries map[dataEntry]*source) []dataEntry {
	text := func(e dataEntry) string { return path.Join(e.object.Kind, e.object.Namespace, e.object.Name, e.key) }
	return slices.SortedFunc(maps.Keys(entries), func(a, b dataEntry) int { return strings.Compare(text(a), text(b)) })
}

func (p *Project) newTemplate(s *source) *template {
	t := &template{source: s, parts: p.withDependencies(s)}
	t.valueReads = valueReadsOf(strings.Join(lists.Map(t.parts, func(part *source) string { return part.code }), "\n"))
	t.writesMachines = slices.ContainsFunc(t.parts, p.writesMachines) || p.overlaysMachines(t)
	return t
}

// indexMachineTemplateInputs maps each file that a machine template, or its data values, loads to that
// template.
func (p *Project) indexMachineTemplateInputs() map[string]string {
	users := map[string]string{}
	add := func(parts []*source, user *template) {
		for _, part := range parts[1:] { // the first part is the source itself
			if users[part.file] == "" {
				users[part.file] = user.file
			}
		}
	}

	for _, t := range p.machineTemplates() {
		add(t.parts, t)
	}
	for _, s := range lists.Filter(p.sources, (*source).isValues) {
		v := p.valuesIn(s)
		if reader, _ := p.readerOf(v.paths()); reader != nil {
			add(p.withDependencies(s), reader)
		}
	}
	return users
}

// MachineTemplates lists the files of the templates and overlays that write machine-related objects.
func (p *Project) MachineTemplates() []string {
	return lists.SortedUnique(lists.Map(p.machineTemplates(), func(t *template) string { return p.g.Display(t.file) }))
}
