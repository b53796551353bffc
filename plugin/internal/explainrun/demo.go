package explainrun

import (
	"bytes"
	"context"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// LoadDemo reads the embedded sample. As in a live cluster, its objects have no file, so findings about
// them have no position.
func LoadDemo(ctx context.Context, opts source.Options) (*model.Snapshot, error) {
	opts.Filenames = []string{"-"}
	opts.Kustomize = ""
	opts.Stdin = bytes.NewReader(slices.Concat(demo.NodePools, []byte("---\n"), demo.Clusters))
	s, err := source.Load(ctx, opts)
	if err != nil {
		return nil, err
	}
	for _, r := range s.All() {
		r.Origin.File = ""
	}
	return s, nil
}

// demoAssumptions are the hashes of the sample that no object records.
func demoAssumptions() []nodepool.Assumption {
	var assumptions []nodepool.Assumption
	for _, text := range demo.Assumptions() {
		assumption, err := nodepool.ParseAssumption(text)
		if err != nil {
			panic(err) // the texts are constants, and the tests parse them
		}
		assumptions = append(assumptions, assumption)
	}
	return assumptions
}
