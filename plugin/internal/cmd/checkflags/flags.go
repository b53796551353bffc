// Package checkflags has the flags of the commands that judge a change, and makes a request of them.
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

// Flags holds all flags of `check`. A command offers those that apply to it, and the others keep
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
	selects      func(*model.Object) bool
	groups       []string

	// all has every flag. command is the set of the command, with the flags that all commands share.
	all, command *pflag.FlagSet
}

// Remote names the flags for downloads and local copies of sources.
var Remote = []string{"fetch", "fetch-allow", "fetch-strict", "source", "unrelated"}

// judging names the flags that say how a change is judged. With those of the output, they are
// the ones that do not decide what is compared.
var judging = []string{"no-rollout", "require-approval", "max-machines", "max-minor-skew", "server-dry-run", "workload", "checks"}

// New returns the flags for the command that has this set. It offers none yet.
func New(sh *cli.Shared, command *pflag.FlagSet) *Flags {
	f := &Flags{
		Input:   cli.InputOptions{Shared: sh},
		Output:  cli.OutputOptions{Shared: sh, Command: "check"},
		all:     pflag.NewFlagSet("check", pflag.ContinueOnError),
		command: command,
	}
	f.all.SortFlags = false
	f.define(f.all)
	return f
}

// OfferAll adds all flags to the command.
func (f *Flags) OfferAll() { f.command.AddFlagSet(f.all) }

// Offer adds some flags to the command.
func (f *Flags) Offer(names ...string) {
	for _, name := range names {
		f.command.AddFlag(f.all.Lookup(name))
	}
}

// Set gives a flag as if it were on the command line.
func (f *Flags) Set(name, value string) error { return f.all.Set(name, value) }

// Comparing names the flags that decide what is compared, with some exceptions.
func (f *Flags) Comparing(except ...string) []string {
	output := pflag.NewFlagSet("output", pflag.ContinueOnError)
	new(cli.OutputOptions).AddFlags(output)
	omitted := slices.Concat(judging, except)

	var names []string
	f.all.VisitAll(func(flag *pflag.Flag) {
		if output.Lookup(flag.Name) == nil && !slices.Contains(omitted, flag.Name) {
			names = append(names, flag.Name)
		}
	})
	return names
}

// define defines the flags, in the order in which the hint to approve repeats them.
func (f *Flags) define(fs *pflag.FlagSet) {
	f.Input.AddFlags(fs)
	f.Input.SelectionOptions.AddFlags(fs)
	f.Input.AddVariableFlags(fs)
	f.Base.AddFlags(fs)
	fs.StringArrayVar(&f.schemas.CRDs, "crds", nil, "file, directory, glob or archive with CRDs to default and validate manifests with; repeatable")
	fs.BoolVar(&f.schemas.ServerDryRun, "server-dry-run", false, "send changed objects to the API server as a dry run, so that its webhooks decide; needs a live base")
	f.defineRendering(fs)
	f.Output.AddFlags(fs)
	f.defineJudging(fs)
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

func (f *Flags) defineJudging(fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.groups, "checks", nil, "more groups of checks to run: render (version bumps), lint (pool modules), explain (the state of pools); topology, machinepool and nodepool always run")
	cli.Offer(fs, "checks", checkrun.GroupNames...)
	fs.StringVar(&f.options.Profile, "profile", string(topology.CAEP), "rules for worker version pins (the design proposal, its draft implementation, or released Cluster API, which has none): "+strings.Join(topology.Profiles(), ", ")+"; a controller or CRD without pins overrides it")
	fs.StringVar(&f.options.FeatureGates, "feature-gates", "", "feature gates of the Cluster API controllers, as Name=true|false[,...]")
	cli.Offer(fs, "profile", topology.Profiles()...)
	cli.Offer(fs, "feature-gates", cli.Keys([]string{topology.PinningGate, topology.TopologyGate, topology.PreflightGate})...)
	fs.IntVar(&f.maxMinorSkew, "max-minor-skew", 0, "maximum number of minor versions between a pin and the topology version (default: none)")
	fs.BoolVar(&f.options.Limits.NoRollout, "no-rollout", false, "fail if the change may replace or delete machines, unless it is approved or annotated with "+gate.AllowAnnotation+": REASON")
	fs.BoolVar(&f.affected, "affected", true, "also report Clusters outside the input whose ClusterClass or templates change")
	fs.IntVar(&f.maxMachines, "max-machines", 0, "fail if the change replaces or deletes more machines than this (default: no limit)")
	fs.BoolVar(&f.options.Limits.RequireApproval, "require-approval", false, "like --no-rollout, but accept only approvals recorded by the approve command")
	fs.StringArrayVar(&f.workloads, "workload", nil, "forecast drains from a workload cluster, given as "+workload.Forms+"; repeatable")
}
