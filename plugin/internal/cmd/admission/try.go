package admission

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/cli-runtime/pkg/printers"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

type admissionTestOptions struct {
	*cli.Shared
	admissionOptions
	input    cli.InputOptions
	base     cli.BaseOptions
	limits   gate.Limits
	output   string
	policies []policy.Policy
	programs []*policy.Program
}

func newAdmissionTestCommand(sh *cli.Shared) *cobra.Command {
	o := &admissionTestOptions{Shared: sh, input: cli.InputOptions{Shared: sh}}
	cmd := &cobra.Command{
		Use:   "test [POLICY...] -f NEW --base OLD",
		Short: "Test a change against the policies without installing them",
		Long: `Test whether the admission policies would refuse a change, without installing the policies. The
command evaluates them in the same CEL environment as the API server, and exits with 1 if the API
server would refuse the change.

If the check command would judge the change differently, the output explains why. Use --as and
--as-group to set the user who makes the change.`,
		Example: `  # would the policies refuse this edit?
  kubectl rollout-pin admission test -f new.yaml --base old.yaml`,
		ValidArgsFunction: completePolicies,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.Complete(args); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	fs := cmd.Flags()
	o.input.AddFlags(fs)
	o.input.AddVariableFlags(fs)
	o.base.AddFlags(fs)
	o.admissionOptions.addFlags(fs)
	cli.AddOutputFlag(fs, &o.output, "table", "table", "json")
	return cmd
}

// Complete checks the flags and compiles the policies.
func (o *admissionTestOptions) Complete(names []string) error {
	if !o.input.FromFiles() {
		return errors.New("name the changed manifests with --filename or --kustomize, and the previous state with --base")
	}
	err := errors.Join(o.ChooseOutput(&o.output, "table", "json"), o.input.Complete(), o.input.ReadVariables(), o.base.Validate(&o.input))
	if err != nil {
		return err
	}
	if o.policies, err = o.complete(names); err != nil {
		return err
	}
	for _, p := range o.policies {
		definition, _ := p.Objects(o.Options)
		program, err := policy.Compile(definition, policy.Oldest)
		if err != nil {
			return err
		}
		o.programs = append(o.programs, program)
		if p.Name == "rollouts" {
			o.limits.NoRollout = true // This policy is the counterpart of `check --no-rollout`.
		}
	}
	return nil
}

// runCheck runs the rules of `check` on the objects as written, which is how a policy sees them.
func (o *admissionTestOptions) runCheck(desired *model.Snapshot, base cli.Base) []model.Finding {
	options := evaluate.Options{
		Settings:                topology.Settings{Profile: o.Profile, Gates: topology.Gates{topology.PinningGate: true}},
		Limits:                  o.limits,
		Selects:                 func(*model.Object) bool { return true },
		IncludeAffectedClusters: true,
		Now:                     o.input.Clock,
		NowGiven:                o.input.Now != "",
	}
	mode := pipeline.Mode{
		Live:  base.Kind == cli.BaseLive,
		Prune: base.Kind != cli.BaseFiles, // An object that only the files of --base have is not deleted.
	}
	return evaluate.FindingsAsWritten(desired, base.Snapshot, mode, options)
}

// objectResult is what the policies and `check` find in one object's change.
type objectResult struct {
	Object *model.ObjectRef `json:"object"`
	// Refused is true if the API server would refuse the change. Messages include warnings.
	Refused  bool         `json:"refused"`
	Messages []string     `json:"messages,omitempty"`
	Rules    []ruleResult `json:"rules,omitempty"`
}

type ruleResult struct {
	Rule    string `json:"rule"`
	Subject string `json:"subject,omitempty"`
	// Admission and Check are true if that side finds a violation. Because explains a difference.
	Admission bool   `json:"admission"`
	Check     bool   `json:"check"`
	Because   string `json:"because,omitempty"`
}

// Run evaluates every object that a policy applies to.
func (o *admissionTestOptions) Run(ctx context.Context) error {
	desired, base, err := o.loadChange(ctx)
	if err != nil {
		return err
	}

	findings := o.runCheck(desired, base)
	var results []objectResult
	for _, obj := range desired.All() {
		result, err := o.evaluateObject(ctx, obj, base, findings)
		if err != nil {
			return err
		}
		if result != nil {
			results = append(results, *result)
		}
	}
	if len(results) == 0 {
		return fmt.Errorf("no policy applies to the input: the policies cover %s", o.coveredResources())
	}
	if err := o.print(results); err != nil {
		return err
	}
	if slices.ContainsFunc(results, func(t objectResult) bool { return t.Refused }) {
		return cli.ExitError{Code: cli.ExitFindings}
	}
	return nil
}

// loadChange reads the objects after and before the change.
func (o *admissionTestOptions) loadChange(ctx context.Context) (*model.Snapshot, cli.Base, error) {
	opts := o.input.FileOptions()
	opts.Kinds = checkrun.ReadsKind
	opts.Inputs = new(coverage.Inputs) // Each load replaces this with the list of its own files.
	desired, err := source.Load(ctx, opts)
	if err != nil {
		return nil, cli.Base{}, err
	}
	o.input.WarnOfSkippedInputs(opts.Inputs.Lost())

	base, err := o.base.Load(ctx, &o.input, opts, desired)
	if err != nil {
		return nil, cli.Base{}, err
	}
	if base.Kind == cli.BaseFiles {
		if err := checkrun.RequireBase(o.base.Bases, base.Snapshot); err != nil {
			return nil, cli.Base{}, err
		}
		o.input.WarnOfSkippedInputs(opts.Inputs.Lost())
	}

	// Files may have been saved from a cluster, so a status with content is kept. A git revision is a
	// desired state, in which no status counts.
	cleanStatus := (*model.Object).WithoutEmptyStatus
	if base.Kind == cli.BaseRef {
		cleanStatus = (*model.Object).AsManifest
	}
	desired = model.MapObjects(desired, cleanStatus)
	if base.Snapshot != nil {
		base.Snapshot = model.MapObjects(base.Snapshot, cleanStatus)
	}
	return desired, base, nil
}

func (o *admissionTestOptions) coveredResources() string {
	var out []string
	for _, p := range o.policies {
		for _, r := range p.Resources {
			if name := r.Resource + " of " + strings.TrimPrefix(r.Group+"/"+r.Version, "/"); !slices.Contains(out, name) {
				out = append(out, name)
			}
		}
	}
	return strings.Join(out, ", ")
}

func (o *admissionTestOptions) print(results []objectResult) error {
	if o.output == "json" {
		return o.JSON(map[string]any{"apiVersion": document.APIVersion, "kind": "AdmissionTest", "items": results})
	}
	for _, result := range results {
		verdict := "accepts"
		if result.Refused {
			verdict = "refuses"
		}
		fmt.Fprintf(o.Out, "The API server %s %s\n", verdict, document.About(result.Object, ""))
		for _, m := range result.Messages {
			fmt.Fprintf(o.Out, "  %s\n", display.Clean(m))
		}
		if len(result.Rules) == 0 {
			continue
		}
		var table strings.Builder
		w := printers.GetNewTabWriter(&table)
		fmt.Fprintln(w, "\n  RULE\tSUBJECT\tADMISSION\tCHECK\tWHY THEY DIFFER")
		for _, r := range result.Rules {
			fmt.Fprintf(w, "  %s\t%s\t%s\t%s\t%s\n", r.Rule, display.Clean(r.Subject), foundText(r.Admission), foundText(r.Check), r.Because)
		}
		if err := w.Flush(); err != nil {
			return err
		}
		for line := range strings.Lines(table.String()) {
			fmt.Fprintln(o.Out, strings.TrimRight(line, " \n"))
		}
	}
	return nil
}

func foundText(found bool) string {
	if found {
		return "finds it"
	}
	return "-"
}
