package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/version"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/controller/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// explainOptions are the flags of `explain`.
type explainOptions struct {
	inputOptions
	outputOptions

	hostedCluster string
	generation    string
	assume        []string
	payloads      bool
	controllers   string
	since         []string
	history       bool
	demo          bool
	table         report.Table
	answerFilter
	liveOptions
	shardOptions
	upgradeOptions

	selection selection
	params    nodepool.Parameters
	progress  *progress
}

func newExplainCommand(sh *shared) *cobra.Command {
	o := &explainOptions{inputOptions: inputOptions{shared: sh}, outputOptions: outputOptions{shared: sh, command: "explain"}}
	cmd := &cobra.Command{
		Use:   "explain [[KIND/]NAME...]",
		Short: "Explain why a pool is rolling, stuck or at rest, and what happens next",
		Long: `Show the state of Cluster API control planes (kcp), MachineDeployments (md) and
MachinePools (mp), and of HyperShift NodePools (np): what changed and who changed it,
what blocks the rollout, and what happens next. cluster/NAME selects all pools of a
Cluster. If the input is incomplete, it lists the possible states and what to add.

For a NodePool it also shows what happens to its ignition payload, its Secrets and its
workload (MachineDeployment or MachineSet). That depends on the operator's generation:
A is the released operator, which rolls nodes on any payload change. B and C are
unreleased designs that defer management-side changes until the next rollout.`,
		Example: `  # details of one pool in a live cluster
  kubectl rollout-pin explain workers -n clusters

  # a MachineDeployment, and a Cluster with all its pools
  kubectl rollout-pin explain md/shop-md-0
  kubectl rollout-pin explain cluster/shop

  # pools that may be stuck
  kubectl rollout-pin explain -A --state Blocked,Undetermined

  # every pool in a dump, evaluated at the time of the dump
  kubectl rollout-pin explain -f must-gather.tar.gz --now 2026-09-20T10:30:00Z

  # supply a value that no object records
  kubectl rollout-pin explain workers -f dump --assume workers:hash=c3481e6f

  # the pools of several clusters in one table
  kubectl rollout-pin explain -A --contexts east,west

  # print a line whenever something changes
  kubectl rollout-pin explain workers -n clusters --watch

  # what changed since yesterday's dump, and past rollouts
  kubectl rollout-pin explain -A --since yesterday.tar.gz
  kubectl rollout-pin explain md/shop-md-0 --history

  # what an upgrade with clusterctl would roll
  kubectl rollout-pin explain -A --upgrade cluster-api=v1.11.4

  # try it without a cluster
  kubectl rollout-pin explain --demo`,
		SuggestFor: []string{"get", "describe", "status", "why", "history", "wait", "events", "top", "pools", "nodepools", "np", "md"},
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
	cmd.ValidArgsFunction = completer{sh}.pools(o)
	fs := cmd.Flags()
	o.inputOptions.addFlags(fs)
	o.selectionOptions.addFlags(fs)
	o.outputOptions.addFlags(fs)
	fs.StringVar(&o.hostedCluster, "hosted-cluster", "", "only pools of this HostedCluster: NAME or NAMESPACE/NAME")
	fs.StringVar(&o.selection.cluster, "cluster", "", "only pools of this Cluster: NAME or NAMESPACE/NAME; use --context to select a kubeconfig cluster")
	fs.StringSliceVar(&o.selection.states, "state", nil, "only pools in one of these states, separated by commas")
	o.answerFilter.addFlags(fs)
	fs.StringVar(&o.generation, "operator-generation", "auto", "HyperShift operator design: auto, A (released: any payload change rolls nodes), B or C (unreleased: management-side changes do not)")
	fs.StringVar(&o.controllers, "controllers", "", "version of the running Cluster API controllers, for example v1.11.2 (default: detected from the input)")
	fs.StringArrayVar(&o.assume, "assume", nil, "supply a value that no object records, as [POOL:]KEY=VALUE; keys are hash, rolloutHash, rolloutHashWithoutVersion and version; repeatable")
	fs.BoolVar(&o.payloads, "payloads", false, "read and compare the ignition payloads in NodePool Secrets; secret values are never shown")
	fs.StringArrayVar(&o.since, "since", nil, "show what changed since an earlier dump, snapshot or folder; repeat it for several files")
	fs.BoolVar(&o.history, "history", false, "show past rollouts, reconstructed from the remaining MachineSets and Machines")
	fs.BoolVar(&o.demo, "demo", false, "explain a built-in sample fleet")
	o.liveOptions.addFlags(fs)
	o.shardOptions.addFlags(fs)
	o.upgradeOptions.addFlags(fs)
	fs.StringVar(&o.table.SortBy, "sort-by", "worst", "sort the table by "+strings.Join(report.SortKeys(), ", ")+", or a field such as .metadata.name")
	fs.BoolVar(&o.table.NoHeaders, "no-headers", false, "print only the table rows")
	fs.BoolVar(&o.table.ShowLabels, "show-labels", false, "add a column with each pool's labels")
	return cmd
}

// Complete resolves arguments and flags.
func (o *explainOptions) Complete(args []string) error {
	if o.demo && o.now == "" {
		o.now = demoTime
	}
	if err := o.inputOptions.complete(); err != nil {
		return err
	}
	o.selection.names, o.selection.hostedCluster = parsePoolNames(args), o.hostedCluster
	if !o.live() {
		o.selection.namespace = o.selectedNamespace()
	}
	var err error
	if o.selection.matches, err = o.matcher(); err != nil {
		return err
	}
	return errors.Join(o.completeParameters(), o.upgradeOptions.complete(), o.shardOptions.complete(len(args) > 0))
}

func (o *explainOptions) completeParameters() error {
	o.params = nodepool.Parameters{Now: o.clock, Payloads: o.payloads}
	switch o.generation {
	case "auto":
	case "A", "B", "C":
		o.params.Generation = nodepool.Generation(o.generation)
	default:
		return fmt.Errorf("--operator-generation %q: use auto, A, B or C", o.generation)
	}
	texts := o.assume
	if o.demo {
		texts = slices.Concat(demoAssumptions(), texts)
	}
	for _, text := range texts {
		a, err := nodepool.ParseAssumption(text)
		if err != nil {
			return fmt.Errorf("--assume: %w", err)
		}
		o.params.Assume = append(o.params.Assume, a)
	}
	return nil
}

// Validate checks that the flags fit together.
func (o *explainOptions) Validate() error {
	if o.demo && o.fromFiles() {
		return errors.New("--demo cannot be combined with --filename or --kustomize")
	}
	if err := o.table.Validate(); err != nil {
		return fmt.Errorf("--sort-by %w", err)
	}
	for _, state := range o.selection.states {
		if !slices.ContainsFunc(report.States(), func(s string) bool { return strings.EqualFold(s, state) }) {
			return fmt.Errorf("--state %q: use one of %s", state, strings.Join(report.States(), ", "))
		}
	}
	if _, err := version.ParseTolerant(o.controllers); o.controllers != "" && err != nil {
		return fmt.Errorf("--controllers %q: %w: give a release such as v1.11.2", o.controllers, err)
	}
	return errors.Join(o.answerFilter.validate(), o.liveOptions.validate(o), o.validatePast(), o.outputOptions.validate())
}

// live reports whether pools are read from clusters.
func (o *explainOptions) live() bool { return !o.demo && !o.fromFiles() }

// Run explains and writes the report.
func (o *explainOptions) Run(ctx context.Context) error {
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
	doc, err := v.settled()
	if err != nil {
		return err
	}
	if doc.Count() == 0 {
		fmt.Fprintln(o.inputOptions.ErrOut, v.nothing())
	}
	if len(doc.Rows) > largeFleet {
		debug.FreeOSMemory() // what was read is not needed any more, and the table is large
	}
	return o.conclude(doc)
}

// largeFleet is the number of pools from which memory is put in order before the table.
const largeFleet = 1000

// first looks at the one input, and shows how the reading of a cluster goes on.
func (o *explainOptions) first(ctx context.Context) (*view, error) {
	o.progress = newProgress(o.inputOptions.ErrOut, "reading cluster "+cmp.Or(contextName(o.inputOptions.config), "(no context)"))
	defer o.progress.stop()
	v, err := o.look(ctx, o.inputOptions.config)
	if err == nil && len(o.since) > 0 {
		err = v.compare(ctx)
	}
	if err == nil {
		err = v.missingError()
	}
	if errors.Is(err, errNoCluster) || errors.Is(err, errNoPool) {
		err = o.meant(err)
	}
	return v, err
}

// read reads files.
func (o *explainOptions) read(ctx context.Context) (*checks.Snapshot, error) {
	opts := o.fileOptions()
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
func oneOrigin(s *checks.Snapshot) error {
	roots := []checks.GroupKind{nodepool.NodePoolKind, nodepool.HostedClusterKind, pools.ClusterKind}
	for _, r := range s.Repeats() {
		a, b := r.Kept.Get("metadata", "uid").Text(), r.Dropped.Get("metadata", "uid").Text()
		if a == "" || b == "" || a == b || !slices.Contains(roots, r.Kept.GroupKind()) {
			continue
		}
		one, other, folders := checks.Environments(r.Dropped, r.Kept)
		if !folders {
			one, other = r.Dropped.Origin.File, r.Kept.Origin.File
		}
		return fmt.Errorf("%s %s/%s has different UIDs in %s and %s: explain dumps from different management clusters or times separately",
			r.Kept.Kind, r.Kept.Namespace, r.Kept.Name, one, other)
	}
	return nil
}

// explained reports whether objects of the kind can matter to an explanation.
func explained(gk checks.GroupKind) bool {
	return nodepool.Relevant(gk) || pools.Relevant(gk) || install.Reads(gk)
}

// unreadable lists files below directories that could not be read although the
// rest was.
func unreadable(s *checks.Snapshot) []checks.NotEvaluated {
	return unread(lists.Filter(s.Problems(), func(p checks.Problem) bool { return !p.Idle }))
}

func unread(problems []checks.Problem) []checks.NotEvaluated {
	var out []checks.NotEvaluated
	for _, p := range problems {
		if p.Evidence != "" {
			continue // a kind of a cluster
		}
		n := checks.NotEvaluated{ID: "unreadable-file", Because: p.Message, How: p.How}
		if at := report.Place(p.Position); at != "" {
			n.Because = at + ": " + p.Message
		}
		if n.How == "" {
			n.How = "fix the file, or exclude it with --ignore"
		}
		out = append(out, n)
	}
	return out
}
