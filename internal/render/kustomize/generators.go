package kustomize

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// addGenerator records the files of a ConfigMap or Secret generator in the kustomization l. A file that is
// remote or missing would fail the whole build, so kustomize gets a literal with a placeholder instead:
//
//	files: [kept-out-of-git]   becomes   literals: [kept-out-of-git=rollout-pin.dev/unavailable:HASH]
func (p *Plan) addGenerator(l *layer, generator model.Value) {
	p.Content |= manifest.ConfigMapsAndSecrets
	for field, v := range generator.Fields() {
		for _, ref := range pathValues(field, v) {
			_, file := splitKey(ref.Text())
			if name := p.locate(l, file); name != "" && !isRemote(ref.Text()) {
				p.addInput(name)
			} else {
				p.usePlaceholder(l, generator, field, ref)
			}
		}
	}
}

// usePlaceholder replaces ref, an entry in a field of a generator, and lists it for download if possible.
func (p *Plan) usePlaceholder(l *layer, generator model.Value, field string, ref model.Value) {
	key, file := splitKey(ref.Text())
	id := manifest.Hash(file)[:16]
	isEnvFile := !keyIsOneOf(field, "files")
	if isEnvFile {
		key = UnknownKeys + id
	}
	placeholder := key + "=" + Unavailable + id

	if l.placeholderLiterals == nil {
		l.placeholderLiterals = map[model.Value][]string{}
	}
	l.placeholderLiterals[generator] = append(l.placeholderLiterals[generator], placeholder)
	l.removedEntries = append(l.removedEntries, ref)

	// The file of a Secret must not end up in the download cache.
	if isFileURL(file) && slices.Contains(l.field("configMapGenerator").Items(), generator) {
		remote := GeneratorFile{Position: manifest.At(l.file, ref), URL: file, layer: l, generator: generator, ref: ref, placeholder: placeholder}
		if !isEnvFile {
			remote.key = key
		}
		p.GeneratorFiles = append(p.GeneratorFiles, remote)
	}
}

// Unavailable begins the value of a generated key whose file is remote or not in the
// revision. The rest of the value identifies the file.
const Unavailable = "rollout-pin.dev/unavailable:"

// UnknownKeys begins the key that stands for all keys of an unavailable env file.
const UnknownKeys = "rollout-pin.unknown-keys."

// GeneratorFile is an entry of files or envs in a configMapGenerator.
type GeneratorFile struct {
	model.Position
	URL string

	layer          *layer
	generator, ref model.Value
	// key is empty for an env file.
	key         string
	placeholder string
}

// SupplyGeneratorFile gives the content of a file, which replaces its placeholder.
func (p *Plan) SupplyGeneratorFile(f GeneratorFile, text []byte) {
	ref := p.addFile(f.layer, text)
	if f.key != "" {
		ref = f.key + "=" + ref
	}
	f.layer.replace(f.ref, ref)
	f.layer.placeholderLiterals[f.generator] = slices.DeleteFunc(f.layer.placeholderLiterals[f.generator], func(literal string) bool { return literal == f.placeholder })
}
