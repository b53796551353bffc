// Package explain is the `explain` command.
package explain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live/workload"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Options are the flags of `explain`.
type Options struct {
	cli.InputOptions
	cli.OutputOptions

	hostedCluster string
	Generation    string
	Assume        []string
	Payloads      bool
	controllers   string
	since         []string
	workload      []string
	history       bool
	demo          bool
	stuckAfter    string
	table         report.Table
	answerFilter
	liveOptions
	shardOptions
	upgradeOptions

	selection selection
	params    nodepool.Parameters
	progress  *live.Progress
}

// NewCommand builds `explain`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &Options{InputOptions: cli.InputOptions{Shared: sh}, OutputOptions: cli.OutputOptions{Shared: sh, Command: "explain"}}
	cmd := &cobra.Command{
		Use:   "explain [[KIND/]NAME...]",
		Short: "Show whether a pool is healthy and, if not, why",
		Long: `Show the health of Cluster API control planes (kcp), MachineDeployments (md) and
MachinePools (mp), and of HyperShift NodePools (np): Healthy, Progressing, Suspended,
Degraded, Stuck, Deleting or Unknown. The cause is followed down to the provider's
objects and up to the cluster. cluster/NAME selects all pools of a Cluster, and any name
that check or approve prints works too. -o wide adds the evidence. For manifests, it shows what would roll each pool.

For a NodePool it also shows what happens to its ignition payload, its Secrets and its
workload (MachineDeployment or MachineSet). That depends on the operator: some builds roll
nodes on any payload change, and others defer management-side changes until the next rollout.`,
		Example: `  # details of one pool in a live cluster
  kubectl rollout-pin explain workers -n clusters

  # a MachineDeployment, and a Cluster with all its pools
  kubectl rollout-pin explain md/shop-md-0
  kubectl rollout-pin explain cluster/shop

  # pools that need attention
  kubectl rollout-pin explain -A --health Stuck,Degraded

  # every pool in a dump, evaluated at the time of the dump
  kubectl rollout-pin explain -f must-gather.tar.gz --now 2026-09-20T10:30:00Z

  # the pod, budget or Node behind a stuck machine
  kubectl rollout-pin explain md/shop-md-0 --workload shop=context:shop-admin

  # supply a value that no object records
  kubectl rollout-pin explain workers -f dump --assume workers:hash=c3481e6f

  # the pools of several clusters in one table
  kubectl rollout-pin explain -A --contexts east,west

  # print a line whenever something changes
  kubectl rollout-pin explain workers -n clusters --watch

  # serve the health of all pools to Prometheus
  kubectl rollout-pin explain -A --watch --metrics-address :9464

  # what changed since yesterday's dump, and past rollouts
  kubectl rollout-pin explain -A --since yesterday.tar.gz
  kubectl rollout-pin explain md/shop-md-0 --history

  # what an upgrade with clusterctl would roll
  kubectl rollout-pin explain -A --upgrade cluster-api=v1.11.4

  # try it without a cluster
  kubectl rollout-pin explain --demo`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.Complete(args); err != nil {
				return err
			}
			if err := o.Validate(); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	cmd.ValidArgsFunction = o.completePools
	fs := cmd.Flags()
	o.InputOptions.AddFlags(fs)
	o.SelectionOptions.AddFlags(fs)
	o.OutputOptions.AddFlags(fs)
	o.addClusterFlags(fs)
	o.addLimitFlags(fs)
	o.answerFilter.addFlags(fs)
	fs.StringVar(&o.Generation, "operator-generation", "auto", "HyperShift operator design: auto, A (any payload change rolls nodes), B (management-side changes wait for the next rollout) or C (like B, and the workload records the target)")
	fs.StringVar(&o.controllers, "controllers", "", "version of the running Cluster API controllers, for example v1.11.2 (default: detected from the input)")
	fs.StringArrayVar(&o.Assume, "assume", nil, "supply a value that no object records, as [POOL:]KEY=VALUE; keys are hash, rolloutHash, rolloutHashWithoutVersion and version; repeatable")
	fs.BoolVar(&o.Payloads, "payloads", false, "read and compare the ignition payloads in NodePool Secrets; secret values are never shown")
	fs.StringArrayVar(&o.since, "since", nil, "show what changed since an earlier dump, snapshot or folder; repeat it for several files")
	fs.StringArrayVar(&o.workload, "workload", nil, "look for the pod, budget or Node behind a stuck machine in its workload cluster: "+workload.Forms+"; repeatable")
	fs.BoolVar(&o.history, "history", false, "show past rollouts, reconstructed from the remaining MachineSets and Machines")
	fs.BoolVar(&o.demo, "demo", false, "explain a built-in sample fleet")
	o.liveOptions.addFlags(fs)
	o.shardOptions.addFlags(fs)
	o.upgradeOptions.addFlags(fs)
	fs.StringVar(&o.table.SortBy, "sort-by", "worst", "sort the table by "+strings.Join(report.SortKeys(), ", ")+", or a field such as .metadata.name")
	fs.BoolVar(&o.table.NoHeaders, "no-headers", false, "print only the table rows")
	fs.BoolVar(&o.table.ShowLabels, "show-labels", false, "add a column with each pool's labels")
	cli.Offer(fs, "operator-generation", Generations()...)
	cli.Offer(fs, "sort-by", report.SortKeys()...)
	return cmd
}

