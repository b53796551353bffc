package kustomize

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// remoteRef matches what kustomize would download.
var remoteRef = regexp.MustCompile(`(?i)^(git::|[a-z][a-z0-9+.-]*://|[a-z][a-z0-9-]*@|github\.com[/:])`)

func isRemote(ref string) bool {
	return (strings.ContainsAny(ref, ":@") || strings.Contains(strings.ToLower(ref), "github.com")) && remoteRef.MatchString(ref)
}

// pathFields name files in kustomizations and in the configurations of built-in plugins.
var pathFields = []string{
	"crds", "configurations", "path", "paths", "files", "env", "envs", "patchesStrategicMerge",
	"valuesFile", "additionalValuesFiles", "targetFilePath", "chartHome",
}

func keyIsOneOf(key string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(key, name) })
}

// followReferences adds to the plan everything that the kustomization l refers to. Resources come
// first: when a value is traced to its line, later inputs count as patches of earlier ones.
// p.transforms becomes true unless the kustomization only lists resources.
func (p *Plan) followReferences(l *layer) {
	p.transforms = p.transforms || !l.field("resources").IsList()
	for key, v := range l.value.Fields() {
		if keyIsOneOf(key, "resources", "bases") {
			for _, item := range v.Items() {
				p.addResource(l, item)
			}
		}
	}
	for key, v := range l.value.Fields() {
		if keyIsOneOf(key, "apiVersion", "kind", "metadata", "resources", "bases") {
			continue
		}
		p.transforms = true
		before := len(p.Inputs)
		var addItem func(*layer, model.Value)
		switch {
		case keyIsOneOf(key, "components"):
			addItem = p.addResource
		case keyIsOneOf(key, "configMapGenerator", "secretGenerator"):
			addItem = p.addGenerator
		case keyIsOneOf(key, "generators", "transformers"):
			addItem = p.addPlugin
		case keyIsOneOf(key, "helmCharts", "helmChartInflationGenerator"):
			addItem = p.addChart
		case keyIsOneOf(key, "validators"): // they change nothing
			l.dropped = append(l.dropped, v.Items()...)
		default:
			p.addFiles(l, l.file, pathValues(key, v))
		}
		for _, item := range v.Items() {
			if addItem != nil {
				addItem(l, item)
			}
		}
		if keyIsOneOf(key, "components") {
			l.patches = append(l.patches, p.Inputs[before:]...)
		}
	}
}

// pathValues finds the values that name files below a key.
func pathValues(key string, v model.Value) []model.Value {
	if keyIsOneOf(key, "commonLabels", "commonAnnotations", "labels", "annotations", "valuesInline", "fieldSpecs") {
		return nil // these keys are the user's, or name fields
	}
	if text := v.Text(); text != "" && !strings.Contains(text, "\n") && keyIsOneOf(key, pathFields...) {
		return []model.Value{v}
	}
	out := lists.FlatMap(v.Items(), func(item model.Value) []model.Value { return pathValues(key, item) })
	for key, field := range v.Fields() {
		out = append(out, pathValues(key, field)...)
	}
	return out
}

// splitKey splits "key=path", the form in generators.
func splitKey(text string) (key, file string) {
	if key, file, ok := strings.Cut(text, "="); ok && !strings.ContainsAny(key, ":/?") {
		return key, file
	}
	return path.Base(text), text
}

// locate returns the real path of a reference, "" if it is remote or missing.
func (p *Plan) locate(l *layer, ref string) string {
	dir := path.Dir(l.file)
	name, err := p.tree.Resolve(path.Join(dir, ref))
	if err != nil || path.IsAbs(ref) || isRemote(ref) {
		return ""
	}
	if p.tree.IsFile(name) && !revision.Within(name, dir) && !p.tree.Confines(name) {
		p.fail(model.Position{File: l.file}, "kustomize cannot render it: a file lies outside of the kustomization that names it")
		return ""
	}
	return name
}

