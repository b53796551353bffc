package kustomize

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// suppliedPrefix begins the name under which kustomize reads a supplied part.
const suppliedPrefix = ".rollout-pin-supplied-"

// Supply gives the build the manifests of an entry that Load omitted, after the caller has downloaded or
// rendered them. Kustomize then finds a made-up local file in the kustomization that had the entry:
//
//	resources: [https://example.com/all.yaml]   becomes   resources: [.rollout-pin-supplied-HASH.yaml]
func (p *Plan) Supply(o Omission, text []byte) {
	kustomization := o.layer
	kustomization.suppliedResources = append(kustomization.suppliedResources, p.addFile(kustomization, text))
	o.markSupplied()
}

// markSupplied records that the build no longer lacks the objects of the omitted entry.
func (o Omission) markSupplied() { o.layer.suppliedItems = append(o.layer.suppliedItems, o.item) }

// Mount gives the build a downloaded remote component. A component patches the resources of the
// kustomization that includes it, so it cannot be built first and supplied as manifests. Its repository
// appears in a made-up folder instead.
func (p *Plan) Mount(o Omission, component *Plan) {
	folder := suppliedPrefix + manifest.Hash(o.Name)
	if p.mounts == nil {
		p.mounts = map[string]*Plan{}
	}
	kustomization, entry := o.layer, o.item
	p.mounts[path.Join(path.Dir(kustomization.file), folder)] = component
	p.ksopsSecrets = append(p.ksopsSecrets, component.ksopsSecrets...) // Its encrypted Secrets join the build.

	componentDir := path.Dir(component.root.file)
	kustomization.replace(entry, path.Join(folder, componentDir))
	o.markSupplied()
}

// replace makes kustomize read a local name instead of the URL in ref, even if Load has removed that entry.
func (l *layer) replace(ref model.Value, name string) {
	if l.substitutes == nil {
		l.substitutes = map[model.Value]string{}
	}
	l.substitutes[ref] = name
	l.removedEntries = slices.DeleteFunc(l.removedEntries, func(entry model.Value) bool { return entry == ref })
}

// addFile puts a file beside a kustomization, and returns its name.
func (p *Plan) addFile(l *layer, text []byte) string {
	name := suppliedPrefix + manifest.Hash(string(text)) + ".yaml"
	if p.suppliedFiles == nil {
		p.suppliedFiles = map[string][]byte{}
	}
	p.suppliedFiles[path.Join(path.Dir(l.file), name)] = text
	p.needsKustomize = true
	return name
}

// RemotePatch is a file that a kustomization names by its URL, and cannot be built without.
type RemotePatch struct {
	model.Position
	URL string

	layer *layer
	ref   model.Value
}

// SupplyPatches downloads all RemotePatches. Load has set Err because they were missing, and that error is
// now cleared. If a patch is not available, the text of get's error becomes that of Err.
func (p *Plan) SupplyPatches(get func(url string) ([]byte, error)) {
	if !p.awaitsPatches {
		return
	}
	p.Err = nil
	p.cachedEditEntries = nil // This cache of the build's patches lacks the remote ones.
	for _, patch := range p.RemotePatches {
		text, err := get(patch.URL)
		if err != nil {
			p.fail(patch.Position, err.Error())
			continue
		}
		patch.layer.replace(patch.ref, p.addFile(patch.layer, text))
	}
	p.awaitsPatches = false
	p.Remote = p.Err != nil // It tells callers that Err is about a download.
}
