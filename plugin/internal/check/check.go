// Package check is the `check` command. Every other command that judges a change
// runs it through Options, so that all give the same answer.
package check

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Options are the flags of `check`.
type Options struct {
	cli.InputOptions
	cli.BaseOptions
	cli.OutputOptions
	schema     schemaOptions
	Repository RepositoryOptions

	Profile      string
	featureGates string
	MaxMinorSkew int
	MaxMachines  int
	Affected     bool
	// Blind is true when nothing is known of what exists.
	Blind bool

	Settings topology.Settings
	Limits   gate.Limits
	Selects  func(*checks.Object) bool
	// Only limits the groups that are judged; empty means all.
	Only []string

	Approvals ApprovalOptions
	// Gaps are those of the last evaluation.
	Gaps []evaluate.Gap
	// refusedReads are those of the last comparison with a cluster that may hide a deletion.
	refusedReads []checks.Problem
}

const checkExample = `  # would the live cluster accept this change, and what would roll?
  %[1]s check -f clusters/prod.yaml

  # gate a pull request, without a cluster
  %[1]s check --base-ref origin/main --no-rollout

  # against a dump, with the feature gates of the controllers
  %[1]s check -f clusters/ --base dump/ --feature-gates ` + topology.PinningGate + `=true

  # a new cluster
  %[1]s check -f new.yaml --base none`

// NewOptions returns options without flags. AddFlags sets their defaults.
func NewOptions(sh *cli.Shared) *Options {
	return &Options{InputOptions: cli.InputOptions{Shared: sh}, OutputOptions: cli.OutputOptions{Shared: sh, Command: "check"}}
}

// NewCommand builds `check`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := NewOptions(sh)
	cmd := &cobra.Command{
		Use:   "check -f NEW [--base BASE]",
		Short: "Check whether a change is accepted, and which machines it replaces or deletes",
		Long: `Check a change of Cluster API or HyperShift objects before it is applied: whether
it is accepted, which machines it replaces or deletes, and whether version pins
and skew limits hold.

The input may be manifests, kustomizations, Helm charts or a whole Flux or Argo CD
repository, which is rendered as those controllers would render it. The base is the
live cluster, unless --base or --base-ref names another. With --base-ref the input
defaults to the whole repository. Workload clusters are never contacted.`,
		Example:    fmt.Sprintf(checkExample, "kubectl rollout-pin"),
		Args:       cli.TakesNone("filename"),
		SuggestFor: []string{"diff", "apply", "plan", "validate"},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := errors.Join(o.Complete(cmd), o.Validate()); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	o.AddFlags(cmd.Flags())
	return cmd
}

// AddFlags adds all flags of `check`.
func (o *Options) AddFlags(fs *pflag.FlagSet) {
	o.InputOptions.AddFlags(fs)
	o.SelectionOptions.AddFlags(fs)
	o.InputOptions.AddVariableFlags(fs)
	o.BaseOptions.AddFlags(fs)
	o.schema.addFlags(fs)
	o.Repository.addFlags(fs)
	o.OutputOptions.AddFlags(fs)
	fs.StringVar(&o.Profile, "profile", string(topology.CAEP), "rules for worker version pins (the design proposal, its draft implementation, or released Cluster API, which has none): "+strings.Join(topology.Profiles(), ", ")+"; a controller or CRD without pins overrides it")
	fs.StringVar(&o.featureGates, "feature-gates", "", "feature gates of the Cluster API controllers, as Name=true|false[,...]")
	cli.Offer(fs, "profile", topology.Profiles()...)
	cli.Offer(fs, "feature-gates", cli.Keys([]string{topology.PinningGate, topology.TopologyGate, topology.PreflightGate})...)
	fs.IntVar(&o.MaxMinorSkew, "max-minor-skew", 0, "maximum number of minor versions between a pin and the topology version (default: none)")
	fs.BoolVar(&o.Limits.NoRollout, "no-rollout", false, "fail if the change may replace or delete machines, unless it is approved or annotated with "+gate.AllowAnnotation+": REASON")
	fs.BoolVar(&o.Affected, "affected", true, "also report Clusters outside the input whose ClusterClass or templates change")
	fs.IntVar(&o.MaxMachines, "max-machines", 0, "fail if the change replaces or deletes more machines than this (default: no limit)")
	o.addApprovalFlags(fs)
}

