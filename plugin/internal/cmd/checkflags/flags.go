// Package checkflags defines the flags of the commands that evaluate a change, and builds a
// checkrun.Request from them.
package checkflags

import (
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live/workload"
)

// Flags holds all flags of `check`. A command exposes the flags that apply to it, and the others keep
// their defaults.
type Flags struct {
	Input  cli.InputOptions
	Base   cli.BaseOptions
	Output cli.OutputOptions

	options      checkrun.Options
	rendering    checkrun.Input
	schemas      checkrun.Schemas
	maxMinorSkew int
	maxMachines  int
	affected     bool
	workloads    []string
	isSelected   func(*model.Object) bool
	checkGroups  []string

	// allFlags defines every flag of `check`. commandFlags is the running command's set, which includes
	// the global flags.
	allFlags, commandFlags *pflag.FlagSet
}

// RemoteSourceFlags are the flags for downloads and local copies of sources.
var RemoteSourceFlags = []string{"fetch", "fetch-allow", "fetch-strict", "source", "unrelated"}

// evaluationFlags decide how a change is evaluated, but not what is compared.
var evaluationFlags = []string{"no-rollout", "require-approval", "max-machines", "max-minor-skew", "server-dry-run", "workload", "checks"}

// New defines the flags for a command. Expose or ExposeAll then adds them to commandFlags.
func New(sh *cli.Shared, commandFlags *pflag.FlagSet) *Flags {
	f := &Flags{
		Input:        cli.InputOptions{Shared: sh},
		Output:       cli.OutputOptions{Shared: sh, Command: "check"},
		allFlags:     pflag.NewFlagSet("check", pflag.ContinueOnError),
		commandFlags: commandFlags,
	}
	f.allFlags.SortFlags = false
	f.define(f.allFlags)
	return f
}

// ExposeAll adds all flags to the command.
func (f *Flags) ExposeAll() { f.commandFlags.AddFlagSet(f.allFlags) }

// Expose adds the named flags to the command.
func (f *Flags) Expose(names ...string) {
	for _, name := range names {
		f.commandFlags.AddFlag(f.allFlags.Lookup(name))
	}
}

// Set sets a flag as if it were on the command line.
func (f *Flags) Set(name, value string) error { return f.allFlags.Set(name, value) }

// ComparisonFlags returns the names of the flags that decide what is compared, without those in except.
// These are all flags other than the output and evaluation flags.
func (f *Flags) ComparisonFlags(except ...string) []string {
	output := pflag.NewFlagSet("output", pflag.ContinueOnError)
	new(cli.OutputOptions).AddFlags(output)
	omitted := slices.Concat(evaluationFlags, except)

	var names []string
	f.allFlags.VisitAll(func(flag *pflag.Flag) {
		if output.Lookup(flag.Name) == nil && !slices.Contains(omitted, flag.Name) {
			names = append(names, flag.Name)
		}
	})
	return names
}

// define adds all flags to fs. The suggested approve command repeats them in this order.
func (f *Flags) define(fs *pflag.FlagSet) {
	f.Input.AddFlags(fs)
	f.Input.SelectionOptions.AddFlags(fs)
	f.Input.AddVariableFlags(fs)
	f.Base.AddFlags(fs)
	fs.StringArrayVar(&f.schemas.CRDs, "crds", nil, "file, directory, glob or archive with CRDs to default and validate manifests with; repeatable")
	fs.BoolVar(&f.schemas.ServerDryRun, "server-dry-run", false, "send changed objects to the API server as a dry run, so that its webhooks decide; needs a live base")
	f.defineRendering(fs)
	f.Output.AddFlags(fs)
	f.defineEvaluation(fs)
}

func (f *Flags) defineRendering(fs *pflag.FlagSet) {
	fs.BoolVar(&f.options.Fetch, "fetch", false, "download remote charts, artifacts, files and git sources from the hosts that the base uses")
	fs.StringArrayVar(&f.options.FetchAllow, "fetch-allow", nil, "another host that --fetch may contact, such as charts.example.com or *.example.com; repeatable")
	fs.BoolVar(&f.rendering.FetchStrict, "fetch-strict", false, "follow redirects, token services and index URLs only to hosts that the base uses or --fetch-allow names")
	fs.StringArrayVar(&f.rendering.Sources, "source", nil, "local copy of a git or chart repository, as URL=PATH; repeatable")
	fs.StringArrayVar(&f.options.Unrelated, "unrelated", nil, "glob of units or charts that make no machines, and need not be rendered; comma-separated or repeatable")
	fs.StringArrayVar(&f.rendering.Values, "values", nil, "values file for charts that no HelmRelease or Application names; repeatable")
	fs.StringArrayVar(&f.rendering.Lookup, "lookup", nil, "file with the objects that Helm's lookup finds, as kubectl get -o yaml prints them; repeatable")
	fs.StringVar(&f.rendering.Capabilities.KubeVersion, "kube-version", "", "Kubernetes version of the management cluster, for .Capabilities in charts")
	fs.StringSliceVar(&f.rendering.Capabilities.APIVersions, "api-versions", nil, "APIs that the management cluster serves beside the built-in ones, for .Capabilities in charts; repeatable")
	fs.BoolVar(&f.rendering.Prune, "prune", false, "the input is the whole desired state: treat pools that only the base has as deleted")
	fs.BoolVar(&f.rendering.ChangedOnly, "changed-only", false, "render and report only what the change can affect")
}

func (f *Flags) defineEvaluation(fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.checkGroups, "checks", nil, "more groups of checks to run: render (version bumps), lint (pool modules), explain (the state of pools); topology, machinepool and nodepool always run")
	cli.SetCompletions(fs, "checks", checkrun.GroupNames...)
	fs.StringVar(&f.options.Profile, "profile", string(topology.CAEP), "rules for worker version pins (the design proposal, its draft implementation, or released Cluster API, which has none): "+strings.Join(topology.Profiles(), ", ")+"; a controller or CRD without pins overrides it")
	fs.StringVar(&f.options.FeatureGates, "feature-gates", "", "feature gates of the Cluster API controllers, as Name=true|false[,...]")
	cli.SetCompletions(fs, "profile", topology.Profiles()...)
	cli.SetCompletions(fs, "feature-gates", cli.KeyPrefixes([]string{topology.PinningGate, topology.TopologyGate, topology.PreflightGate})...)
	fs.IntVar(&f.maxMinorSkew, "max-minor-skew", 0, "maximum number of minor versions between a pin and the topology version (default: none)")
	fs.BoolVar(&f.options.Limits.NoRollout, "no-rollout", false, "fail if the change may replace or delete machines, unless it is approved or annotated with "+gate.AllowAnnotation+": REASON")
	fs.BoolVar(&f.affected, "affected", true, "also report Clusters outside the input whose ClusterClass or templates change")
	fs.IntVar(&f.maxMachines, "max-machines", 0, "fail if the change replaces or deletes more machines than this (default: no limit)")
	fs.BoolVar(&f.options.Limits.RequireApproval, "require-approval", false, "like --no-rollout, but accept only approvals recorded by the approve command")
	fs.StringArrayVar(&f.workloads, "workload", nil, "forecast drains from a workload cluster, given as "+workload.Forms+"; repeatable")
}
