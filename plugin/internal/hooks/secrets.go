package hooks

import (
	"context"
	"encoding/json"
	"errors"
	"slices"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
)

// prunedSecrets returns the Secrets and ConfigMaps that the sync may delete although machines
// may read them, and the objects that make such Secrets. Only the latter can be read.
func (p *Plan) prunedSecrets(ctx context.Context, read Reader, desired *model.Snapshot) ([]*model.Object, error) {
	var pruned []*model.Object
	for _, o := range p.owners {
		for _, ref := range o.inventory {
			if !slices.Contains(kinds.DataHolders, ref.GroupKind) || contains(desired, ref) {
				continue
			}

			object, err := readDataHolder(ctx, read, ref)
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

// readDataHolder gives only the name of an object that the role may not read.
func readDataHolder(ctx context.Context, read Reader, ref model.Reference) (*model.Object, error) {
	if kinds.MakesSecret(ref.GroupKind) {
		object, err := read(ctx, ref)
		if _, refused := errors.AsType[*ForbiddenError](err); refused {
			return nil, nil // without it, not even the name of its Secret is known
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

// maskedValue is what Argo CD has instead of a value. It is valid base64.
const maskedValue = "++++++++"

// withoutSecretValues leaves only the metadata, the type and the keys of a Secret in JSON.
// The API of Argo CD should have masked the values, but no report may depend on that.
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
	delete(annotations, model.LastApplied) // a copy of the manifest

	masked, _ := json.Marshal(kept) // it came from JSON
	return masked
}

// machinesMayRead reports whether an object of Cluster API has the name of a Secret or ConfigMap in it.
func machinesMayRead(objects []*model.Object, name string) bool {
	return slices.ContainsFunc(objects, func(o *model.Object) bool {
		return kinds.InAPI(o.Group()) && o.Group() != kinds.HyperShift && o.Mentions(name)
	})
}