// Complete resolves the flags.
func (o *Options) Complete(cmd *cobra.Command) error {
	if o.Ref != "" && !o.FromFiles() {
		root, _ := cli.RepositoryRoot() // outside a repository, reading the base says so
		o.Filenames = []string{root}
	}
	if err := errors.Join(o.InputOptions.Complete(), o.ReadVariables(), o.applySettings(cmd)); err != nil {
		return err
	}
	var err error
	if o.Settings.Profile, err = topology.ParseProfile(o.Profile); err != nil {
		return fmt.Errorf("--profile: %w", err)
	}
	if o.Settings.Gates, err = topology.ParseGates(o.featureGates); err != nil {
		return fmt.Errorf("--feature-gates: %w", err)
	}
	if cmd.Flags().Changed("max-minor-skew") {
		o.Settings.MaxMinorSkew = &o.MaxMinorSkew
	}
	if cmd.Flags().Changed("max-machines") {
		o.Limits.MaxMachines = &o.MaxMachines
	}
	o.Selects, err = o.selection()
	return err
}

// applySettings takes from the settings file what no flag says.
func (o *Options) applySettings(cmd *cobra.Command) error {
	s, err := o.InputOptions.Settings()
	if err != nil {
		return err
	}
	given := cmd.Flags().Changed
	if s.Profile != "" && !given("profile") {
		o.Profile = s.Profile
	}
	if len(s.FeatureGates) > 0 && !given("feature-gates") {
		o.featureGates = s.Gates()
	}
	if s.MaxMinorSkew != nil && !given("max-minor-skew") {
		o.Settings.MaxMinorSkew = s.MaxMinorSkew
	}
	if s.NoRollout != nil && !given("no-rollout") {
		o.Limits.NoRollout = *s.NoRollout
	}
	if s.MaxMachines != nil && !given("max-machines") {
		o.Limits.MaxMachines = s.MaxMachines
	}
	if s.Base != nil && !given("base") && !given("base-ref") {
		if len(s.Base.Objects) > 0 {
			return fmt.Errorf("%s: base.objects is for the function only: name files", s.File)
		}
		for _, file := range s.Base.Files {
			o.Bases = append(o.Bases, NamedFile(s.Path(file)))
		}
	}
	return nil
}

// selection decides which clusters are reported.
func (o *Options) selection() (func(*checks.Object) bool, error) {
	namespace := o.SelectedNamespace()
	matches, err := o.Matcher()
	return func(obj *checks.Object) bool {
		return (namespace == "" || obj.Namespace == namespace) && (matches == nil || matches(obj))
	}, err
}

// Validate checks that the flags fit together.
func (o *Options) Validate() error {
	if o.MaxMinorSkew < 0 {
		return fmt.Errorf("--max-minor-skew %d: give 0 or more", o.MaxMinorSkew)
	}
	if o.MaxMachines < 0 {
		return fmt.Errorf("--max-machines %d: give 0 or more", o.MaxMachines)
	}
	if o.Repository.Prune && o.Kind() == cli.BaseLive {
		return errors.New("--prune needs --base FILE or --base-ref: a cluster holds more than one input delivers")
	}
	if !o.FromFiles() {
		return errors.New("name the changed manifests with --filename or --kustomize, and the previous state with --base")
	}
	return errors.Join(o.BaseOptions.Validate(&o.InputOptions), o.OutputOptions.Validate(), o.schema.validate(o.Kind() == cli.BaseLive))
}

// Run compares and writes the report.
func (o *Options) Run(ctx context.Context) error {
	doc, err := o.Report(ctx)
	if err != nil {
		return err
	}
	return o.Conclude(doc)
}

// Report runs the stages: find the base, render both sides and apply one to the other,
// then evaluate the result.
func (o *Options) Report(ctx context.Context) (*report.Check, error) {
	ctx, done := context.WithCancel(ctx) // ends the git processes
	defer done()
	if err := o.FindRevision(ctx, &o.InputOptions); err != nil {
		return nil, err
	}
	if err := o.PrepareGate(ctx); err != nil {
		return nil, err
	}
	files := o.CheckFiles()
	probe := cli.WatchInput(&files)
	change, missing, err := o.compareLinked(ctx, files)
	if err != nil {
		return nil, o.MaskError(err)
	}
	missing = append(missing, o.refusedReads...)
	doc, err := o.Evaluate(ctx, change, append(missing, probe.Empty(change.Scopes[0].Desired, o.Ref != "")...))
	if err == nil {
		o.explainEmpty(doc, change)
	}
	return doc, err
}

// NamedFile keeps a file of the settings a file: as a value of --base the words
// live and none mean something else.
func NamedFile(path string) string {
	if path == "live" || path == "none" || path == "-" {
		return "." + string(filepath.Separator) + path
	}
	return path
}
