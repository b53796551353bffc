package carvel

import (
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Project is the ytt templates and data values in one revision of a repository. ytt is not run: their text
// shows which templates may write machine-related objects, and which files and values those use.
type Project struct {
	g *render.Graph
	// files lists all files below the paths that are being checked.
	files []string
	// manifests are the names of the files that were parsed as YAML or JSON.
	manifests []string
	// sources are the files and ConfigMap or Secret entries that contain ytt code.
	sources []*source

	// These cache sourceOf and filesUsedBy.
	byFile    manifest.Memo[string, *source]
	usedFiles manifest.Memo[*source, []string]

	// The rest is computed on first use, as most repositories have no ytt.

	// machineKinds has the machine-related kinds that occur in the revision, such as MachineDeployment.
	machineKinds func() map[string]bool
	// machineTemplates are the templates that write machine-related objects.
	machineTemplates func() []*template
	// machineTemplateByInput maps a file, such as helpers.star, to the file of a machine template that uses it.
	machineTemplateByInput func() map[string]string
}

// template is a source that gives objects, as opposed to data values.
type template struct {
	*source
	// withLoaded is the source itself, followed by all that it loads or reads.
	withLoaded []*source
	// valueReads are the data values that any of those use.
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
	p.files = lists.FlatMap(g.Paths, g.Tree.Files)
	for _, name := range slices.Concat(p.manifests, lists.Filter(p.files, p.isHiddenYAML)) {
		if g.Manifests(name).Ytt {
			p.sources = append(p.sources, p.sourcesWithCode(name)...)
		}
	}

	p.machineKinds = sync.OnceValue(p.findMachineKinds)
	p.machineTemplates = sync.OnceValue(p.findMachineTemplates)
	p.machineTemplateByInput = sync.OnceValue(p.indexMachineTemplateInputs)
	return p
}

// isHiddenYAML reports whether a file is in a folder such as .ytt, which discovery skips.
func (p *Project) isHiddenYAML(name string) bool {
	return isYAML(name) && slices.ContainsFunc(strings.Split(path.Dir(name), "/"), discover.Hidden) && !p.g.Ignored(name) && p.g.Manifests(name) != nil
}

// sourcesWithCode returns the ConfigMap and Secret entries in a file, and the file itself, if they have ytt code.
func (p *Project) sourcesWithCode(name string) []*source {
	entries := p.dataEntriesOf(name)
	all := lists.Map(sortedEntries(entries), func(e dataEntry) *source { return entries[e] })
	all = append(all, p.sourceOf(name))
	return lists.Filter(all, func(s *source) bool { return s.code != "" })
}

func (p *Project) findMachineTemplates() []*template {
	templates := lists.Map(lists.Filter(p.sources, (*source).isTemplate), p.newTemplate)
	return lists.Filter(templates, func(t *template) bool { return t.writesMachines })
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
	t := &template{source: s, withLoaded: p.withDependencies(s)}
	t.valueReads = valueReadsOf(strings.Join(lists.Map(t.withLoaded, func(part *source) string { return part.code }), "\n"))
	t.writesMachines = slices.ContainsFunc(t.withLoaded, p.writesMachines) || p.overlaysMachines(t)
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
		add(t.withLoaded, t)
	}
	for _, s := range lists.Filter(p.sources, (*source).isValues) {
		v := p.valuesIn(s)
		if reader, _ := p.machineTemplateReading(v.paths()); reader != nil {
			add(p.withDependencies(s), reader)
		}
	}
	return users
}

// MachineTemplates lists the files of the templates and overlays that write machine-related objects.
func (p *Project) MachineTemplates() []string {
	return lists.SortedUnique(lists.Map(p.machineTemplates(), func(t *template) string { return p.g.Display(t.file) }))
}