// omit leaves an entry out of the build, and records it in p.Omitted.
func (p *Plan) omit(l *layer, item model.Value, o Omission) {
	o.Position, o.layer, o.item = manifest.At(l.file, item), l, item
	p.Omitted = append(p.Omitted, o)
	l.dropped = append(l.dropped, item)
}

func (p *Plan) addResource(l *layer, item model.Value) {
	switch name := p.locate(l, item.Text()); {
	case isRemote(item.Text()):
		o := Omission{Reason: NotFetched(item.Text()), Name: item.Text(), Base: parseRemoteBase(item.Text())}
		o.Component = slices.Contains(l.field("components").Items(), item)
		if isFileURL(item.Text()) && !o.Component {
			o.URL = item.Text()
		}
		p.omit(l, item, o)
	case name == "" && p.Err != nil: // the plan has already failed
	case name == "" || !p.tree.Exists(name):
		p.omit(l, item, Omission{Reason: missingResource(item.Text()), Name: item.Text(), Missing: true})
	case p.tree.IsDir(name):
		p.addLayer(name, l, model.Value{})
	case p.parse(name).Encrypted:
		p.omit(l, item, Omission{Reason: encryptedResource(path.Base(name)), Name: name, Digest: p.tree.ID(name)})
	default:
		p.resources = append(p.resources, name)
		l.resources = append(l.resources, name)
	}
}

// addFiles records patches and other configuration. Kustomize reports those that are missing.
func (p *Plan) addFiles(l *layer, containingFile string, refs []model.Value) {
	for _, ref := range refs {
		_, file := splitKey(ref.Text())
		if containingFile == l.file && isFileURL(ref.Text()) && l.hasOwnPath(ref) {
			p.RemotePatches = append(p.RemotePatches, RemotePatch{Position: manifest.At(containingFile, ref), URL: ref.Text(), layer: l, ref: ref})
		} else if isRemote(file) || isRemote(ref.Text()) {
			p.fail(manifest.At(containingFile, ref), NotFetched(file).String())
			p.Remote = true
		} else if name := p.locate(l, file); name != "" && p.tree.IsFile(name) {
			p.parse(name)
			l.patches = append(l.patches, name)
		} else if plainPath.MatchString(file) {
			p.absent = append(p.absent, absentFile{Position: manifest.At(containingFile, ref), name: file})
		}
	}
}

// plainPath does not match an inline patch, which may hold a secret.
var plainPath = regexp.MustCompile(`^[\w./@+-]+$`)

// absentFile is an entry of a kustomization, as it is written.
type absentFile struct {
	model.Position
	name string
}

// Unavailable begins the value of a generated key whose file is remote or not in the
// revision. The rest of the value identifies the file.
const Unavailable = "rollout-pin.dev/unavailable:"

// addGenerator records the files of a ConfigMap or Secret generator. One that is remote or missing
// becomes a literal with a placeholder.
func (p *Plan) addGenerator(l *layer, item model.Value) {
	p.Content |= manifest.Values
	for field, v := range item.Fields() {
		for _, ref := range pathValues(field, v) {
			key, file := splitKey(ref.Text())
			if name := p.locate(l, file); name != "" && !isRemote(ref.Text()) {
				p.addInput(name)
				continue
			}
			id := manifest.Hash(file)[:16]
			if !keyIsOneOf(field, "files") {
				key = UnknownKeys + id
			}
			if l.literals == nil {
				l.literals = map[model.Value][]string{}
			}
			placeholder := key + "=" + Unavailable + id
			l.dropped = append(l.dropped, ref)
			l.literals[item] = append(l.literals[item], placeholder)
			// The file of a Secret must not end up in the cache.
			if isFileURL(file) && slices.Contains(l.field("configMapGenerator").Items(), item) {
				remote := GeneratorFile{Position: manifest.At(l.file, ref), URL: file, layer: l, generator: item, ref: ref, placeholder: placeholder}
				if keyIsOneOf(field, "files") {
					remote.key = key
				}
				p.GeneratorFiles = append(p.GeneratorFiles, remote)
			}
		}
	}
}

