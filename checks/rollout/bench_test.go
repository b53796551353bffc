package rollout

import (
	"fmt"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// BenchmarkClass changes a patch of a class that 1,000 Clusters with 20 pools use.
func BenchmarkClass(b *testing.B) {
	var pools strings.Builder
	for i := range 18 {
		fmt.Fprintf(&pools, "      - class: worker\n        name: more-%d\n        replicas: %d\n", i, i)
	}
	base := model.NewBuilder()
	add := func(to *model.Builder, docs ...string) {
		for _, doc := range docs {
			var node yaml.Node
			if err := yaml.Unmarshal([]byte(doc), &node); err != nil {
				b.Fatal(err)
			}
			to.Add(model.NewObject(&node, model.Origin{File: "f.yaml"}))
		}
	}
	for i := range 1000 {
		add(base, textedit.First(sample.Cluster{}.YAML(), "name: prod", fmt.Sprintf("name: c%d", i))+pools.String())
	}
	add(base, documents(sample.Classes)...)
	changed := model.NewBuilder()
	add(changed, documents(textedit.First(sample.Classes, "/node:1", "/node:2"))...)
	in := Input{New: changed.Snapshot(), Base: base.Snapshot(), Now: now, Selects: func(*model.Object) bool { return true }}
	b.ReportAllocs()
	for b.Loop() {
		if list, _ := Evaluate(in); len(list) != 21_000 {
			b.Fatal(len(list))
		}
	}
}
