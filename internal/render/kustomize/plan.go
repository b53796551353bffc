// Package kustomize builds kustomizations in two steps. Load follows the references and
// finds every input without running kustomize. Build runs kustomize on those files alone,
// so a build cannot depend on anything that was not recorded, and opens no connection.
package kustomize

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Plan is a kustomization with everything that it reads.
type Plan struct {
	// Inputs are the files, in the order of their use.
	Inputs []string
	// Omitted are the parts that cannot be built here. The rest is built without them.
	Omitted []Omission
	// RemotePatches are the patches and other settings that are named by a URL.
	RemotePatches []RemotePatch
	// GeneratorFiles are the files of ConfigMaps that are named by a URL. They have placeholders until
	// they are supplied.
	GeneratorFiles []GeneratorFile
	Content        manifest.Content
	// Err is set if the kustomization cannot be built at all.
	Err *manifest.Error
	// Cyclic is true if the cause is a cycle, Remote if it is a remote patch.
	Cyclic, Remote bool
	// KeepVariables is set by a caller that substitutes variables, so that no text with one is trimmed.
	KeepVariables bool

	tree  *revision.Tree
	store *manifest.Store
	root  *layer
	// layers are the kustomizations in the order of their use.
	layers []*layer
	// resources are the files of objects, as often as they are named.
	resources []string
	isInput   map[string]bool
	// absent are the patches and other settings that do not exist.
	absent []absentFile
	// supplied are the manifests of omitted parts, by made-up file names.
	supplied map[string][]byte
	// mounts are the plans of remote components, by the made-up folders of their repositories.
	mounts map[string]*Plan
	// encrypted are the Secrets that the KSOPS plugin would decrypt.
	encrypted []*model.Object
	// entries caches editEntries.
	entries []*editEntry
	// awaitsPatches is true if Err is only about RemotePatches.
	awaitsPatches bool
	// transforms is false if the build only concatenates its resources.
	transforms        bool
	inPolicyGenerator bool
}

// Omission is a remote resource, a plugin, a chart or a missing file.
type Omission struct {
	model.Position
	// Reason says why the part is omitted. Its key is a part of Digest, which approvals store.
	Reason wording.Reason
	// Name is the URL, chart or path.
	Name string
	// Digest changes with anything that may change what the part contributes.
	Digest string
	// Missing is true for a resource that does not exist.
	Missing bool
	// Chart, Base or URL is set for a part that the caller may supply. A URL without the
	// suffix of a file may be either a Base or a file.
	Chart *Chart
	Base  *RemoteBase
	URL   string
	// Component is true if Base is an entry of components. It cannot be built by itself: see Mount.
	Component bool
	// Plugin is the configuration of a plugin.
	Plugin string
	// Transformer is true for a plugin that is given the other objects, and may change them.
	Transformer bool
	// Wrapped, if set, lists what the output of a plugin may contain.
	Wrapped *Wrapped

	layer *layer
	item  model.Value
}

// layer is one kustomization.
type layer struct {
	file   string
	value  model.Value
	parent *layer
	// generated is true if value is not the text of the file.
	generated bool
	// dropped are the list items that kustomize must not see.
	dropped []model.Value
	// supplied are further resources, which replace dropped ones.
	supplied []string
	// suppliedItems are the entries of the omitted parts that the build was given after all.
	suppliedItems []model.Value
	// downloaded are the texts that kustomize reads in place of entries: local names for remote patches,
	// components and generator files, and what remains of a patch that is partly left out.
	downloaded map[model.Value]string
	// literals are the placeholders for generator files that are missing or remote.
	literals map[model.Value][]string
	// resources are the files of objects that it lists itself.
	resources []string
	// patches are the inputs that change resources.
	patches []string
}

// These stop bases that include each other many times over. Kustomize's time grows with
// the square of its output.
const (
	maxLayers        = 20_000
	maxLayersPerFile = 20
)

// IsFile reports whether name is that of a kustomization file.
func IsFile(name string) bool { return slices.Contains(fileNames, path.Base(name)) }

var fileNames = konfig.RecognizedKustomizationFileNames()

// File returns the kustomization file of a folder, "" if it has none.
func File(t *revision.Tree, dir string) string {
	for _, name := range fileNames {
		if name = path.Join(dir, name); t.IsFile(name) {
			return name
		}
	}
	return ""
}