// UnknownKeys begins the key that stands for all keys of an unavailable env file.
const UnknownKeys = "rollout-pin.unknown-keys."

// addPlugin handles an entry of generators or transformers. A built-in plugin stays in the build. For
// KSOPS, the encrypted Secrets are output without decryption. Any other plugin is omitted, and never run.
func (p *Plan) addPlugin(l *layer, item model.Value) {
	name, f := p.locate(l, item.Text()), new(manifest.File)
	switch {
	case strings.Contains(item.Text(), "\n"):
		f = p.store.Parse(l.file, []byte(item.Text()), 0)
	case name != "" && p.tree.IsFile(name):
		f = p.parse(name)
	}
	refs := lists.FlatMap(f.Other, func(v model.Value) []model.Value { return pathValues("", v) })
	allDocumentsHave := func(key, value string) bool {
		return f.Err == nil && len(f.Other) > 0 && len(f.Other) == f.Stats.Documents &&
			!slices.ContainsFunc(f.Other, func(v model.Value) bool { return v.Get(key).Text() != value })
	}
	runsHelm := func(v model.Value) bool { return strings.HasPrefix(v.Get("kind").Text(), "Helm") }
	hasOtherObjects := func(ref model.Value) bool { return !p.hasOnlySecrets(p.locate(l, ref.Text())) }
	switch {
	case allDocumentsHave("apiVersion", "builtin") && !slices.ContainsFunc(f.Other, runsHelm):
		p.Content |= manifest.Values
		l.patches = append(l.patches, name)
		p.addFiles(l, cmp.Or(name, l.file), refs)
	case allDocumentsHave("kind", "ksops") && !slices.ContainsFunc(refs, hasOtherObjects):
		l.dropped = append(l.dropped, item)
		for _, o := range lists.FlatMap(refs, func(ref model.Value) []*model.Object { return p.parse(p.locate(l, ref.Text())).Objects }) {
			secret := *o
			for up := l; up != nil; up = up.parent {
				secret.Namespace = cmp.Or(up.field("namespace").Text(), secret.Namespace)
			}
			p.encrypted = append(p.encrypted, &secret)
		}
	default:
		o := Omission{Reason: pluginNotRun, Name: name, Digest: item.Text() + p.addOmittedInputs(l, append(refs, item))}
		config, _ := p.tree.ReadFile(name) // an inline configuration has no file
		o.Plugin = cmp.Or(string(config), item.Text())
		o.Transformer = slices.Contains(l.field("transformers").Items(), item)
		if f.Stats.Documents > 0 && !p.inPolicyGenerator {
			o.Wrapped = p.policyGeneratorOutput(l, name)
		}
		p.omit(l, item, o)
	}
}

func (p *Plan) hasOnlySecrets(name string) bool {
	if name == "" {
		return false
	}
	f := p.parse(name)
	return len(f.Objects) > 0 && f.Content == manifest.Values && !f.Encrypted
}

// addOmittedInputs records the files that an omitted part would read, including those of a
// kustomization that it names. It returns their content hashes, so that an edit of one changes the
// part's digest.
func (p *Plan) addOmittedInputs(l *layer, refs []model.Value) string {
	var ids []string
	for _, ref := range refs {
		if name := p.locate(l, ref.Text()); name != "" {
			included := &Plan{tree: p.tree, store: p.store, isInput: map[string]bool{}, layers: slices.Clip(p.layers)}
			if File(p.tree, name) != "" && !p.isInput[File(p.tree, name)] {
				included.isInput = maps.Clone(p.isInput)
				included.addLayer(name, l, model.Value{})
			}
			for _, file := range append(p.tree.Files(name), included.Inputs...) {
				p.addInput(file)
				ids = append(ids, p.tree.ID(file))
			}
		}
	}
	return strings.Join(ids, " ")
}
