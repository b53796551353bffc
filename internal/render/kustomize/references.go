package kustomize

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// followReferences adds to the plan the files, bases and components that the kustomization l refers to.
// Entries that kustomize would download or run are omitted from the build.
//
// A kustomization with only a list of resources can be built by concatenating them. Anything else sets
// p.needsKustomize.
func (p *Plan) followReferences(l *layer) {
	if !l.field("resources").IsList() {
		p.needsKustomize = true
	}
	// Resources come first: when a value is traced to its line, later inputs count as patches of earlier ones.
	for key, v := range l.value.Fields() {
		if keyIsOneOf(key, "resources", "bases") {
			addEach(l, v, p.addResource)
		}
	}
	for key, v := range l.value.Fields() {
		if !keyIsOneOf(key, "apiVersion", "kind", "metadata", "resources", "bases") {
			p.needsKustomize = true
			p.followField(l, key, v)
		}
	}
}

func (p *Plan) followField(l *layer, key string, v model.Value) {
	switch {
	case keyIsOneOf(key, "components"):
		before := len(p.Inputs)
		addEach(l, v, p.addResource)
		l.patches = append(l.patches, p.Inputs[before:]...) // any file of a component may change l's resources
	case keyIsOneOf(key, "configMapGenerator", "secretGenerator"):
		addEach(l, v, p.addGenerator)
	case keyIsOneOf(key, "generators", "transformers"):
		addEach(l, v, p.addPlugin)
	case keyIsOneOf(key, "helmCharts", "helmChartInflationGenerator"):
		addEach(l, v, p.addChart)
	case keyIsOneOf(key, "validators"): // they change nothing
		l.removedEntries = append(l.removedEntries, v.Items()...)
	default:
		p.addFiles(l, l.file, pathValues(key, v))
	}
}

func addEach(l *layer, list model.Value, add func(*layer, model.Value)) {
	for _, item := range list.Items() {
		add(l, item)
	}
}

// remoteRef matches what kustomize would download.
var remoteRef = regexp.MustCompile(`(?i)^(git::|[a-z][a-z0-9+.-]*://|[a-z][a-z0-9-]*@|github\.com[/:])`)

func isRemote(ref string) bool {
	mayBeRemote := strings.ContainsAny(ref, ":@") || strings.Contains(strings.ToLower(ref), "github.com") // faster than the pattern
	return mayBeRemote && remoteRef.MatchString(ref)
}

// pathFields name files in kustomizations and in the configurations of built-in plugins.
var pathFields = []string{
	"crds", "configurations", "path", "paths", "files", "env", "envs", "patchesStrategicMerge",
	"valuesFile", "additionalValuesFiles", "targetFilePath", "chartHome",
}

func keyIsOneOf(key string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return strings.EqualFold(key, name) })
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
	// A file outside the kustomization's folder may be read only if it is part of the user's input.
	mayBeRead := revision.Within(name, dir) || p.tree.Confines(name)
	if p.tree.IsFile(name) && !mayBeRead {
		p.fail(model.Position{File: l.file}, "kustomize cannot render it: a file lies outside of the kustomization that names it")
		return ""
	}
	return name
}

func (p *Plan) addResource(l *layer, item model.Value) {
	switch name := p.locate(l, item.Text()); {
	case isRemote(item.Text()):
		p.omit(l, item, remoteResourceOmission(l, item))
	case name == "" && p.Err != nil: // the plan has already failed
	case name == "" || !p.tree.Exists(name):
		p.omit(l, item, Omission{Reason: missingResource(item.Text()), Name: item.Text(), Missing: true})
	case p.tree.IsDir(name):
		var noReplacement model.Value // use the folder's own kustomization.yaml
		p.addLayer(name, l, noReplacement)
	case p.parse(name).Encrypted:
		p.omit(l, item, Omission{Reason: encryptedResource(path.Base(name)), Name: name, Digest: p.tree.ID(name)})
	default:
		p.resources = append(p.resources, name)
	}
}

// remoteResourceOmission describes a remote entry, with what is needed to download it later: as a folder
// of a git repository (Base), or as a single file (URL).
func remoteResourceOmission(l *layer, item model.Value) Omission {
	ref := item.Text()
	o := Omission{Reason: NotFetched(ref), Name: ref, Base: parseRemoteBase(ref)}
	o.Component = slices.Contains(l.field("components").Items(), item)
	if isFileURL(ref) && !o.Component {
		o.URL = ref
	}
	return o
}

// addFiles records patches and other configuration. containingFile has the references: it is the
// kustomization itself, or the configuration of a built-in plugin.
func (p *Plan) addFiles(l *layer, containingFile string, refs []model.Value) {
	for _, ref := range refs {
		_, file := splitKey(ref.Text())
		// To use a downloaded patch, the build edits its URL in the kustomization. It does not edit the
		// configuration of a plugin, so a URL in there fails the build.
		canBeDownloaded := containingFile == l.file && isFileURL(ref.Text()) && l.hasOwnPath(ref)
		switch {
		case canBeDownloaded:
			p.RemotePatches = append(p.RemotePatches, RemotePatch{Position: manifest.At(containingFile, ref), URL: ref.Text(), layer: l, ref: ref})
		case isRemote(file) || isRemote(ref.Text()):
			p.fail(manifest.At(containingFile, ref), NotFetched(file).String())
			p.Remote = true
		default:
			if name := p.locate(l, file); name != "" && p.tree.IsFile(name) {
				p.parse(name) // records the file as an input, with any fatal syntax error
				l.patches = append(l.patches, name)
			} else if plainPath.MatchString(file) { // kept to explain the error that kustomize will give
				p.absentFiles = append(p.absentFiles, absentFile{Position: manifest.At(containingFile, ref), name: file})
			}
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

// isFileURL matches what kustomize tries to get as a single file.
var isFileURL = regexp.MustCompile(`^https?://`).MatchString

// hasOwnPath reports whether a path is in the kustomization itself, and not in a plugin's configuration.
func (l *layer) hasOwnPath(ref model.Value) bool {
	return slices.Contains(pathValues("", l.value), ref)
}
