package hooks

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// prunedSecrets returns the Secrets and ConfigMaps that a Flux or Argo CD sync may delete, although a
// desired Cluster API object still names them, as a KubeadmConfigTemplate does in contentFrom. New machines
// would then fail to start. It includes the objects from which a controller generates such Secrets.
func (p *Plan) prunedSecrets(ctx context.Context, read Reader, desired *model.Snapshot) ([]*model.Object, error) {
	var pruned []*model.Object
	for _, o := range p.owners {
		for _, ref := range o.inventory {
			if !slices.Contains(kinds.SecretAndConfigMapKinds, ref.GroupKind) || contains(desired, ref) {
				continue
			}

			object, err := readGeneratorOrStub(ctx, read, ref)
			if err != nil {
				return nil, err
			}
			if object != nil && machinesMayRead(desired.All(), kinds.SecretOf(object).Name) {
				pruned = append(pruned, object)
			}
		}
	}
	return pruned, nil
}

// readGeneratorOrStub reads an object that generates a Secret. The Job may not read Secrets and ConfigMaps
// themselves, so for those it returns a stub with only the name.
func readGeneratorOrStub(ctx context.Context, read Reader, ref model.Reference) (*model.Object, error) {
	if kinds.MakesSecret(ref.GroupKind) {
		object, err := read(ctx, ref)
		if _, refused := errors.AsType[*ForbiddenError](err); refused {
			return nil, nil // Without the object, the name of its Secret is unknown.
		}
		return object, err
	}

	var root yaml.Node
	err := root.Encode(map[string]any{
		"apiVersion": "v1",
		"kind":       ref.Kind,
		"metadata":   map[string]string{"namespace": ref.Namespace, "name": ref.Name},
	})
	if err != nil {
		return nil, err
	}
	return model.NewObject(&root, model.Origin{}), nil
}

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

// machinesMayRead reports whether any Cluster API object mentions the name of a Secret or ConfigMap.
func machinesMayRead(objects []*model.Object, name string) bool {
	return slices.ContainsFunc(objects, func(o *model.Object) bool {
		return kinds.IsMachineAPIGroup(o.Group()) && o.Group() != wellknown.HyperShiftGroup && o.Mentions(name)
	})
}
