// Package explain is the `explain` command.
package explain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/demo"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/explainflags"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/explainrun"
	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// Options are the flags of `explain`.
type Options struct {
	explainflags.Options
	cli.OutputOptions

	controllers string
	since       []string
	workload    []string
	history     bool
	table       explainreport.Table
	filter      explainrun.Filter
	liveOptions
	shardOptions
	upgradeOptions
}

// NewCommand builds `explain`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &Options{Options: explainflags.New(sh), OutputOptions: cli.OutputOptions{Shared: sh, Command: "explain"}}
	cmd := &cobra.Command{
		Use:   "explain [[KIND/]NAME...]",
		Short: "Show why a pool is rolling or stuck, and which of a NodePool's Secrets are safe to delete",
		Long: `Show the health of pools of machines, and why a pool is rolling or stuck. For a NodePool, explain
also shows which token and user-data Secrets HyperShift keeps or removes. Add -o wide to see the evidence.

Copy a pool's name from a report, or use one of these forms:
  md/NAME       a MachineDeployment
  mp/NAME       a MachinePool
  kcp/NAME      a KubeadmControlPlane
  np/NAME       a HyperShift NodePool
  cluster/NAME  all pools of a Cluster
  machine/NAME  the pool that a Machine belongs to
  node/NAME     the pool that a Node belongs to
  secret/NAME   a NodePool's Secret, and whether it is safe to delete

explain reads the management cluster, or saved objects that you pass with -f. Manifests from git
have no status, so for them explain shows only which edits would replace each pool's machines.`,
		Example: `  # list the pools that need attention
  kubectl rollout-pin explain -A --health Stuck,Degraded

  # show the details of one pool
  kubectl rollout-pin explain workers -n clusters

  # is this Secret of a NodePool safe to delete?
  kubectl rollout-pin explain secret/token-workers-a4541b5f -n clusters-shop

  # explain saved objects, as of the time at which they were saved
  kubectl rollout-pin explain -f must-gather.tar.gz --now 2026-09-20T10:30:00Z

  # find the pod, PodDisruptionBudget or Node that blocks a machine
  kubectl rollout-pin explain md/shop-md-0 --workload shop=context:shop-admin`,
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
	fs := cmd.Flags()
	o.InputOptions.AddFlags(fs)
	o.AddSelectionFlags(cmd)
	cmd.ValidArgsFunction = o.CompletePoolsAndParts
	o.OutputOptions.AddFlags(fs)
	addFilterFlags(&o.filter, fs)
	fs.StringVar(&o.Generation, "operator-generation", "auto", cli.GenerationUsage)
	fs.StringVar(&o.controllers, "controllers", "", "version of the running Cluster API controllers\n"+
		"For example, give v1.11.2. By default, the version is detected from the input.")
	fs.StringArrayVar(&o.Assume, "assume", nil, cli.AssumeUsage)
	fs.BoolVar(&o.Payloads, "payloads", false, cli.PayloadsUsage)
	fs.StringArrayVar(&o.since, "since", nil, "show what changed since these objects were saved\n"+
		"Give a file, archive or folder.")
	fs.StringArrayVar(&o.workload, "workload", nil, "find the pod or Node that blocks a machine, given "+cli.WorkloadFormsUsage)
	fs.BoolVar(&o.history, "history", false, "show past rollouts\nThey are reconstructed from the MachineSets and Machines that still exist.")
	fs.BoolVar(&o.Demo, "demo", false, "explain built-in sample pools\n"+
		"The sample includes NodePool hashes that a real cluster does not record.")
	o.liveOptions.addFlags(fs)
	o.shardOptions.addFlags(fs)
	o.upgradeOptions.addFlags(fs)
	fs.StringVar(&o.table.SortBy, "sort-by", "worst", "order of the table: "+strings.Join(explainreport.SortKeys(), ", ")+" or a field\n"+
		"A field is a path such as .metadata.name.")
	fs.BoolVar(&o.table.NoHeaders, "no-headers", false, "print the table for scripts\n"+
		"It has no headers or footnotes, and HEALTH moves to the end, just before CAUSE.")
	fs.BoolVar(&o.table.ShowLabels, "show-labels", false, "add a column with each pool's labels")
	cli.SetCompletions(fs, "operator-generation", explainflags.Generations()...)
	cli.SetCompletions(fs, "sort-by", explainreport.SortKeys()...)
	return cmd
}

// Complete resolves arguments and flags.
func (o *Options) Complete(args []string) error {
	if o.Demo && o.Now == "" {
		o.Now = demo.Time
	}
	if err := o.CompleteSelection(args); err != nil {
		return err
	}
	return errors.Join(o.CompleteParameters(), o.upgradeOptions.complete(), o.shardOptions.complete(len(args) > 0))
}

