package kustomize

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A build that lacks a remote part may fail, and then gives no objects at all. Other units may still
// take values from its ConfigMaps and Secrets. This file tells which of those a change can reach.

// Outline has a digest for each ConfigMap and Secret that the kustomizations list, generate or patch.
// It errs towards a change: every transformation above an object counts, whatever it selects.
func (p *Plan) Outline() map[kinds.Link]string {
	outline := map[kinds.Link]string{}
	for _, l := range p.layers {
		transformations := manifest.Hash(p.transformationsFrom(l)...)
		for _, e := range slices.Concat(p.listedBy(l), p.generatedBy(l)) {
			e.Name = l.finalName(e.Name)
			outline[e.Link] += manifest.Hash(e.content, transformations)
		}

		// The target of a patch may be in the part that is missing.
		for _, e := range p.patchedBy(l) {
			outline[e.Link] += manifest.Hash(e.content)
			e.Name = l.finalName(e.Name)
			outline[e.Link] += manifest.Hash(e.content)
		}
	}
	return outline
}

// entry is what one place of a kustomization says about an object.
type entry struct {
	kinds.Link
	content string
}

func (p *Plan) listedBy(l *layer) []entry {
	var entries []entry
	for _, name := range l.resources {
		entries = append(entries, entriesOf(p.store.File(p.tree, name))...)
	}
	return entries
}

func entriesOf(file *manifest.File) []entry {
	var entries []entry
	for _, o := range file.Objects {
		if gk := o.GroupKind(); gk == manifest.ConfigMap || gk == manifest.Secret {
			entries = append(entries, entry{kinds.Link{Kind: o.Kind, Name: o.Name}, manifest.Canonical(o.Value, "metadata")})
		}
	}
	return entries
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
	return entry{kinds.Link{Kind: kind.Kind, Name: generator.Get("name").Text()}, p.withFiles(l, generator)}
}

func (p *Plan) patchedBy(l *layer) []entry {
	var entries []entry
	for _, patch := range slices.Concat(l.field("patches").Items(), l.field("patchesJson6902").Items()) {
		if target := patch.Get("target"); target.Exists() {
			entries = append(entries, selected(target, p.withFiles(l, patch))...)
		} else {
			entries = append(entries, p.inlineEntries(l, patch.Get("patch"))...)
		}
	}
	for _, patch := range l.field("patchesStrategicMerge").Items() {
		entries = append(entries, p.inlineEntries(l, patch)...)
	}

	for _, name := range lists.Filter(l.patches, p.tree.IsFile) {
		entries = append(entries, entriesOf(p.store.File(p.tree, name))...)
	}
	return entries
}

func (p *Plan) inlineEntries(l *layer, patch model.Value) []entry {
	return entriesOf(p.store.Parse(l.file, []byte(patch.Text()), 0))
}

// selected has no name for a target that selects by labels or a pattern, so that it stands for any.
func selected(target model.Value, content string) []entry {
	link := kinds.Link{Kind: target.Get("kind").Text(), Name: target.Get("name").Text()}
	if link.Kind != manifest.ConfigMap.Kind && link.Kind != manifest.Secret.Kind {
		return nil
	}

	if !plainPath.MatchString(link.Name) {
		link.Name = ""
	}
	return []entry{{link, content}}
}

// withFiles is the text of an entry, and the ids of the files that it names.
func (p *Plan) withFiles(l *layer, item model.Value) string {
	content := manifest.Canonical(item)
	for _, ref := range paths("", item) {
		_, file := splitKey(ref.Text())
		if name, err := p.tree.Resolve(path.Join(path.Dir(l.file), file)); err == nil {
			content += p.tree.ID(name)
		}
	}
	return content
}

func (l *layer) finalName(name string) string {
	if name == "" {
		return ""
	}
	for ; l != nil; l = l.parent {
		name = l.field("namePrefix").Text() + name + l.field("nameSuffix").Text()
	}
	return name
}
