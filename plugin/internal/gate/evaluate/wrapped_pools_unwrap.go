package evaluate

import (
	"errors"
	"io"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
)

// unwrapped is a wrapper, such as a ConfigMap with manifests in its data, split into those manifests and the
// rest. If two versions have the same restDigest, they differ only inside their manifests, which can then be
// compared in pairs.
type unwrapped struct {
	manifests []*model.Object
	// restDigest covers everything else, and the place and name of each manifest.
	restDigest string
}

// templateMarkers start a text that is filled in later, or that is encrypted. "#@" is for ytt.
var templateMarkers = []string{"{{", "{%", "${", "$(", "#@", "ENC["}

// unwrap splits a wrapper. It fails unless all manifests are plain YAML, each for a different object.
func unwrap(wrapper *model.Object) (u unwrapped, ok bool) {
	hasVariables := len(wrapper.Placeholders) > 0
	if hasVariables || slices.ContainsFunc(templateMarkers, wrapper.Mentions) {
		return u, false
	}
	for key, field := range wrapper.Fields() {
		isPlain := true
		switch {
		case key == "metadata", key == "status": // The caller compares the metadata.
		case key == "data" && wrapper.GroupKind() == manifest.Secret:
			isPlain = u.addSecretData(wrapper, field)
		default:
			isPlain = u.add(field, wrapper.Origin)
		}
		if !isPlain {
			return u, false
		}
	}

	seen := map[model.Reference]bool{}
	for _, o := range u.manifests {
		if seen[o.Reference()] {
			return u, false
		}
		seen[o.Reference()] = true
	}
	return u, true
}

// add collects the manifests in a field, and hashes the rest. A manifest may be a nested object, or YAML
// text in a string.
func (u *unwrapped) add(v model.Value, origin model.Origin) (isPlain bool) {
	u.restDigest = manifest.Hash(u.restDigest, v.Path())
	switch {
	case isManifest(v):
		return u.addManifest(v, origin, nil) // The disputes of a nested object are those of its wrapper.
	case v.IsScalar():
		return u.addScalar(v.Tag(), v.Text(), origin)
	}
	for _, child := range v.Children() {
		if !u.add(child, origin) {
			return false
		}
	}
	return true
}

func (u *unwrapped) addSecretData(secret *model.Object, data model.Value) (isPlain bool) {
	for _, value := range data.Fields() {
		text, ok := kinds.DecodeData(secret, value)
		if !ok || !value.IsScalar() {
			return false
		}
		u.restDigest = manifest.Hash(u.restDigest, value.Path())
		if !u.addScalar(value.Tag(), text, secret.Origin) {
			return false
		}
	}
	return true
}

func (u *unwrapped) addScalar(tag, text string, origin model.Origin) (isPlain bool) {
	if len(kinds.ManifestsInText(text)) == 0 {
		u.restDigest = manifest.Hash(u.restDigest, tag, text)
		return true
	}
	for _, marker := range templateMarkers {
		if strings.Contains(text, marker) { // base64 hides it from the test of the whole wrapper
			return false
		}
	}
	return u.addYAMLStream(text, origin)
}

func isManifest(v model.Value) bool {
	hasType := v.Find("apiVersion").Text() != "" && v.Find("kind").Text() != ""
	return hasType && v.Find("metadata", "name").Text() != ""
}

func (u *unwrapped) addManifest(v model.Value, origin model.Origin, disputes []model.Dispute) (isPlain bool) {
	if len(model.RepeatedKeys(v, origin)) > 0 {
		return false // the tool that applies it may take either value
	}
	o := model.NewObject(v.Node(), origin) // its paths must not start at the wrapper
	u.manifests = append(u.manifests, model.WithDisputes(o, disputes))
	u.restDigest = manifest.Hash(u.restDigest, o.Group(), o.Kind, o.Namespace, o.Name)
	return true
}

// addYAMLStream requires each document of the text to be a manifest, or empty.
func (u *unwrapped) addYAMLStream(text string, origin model.Origin) (isPlain bool) {
	if docsize.Check([]byte(text)) != nil {
		return false
	}
	decoder := yaml.NewDecoder(strings.NewReader(text))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return errors.Is(err, io.EOF)
		}
		converter := tree.Preparer{Bounds: tree.DefaultBounds}
		parsed, err := converter.Tree(document.Content[0])
		if err != nil {
			return false
		}
		v := model.ValueOf(parsed)
		if !v.Exists() {
			continue
		}
		if !isManifest(v) || !u.addManifest(v, origin, model.FindDisputes(v)) {
			return false
		}
	}
}