// Validate checks that the flags fit together.
func (o *Options) Validate() error {
	if o.Demo && o.FromFiles() {
		return errors.New("--demo cannot be combined with --filename or --kustomize")
	}
	if err := o.table.Validate(); err != nil {
		return fmt.Errorf("--sort-by %w", err)
	}
	if _, err := version.ParseTolerant(o.controllers); o.controllers != "" && err != nil {
		return fmt.Errorf("--controllers %q: %w: give a release such as v1.11.2", o.controllers, err)
	}
	return errors.Join(validateFilter(o.filter), o.liveOptions.validate(o), o.validateSinceAndHistory(), o.validateWorkload(), o.OutputOptions.Validate())
}

func (o *Options) validateSinceAndHistory() error {
	switch {
	case len(o.since) == 0 && !o.history:
		return nil
	case o.watch || len(o.contexts) > 0 || o.shard != nil:
		return errors.New("--since and --history cannot be combined with --watch, --contexts or --shard")
	case len(o.since) > 0 && o.history:
		return errors.New("--since and --history cannot be used together")
	case len(o.since) > 0 && (len(o.filter.States) > 0 || o.filter.Issues || len(o.filter.Rolls) > 0):
		return errors.New("--since cannot be combined with --state, --issues or --rolls")
	case o.Format == "html" || o.Format == "mermaid":
		return fmt.Errorf("-o %s shows only the current state: use table, json or yaml with --since and --history", o.Format)
	}
	return nil
}

func (o *Options) validateWorkload() error {
	switch {
	case len(o.workload) == 0:
		return nil
	case o.watch:
		return errors.New("--workload cannot be used with --watch: explain reads a workload cluster only once")
	case o.history, len(o.since) > 0:
		return errors.New("--workload cannot be used with --history or --since: a workload cluster shows only the present state")
	}
	return nil
}

// Run explains and writes the report.
func (o *Options) Run(ctx context.Context) error {
	switch {
	case o.watch:
		return o.runWatch(ctx)
	case o.multiContext:
		return o.explainContexts(ctx)
	}

	answer, err := explainrun.Run(ctx, o.buildRequest())
	if err != nil {
		return err
	}
	if len(answer.Report.Secrets) > 0 {
		return o.writeSecretReport(answer.Report)
	}
	if answer.Report.Count() == 0 {
		fmt.Fprintln(o.InputOptions.ErrOut, answer.WhyEmpty)
	}
	if o.Demo && demo.HasAssumptionFor(answer.Report.Names()) {
		fmt.Fprintln(o.InputOptions.ErrOut, o.Style().Wrap(demoHint, "", ""))
	}
	if answer.OnlyManifests {
		fmt.Fprintln(o.InputOptions.ErrOut, o.Style().Wrap(manifestsHint, "", ""))
	}
	return o.WriteReports(answer.Report)
}

// secretFormats are the formats that can show the result of `explain secret/NAME`.
var secretFormats = []string{"table", "wide", "json", "yaml", "template"}

func (o *Options) writeSecretReport(doc *explainreport.Explain) error {
	for _, target := range o.Destinations {
		if !slices.Contains(secretFormats, target.Format.Name) {
			return fmt.Errorf("the format %s cannot show the answer about a Secret: use table, json or yaml", target.Format.Name)
		}
	}
	if o.Demo {
		fmt.Fprintln(o.InputOptions.ErrOut, o.Style().Wrap(demoHint, "", ""))
	}
	return o.WriteReports(doc)
}

const demoHint = "The sample includes NodePool hashes that a real cluster does not record. On a real cluster, explain may be less certain about the state of a NodePool's Secrets."

const manifestsHint = "The input has manifests, which do not show the state of a pool. " +
	"Run explain on a cluster, or on objects saved from a cluster. To see which machines a change of these files replaces, use check."

func (o *Options) buildRequest() explainrun.Request {
	req := o.Request()
	req.Controllers = o.controllers
	req.Since = o.since
	req.Workload = o.workload
	req.History = o.history
	req.Upgrades = o.upgrades
	req.Filter = o.filter
	req.Shard = o.shard
	req.Table = o.table
	req.Detail = o.neededDetail()
	req.Wide = slices.ContainsFunc(o.Destinations, func(t cli.Destination) bool { return t.Format.Name == "wide" }) && !o.watch && !o.table.NoHeaders
	req.Suppressions = o.Suppressions()
	req.Log = o.InputOptions.ErrOut
	return req
}

// neededDetail returns the highest level of detail that any of the report formats shows. A format that
// is not just table rows needs the full page of each pool, which takes the most memory.
func (o *Options) neededDetail() explainrun.Detail {
	detail := explainrun.Rows
	for _, target := range o.Destinations {
		if !target.Format.Rows {
			return explainrun.FullPages
		}
		if target.Format.Reasons {
			detail = explainrun.RowsWithReasons
		}
	}
	return detail
}
