package explain

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/feed"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Observer selects and assesses the pools of a live cluster as explain does, for another command.
type Observer struct {
	options  Options
	interval *feed.Interval
}

// NewObserver adds the arguments and flags that select pools to a command.
func NewObserver(sh *cli.Shared, cmd *cobra.Command, interval *feed.Interval) *Observer {
	ob := &Observer{Options{InputOptions: cli.InputOptions{Shared: sh}, OutputOptions: cli.OutputOptions{Shared: sh}, Generation: "auto"}, interval}
	cmd.ValidArgsFunction = ob.options.completePools
	ob.options.SelectionOptions.AddFlags(cmd.Flags())
	ob.options.addClusterFlags(cmd.Flags())
	return ob
}

func (o *Options) addClusterFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.hostedCluster, "hosted-cluster", "", "only pools of this HostedCluster: NAME or NAMESPACE/NAME")
	fs.StringVar(&o.selection.cluster, "cluster", "", "only pools of this Cluster: NAME or NAMESPACE/NAME; use --context to select a kubeconfig cluster")
}

// Complete resolves the arguments.
func (ob *Observer) Complete(args []string) error {
	ob.options.limitRequests()
	return ob.options.Complete(args)
}

// SelectClusters selects all pools of some Clusters and HostedClusters, which may be absent.
func (ob *Observer) SelectClusters(clusters []checks.Reference) {
	ob.options.selection.names = lists.Map(clusters, func(r checks.Reference) poolName {
		return poolName{text: r.Name, kind: strings.ToLower(r.Kind), namespace: r.Namespace, name: r.Name}
	})
}

// Wait returns when another reading is worth it. It is false if the context has ended.
func (ob *Observer) Wait(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(ob.interval.After(ob.options.Clock)):
		return true
	}
}

// Refresh makes the next reading ask the server for everything, which each one does.
func (ob *Observer) Refresh() {}

// Close ends the reading.
func (ob *Observer) Close() {}

// Observation is one reading of the selected pools.
type Observation struct {
	Snapshot *checks.Snapshot
	// Cluster reads other objects, and follows them from then on.
	Cluster *source.Cluster
	Pools   []Observed
	// Whole are the Clusters of which every pool is selected, also one that is created later.
	// Of Partly, such a pool may be.
	Whole, Partly []*checks.Object
	// Open is true if the selection is no list of names.
	Open bool
	// NotFound is the error about names that match nothing, or about an empty selection.
	NotFound error
	// Redact hides the secrets of the reading in a controller's words.
	Redact func(string) string
}

// Observed is a pool with its health.
type Observed struct {
	pool.Status
	Object *checks.Object
}

// Observe reads the cluster once.
func (ob *Observer) Observe(ctx context.Context, now time.Time) (*Observation, error) {
	v, err := ob.options.lookAt(ctx, now)
	if err != nil {
		return nil, err
	}
	out := &Observation{Snapshot: v.snapshot, Redact: v.redactor(), Open: v.selection.open()}
	for _, p := range v.records() {
		out.Pools = append(out.Pools, Observed{p.Redacted(out.Redact), p.Object})
	}
	if out.Cluster, err = cli.OpenCluster(ob.options.InputOptions.Config); err != nil {
		return nil, err
	}
	out.Whole, out.Partly = v.selectedClusters()
	v.missing = slices.DeleteFunc(v.missing, func(n poolName) bool {
		return slices.ContainsFunc(out.Whole, n.takesCluster)
	})
	out.NotFound = v.MissingError()
	if out.NotFound == nil && len(out.Pools)+len(out.Whole) == 0 {
		out.NotFound = v.emptyError()
	}
	return out, nil
}

// limitRequests keeps a server that never answers from holding a command for ever.
func (o *Options) limitRequests() { cli.LimitRequests(o.InputOptions.Config, silence) }

// lookAt reads the cluster, and judges ages by the given time.
func (o *Options) lookAt(ctx context.Context, now time.Time) (*view, error) {
	o.Clock = now.UTC()
	o.params.Now = o.Clock
	return o.Look(ctx, o.InputOptions.Config)
}

// redactor searches the reading for secrets only once there is a text to redact.
func (v *view) redactor() func(string) string {
	secrets := sync.OnceValue(func() *mask.Secrets { return v.InputOptions.SecretsOf(v.snapshot) })
	return func(text string) string {
		if text == "" {
			return ""
		}
		return secrets().Redact(mask.Message(text))
	}
}

func (v *view) emptyError() error {
	if v.namespace == "" {
		return fmt.Errorf("no pool matches: the cluster has %s", poolCount(v.total))
	}
	return fmt.Errorf("no pool matches: namespace %s has %s; choose another with -n, or all with -A", v.namespace, poolCount(v.total))
}

// open reports whether a new Cluster's pools could be selected.
func (s selection) open() bool {
	if s.cluster != "" || s.hostedCluster != "" {
		return false
	}
	return len(s.names) == 0 || slices.ContainsFunc(s.names, func(n poolName) bool { return n.name == "" })
}

// takesCluster reports whether the name means every pool of a Cluster.
func (n poolName) takesCluster(cluster *checks.Object) bool {
	everything := n.kind == "" && n.name == ""
	return (n.kind == "cluster" || everything) && n.takes(cluster, cluster.Name)
}

// selectedClusters finds the Clusters whose future pools are selected, or may be.
func (v *view) selectedClusters() (whole, partly []*checks.Object) {
	s := v.selection
	if s.hostedCluster != "" {
		return nil, nil
	}
	s.namespace, s.matches = v.namespace, nil
	kindOnly := slices.ContainsFunc(s.names, func(n poolName) bool { return n.name == "" })
	for _, cluster := range v.snapshot.List(pools.ClusterKind, "") {
		if pools.Hosted(cluster) || !s.wants(cluster, cluster.Name) {
			continue
		}
		named := len(s.names) == 0 || slices.ContainsFunc(s.names, func(n poolName) bool { return n.takesCluster(cluster) })
		switch {
		case named && v.selection.matches == nil:
			whole = append(whole, cluster)
		case named || kindOnly:
			partly = append(partly, cluster)
		}
	}
	return whole, partly
}
