// Package explainflags builds an explainrun.Request from the flags that explain, wait and fn share.
package explainflags

import (
	"context"
	"fmt"
	"path"
	"time"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// Options holds the shared flags. Each command defines only those that it needs.
type Options struct {
	cli.InputOptions
	Generation string   // Which HyperShift operator behaviour to assume: auto, A or C.
	Assume     []string // Facts about NodePools that no object records (--assume).
	Payloads   bool     // Whether to inspect ignition payloads.
	Demo       bool     // Whether to read the built-in sample.

	selection  explainrun.Selection
	stuckAfter string
	parameters nodepool.Parameters
}

// New returns the default options.
func New(sh *cli.Shared) Options {
	return Options{InputOptions: cli.InputOptions{Shared: sh}, Generation: "auto"}
}

// Generations returns the values of --operator-generation.
func Generations() []string { return []string{"auto", "A", "C"} }

// AddSelectionFlags adds the arguments and flags that select pools, and --stuck-after.
func (o *Options) AddSelectionFlags(cmd *cobra.Command) {
	cmd.ValidArgsFunction = o.completePools

	fs := cmd.Flags()
	o.SelectionOptions.AddFlags(fs)
	fs.StringVar(&o.selection.HostedCluster, "hosted-cluster", "", "select the pools of this HostedCluster\nGive NAME or NAMESPACE/NAME.")
	fs.StringVar(&o.selection.Cluster, "cluster", "", "select the pools of this Cluster API Cluster\n"+
		"Give NAME or NAMESPACE/NAME. To choose a cluster from your kubeconfig, use --context.")
	fs.StringVar(&o.stuckAfter, "stuck-after", "", "give each step of a rollout at least this much time, such as 45m\n"+
		"Only after that time can a slow step make the pool Stuck or Degraded.")
}

// CompleteSelection resolves the input, the arguments and the selectors.
func (o *Options) CompleteSelection(args []string) error {
	if err := o.Complete(); err != nil {
		return err
	}
	matches, err := o.Matcher()
	if err != nil {
		return err
	}

	o.selection.Args = args
	o.selection.Namespace = o.SelectedNamespace()
	o.selection.AllNamespaces = o.AllNamespaces
	o.selection.Matches = matches
	return nil
}

// CompleteParameters parses the flags that give the rules facts that no object records.
func (o *Options) CompleteParameters() error {
	o.parameters = nodepool.Parameters{Payloads: o.Payloads}
	switch o.Generation {
	case "auto":
	case "A", "C":
		o.parameters.Generation = nodepool.Generation(o.Generation)
	default:
		return fmt.Errorf("--operator-generation %q: use auto, A or C", o.Generation)
	}

	for _, text := range o.Assume {
		a, err := nodepool.ParseAssumption(text)
		if err != nil {
			return fmt.Errorf("--assume: %w", err)
		}
		a.Pool = normalizeNodePoolName(a.Pool)
		o.parameters.Assume = append(o.parameters.Assume, a)
	}
	return o.completeStuckAfter()
}

// normalizeNodePoolName converts a reference such as np/NAME to NAME or NAMESPACE/NAME, which the rules
// expect. Other text is returned unchanged.
func normalizeNodePoolName(text string) string {
	refs := poolname.Parse([]string{text})
	if len(refs) != 1 || refs[0].Kind != "nodepool" || refs[0].Name == "" {
		return text
	}
	return path.Join(refs[0].Namespace, refs[0].Name)
}

// completeStuckAfter takes --stuck-after from the flag, or else from the settings.
func (o *Options) completeStuckAfter() error {
	text := o.stuckAfter
	if text == "" {
		settings, err := o.Settings()
		if err != nil || settings.StuckAfter == "" {
			return err
		}
		text = settings.StuckAfter
	}
	limit, err := time.ParseDuration(text)
	if err != nil || limit < 0 {
		return fmt.Errorf("--stuck-after %q: use a duration such as 45m or 2h", text)
	}
	o.parameters.Clock.StuckAfter = limit
	return nil
}

// Live reports whether pools are read from clusters.
func (o *Options) Live() bool { return !o.Demo && !o.FromFiles() }

// Request builds the request from the completed flags.
func (o *Options) Request() explainrun.Request {
	return explainrun.Request{
		Files:        o.FileOptions(),
		Demo:         o.Demo,
		Config:       o.Config,
		Selection:    o.selection,
		Now:          o.Clock,
		Dated:        o.Now != "",
		Parameters:   o.parameters,
		Suppressions: suppression.Options{Variables: o.Variables},
	}
}

// ForGate returns the function that `check --checks explain` calls to report the state of the pools.
func ForGate(sh *cli.Shared) checkrun.Explainer {
	return func(ctx context.Context, now time.Time, manifests []*model.Object, dump *model.Snapshot) (model.Result, error) {
		o := New(sh)
		o.Clock = now
		if err := o.CompleteParameters(); err != nil {
			return model.Result{}, err
		}
		return explainrun.ClustersOf(ctx, o.Request(), manifests, dump)
	}
}
