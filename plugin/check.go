package plugin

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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// checkOptions are the flags of `check`.
type checkOptions struct {
	inputOptions
	baseOptions
	outputOptions
	schema     schemaOptions
	repository repositoryOptions

	profile      string
	featureGates string
	maxMinorSkew int
	maxMachines  int
	affected     bool
	// blind is true when nothing is known of what exists.
	blind bool

	settings topology.Settings
	limits   gate.Limits
	selects  func(*checks.Object) bool
	// only limits the groups that are judged; empty means all.
	only []string

	approvals approvalOptions
	// gaps are those of the last evaluation.
	gaps []evaluate.Gap
}

const checkExample = `  # would the live cluster accept this change, and what would roll?
  %[1]s check -f clusters/prod.yaml

  # gate a pull request, without a cluster
  %[1]s check -f . --base-ref origin/main --no-rollout

  # against a dump, with the feature gates of the controllers
  %[1]s check -f clusters/ --base dump/ --feature-gates ` + topology.PinningGate + `=true

  # a new cluster
  %[1]s check -f new.yaml --base none`

func newCheckOptions(sh *shared) *checkOptions {
	return &checkOptions{inputOptions: inputOptions{shared: sh}, outputOptions: outputOptions{shared: sh, command: "check"}}
}

func newCheckCommand(sh *shared) *cobra.Command {
	o := newCheckOptions(sh)
	cmd := &cobra.Command{
		Use:   "check -f NEW [--base BASE]",
		Short: "Check whether a change is accepted, and which machines it replaces or deletes",
		Long: `Check a change of Cluster API or HyperShift objects before it is applied: whether
it is accepted, which machines it replaces or deletes, and whether version pins
and skew limits hold.

The input may be manifests, kustomizations, Helm charts or a whole Flux or Argo CD
repository, which is rendered as those controllers would render it. The base is the
live cluster, unless --base or --base-ref names another. Workload clusters are never
contacted.`,
		Example:    fmt.Sprintf(checkExample, "kubectl rollout-pin"),
		Args:       takesNone("filename"),
		SuggestFor: []string{"diff", "apply", "plan", "validate"},
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := errors.Join(o.Complete(cmd), o.Validate()); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	o.addFlags(cmd.Flags())
	return cmd
}

func (o *checkOptions) addFlags(fs *pflag.FlagSet) {
	o.inputOptions.addFlags(fs)
	o.selectionOptions.addFlags(fs)
	o.inputOptions.addVariableFlags(fs)
	o.baseOptions.addFlags(fs)
	o.schema.addFlags(fs)
	o.repository.addFlags(fs)
	o.outputOptions.addFlags(fs)
	fs.StringVar(&o.profile, "profile", string(topology.CAEP), "rules for worker version pins (the design proposal, its draft implementation, or released Cluster API, which has none): "+strings.Join(topology.Profiles(), ", "))
	fs.StringVar(&o.featureGates, "feature-gates", "", "feature gates of the Cluster API controllers, as Name=true|false[,...]")
	fs.IntVar(&o.maxMinorSkew, "max-minor-skew", 0, "maximum number of minor versions between a pin and the topology version (default: none)")
	fs.BoolVar(&o.limits.NoRollout, "no-rollout", false, "fail if the change may replace or delete machines, unless it is approved or annotated with "+gate.AllowAnnotation+": REASON")
	fs.BoolVar(&o.affected, "affected", true, "also report Clusters outside the input whose ClusterClass or templates change")
	fs.IntVar(&o.maxMachines, "max-machines", 0, "fail if the change replaces or deletes more machines than this (default: no limit)")
	o.addApprovalFlags(fs)
}

// Complete resolves the flags.
func (o *checkOptions) Complete(cmd *cobra.Command) error {
	if err := errors.Join(o.inputOptions.complete(), o.readVariables(), o.applySettings(cmd)); err != nil {
		return err
	}
	var err error
	if o.settings.Profile, err = topology.ParseProfile(o.profile); err != nil {
		return fmt.Errorf("--profile: %w", err)
	}
	if o.settings.Gates, err = topology.ParseGates(o.featureGates); err != nil {
		return fmt.Errorf("--feature-gates: %w", err)
	}
	if cmd.Flags().Changed("max-minor-skew") {
		o.settings.MaxMinorSkew = &o.maxMinorSkew
	}
	if cmd.Flags().Changed("max-machines") {
		o.limits.MaxMachines = &o.maxMachines
	}
	o.selects, err = o.selection()
	return err
}

// applySettings takes from the settings file what no flag says.
func (o *checkOptions) applySettings(cmd *cobra.Command) error {
	s, err := o.inputOptions.settings()
	if err != nil {
		return err
	}
	given := cmd.Flags().Changed
	if s.Profile != "" && !given("profile") {
		o.profile = s.Profile
	}
	if len(s.FeatureGates) > 0 && !given("feature-gates") {
		o.featureGates = s.Gates()
	}
	if s.MaxMinorSkew != nil && !given("max-minor-skew") {
		o.settings.MaxMinorSkew = s.MaxMinorSkew
	}
	if s.NoRollout != nil && !given("no-rollout") {
		o.limits.NoRollout = *s.NoRollout
	}
	if s.MaxMachines != nil && !given("max-machines") {
		o.limits.MaxMachines = s.MaxMachines
	}
	if s.Base != nil && !given("base") && !given("base-ref") {
		if len(s.Base.Objects) > 0 {
			return fmt.Errorf("%s: base.objects is for the function only: name files", s.File)
		}
		for _, file := range s.Base.Files {
			o.bases = append(o.bases, namedFile(s.Path(file)))
		}
	}
	return nil
}

// selection decides which clusters are reported.
func (o *checkOptions) selection() (func(*checks.Object) bool, error) {
	namespace := o.selectedNamespace()
	matches, err := o.matcher()
	return func(obj *checks.Object) bool {
		return (namespace == "" || obj.Namespace == namespace) && (matches == nil || matches(obj))
	}, err
}

// Validate checks that the flags fit together.
func (o *checkOptions) Validate() error {
	if o.maxMinorSkew < 0 {
		return fmt.Errorf("--max-minor-skew %d: give 0 or more", o.maxMinorSkew)
	}
	if o.maxMachines < 0 {
		return fmt.Errorf("--max-machines %d: give 0 or more", o.maxMachines)
	}
	if o.repository.prune && o.kind() == baseLive {
		return errors.New("--prune needs --base FILE or --base-ref: a cluster holds more than one input delivers")
	}
	if !o.fromFiles() {
		return errors.New("name the changed manifests with --filename or --kustomize, and the previous state with --base")
	}
	return errors.Join(o.baseOptions.validate(&o.inputOptions), o.outputOptions.validate(), o.schema.validate(o.kind() == baseLive))
}

// Run compares and writes the report.
func (o *checkOptions) Run(ctx context.Context) error {
	doc, err := o.report(ctx)
	if err != nil {
		return err
	}
	return o.conclude(doc)
}

// report runs the stages: find the base, render both sides and apply one to the other,
// then evaluate the result.
func (o *checkOptions) report(ctx context.Context) (*report.Check, error) {
	ctx, done := context.WithCancel(ctx) // ends the git processes
	defer done()
	if err := o.findRevision(ctx, &o.inputOptions); err != nil {
		return nil, err
	}
	if err := o.prepareGate(ctx); err != nil {
		return nil, err
	}
	files := o.checkFiles()
	probe := watchInput(&files)
	change, missing, err := o.compareLinked(ctx, files)
	if err != nil {
		return nil, o.maskError(err)
	}
	doc, err := o.evaluate(ctx, change, append(missing, probe.empty(change.Scopes[0].Desired, o.ref != "")...))
	if err == nil {
		o.explainEmpty(doc, change)
	}
	return doc, err
}

// namedFile keeps a file of the settings a file: as a value of --base the words
// live and none mean something else.
func namedFile(path string) string {
	if path == "live" || path == "none" || path == "-" {
		return "." + string(filepath.Separator) + path
	}
	return path
}
