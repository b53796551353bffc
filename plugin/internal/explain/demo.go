package explain

import (
	"bytes"
	"context"
	_ "embed"
	"slices"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// DemoFleet is a sample of several HostedClusters whose pools are in every
// state of every operator generation, demoClusters one of Cluster API's own pools.
var (
	//go:embed demo.yaml
	DemoFleet []byte
	//go:embed demo-clusters.yaml
	demoClusters []byte
)

// DemoTime is the clock of the sample.
const DemoTime = "2026-09-20T10:30:00Z"

// DemoAssumptions give the sample the values that no object carries, as a user
// would with --assume; without them some of its states stay undetermined.
func DemoAssumptions() []string {
	return []string{
		"clusters/batch:hash=a15a9d19",
		"clusters/web:hash=0b2a1f2c",
		"clusters/frozen:hash=53ccdcca",
		"clusters/frozen:rolloutHash=76b339ad",
		"clusters/frozen:rolloutHashWithoutVersion=c828aec8",
		"clusters/migrated:hash=021774d6",
		"clusters/rollback:hash=89ed14f1",
		"clusters/rollback:rolloutHash=fd4c781c",
		"clusters/drained:hash=1fae70fb",
		"clusters/kiosk:hash=b21941d6",
		"clusters/kiosk:rolloutHash=6943edf5",
		"clusters/kiosk:rolloutHashWithoutVersion=be7d0e9f",
		"clusters/signage:hash=c551c046",
		"clusters/signage:rolloutHash=c03fb390",
		"clusters/signage:rolloutHashWithoutVersion=ae788a62",
		"labs/canary:hash=45775aa6",
	}
}

// loadDemo reads the sample. Like the objects of a cluster its objects have no
// file, so findings about them have no position.
func loadDemo(ctx context.Context, opts source.Options) (*checks.Snapshot, error) {
	opts.Filenames, opts.Kustomize = []string{"-"}, ""
	opts.Stdin = bytes.NewReader(slices.Concat(DemoFleet, []byte("---\n"), demoClusters))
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