// Load plans the build of dir. If root is present, it replaces dir's kustomization file.
func Load(t *revision.Tree, store *manifest.Store, dir string, root model.Value) *Plan {
	p := &Plan{tree: t, store: store, isInput: map[string]bool{}}
	if resolved, err := t.Resolve(dir); err == nil {
		dir = resolved
	}
	p.root = p.addLayer(dir, nil, root)
	if p.Err == nil && len(p.RemotePatches) > 0 {
		p.fail(p.RemotePatches[0].Position, NotFetched(p.RemotePatches[0].URL).String())
		p.Remote, p.awaitsPatches = true, true
	}
	for i := range p.Omitted {
		p.Omitted[i].Digest = p.omissionDigest(p.Omitted[i])
	}
	return p
}

func (p *Plan) fail(at model.Position, problem string) {
	p.Err = cmp.Or(p.Err, &manifest.Error{Position: at, Problem: problem})
}

func (p *Plan) addInput(name string) {
	if !p.isInput[name] {
		p.isInput[name] = true
		p.Inputs = append(p.Inputs, name)
	}
}

// parse records a file that kustomize reads as YAML.
func (p *Plan) parse(name string) *manifest.File {
	p.addInput(name)
	f := p.store.File(p.tree, name)
	p.Content |= f.Content
	// Kustomize accepts some text that does not parse here, such as a template expression in a key.
	p.transforms = p.transforms || f.Err != nil
	if f.Unsafe || f.Relevant {
		p.Err = cmp.Or(p.Err, f.Err)
	}
	return f
}

// addLayer adds the kustomization of dir, or replacement if that is present, and all that it refers to.
func (p *Plan) addLayer(dir string, parent *layer, replacement model.Value) *layer {
	l := &layer{file: File(p.tree, dir), parent: parent}
	if l.file != "" {
		f := p.parse(l.file)
		l.value = f.Document()
		p.Err = cmp.Or(p.Err, f.Err)
	}
	if replacement.Present() {
		l.file = cmp.Or(l.file, path.Join(dir, fileNames[0]))
		l.value = replacement
		l.generated = true
	}
	for up := parent; up != nil; up = up.parent {
		if up.file == l.file {
			p.fail(model.Position{File: l.file}, "kustomize cannot render it: kustomizations name each other")
			p.Cyclic = true
			return l
		}
	}
	p.layers = append(p.layers, l)
	switch {
	case l.file == "":
		p.fail(model.Position{File: dir}, "kustomize cannot render it: there is no kustomization file")
	case len(p.layers) > maxLayers:
		p.fail(model.Position{File: l.file}, fmt.Sprintf("the build includes more than %d kustomizations", maxLayers))
	case len(p.layers) > maxLayersPerFile*(len(p.isInput)+1):
		p.fail(model.Position{File: l.file}, fmt.Sprintf("the build includes more than %d kustomizations for each of its files: its bases include each other too often", maxLayersPerFile))
	default:
		p.followReferences(l)
	}
	return l
}

// omissionDigest covers an omitted part and the transformations above it, but not the resources
// beside it: scaling a pool does not change the remote base next to it.
func (p *Plan) omissionDigest(o Omission) string {
	return manifest.Hash(append([]string{o.Reason.Key(), o.Name, o.Digest}, p.transformationsFrom(o.layer)...)...)
}

// transformationsFrom describes what a kustomization, and those above it, do to its resources.
func (p *Plan) transformationsFrom(l *layer) []string {
	var parts []string
	for ; l != nil; l = l.parent {
		files := l.patches
		if l.field("replacements").Exists() || l.field("vars").Exists() {
			files = p.Inputs
		}
		parts = append(parts, manifest.Canonical(l.value, "apiVersion", "kind", "resources", "bases", "configMapGenerator", "secretGenerator", "generators", "helmCharts"))
		parts = append(parts, lists.Map(files, p.tree.ID)...)
	}
	return parts
}

// field finds a key in any case, as kustomize's JSON decoder does.
func (l *layer) field(name string) model.Value {
	for key, v := range l.value.Fields() {
		if strings.EqualFold(key, name) {
			return v
		}
	}
	return model.Value{}
}
