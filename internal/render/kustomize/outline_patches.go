package kustomize

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file tells which objects of an outline a patch may select. It goes by kind and name alone.

// patch is also a generator, which may merge into an object of a base.
type patch struct {
	// target holds patterns. An empty one matches anything.
	target kinds.Link
	// named are the ConfigMaps and Secrets that it is written for.
	named   []kinds.Link
	content string
}

func (p *Plan) patchesOf(l *layer) []patch {
	var patches []patch
	for _, e := range p.generatedBy(l) {
		patches = append(patches, patch{target: e.Link, content: e.content})
	}
	for _, item := range l.field("patchesStrategicMerge").Items() {
		patches = append(patches, p.mergePatches(l, item)...)
	}

	for _, item := range slices.Concat(l.field("patches").Items(), l.field("patchesJson6902").Items()) {
		switch {
		case item.Get("target").Exists():
			patches = append(patches, targetedPatch(item.Get("target"), p.withFiles(l, item)))
		case item.Get("path").Exists():
			patches = append(patches, p.mergePatches(l, item.Get("path"))...)
		default:
			patches = append(patches, p.mergePatches(l, item.Get("patch"))...)
		}
	}
	return patches
}

// mergePatches has a patch for each object in a file or an inline text. One that cannot be read may select anything.
func (p *Plan) mergePatches(l *layer, source model.Value) []patch {
	file := p.store.Parse(l.file, []byte(source.Text()), 0)
	if name := p.fileOf(l, source); name != "" {
		file = p.store.File(p.tree, name)
	}

	var patches []patch
	if file.Err != nil || file.Encrypted || len(file.Other) > 0 || isRemote(source.Text()) {
		patches = append(patches, patch{content: source.Text() + p.textOf(l, source)})
	}
	for _, o := range file.Objects {
		next := patch{target: kinds.Link{Kind: o.Kind, Name: o.Name}, content: manifest.Canonical(o.Value, "metadata")}
		if holdsValues(o) {
			next.named = []kinds.Link{givenBy(o)}
		}
		patches = append(patches, next)
	}
	return patches
}

func targetedPatch(target model.Value, content string) patch {
	selector := kinds.Link{Kind: target.Get("kind").Text(), Name: target.Get("name").Text()}
	name := selector.Name
	if !plainPath.MatchString(name) {
		name = "" // labels or a pattern may select any
	}

	out := patch{target: selector, content: content}
	for _, kind := range []string{manifest.ConfigMap.Kind, manifest.Secret.Kind} {
		byNameAlone := selector.Kind == "" && name != ""
		if selector.Kind == kind || byNameAlone {
			out.named = append(out.named, kinds.Link{Kind: kind, Name: name})
		}
	}
	return out
}

// replacementsOf has a patch for each target of a replacement. Its value may come from any input.
func (p *Plan) replacementsOf(l *layer) []patch {
	var targets []model.Value
	for _, item := range l.field("replacements").Items() {
		targets = append(targets, item.Get("targets").Items()...)
		if name := p.fileOf(l, item.Get("path")); name != "" {
			targets = append(targets, p.targetsInFile(name)...)
		}
	}
	if len(targets) == 0 {
		return nil
	}

	inputs := manifest.Hash(lists.Map(p.Inputs, p.tree.ID)...)
	return lists.Map(targets, func(target model.Value) patch {
		return targetedPatch(target.Get("select"), inputs+manifest.Canonical(target))
	})
}

// targetsInFile reads one replacement, or a list of them.
func (p *Plan) targetsInFile(name string) []model.Value {
	document := p.store.File(p.tree, name).Document()
	targets := document.Get("targets").Items()
	for _, replacement := range document.Items() {
		targets = append(targets, replacement.Get("targets").Items()...)
	}
	return targets
}

// renaming matches a patch after which the name of its object is not known.
var renaming = regexp.MustCompile(`/metadata/name\b|allowNameChange`)

// editsOf is the text of the patches that may select an object of a kustomization.
func (p *Plan) editsOf(e entry, l *layer, patches map[*layer][]patch) string {
	return strings.Join(p.selecting(e, l, patches), "\n")
}

// directivesFor keeps the patches with a directive, such as the one that deletes an object.
func (p *Plan) directivesFor(e entry, l *layer, patches map[*layer][]patch) string {
	texts := slices.DeleteFunc(p.selecting(e, l, patches), func(text string) bool { return !strings.Contains(text, "$patch") })
	return strings.Join(texts, "\n")
}

func (p *Plan) selecting(e entry, l *layer, patches map[*layer][]patch) []string {
	names := l.names(e.Name)

	var texts []string
	for _, over := range p.layersOver(l) {
		for _, edit := range patches[over] {
			if mayMatch(edit.target.Kind, e.Kind) && mayMatch(edit.target.Name, names...) {
				texts = append(texts, edit.content)
			}
		}
	}
	return texts
}

// mayMatch anchors a pattern, as kustomize does.
func mayMatch(pattern string, texts ...string) bool {
	if pattern == "" || slices.Contains(texts, pattern) {
		return true
	}
	if regexp.QuoteMeta(pattern) == pattern {
		return false
	}

	matcher, err := regexp.Compile("^(?:" + pattern + ")$")
	return err != nil || slices.ContainsFunc(texts, matcher.MatchString)
}
