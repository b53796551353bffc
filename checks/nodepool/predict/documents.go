package predict

import (
	"bufio"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/docsize"
)

// document is one manifest, such as a MachineConfig, in a ConfigMap of a NodePool's spec.config or
// spec.tuningConfig.
type document struct {
	raw  string
	data map[string]any
	// malformed is true for text that is not YAML.
	malformed bool
	// ref is where the pool names the ConfigMap.
	ref model.Value
}

// splitManifests splits text with the YAML reader that the operator uses.
func splitManifests(text string) []document {
	var out []document
	reader := yaml.NewYAMLReader(bufio.NewReader(strings.NewReader(text)))
	for {
		raw, err := reader.Read()
		switch {
		case errors.Is(err, io.EOF):
			return out
		case err != nil, docsize.Check(raw) != nil:
			return []document{{raw: text, malformed: true}}
		case strings.TrimSpace(string(raw)) != "":
			var data any
			// Text that is encrypted or has variables may be valid by the time that it is applied.
			malformed := yaml.Unmarshal(raw, &data) != nil && !poolspec.IsUnknownText(text)
			d := document{raw: string(raw), malformed: malformed}
			d.data, _ = data.(map[string]any)
			out = append(out, d)
		}
	}
}

func (d document) kind() string { return d.text("kind") }

func (d document) text(path ...string) string {
	text, _, _ := unstructured.NestedString(d.data, path...)
	return text
}

func (d document) section(path ...string) map[string]any {
	field, _, _ := unstructured.NestedFieldNoCopy(d.data, path...)
	section, _ := field.(map[string]any)
	return section
}

// hashedText returns text that is equal for two manifests exactly when the operator hashes them alike.
// The operator re-encodes some kinds and overwrites their selectors, and hashes the others as written,
// comments included. It modifies d.data.
func (d document) hashedText() string {
	switch d.kind() {
	case "MachineConfig":
		delete(d.section("metadata", "labels"), "machineconfiguration.openshift.io/role")
		maps.DeleteFunc(d.section("spec"), func(_ string, v any) bool { return slices.Contains([]any{nil, "", false}, v) })
	case "KubeletConfig", "ContainerRuntimeConfig":
		delete(d.section("spec"), "machineConfigPoolSelector")
	default:
		return d.raw
	}

	// Decoding drops unknown fields.
	maps.DeleteFunc(d.section("spec"), func(key string, _ any) bool {
		_, known := manifestTypes[d.kind()].spec.field(key)
		return !known
	})
	maps.DeleteFunc(d.section("metadata"), func(_ string, v any) bool {
		fields, isMap := v.(map[string]any)
		emptyMap := isMap && len(fields) == 0
		return v == nil || emptyMap
	})
	return model.PlainJSON(d.data)
}
