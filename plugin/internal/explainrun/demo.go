package explainrun

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// LoadDemo reads the sample. Like the objects of a cluster its objects have no
// file, so findings about them have no position.
func LoadDemo(ctx context.Context, opts source.Options) (*model.Snapshot, error) {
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

// Demo explains the sample, or the named pools of it. The tests of report formats draw it.
func Demo(ctx context.Context, names ...string) (*report.Explain, error) {
	now, err := time.Parse(time.RFC3339, demo.Time)
	if err != nil {
		return nil, err
	}

	o := newRun(Request{Demo: true, Now: now, Selection: Selection{Args: names}})
	o.once = true
	v, err := o.look(ctx, nil)
	if err != nil {
		return nil, err
	}
	doc := &report.Explain{Pools: v.pools, ClusterPools: v.clusterPools}
	doc.Seal()
	return doc, v.missingError()
}
