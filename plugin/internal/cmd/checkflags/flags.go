// Package checkflags defines the flags of the commands that evaluate a change, and builds a
// checkrun.Request from them.
package checkflags

import (
	"slices"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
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
var evaluationFlags = []string{"no-rollout", "require-approval", "max-machines", "gate-scale-down", "max-minor-skew", "server-dry-run", "workload", "checks"}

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
	fs.StringArrayVar(&f.schemas.CRDs, "crds", nil, "file, directory, glob or archive with CRDs, whose schemas are used to validate the manifests and to fill in their default values; repeatable")
	fs.BoolVar(&f.schemas.ServerDryRun, "server-dry-run", false, "send the changed objects to the API server as a dry run, to find out whether its webhooks accept them; works only when comparing with the live cluster")
	f.defineRendering(fs)
	f.Output.AddFlags(fs)
	f.defineEvaluation(fs)
}

func (f *Flags) defineRendering(fs *pflag.FlagSet) {
	fs.BoolVar(&f.options.Fetch, "fetch", false, "download remote charts, artifacts, files and git sources, from the hosts that your manifests already used before the change")
	fs.StringArrayVar(&f.options.FetchAllow, "fetch-allow", nil, "allow --fetch to contact this host too, such as charts.example.com or *.example.com; repeatable")
	fs.BoolVar(&f.rendering.FetchStrict, "fetch-strict", false, "when a download is referred to another host by a redirect, a token service or a chart index, follow it only if your manifests already used that host or --fetch-allow names it")
	fs.StringArrayVar(&f.rendering.Sources, "source", nil, "read a git or chart repository from a local copy instead of downloading it, as URL=PATH; repeatable")
	fs.StringArrayVar(&f.options.Unrelated, "unrelated", nil, "declare that the charts, HelmReleases, Kustomizations or Applications that match this glob create no machines, and so need not be rendered; comma-separated or repeatable")
	fs.StringArrayVar(&f.rendering.Values, "values", nil, "Helm values file for charts that no HelmRelease or Application installs; repeatable")
	fs.StringArrayVar(&f.rendering.Lookup, "lookup", nil, "file with the objects that Helm's lookup function should find, in the format of kubectl get -o yaml; repeatable")
	fs.StringVar(&f.rendering.Capabilities.KubeVersion, "kube-version", "", "Kubernetes version of the management cluster, which Helm charts see in .Capabilities")
	fs.StringSliceVar(&f.rendering.Capabilities.APIVersions, "api-versions", nil, "API versions that the management cluster serves in addition to the built-in ones, which Helm charts see in .Capabilities; repeatable")
	fs.BoolVar(&f.rendering.Prune, "prune", false, "treat a pool as deleted if it existed before the change but is missing from the input; use this flag if the input is the complete desired state")
	fs.BoolVar(&f.rendering.ChangedOnly, "changed-only", false, "save time by rendering and reporting only the manifests that the change can affect")
}

func (f *Flags) defineEvaluation(fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.checkGroups, "checks", nil, "additional checks to run, separated by commas: render (output that changed without a version bump), lint (Terraform modules for MachinePools) or explain (the health of running pools); the checks topology, machinepool and nodepool always run")
	cli.SetCompletions(fs, "checks", checkrun.GroupNames...)
	fs.StringVar(&f.options.Profile, "profile", string(topology.CAEP), cli.ProfileUsage+"; with any profile, a pin counts as having no effect if your Cluster API controller or CRD is known to lack pins")
	fs.StringVar(&f.options.FeatureGates, "feature-gates", "", "feature gates that the Cluster API controllers run with, as NAME=true or NAME=false, separated by commas")
	cli.SetCompletions(fs, "profile", topology.Profiles()...)
	cli.SetCompletions(fs, "feature-gates", cli.KeyPrefixes([]string{topology.PinningGate, topology.TopologyGate, topology.PreflightGate})...)
	fs.IntVar(&f.maxMinorSkew, "max-minor-skew", 0, "maximum number of minor versions by which a worker pool that is pinned, or whose upgrade is deferred, may lag behind its Cluster's spec.topology.version (default: only the Kubernetes version skew policy applies)")
	fs.BoolVar(&f.options.Limits.NoRollout, "no-rollout", false, "fail if the change may replace or delete machines, unless it is approved, or the pool or its Cluster has the annotation "+gate.AllowAnnotation+": REASON")
	fs.BoolVar(&f.affected, "affected", true, "also report Clusters that are not in the input, if the change edits their ClusterClass or templates")
	fs.IntVar(&f.maxMachines, "max-machines", 0, "fail if the change replaces or deletes more machines than this (default: no limit)")
	fs.BoolVar(&f.options.GateScaleDown, "gate-scale-down", false, "count a risky scale-down, such as replicas: 0 or a smaller control plane, as a deletion of machines; by default it passes the gate with a warning. This flag does not turn on the gate")
	fs.BoolVar(&f.options.Limits.RequireApproval, "require-approval", false, "fail if the change may replace or delete machines without an approval, which the approve command writes")
	fs.StringArrayVar(&f.workloads, "workload", nil, "predict whether the old nodes will drain, by reading the workload cluster that they belong to; "+cli.WorkloadFormsUsage)
}
