package kustomize

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/resid"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// editEntries lists the patches, replacements and other entries that edit objects, in all kustomizations of
// the build. Kustomize fails if the target of one is in a remote base that was not downloaded, and the build
// is then repeated without it. So each entry is split into fragments that can be left out singly, each with the
// error by which kustomize would name it:
//
//	patches:
//	- path: two-documents.yaml   one entry with two fragments, each with "no matches for Id ..."
//	- path: labels.yaml          one entry with one fragment, and no error: a selector may match nothing
//	  target: {kind: Cluster}
func (p *Plan) editEntries() []*editEntry {
	if p.cachedEditEntries != nil {
		return p.cachedEditEntries
	}

	var entries []*editEntry
	for _, l := range p.layers {
		for _, item := range slices.Concat(l.field("patches").Items(), l.field("patchesJson6902").Items()) {
			entries = append(entries, p.patchEntry(l, item))
		}
		for _, item := range l.field("patchesStrategicMerge").Items() {
			entries = append(entries, p.mergePatchEntry(l, item, item))
		}
		for _, item := range l.field("replacements").Items() {
			entries = append(entries, p.replacementEntry(l, item))
		}
		for _, item := range l.field("transformers").Items() {
			entries = append(entries, p.transformerEntry(l, item))
		}
		for _, item := range l.field("replicas").Items() {
			entries = append(entries, p.replicasEntry(l, item))
		}
		for _, item := range l.field("configMapGenerator").Items() {
			entries = append(entries, p.generatorEntry(l, item, manifest.ConfigMap.Kind))
		}
		for _, item := range l.field("secretGenerator").Items() {
			entries = append(entries, p.generatorEntry(l, item, manifest.Secret.Kind))
		}
	}
	p.cachedEditEntries = entries
	return entries
}

// editEntry is an item of a list in a kustomization, such as one of patches.
type editEntry struct {
	layer *layer // the kustomization
	item  model.Value
	// ref is the inline text or the path within item, which is replaced if only some fragments are left out.
	ref model.Value
	// separator joins the texts of the fragments.
	separator string
	fragments []*editFragment
}

// editFragment is the smallest piece of an entry that a build can do without: one document of a patch, or
// one replacement.
type editFragment struct {
	text  string
	edits []Edit
	// missingInputError matches the error of kustomize if the target or source does not exist. It is nil
	// if kustomize ignores that.
	missingInputError *regexp.Regexp
	// leftOut is set once kustomize has failed with that error.
	leftOut bool
}

// patchEntry reads an item of patches, or the configuration of a built-in patch transformer.
func (p *Plan) patchEntry(l *layer, item model.Value) *editEntry {
	ref := item.Get("path")
	for _, field := range []string{"patch", "jsonOp"} {
		if item.Get(field).Exists() {
			ref = item.Get(field)
		}
	}
	if !item.Get("target").Exists() {
		return p.mergePatchEntry(l, item, ref)
	}

	edit := selectorEdit(item.Get("target"), p.textOf(l, ref))
	return &editEntry{layer: l, item: item, fragments: []*editFragment{{edits: []Edit{edit}}}}
}

// mergePatchEntry reads strategic merge patches, each of which names its own target.
func (p *Plan) mergePatchEntry(l *layer, item, ref model.Value) *editEntry {
	entry := &editEntry{layer: l, item: item, ref: ref, separator: "---\n"}
	documents, _ := kio.FromBytes([]byte(p.textOf(l, ref))) // kustomize reports a patch that does not parse
	for _, document := range documents {
		// The getters of kyaml take any node for a mapping, and panic on a list.
		patch := model.NewValue(document.YNode())
		text, err := document.String()
		if err != nil || !patch.IsMap() { // kustomize refuses a JSON patch without a target
			return &editEntry{layer: l, item: item}
		}

		group, version := resid.ParseGroupVersion(patch.Find("apiVersion").Text())
		id := resid.ResId{
			Gvk:       resid.Gvk{Group: group, Version: version, Kind: patch.Find("kind").Text()},
			Name:      patch.Find("metadata", "name").Text(),
			Namespace: patch.Find("metadata", "namespace").Text(),
		}
		entry.fragments = append(entry.fragments, &editFragment{
			text:              text,
			edits:             []Edit{{Target: kinds.Link{Group: group, Kind: id.Kind, Name: plainOrEmpty(id.Name)}, Text: text}},
			missingInputError: regexp.MustCompile(regexp.QuoteMeta("no matches for Id " + id.String() + ";")),
		})
	}
	return entry
}

