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

// asSent returns a manifest as the API server would receive it, for comparison with the stored object.
//
// Flux's kustomize-controller converts an object of a built-in kind to its Go type and back. That adds zero
// values, which the API server replaces with defaults. Flux then owns fields that no manifest had:
//
//	             manifest       Flux sends                  stored
//	Service      {port: 80}     {port: 80, targetPort: 0}   {port: 80, targetPort: 80}
//	Deployment   no strategy    strategy: {}                strategy: {type: RollingUpdate, ...}
//
// An unchanged manifest must not look as if it removed those fields. For an object that Flux does not
// manage, the manifest is returned as it is.
func asSent(manifest, stored *model.Object) (sentManifest, error) {
	content, err := manifest.Plain()
	byFlux := slices.ContainsFunc(ownership.Managers(stored), func(m ownership.Manager) bool { return m.Name == "kustomize-controller" })
	if err != nil || !byFlux {
		return sentManifest{content: content}, err
	}
	typed, ok := throughGoType(manifest, content)
	if !ok {
		return sentManifest{content: content}, nil
	}

	delete(typed, "status")
	sent := sentManifest{content: typed}
	sent.fillDefaults(typed, manifest.Value, stored.Value)
	return sent, nil
}

// sentManifest is the result of asSent.
type sentManifest struct {
	// content has the stored values in place of the zero scalars that the Go type added.
	content any
	// uncertainFields are the paths of those scalars whose stored value may not be the default. With
	// {port: 80, targetPort: 8080} in the cluster, the change may have removed targetPort from the manifest.
	uncertainFields []string
	// defaultedStructs are the paths of structs that are sent empty, such as spec.strategy.
	defaultedStructs []string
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

// fillDefaults walks one place in three versions of an object: as Flux sends it, as the user has written
// it, and as the cluster stores it. It edits sent, so that the fields that Flux adds do not count as changes.
func (s *sentManifest) fillDefaults(sent any, written, stored model.Value) {
	switch sent := sent.(type) {
	case []any:
		writtenItems := written.Items()
		storedItems := stored.Items()
		for i := range min(len(sent), len(writtenItems), len(storedItems)) {
			s.fillDefaults(sent[i], writtenItems[i], storedItems[i])
		}
	case map[string]any:
		for key := range sent {
			if written.Get(key).Present() {
				s.fillDefaults(sent[key], written.Get(key), stored.Get(key))
			} else {
				s.fillAddedField(sent, key, stored)
			}
		}
		// Flux sets the protocol of ports, because server-side apply uses it as a part of their key.
		if sent["protocol"] == nil && isTCPPort(stored) {
			sent["protocol"] = "TCP"
		}
	}
}

// fillAddedField handles a key of sent that the user has not written, and that the Go type has added.
func (s *sentManifest) fillAddedField(sent map[string]any, key string, stored model.Value) {
	storedField := stored.Get(key)
	switch {
	case storedField.IsMap():
		// A list may be owned as a whole, so inside one, a default cannot be told from an applied value.
		if !strings.Contains(storedField.Path(), "[") { // The field is in no list.
			s.defaultedStructs = append(s.defaultedStructs, storedField.Path())
		}
	case storedField.IsScalar() && sent[key] != nil:
		isKnownDefault := key == "targetPort" && storedField.Text() == stored.Get("port").Text()
		if !isKnownDefault && fmt.Sprint(sent[key]) != storedField.Text() {
			s.uncertainFields = append(s.uncertainFields, storedField.Path())
		}
		sent[key], _ = storedField.Plain() // a scalar from JSON always decodes
	}
}

// isTCPPort reports whether v is an item in the ports of a Service or container, with the protocol TCP.
func isTCPPort(v model.Value) bool {
	if !v.Get("port").Present() && !v.Get("containerPort").Present() {
		return false
	}
	isListItem := strings.HasSuffix(v.Path(), "]")
	return isListItem && v.Get("protocol").Text() == "TCP"
}

// allUncertainFields returns the paths of all fields that the change may edit unnoticed. applied is the
// previous manifest as recovered from the stored object. Its Doubtful fields may have been applied or
// defaulted, except inside a struct that Flux sends empty, where they are taken to be defaults.
func (s *sentManifest) allUncertainFields(applied ownership.Applied) []string {
	out := slices.Clone(s.uncertainFields)
	for _, field := range applied.Doubtful {
		containsField := func(parent string) bool { return strings.HasPrefix(field, parent+".") }
		if !slices.ContainsFunc(s.defaultedStructs, containsField) {
			out = append(out, field)
		}
	}
	return out
}
