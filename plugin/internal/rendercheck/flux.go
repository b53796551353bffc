package rendercheck

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes/scheme"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
)

// sentManifest is a manifest as its GitOps controller sends it to the API server, prepared for
// comparison with the stored object.
type sentManifest struct {
	content any
	// uncertainFields are those that the manifest leaves to a default, and whose stored value may not
	// be that default.
	uncertainFields []string
	// defaultedStructs are sent empty and filled in by the API server.
	defaultedStructs []string
}

// asSent mimics Flux's kustomize-controller, which converts an object of a built-in kind to its Go type
// and back. That drops some zero values and adds others, so Flux owns fields that no manifest had.
func asSent(manifest, stored *model.Object) (sentManifest, error) {
	content, err := manifest.Plain()
	out := sentManifest{content: content}
	byFlux := slices.ContainsFunc(ownership.Managers(stored), func(m ownership.Manager) bool { return m.Name == "kustomize-controller" })
	if err != nil || !byFlux {
		return out, err
	}

	if typed, ok := throughGoType(manifest, content); ok {
		delete(typed, "status")
		out.content = typed
		out.fillDefaults(typed, manifest.Value, stored.Value)
	}
	return out, nil
}

// throughGoType returns false for a custom kind, and for content that does not fit the type.
func throughGoType(o *model.Object, content any) (map[string]any, bool) {
	typed, err := scheme.Scheme.New(schema.FromAPIVersionAndKind(o.APIVersion, o.Kind))
	if err != nil {
		return nil, false
	}
	object, _ := content.(map[string]any)
	if runtime.DefaultUnstructuredConverter.FromUnstructuredWithValidation(object, typed, true) != nil {
		return nil, false
	}
	object, err = runtime.DefaultUnstructuredConverter.ToUnstructured(typed)
	return object, err == nil
}

// fillDefaults sets the fields that the Go type added to content to their stored values, so that they
// do not count as changes. written is the same place in the user's manifest, and stored in the cluster.
func (s *sentManifest) fillDefaults(content any, written, stored model.Value) {
	switch content := content.(type) {
	case []any:
		writtenItems := written.Items()
		storedItems := stored.Items()
		for i := range min(len(content), len(writtenItems), len(storedItems)) {
			s.fillDefaults(content[i], writtenItems[i], storedItems[i])
		}
	case map[string]any:
		for key := range content {
			s.fillField(content, key, written, stored)
		}
		// Flux sets the protocol of ports, which is a part of their key.
		isPort := stored.Get("port").Present() || stored.Get("containerPort").Present()
		lacksProtocol := isPort && content["protocol"] == nil && strings.HasSuffix(stored.Path(), "]")
		if lacksProtocol && stored.Get("protocol").Text() == "TCP" {
			content["protocol"] = "TCP"
		}
	}
}

// fillField is fillDefaults for one key of a map.
func (s *sentManifest) fillField(content map[string]any, key string, written, stored model.Value) {
	storedField := stored.Get(key)
	switch {
	case written.Get(key).Present():
		s.fillDefaults(content[key], written.Get(key), storedField)
	case storedField.IsMap() && !strings.Contains(storedField.Path(), "["): // a list may be owned as a whole
		s.defaultedStructs = append(s.defaultedStructs, storedField.Path())
	case storedField.IsScalar() && content[key] != nil:
		isDefault := key == "targetPort" && storedField.Text() == stored.Get("port").Text()
		if !isDefault && fmt.Sprint(content[key]) != storedField.Text() {
			s.uncertainFields = append(s.uncertainFields, storedField.Path())
		}
		content[key], _ = storedField.Plain() // it came from JSON
	}
}

// allUncertainFields adds the uncertain fields of the last applied manifest, except those inside
// defaultedStructs.
func (s *sentManifest) allUncertainFields(applied ownership.Applied) []string {
	out := slices.Clone(s.uncertainFields)
	for _, field := range applied.Doubtful { // these differ, but may be defaults or edits by others
		if !slices.ContainsFunc(s.defaultedStructs, func(parent string) bool { return strings.HasPrefix(field, parent+".") }) {
			out = append(out, field)
		}
	}
	return out
}
