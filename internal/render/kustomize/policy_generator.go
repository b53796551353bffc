package kustomize

import (
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// policyGeneratorOutput lists what the PolicyGenerators in a file can output. That kustomize plugin of Open
// Cluster Management is not run, but it only wraps the files that it lists in policies:
//
//	kind: PolicyGenerator
//	policies:
//	- manifests:
//	  - path: configmap.yaml
//
// If none of those is machine-related, the plugin can affect a pool only through objects that the pool
// refers to. The result is nil if that is not certain, or if the file configures another plugin.
func (p *Plan) policyGeneratorOutput(l *layer, file string) *Wrapped {
	text, err := p.tree.ReadFile(file)
	if err != nil || mayHoldMachines(text) {
		return nil
	}
	out := new(Wrapped)
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var generator policyGenerator
		err := decoder.Decode(&generator)
		if errors.Is(err, io.EOF) {
			return out
		}
		if err != nil || generator.Kind != "PolicyGenerator" || model.GroupOf(generator.APIVersion) != wellknown.OCMPolicyGroup {
			return nil
		}
		for _, policy := range generator.Policies {
			for _, entry := range policy.Manifests {
				if !p.addWrapped(out, p.locate(l, entry.Path), len(entry.Patches) > 0) {
					return nil
				}
			}
		}
	}
}

type policyGenerator struct {
	APIVersion string `yaml:"apiVersion"`
	Kind       string
	Policies   []struct {
		Manifests []struct {
			Path    string
			Patches []yaml.Node
		}
	}
}

// Wrapped lists the output of a plugin that produces nothing machine-related, and no Flux or Argo CD object.
type Wrapped struct {
	// Objects are those that a pool may refer to, or whose kind the setting machineKinds names.
	Objects []kinds.Link
}

// addWrapped adds a file or a folder. It is not ok if that is missing or may hold machines.
func (p *Plan) addWrapped(into *Wrapped, name string, patched bool) (ok bool) {
	if name == "" || !p.tree.Exists(name) {
		return false
	}
	files, mayBeRenamed := p.tree.Files(name), patched
	if isKustomization := File(p.tree, name) != ""; isKustomization {
		// The folder may hold the generator itself, so its plan must not look into plugins.
		built := &Plan{tree: p.tree, store: p.store, isInput: map[string]bool{}, inPolicyGenerator: true}
		built.addLayer(name, nil, model.Value{})
		if built.Err != nil || len(built.Omitted)+len(built.RemotePatches) > 0 {
			return false
		}
		files, mayBeRenamed = built.Inputs, true
	}
	for _, file := range files {
		text, err := p.tree.ReadFile(file)
		if err != nil || mayHoldMachines(text) {
			return false
		}
		into.add(p.store.File(p.tree, file).Objects, text, mayBeRenamed)
	}
	return true
}

func mayHoldMachines(text []byte) bool {
	content := manifest.ContentMentionedIn(string(text))
	beyondConfigMapsAndSecrets := content &^ manifest.Values
	hasEncryptedKind := bytes.Contains(text, []byte("kind: "+manifest.CiphertextPrefix))
	return beyondConfigMapsAndSecrets != 0 || hasEncryptedKind
}

var configMapOrSecret = regexp.MustCompile(`kind["']?:\s*["']?(ConfigMap|\w*Secret)\b|(configMap|secret)Generator`)

// add lists the objects of a file. If the text has more ConfigMaps or Secrets than were parsed, or a
// patch may rename them, it also adds links without a name, which match any.
func (w *Wrapped) add(objects []*model.Object, text []byte, mayBeRenamed bool) {
	withUnknownName := len(configMapOrSecret.FindAll(text, -1))
	for _, o := range objects {
		ref := manifest.SecretOf(o) // the Secret that o produces, or else o itself
		w.Objects = append(w.Objects, kinds.Link{Group: ref.Group, Kind: ref.Kind, Name: ref.Name})
		if !mayBeRenamed && slices.Contains([]model.GroupKind{manifest.ConfigMap, manifest.Secret}, ref.GroupKind) {
			withUnknownName--
		}
	}
	if withUnknownName > 0 {
		w.Objects = append(w.Objects, kinds.Link{Kind: manifest.ConfigMap.Kind}, kinds.Link{Kind: manifest.Secret.Kind})
	}
}
