package hooks

import (
	"encoding/json"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// maskedValue is how Argo CD masks a secret value. It is valid base64.
const maskedValue = "++++++++"

// withoutSecretValues reduces a Secret in JSON to its metadata, type and keys, and returns other
// manifests unchanged. Argo CD should have masked the values, but reports must not depend on that.
func withoutSecretValues(text string) []byte {
	var object map[string]any
	if json.Unmarshal([]byte(text), &object) != nil || object["kind"] != "Secret" {
		return []byte(text)
	}

	kept := map[string]any{}
	for field, content := range object {
		switch field {
		case "apiVersion", "kind", "metadata", "type", "immutable":
			kept[field] = content
		case "data", "stringData":
			values, _ := content.(map[string]any)
			for key := range values {
				values[key] = maskedValue
			}
			kept[field] = values
		}
	}

	metadata, _ := kept["metadata"].(map[string]any)
	annotations, _ := metadata["annotations"].(map[string]any)
	delete(annotations, model.LastApplied) // It contains a copy of the values.

	masked, _ := json.Marshal(kept) // Decoded JSON always encodes.
	return masked
}
