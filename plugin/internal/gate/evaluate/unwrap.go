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

// unwrapped is a wrapper taken apart.
type unwrapped struct {
	manifests []*model.Object
	// shell is a digest of the rest, with the place and the identity of each manifest.
	shell string
}

// substitutions start what a later step fills in, or what cannot be read. "#@" is for ytt.
var substitutions = []string{"{{", "{%", "${", "$(", "#@", "ENC["}

// unwrap is not ok unless all manifests of a wrapper are plain YAML, each of another object.
func unwrap(wrapper *model.Object) (u unwrapped, ok bool) {
	if len(wrapper.Placeholders) > 0 || slices.ContainsFunc(substitutions, wrapper.Mentions) {
		return u, false
	}
	for key, field := range wrapper.Fields() {
		plain := true
		switch {
		case key == "metadata", key == "status":
		case key == "data" && wrapper.GroupKind() == manifest.Secret:
			plain = u.addSecretData(wrapper, field)
		default:
			plain = u.add(field, wrapper.Origin)
		}
		if !plain {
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

func (u *unwrapped) add(v model.Value, origin model.Origin) bool {
	u.shell = manifest.Hash(u.shell, v.Path())
	switch {
	case isManifest(v):
		return u.addManifest(v, origin)
	case v.IsScalar():
		return u.addScalar(v.Tag(), v.Text(), origin)
	default:
		for _, field := range v.Fields() {
			if !u.add(field, origin) {
				return false
			}
		}
		for _, item := range v.Items() {
			if !u.add(item, origin) {
				return false
			}
		}
	}
	return true
}

func (u *unwrapped) addSecretData(secret *model.Object, data model.Value) bool {
	for _, value := range data.Fields() {
		text, ok := kinds.DecodeData(secret, value)
		if !ok || !value.IsScalar() {
			return false
		}
		u.shell = manifest.Hash(u.shell, value.Path())
		if !u.addScalar(value.Tag(), text, secret.Origin) {
			return false
		}
	}
	return true
}

func (u *unwrapped) addScalar(tag, text string, origin model.Origin) bool {
	if len(kinds.ManifestsInText(text)) == 0 {
		u.shell = manifest.Hash(u.shell, tag, text)
		return true
	}
	for _, substitution := range substitutions {
		if strings.Contains(text, substitution) { // base64 hides it from the test of the whole wrapper
			return false
		}
	}
	return u.addText(text, origin)
}

func isManifest(v model.Value) bool {
	hasType := v.Find("apiVersion").Text() != "" && v.Find("kind").Text() != ""
	return hasType && v.Find("metadata", "name").Text() != ""
}

func (u *unwrapped) addManifest(v model.Value, origin model.Origin) bool {
	if len(model.RepeatedKeys(v, origin)) > 0 {
		return false // the tool that unwraps it may take either
	}
	o := model.NewObject(v.Node(), origin) // its paths must not start at the wrapper
	u.manifests = append(u.manifests, o)
	u.shell = manifest.Hash(u.shell, o.Group(), o.Kind, o.Namespace, o.Name)
	return true
}

func (u *unwrapped) addText(text string, origin model.Origin) bool {
	if docsize.Check([]byte(text)) != nil {
		return false
	}
	decoder := yaml.NewDecoder(strings.NewReader(text))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return errors.Is(err, io.EOF)
		}
		parsed, err := (&tree.Preparer{Bounds: *tree.Usual}).Tree(document.Content[0])
		if err != nil {
			return false
		}
		v := model.ValueOf(parsed)
		if !v.Exists() {
			continue
		}
		if !isManifest(v) || !u.addManifest(v, origin) {
			return false
		}
	}
}
