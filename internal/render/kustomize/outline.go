package kustomize

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// A build that lacks a remote part may fail, and then gives no objects at all. Other units may still
// take values from its ConfigMaps and Secrets. This file tells which of those a change can reach.

// Outline has a digest for each ConfigMap and Secret that the kustomizations list, generate or patch,
// and for each Namespace that they list. Variables is a digest of what is substituted after the build.
func (p *Plan) Outline(variables string) map[kinds.Link]string {
	patches := map[*layer][]patch{}
	for _, l := range p.layers {
		patches[l] = p.patchesOf(l)
	}

	outline := map[kinds.Link]string{}
	add := func(link kinds.Link, text string) {
		if hasVariable(text) {
			text += variables
		}
		outline[link] += manifest.Hash(text)
	}

	for _, l := range p.layers {
		for _, e := range slices.Concat(p.listedBy(l), p.generatedBy(l)) {
			if e.Kind == manifest.Namespace.Kind {
				add(kinds.Link{Kind: e.Kind, Name: l.finalNamespace(e.Name)}, p.directivesFor(e, l, patches))
				continue
			}

			link := l.finalLink(e.gives)
			edits := p.editsOf(e, l, patches)
			if renaming.MatchString(edits) {
				link.Name = ""
			}
			add(link, e.content+edits+p.otherTransformations(l, variables))
		}

		// The target of a patch may be in the part that is missing.
		for _, edit := range slices.Concat(patches[l], p.replacementsOf(l)) {
			for _, link := range edit.named {
				add(link, edit.content)
				add(l.finalLink(link), edit.content)
			}
		}
	}
	return outline
}

// entry is an object as a kustomization lists or generates it.
type entry struct {
	kinds.Link
	// gives is the object itself, or the Secret that a controller makes of it.
	gives   kinds.Link
	content string
}

func (p *Plan) listedBy(l *layer) []entry {
	var entries []entry
	for _, name := range l.resources {
		for _, o := range p.store.File(p.tree, name).Objects {
			if holdsValues(o) || o.GroupKind() == manifest.Namespace {
				content := l.finalNamespace(o.Namespace) + manifest.Canonical(o.Value, "metadata")
				entries = append(entries, entry{kinds.Link{Kind: o.Kind, Name: o.Name}, givenBy(o), content})
			}
		}
	}
	return entries
}

func holdsValues(o *model.Object) bool {
	gk := o.GroupKind()
	return gk == manifest.ConfigMap || gk == manifest.Secret || manifest.MakesSecret(gk)
}

func givenBy(o *model.Object) kinds.Link {
	ref := manifest.SecretOf(o)
	return kinds.Link{Kind: ref.Kind, Name: ref.Name}
}

func (p *Plan) generatedBy(l *layer) []entry {
	var entries []entry
	for _, item := range l.field("configMapGenerator").Items() {
		entries = append(entries, p.generated(l, manifest.ConfigMap, item))
	}
	for _, item := range l.field("secretGenerator").Items() {
		entries = append(entries, p.generated(l, manifest.Secret, item))
	}
	return entries
}

func (p *Plan) generated(l *layer, kind model.GroupKind, generator model.Value) entry {
	link := kinds.Link{Kind: kind.Kind, Name: generator.Get("name").Text()}
	options := manifest.Canonical(l.field("generatorOptions"), "labels", "annotations")
	return entry{link, link, l.finalNamespace("") + options + p.withFiles(l, generator)}
}

// withFiles is the text of an item, and that of the files that it names.
func (p *Plan) withFiles(l *layer, item model.Value) string {
	content := manifest.Canonical(item)
	for _, ref := range pathValues("", item) {
		content += p.textOf(l, ref)
	}
	return content
}

func (p *Plan) textOf(l *layer, ref model.Value) string {
	name := p.fileOf(l, ref)
	if name == "" {
		return ""
	}

	text, _ := p.tree.ReadFile(name) // the id stands for a file that cannot be read
	return p.tree.ID(name) + string(text)
}

// fileOf is "" for a reference that names no file of the revision.
func (p *Plan) fileOf(l *layer, ref model.Value) string {
	_, file := splitKey(ref.Text())
	name, err := p.tree.Resolve(path.Join(path.Dir(l.file), file))
	if err != nil || !p.tree.IsFile(name) {
		return ""
	}
	return name
}

// outlinedFields are those whose effect the outline follows, and those that change no values.
var outlinedFields = []string{
	"apiVersion", "kind", "metadata", "resources", "bases", "components", "generators", "helmCharts", "helmGlobals",
	"configMapGenerator", "secretGenerator", "generatorOptions", "patches", "patchesJson6902", "patchesStrategicMerge",
	"namespace", "namePrefix", "nameSuffix", "labels", "commonLabels", "commonAnnotations", "images", "replicas",
	"buildMetadata", "sortOptions", "validators",
}

// otherTransformations errs towards a change: with a field such as replacements, or a component that
// is not at hand, every transformation above an object counts.
func (p *Plan) otherTransformations(l *layer, variables string) string {
	layers := p.layersOver(l)
	lacksComponent := slices.ContainsFunc(p.Omitted, func(o Omission) bool { return o.Component })
	if !lacksComponent && !slices.ContainsFunc(layers, (*layer).hasOtherFields) {
		return ""
	}

	parts := []string{variables}
	for _, over := range layers {
		parts = append(parts, p.transformationsFrom(over)...)
	}
	return manifest.Hash(parts...)
}

func (l *layer) hasOtherFields() bool {
	for key := range l.value.Fields() {
		if !keyIsOneOf(key, outlinedFields...) {
			return true
		}
	}
	return false
}

// layersOver lists the kustomizations that may transform the objects of one: itself, those above it,
// and their components.
func (p *Plan) layersOver(l *layer) []*layer {
	var layers []*layer
	for ; l != nil; l = l.parent {
		layers = append(layers, l)
	}

	for _, other := range p.layers { // parents come first
		isComponent := other.field("kind").Text() == "Component"
		if isComponent && slices.Contains(layers, other.parent) && !slices.Contains(layers, other) {
			layers = append(layers, other)
		}
	}
	return layers
}

// names lists those that an object has on its way up. A patch may use any of them.
func (l *layer) names(name string) []string {
	names := []string{name}
	for ; l != nil; l = l.parent {
		name = l.field("namePrefix").Text() + name + l.field("nameSuffix").Text()
		names = append(names, name)
	}
	return names
}

// finalLink has no name if that is unknown, so that it stands for any.
func (l *layer) finalLink(link kinds.Link) kinds.Link {
	names := l.names(link.Name)
	name := names[len(names)-1]
	if link.Name == "" || hasVariable(name) {
		return kinds.Link{Kind: link.Kind}
	}
	return kinds.Link{Kind: link.Kind, Name: name}
}

// finalNamespace is also the final name of a Namespace.
func (l *layer) finalNamespace(namespace string) string {
	for ; l != nil; l = l.parent {
		namespace = cmp.Or(l.field("namespace").Text(), namespace)
	}
	return namespace
}

func hasVariable(text string) bool { return strings.Contains(text, "${") }
