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
	renderInput  checkrun.Input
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

// IgnoreOthers lets the command accept the flags of `check` that it has not exposed. They have no effect, and
// the help does not list them.
func (f *Flags) IgnoreOthers() {
	f.allFlags.VisitAll(func(flag *pflag.Flag) {
		if f.commandFlags.Lookup(flag.Name) == nil {
			ignored := *flag
			ignored.Value, ignored.Hidden = ignoredValue{flag.Value}, true
			f.commandFlags.AddFlag(&ignored)
		}
	})
}

// ignoredValue keeps the default of a flag, whatever the command line says.
type ignoredValue struct{ pflag.Value }

// Set implements pflag.Value.
func (ignoredValue) Set(string) error { return nil }

// Set sets a flag as if it were on the command line.
func (f *Flags) Set(name, value string) error { return f.allFlags.Set(name, value) }

// ComparisonFlagsExcept returns the names of the flags that decide what is compared, without those in except.
// These are all flags other than the output and evaluation flags.
func (f *Flags) ComparisonFlagsExcept(except ...string) []string {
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
	fs.StringArrayVar(&f.schemas.CRDs, "crds", nil, "CRDs whose schemas validate and default the manifests\n"+
		"Give a file, directory, glob or archive.")
	fs.BoolVar(&f.schemas.ServerDryRun, "server-dry-run", false, "ask the API server's webhooks whether they accept the change\n"+
		"This works only when comparing with the live cluster.")
	f.defineRendering(fs)
	f.Output.AddFlags(fs)
	f.defineEvaluation(fs)
}

func (f *Flags) defineRendering(fs *pflag.FlagSet) {
	fs.BoolVar(&f.options.Fetch, "fetch", false, "download remote charts and other sources\n"+
		"Downloads start only at hosts that your manifests used before the change, or that --fetch-allow or --fetch-public admits.")
	fs.StringArrayVar(&f.options.FetchAllow, "fetch-allow", nil, "allow --fetch to contact this host too\n"+
		"For example, give charts.example.com or *.example.com.")
	fs.BoolVar(&f.renderInput.FetchPublic, "fetch-public", false, "allow --fetch to download charts, artifacts and files from any public HTTPS host\n"+
		"Such a host gets no login, and only a URL, chart and version that a file of HEAD spells out. This flag has no effect on git sources, or together with --fetch-strict.")
	fs.BoolVar(&f.renderInput.FetchStrict, "fetch-strict", false, "follow referrals only to hosts that are allowed\n"+
		"This covers redirects, token services and chart indexes. A host is allowed if your manifests already used it, or --fetch-allow names it.")
	fs.StringArrayVar(&f.renderInput.Sources, "source", nil, "read a git or chart repository from a local copy, as URL=PATH")
	fs.StringArrayVar(&f.options.Unrelated, "unrelated", nil, "declare that the add-ons that match this glob create no machines\n"+
		"The glob matches charts, HelmReleases, Kustomizations and Applications, which then need not be rendered. Separate several globs with commas.")
	fs.StringArrayVar(&f.renderInput.Values, "values", nil, "Helm values file for charts that no HelmRelease or Application installs")
	fs.StringArrayVar(&f.renderInput.Lookup, "lookup", nil, "file with the objects for Helm's lookup function\n"+
		"Its format is that of kubectl get -o yaml.")
	fs.StringVar(&f.renderInput.Capabilities.KubeVersion, "kube-version", "", "Kubernetes version of the management cluster, which Helm charts see in .Capabilities")
	fs.StringSliceVar(&f.renderInput.Capabilities.APIVersions, "api-versions", nil, "additional API versions that Helm charts see in .Capabilities")
	fs.BoolVar(&f.renderInput.Prune, "prune", false, "treat a pool that the input lacks as deleted\n"+
		"Use this flag if the input is the complete desired state, and --prune=false if such a pool stays. With neither, a pool that only --base FILE has fails the gate.")
	fs.BoolVar(&f.renderInput.ChangedOnly, "changed-only", false, "save time by rendering and reporting only the manifests that the change can affect")
}

func (f *Flags) defineEvaluation(fs *pflag.FlagSet) {
	fs.StringSliceVar(&f.checkGroups, "checks", nil, "additional checks to run: render, lint or explain\n"+
		"They check version bumps, Terraform modules and the health of running pools. The checks topology, machinepool and nodepool always run.")
	cli.SetCompletions(fs, "checks", checkrun.GroupNames...)
	fs.StringVar(&f.options.Profile, "profile", string(topology.CAEP), cli.ProfileUsage+" A gate relies on a pin only if you name a profile. A pin has no effect if your controller or CRD is known to lack pins.")
	fs.StringVar(&f.options.FeatureGates, "feature-gates", "", "feature gates of the Cluster API controllers, as NAME=true,NAME=false")
	cli.SetCompletions(fs, "profile", topology.Profiles()...)
	cli.SetCompletions(fs, "feature-gates", cli.KeyPrefixes([]string{topology.PinningGate, topology.TopologyGate, topology.PreflightGate})...)
	fs.IntVar(&f.maxMinorSkew, "max-minor-skew", 0, "how many minor versions a pinned or deferred pool may lag behind its Cluster\n"+
		"By default, only the Kubernetes version skew policy applies.")
	fs.BoolVar(&f.options.Limits.NoRollout, "no-rollout", false, "like --require-approval, but an annotation can allow the rollout too\n"+
		"Annotate the pool or its Cluster with "+gate.AllowAnnotation+": REASON.")
	fs.BoolVar(&f.affected, "affected", true, "also report other Clusters whose ClusterClass or templates change")
	fs.IntVar(&f.maxMachines, "max-machines", 0, "fail if the change replaces or deletes more machines than this (default: no limit)")
	fs.BoolVar(&f.options.GateScaleDown, "gate-scale-down", true, "make the gate stop a risky scale-down, such as replicas: 0\n"+
		"Use --gate-scale-down=false to let those pass. This flag does not turn on the gate.")
	fs.BoolVar(&f.options.Limits.RequireApproval, "require-approval", false, "fail if the change may replace or delete machines without an approval")
	fs.StringArrayVar(&f.workloads, "workload", nil, "predict whether old nodes will drain, given "+cli.WorkloadFormsUsage)
}
