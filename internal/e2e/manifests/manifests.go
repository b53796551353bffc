// Package manifests reads manifests for tests, as files are read.
package manifests

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Read parses a stream of documents. A typed list proves its kind complete in
// the namespaces of its items.
func Read(text string) (*model.Snapshot, error) {
	b := model.NewBuilder()
	dec := yaml.NewDecoder(strings.NewReader(text))
	for {
		var node yaml.Node
		err := dec.Decode(&node)
		if errors.Is(err, io.EOF) {
			return b.Snapshot(), nil
		}
		if err != nil {
			return nil, fmt.Errorf("parse the manifests: %w", err)
		}
		o := model.NewObject(&node, model.Origin{File: "pool.yaml"})
		if !strings.HasSuffix(o.Kind, "List") {
			b.Add(o)
			continue
		}
		for _, item := range o.Get("items").Items() {
			one := model.NewObject(item.Node(), model.Origin{File: "pool.yaml"})
			if o.Kind != "List" {
				one.APIVersion, one.Kind = o.APIVersion, strings.TrimSuffix(o.Kind, "List")
				b.MarkComplete(one.GroupKind(), one.Namespace)
			}
			b.Add(one)
		}
	}
}