// Generations are the values of --operator-generation.
func Generations() []string { return []string{"auto", "A", "B", "C"} }

// Complete resolves arguments and flags.
func (o *Options) Complete(args []string) error {
	if o.demo && o.Now == "" {
		o.Now = demo.Time
	}
	if err := o.InputOptions.Complete(); err != nil {
		return err
	}
	o.selection.args, o.selection.names, o.selection.hostedCluster = args, poolname.Parse(args), o.hostedCluster
	if !o.live() {
		o.selection.namespace = o.SelectedNamespace()
	}
	var err error
	if o.selection.matches, err = o.Matcher(); err != nil {
		return err
	}
	return errors.Join(o.CompleteParameters(), o.upgradeOptions.complete(), o.shardOptions.complete(len(args) > 0))
}

// CompleteParameters resolves the flags that tell the rules what no object records.
func (o *Options) CompleteParameters() error {
	o.params = nodepool.Parameters{Now: o.Clock, Payloads: o.Payloads}
	switch o.Generation {
	case "auto":
	case "A", "B", "C":
		o.params.Generation = nodepool.Generation(o.Generation)
	default:
		return fmt.Errorf("--operator-generation %q: use auto, A, B or C", o.Generation)
	}
	texts := o.Assume
	if o.demo {
		texts = slices.Concat(demo.Assumptions(), texts)
	}
	for _, text := range texts {
		a, err := nodepool.ParseAssumption(text)
		if err != nil {
			return fmt.Errorf("--assume: %w", err)
		}
		a.Pool = assumedPool(a.Pool)
		o.params.Assume = append(o.params.Assume, a)
	}
	return o.completeLimits()
}

// Validate checks that the flags fit together.
func (o *Options) Validate() error {
	if o.demo && o.FromFiles() {
		return errors.New("--demo cannot be combined with --filename or --kustomize")
	}
	if err := o.table.Validate(); err != nil {
		return fmt.Errorf("--sort-by %w", err)
	}
	if _, err := version.ParseTolerant(o.controllers); o.controllers != "" && err != nil {
		return fmt.Errorf("--controllers %q: %w: give a release such as v1.11.2", o.controllers, err)
	}
	return errors.Join(o.answerFilter.validate(), o.liveOptions.validate(o), o.validatePast(), o.validateWorkload(), o.OutputOptions.Validate())
}

// live reports whether pools are read from clusters.
func (o *Options) live() bool { return !o.demo && !o.FromFiles() }

