package admission

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/engine"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

type admissionDiffOptions struct{ *cli.Shared }

func newAdmissionDiffCommand(sh *cli.Shared) *cobra.Command {
	o := &admissionDiffOptions{Shared: sh}
	return &cobra.Command{
		Use:   "diff",
		Short: "Check whether the installed policies are up to date",
		Long: `Check whether the admission policies in the cluster are up to date. The command compares each
installed policy with the policy that this version of the plugin generates, using the options that
the installed policy was generated with.

The command exits with 1 if a policy differs, if no policy is installed, or if a policy has no
effect because the cluster does not serve the API version that the policy checks.`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return o.Run(cmd.Context()) },
	}
}

// Run compares each installed policy and its binding with what this version generates.
func (o *admissionDiffOptions) Run(ctx context.Context) error {
	installed, err := o.readInstalled(ctx)
	if err != nil {
		return err
	}
	served, err := discoverAPIs(o.Config)
	if err != nil {
		return err
	}
	anyDiffers, anyInstalled := false, false
	for _, obj := range installed.List(model.GroupKind{Group: policy.Group, Kind: "ValidatingAdmissionPolicy"}, "") {
		optionsText, isOurs := obj.Annotation(policy.OptionsAnnotation)
		if !isOurs {
			continue
		}
		anyInstalled = true
		lines, err := describeDifferences(obj, optionsText, installed)
		if err != nil {
			return fmt.Errorf("%s: %w", obj.Name, err)
		}
		unenforced, err := served.unenforcedWarnings(obj)
		if err != nil {
			return fmt.Errorf("%s: %w", obj.Name, err)
		}
		lines = append(unenforced, lines...)
		if len(lines) == 0 {
			lines = []string{"up to date"}
		} else {
			anyDiffers = true
		}
		fmt.Fprintf(o.Out, "%s: %s\n", display.Clean(obj.Name), strings.Join(lines, "\n  "))
	}
	if !anyInstalled {
		fmt.Fprintln(o.Out, "No policy is installed. To install the default policy, run: kubectl rollout-pin admission print | kubectl apply -f -")
	}
	if anyDiffers || !anyInstalled {
		return cli.ExitError{Code: cli.ExitFindings}
	}
	return nil
}

func (o *admissionDiffOptions) readInstalled(ctx context.Context) (*model.Snapshot, error) {
	c, err := live.Open(o.Config)
	if err != nil {
		return nil, err
	}
	r, err := live.AdmissionPolicies(ctx, c)
	if err != nil {
		return nil, err
	}
	return r.Snapshot(), nil
}

// describeDifferences returns how an installed policy differs from this version's, and the remedy.
func describeDifferences(obj *model.Object, options string, installed *model.Snapshot) ([]string, error) {
	installedOptions, err := policy.ParseOptions(options)
	if err != nil {
		return nil, err
	}
	catalog := policy.Catalog(installedOptions)
	i := slices.IndexFunc(catalog, func(p policy.Policy) bool { return p.ObjectName() == obj.Name })
	if i < 0 {
		return []string{"this version of the plugin has no such policy; unless a newer version installed it, delete it in the cluster that you compared", display.Clean(shell.Command("kubectl delete validatingadmissionpolicy,validatingadmissionpolicybinding %s", obj.Name))}, nil
	}

	current := catalog[i]
	definition, binding := current.Objects(installedOptions)
	lines, err := specDifferences(obj, definition)
	if err != nil {
		return nil, err
	}
	if !current.Warns && refusesAsInvalid(obj) { // A policy that does not warn refuses requests.
		lines = append(lines, "upgrade now: this policy refuses with HTTP 422, so a forced apply (kubectl, Flux, Argo CD) deletes the object and its machines")
	}
	// Early releases of this policy lacked the match condition that exempts controllers.
	if current.Name == "rollouts" && !hasCondition(obj, "not-the-operator") {
		lines = append(lines, "upgrade now: this policy refuses the writes of the HyperShift operator and of other controllers that own pools, so their rollouts stall")
	}

	installedBinding, ok := installed.Get(model.GroupKind{Group: policy.Group, Kind: "ValidatingAdmissionPolicyBinding"}, "", obj.Name)
	if !ok {
		lines = append(lines, "its binding is missing, so it is not enforced")
	} else {
		more, err := specDifferences(installedBinding, binding)
		if err != nil {
			return nil, err
		}
		lines = append(lines, more...)
	}
	if len(lines) == 0 {
		return nil, nil
	}

	quotedArgs := strings.Join(installedOptions.Args(), " ")
	remedy := shell.Command("kubectl rollout-pin admission print %s ", current.Name) + quotedArgs + " | kubectl apply -f -"
	return slices.Concat([]string{"differs"}, lines, []string{remedy}), nil
}

// refusesAsInvalid reports whether a validation has the reason Invalid, which is the default.
func refusesAsInvalid(installed *model.Object) bool {
	return slices.ContainsFunc(installed.Get("spec", "validations").Items(), func(v model.Value) bool {
		reason := v.Get("reason").Text()
		return reason == "" || reason == "Invalid"
	})
}

func hasCondition(installed *model.Object, name string) bool {
	return slices.ContainsFunc(installed.Get("spec", "matchConditions").Items(), func(c model.Value) bool { return c.Get("name").Text() == name })
}

func specDifferences(installed *model.Object, generated any) ([]string, error) {
	actual, err := installed.Get("spec").Plain()
	if err != nil {
		return nil, err
	}
	expected, err := runtime.DefaultUnstructuredConverter.ToUnstructured(generated)
	if err != nil {
		return nil, fmt.Errorf("encode a policy: %w", err)
	}
	return lists.Map(engine.Differences("spec", actual, expected["spec"]), func(d engine.Difference) string {
		return installed.Kind + " " + display.Clean(d.Path)
	}), nil
}
