package explain

import (
	"bytes"
	"context"
	"slices"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// loadDemo reads the sample. Like the objects of a cluster its objects have no
// file, so findings about them have no position.
func loadDemo(ctx context.Context, opts source.Options) (*model.Snapshot, error) {
	opts.Filenames, opts.Kustomize = []string{"-"}, ""
	opts.Stdin = bytes.NewReader(slices.Concat(demo.NodePools, []byte("---\n"), demo.Clusters))
	s, err := source.Load(ctx, opts)
	if err != nil {
		return nil, err
	}
	for _, o := range s.All() {
		o.Origin.File = ""
	}
	return s, nil
}

// Demo explains the sample, or the named pools of it. The tests of report formats draw it.
func Demo(ctx context.Context, names ...string) (*report.Explain, error) {
	sh := &cli.Shared{IOStreams: genericiooptions.NewTestIOStreamsDiscard(), Config: genericclioptions.NewConfigFlags(true)}
	o := &Options{InputOptions: cli.InputOptions{Shared: sh}, Generation: "auto", demo: true}
	if err := o.Complete(names); err != nil {
		return nil, err
	}
	v, err := o.Look(ctx, nil)
	if err != nil {
		return nil, err
	}
	doc := &report.Explain{Pools: v.pools, ClusterPools: v.clusterPools}
	doc.Seal()
	return doc, v.MissingError()
}