// Run explains and writes the report.
func (o *Options) Run(ctx context.Context) error {
	switch {
	case o.watch:
		return o.follow(ctx)
	case o.several:
		return o.explainContexts(ctx)
	}
	v, err := o.first(ctx)
	if err != nil {
		return err
	}
	doc, err := v.Settled()
	if err != nil {
		return err
	}
	if doc.Count() == 0 {
		fmt.Fprintln(o.InputOptions.ErrOut, v.nothing())
	}
	if o.FromFiles() && onlyManifests(v.snapshot) {
		fmt.Fprintln(o.InputOptions.ErrOut, o.Style().Wrap(manifestsHint, "", ""))
	}
	if len(doc.Rows) > largeFleet {
		debug.FreeOSMemory() // what was read is not needed any more, and the table is large
		debug.SetGCPercent(firstGCPercent)
	}
	return o.Conclude(doc)
}

// largeFleet is the number of pools from which memory is put in order before the table.
const largeFleet = 1000

// first looks at the one input, and shows how the reading of a cluster goes on.
func (o *Options) first(ctx context.Context) (*view, error) {
	o.showProgress()
	defer o.progress.Stop()
	v, err := o.Look(ctx, o.InputOptions.Config)
	if err == nil && len(o.since) > 0 {
		err = v.compare(ctx)
	}
	if err == nil {
		v.survey(ctx)
		err = v.MissingError()
	}
	if errors.Is(err, live.ErrNoCluster) || errors.Is(err, errNoPool) {
		err = o.meant(err)
	}
	return v, err
}

func (o *Options) showProgress() {
	text := "reading files"
	if o.live() {
		text = "reading cluster " + cmp.Or(live.ContextName(o.InputOptions.Config), "(no context)")
	}
	o.progress = live.NewProgress(o.InputOptions.ErrOut, text)
}

// read reads files.
func (o *Options) read(ctx context.Context) (*model.Snapshot, error) {
	opts := o.FileOptions()
	opts.Kinds, opts.Tolerant = explained, true
	if o.demo {
		return loadDemo(ctx, opts)
	}
	s, err := source.Load(ctx, opts)
	if err == nil {
		err = oneOrigin(s)
	}
	return s, err
}

// oneOrigin refuses dumps of several management clusters that have a pool or a cluster of
// the same name: what belongs to one would be told of the other.
func oneOrigin(s *model.Snapshot) error {
	roots := []model.GroupKind{nodepool.NodePoolKind, nodepool.HostedClusterKind, pools.ClusterKind}
	for _, r := range s.Repeats() {
		a, b := r.Kept.Get("metadata", "uid").Text(), r.Dropped.Get("metadata", "uid").Text()
		if a == "" || b == "" || a == b || !slices.Contains(roots, r.Kept.GroupKind()) {
			continue
		}
		one, other, folders := model.Environments(r.Dropped, r.Kept)
		if !folders {
			one, other = r.Dropped.Origin.File, r.Kept.Origin.File
		}
		return fmt.Errorf("%s %s/%s has different UIDs in %s and %s: explain dumps from different management clusters or times separately",
			r.Kept.Kind, r.Kept.Namespace, r.Kept.Name, one, other)
	}
	return nil
}

// explained reports whether objects of the kind can matter to an explanation.
func explained(gk model.GroupKind) bool {
	return nodepool.Relevant(gk) || pools.Relevant(gk) || install.Reads(gk) || health.Reads(gk)
}

// unreadable lists files below directories that could not be read although the
// rest was.
func unreadable(s *model.Snapshot) []model.NotEvaluated {
	// Broken files go first: a summary names only one, and hundreds of charts may be remote.
	var broken, unrendered []model.Problem
	for _, p := range s.Problems() {
		switch {
		case p.Idle:
		case p.Unrendered: // its own advice names flags of check
			p.How = "if it makes pools, render it and give explain the output, or use check"
			unrendered = append(unrendered, p)
		default:
			broken = append(broken, p)
		}
	}
	return checkrun.Unread(append(broken, unrendered...))
}
