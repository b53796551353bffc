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

// sent is a manifest as its controller sends it to the API server.
type sent struct {
	content any
	// doubtful are the fields that the manifest leaves to a default, and whose stored value may be none.
	doubtful []string
	// defaulted are the structs that are sent empty, and that the API server fills in.
	defaulted []string
}

// asSent follows kustomize-controller, which passes an object of a built-in kind through its Go type.
// That drops some zero values and adds others, so Flux owns fields that no manifest had.
func asSent(written, stored *model.Object) (sent, error) {
	content, err := written.Plain()
	out := sent{content: content}
	byFlux := slices.ContainsFunc(ownership.Managers(stored), func(m ownership.Manager) bool { return m.Name == "kustomize-controller" })
	if err != nil || !byFlux {
		return out, err
	}

	if typed, ok := throughGoType(written, content); ok {
		delete(typed, "status")
		out.content = typed
		out.fillDefaults(typed, written.Value, stored.Value)
	}
	return out, nil
}

// throughGoType is false for a custom kind, and for content that the type cannot hold.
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

// fillDefaults gives what the Go type has added the value that the API server made of it.
func (s *sent) fillDefaults(content any, written, stored model.Value) {
	switch content := content.(type) {
	case []any:
		wrote := written.Items()
		has := stored.Items()
		for i := range min(len(content), len(wrote), len(has)) {
			s.fillDefaults(content[i], wrote[i], has[i])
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

func (s *sent) fillField(content map[string]any, key string, written, stored model.Value) {
	have := stored.Get(key)
	switch {
	case written.Get(key).Present():
		s.fillDefaults(content[key], written.Get(key), have)
	case have.IsMap() && !strings.Contains(have.Path(), "["): // a list may be owned as a whole
		s.defaulted = append(s.defaulted, have.Path())
	case have.IsScalar() && content[key] != nil:
		isDefault := key == "targetPort" && have.Text() == stored.Get("port").Text()
		if !isDefault && fmt.Sprint(content[key]) != have.Text() {
			s.doubtful = append(s.doubtful, have.Path())
		}
		content[key], _ = have.Plain() // it came from JSON
	}
}

// doubts adds those about the applied manifest that no empty struct explains.
func (s *sent) doubts(applied ownership.Applied) []string {
	out := slices.Clone(s.doubtful)
	for _, field := range applied.Doubtful {
		if !slices.ContainsFunc(s.defaulted, func(parent string) bool { return strings.HasPrefix(field, parent+".") }) {
			out = append(out, field)
		}
	}
	return out
}
