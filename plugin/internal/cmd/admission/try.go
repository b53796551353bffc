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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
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
		o.limits.NoRollout = o.limits.NoRollout || p.Name == "rollouts"
	}
	return nil
}

// runCheck runs the rules of `check` on the objects as written, which is how a policy sees them. It
// includes the Clusters whose class changes (Affected), and base b is the previous state.
func (o *admissionTestOptions) runCheck(desired *model.Snapshot, b cli.Base) []model.Finding {
	options := evaluate.Options{
		Settings: topology.Settings{Profile: o.Profile, Gates: topology.Gates{topology.PinningGate: true}},
		Limits:   o.limits, Selects: func(*model.Object) bool { return true }, IncludeAffectedClusters: true,
		Now: o.input.Clock, NowGiven: o.input.Now != "",
	}
	return evaluate.FindingsAsWritten(desired, b.Snapshot, pipeline.Mode{Live: b.Kind == cli.BaseLive, Prune: b.Kind != cli.BaseFiles}, options)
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
	opts := o.input.FileOptions()
	opts.Kinds = checkrun.ReadsKind
	opts.Inputs = new(coverage.Inputs)
	desired, err := source.Load(ctx, opts)
	if err != nil {
		return err
	}
	o.input.WarnOfSkippedInputs(opts.Inputs.Lost())

	base, err := o.base.Load(ctx, &o.input, opts, desired)
	if err != nil {
		return err
	}
	if base.Kind == cli.BaseFiles {
		if err := checkrun.RequireBase(o.base.Bases, base.Snapshot); err != nil {
			return err
		}
		o.input.WarnOfSkippedInputs(opts.Inputs.Lost())
	}

	read := model.WithoutEmptyStatus
	if base.Kind == cli.BaseRef {
		read = model.AsManifest
	}
	desired = model.MapObjects(desired, read)
	if base.Snapshot != nil {
		base.Snapshot = model.MapObjects(base.Snapshot, read)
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

// evaluateObject compares the policies with `check` for one object. It returns nil if none applies.
func (o *admissionTestOptions) evaluateObject(ctx context.Context, obj *model.Object, base cli.Base, findings []model.Finding) (*objectResult, error) {
	write := policy.Write{User: *o.Config.Impersonate, Groups: *o.Config.ImpersonateGroup}
	var err error
	if write.New, err = policy.Stored(obj); err != nil {
		return nil, err
	}
	var old *model.Object
	if base.Snapshot != nil {
		old, _ = base.Snapshot.Get(obj.GroupKind(), obj.Namespace, obj.Name)
	}
	if old != nil {
		if write.Old, err = policy.Stored(old); err != nil {
			return nil, err
		}
	}
	// Record what `check` found for this object, and then what each policy finds.
	c := comparison{options: o, object: obj, old: old}
	for _, f := range findings {
		if f.Object != nil && *f.Object == *obj.Ref() && (f.Severity == model.Error || o.isInWarningPolicy(f)) {
			c.rowFor(f).Check = true
		}
	}
	for i, p := range o.policies {
		var ok bool
		if write.Resource, ok = p.Resource(obj.GroupKind()); !ok {
			continue
		}
		for _, side := range []*model.Object{obj, old} {
			if side != nil && side.Version() != write.Resource.Version {
				return nil, fmt.Errorf("%s: %s is %s, but the policies see the converted object: give it as %s",
					report.Place(side.At(side.Value)), report.About(side.Ref(), ""), side.Version(), write.Resource.Version)
			}
		}
		if err := c.runPolicy(ctx, p, o.programs[i], write); err != nil {
			return nil, fmt.Errorf("%s %s: %w", obj.Kind, obj.Name, err)
		}
	}
	if c.policiesForKind == nil {
		return nil, nil
	}
	c.explainDifferences()
	return &c.objectResult, nil
}

func (o *admissionTestOptions) isInWarningPolicy(f model.Finding) bool {
	return slices.ContainsFunc(o.policies, func(p policy.Policy) bool {
		return p.Warns && slices.ContainsFunc(p.Rules, func(m model.Meta) bool { return m.ID == f.Rule })
	})
}

func (o *admissionTestOptions) print(results []objectResult) error {
	if o.output == "json" {
		return o.JSON(map[string]any{"apiVersion": report.APIVersion, "kind": "AdmissionTest", "items": results})
	}
	for _, result := range results {
		verdict := "accepts"
		if result.Refused {
			verdict = "refuses"
		}
		fmt.Fprintf(o.Out, "The API server %s %s\n", verdict, report.About(result.Object, ""))
		for _, m := range result.Messages {
			fmt.Fprintf(o.Out, "  %s\n", report.Clean(m))
		}
		if len(result.Rules) == 0 {
			continue
		}
		var table strings.Builder
		w := printers.GetNewTabWriter(&table)
		fmt.Fprintln(w, "\n  RULE\tSUBJECT\tADMISSION\tCHECK\tWHY THEY DIFFER")
		for _, r := range result.Rules {
			fmt.Fprintf(w, "  %s\t%s\t%s\t%s\t%s\n", r.Rule, report.Clean(r.Subject), foundText(r.Admission), foundText(r.Check), r.Because)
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