// replacementEntry reads a replacement, or a file with one or with a list of them.
func (p *Plan) replacementEntry(l *layer, item model.Value) *editEntry {
	entry := &editEntry{layer: l, item: item}
	replacements := []model.Value{item}
	if name := p.fileOf(l, item.Get("path")); name != "" {
		document := p.store.File(p.tree, name).Document()
		replacements = []model.Value{document}
		if document.IsList() {
			replacements = document.Items()
			entry.ref = item.Get("path")
		}
	}

	// Other edits may have put a value from any file into the source, so the digest covers all files.
	inputs := manifest.Hash(lists.Map(p.Inputs, p.tree.ID)...)
	for _, replacement := range replacements {
		text, _ := manifest.ToJSON(replacement) // kustomize reports a replacement that it cannot read
		fragment := &editFragment{text: "- " + strings.TrimSpace(string(text)) + "\n", missingInputError: missingSourceError(replacement.Get("source"))}
		for _, target := range replacement.Get("targets").Items() {
			edit := selectorEdit(target.Get("select"), manifest.Canonical(target))
			edit.digest = inputs
			edit.isReplacement = true
			fragment.edits = append(fragment.edits, edit)
		}
		entry.fragments = append(entry.fragments, fragment)
	}
	return entry
}

func missingSourceError(source model.Value) *regexp.Regexp {
	id := resid.ResId{
		Gvk:       resid.Gvk{Group: source.Get("group").Text(), Version: source.Get("version").Text(), Kind: source.Get("kind").Text()},
		Name:      source.Get("name").Text(),
		Namespace: source.Get("namespace").Text(),
	}
	return regexp.MustCompile(regexp.QuoteMeta("nothing selected by "+id.String()) + `(:|$)`)
}

// transformerEntry reads the built-in transformers that patch or replace. Their file can only be left out
// as a whole. So if it has several fragments, none gets a missingInputError, and all stay in the build.
func (p *Plan) transformerEntry(l *layer, item model.Value) *editEntry {
	entry := &editEntry{layer: l, item: item}
	nonObjectDocuments := func(f *manifest.File) []model.Value { return f.Other }
	configurations := lists.FlatMap(p.configurations(l, item.Text()), nonObjectDocuments)
	for _, config := range configurations {
		switch config.Get("kind").Text() {
		case "PatchTransformer", "PatchJson6902Transformer":
			entry.fragments = append(entry.fragments, p.patchEntry(l, config).fragments...)
		case "ReplacementTransformer":
			for _, replacement := range config.Get("replacements").Items() {
				entry.fragments = append(entry.fragments, p.replacementEntry(l, replacement).fragments...)
			}
		}
	}

	if len(configurations) > 1 || len(entry.fragments) > 1 {
		for _, fragment := range entry.fragments {
			fragment.missingInputError = nil
		}
	}
	return entry
}

func (p *Plan) replicasEntry(l *layer, item model.Value) *editEntry {
	name := item.Get("name").Text()
	fragment := &editFragment{
		// Kustomize scales only workloads, unless it is configured for other kinds.
		edits:             []Edit{{Target: kinds.Link{Group: "apps", Kind: "Deployment", Name: name}, Text: manifest.Canonical(item)}},
		missingInputError: regexp.MustCompile(regexp.QuoteMeta("resource with name " + name + " does not match a config")),
	}
	if p.usesAnyField("configurations") { // it may scale a pool, so it is never left out
		fragment.missingInputError = nil
	}
	return &editEntry{layer: l, item: item, fragments: []*editFragment{fragment}}
}

// generatorEntry has no fragments for a generator that creates its object.
func (p *Plan) generatorEntry(l *layer, item model.Value, kind string) *editEntry {
	entry := &editEntry{layer: l, item: item}
	if behavior := item.Get("behavior").Text(); behavior != "merge" && behavior != "replace" {
		return entry
	}

	name := item.Get("name").Text()
	edit := Edit{Target: kinds.Link{Kind: kind, Name: plainOrEmpty(name)}, Text: manifest.Canonical(item)}
	filesAndEnvs := pathValues("", item)
	for _, ref := range filesAndEnvs {
		contentHash := p.tree.ID(p.fileOf(l, ref))
		edit.digest += contentHash
	}
	namespace := item.Get("namespace").Text()
	message := `Kind:"` + kind + `", isClusterScoped:false}, Name:"` + name + `", Namespace:"` + namespace + `"} does not exist; cannot merge or replace`
	entry.fragments = []*editFragment{{edits: []Edit{edit}, missingInputError: regexp.MustCompile(regexp.QuoteMeta(message))}}
	return entry
}

func selectorEdit(selector model.Value, text string) Edit {
	target := kinds.Link{
		Group: plainOrEmpty(selector.Get("group").Text()),
		Kind:  plainOrEmpty(selector.Get("kind").Text()),
		Name:  plainOrEmpty(selector.Get("name").Text()),
	}
	return Edit{Target: target, Text: text, selector: selector}
}

// plainName matches a name that is no pattern and has no variable.
var plainName = regexp.MustCompile(`^[\w.:-]+$`)

func plainOrEmpty(name string) string {
	if !plainName.MatchString(name) {
		return ""
	}
	return name
}

// textOf returns the content of the file that ref names, or else the text of ref itself.
func (p *Plan) textOf(l *layer, ref model.Value) string {
	if name, isSubstituted := l.substitutes[ref]; isSubstituted { // for example, the downloaded copy of a remote patch
		return string(p.suppliedFiles[path.Join(path.Dir(l.file), name)])
	}
	name := p.fileOf(l, ref)
	if name == "" {
		return ref.Text()
	}

	text, _ := p.tree.ReadFile(name) // kustomize reports a file that cannot be read
	return string(text)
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
