package admission

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	admissionregistration "k8s.io/api/admissionregistration/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/cli-runtime/pkg/printers"
	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

type admissionPrintOptions struct {
	*cli.Shared
	admissionOptions
	cost     bool
	policies []policy.Policy
}

func newAdmissionPrintCommand(sh *cli.Shared) *cobra.Command {
	o := &admissionPrintOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "print [POLICY...]",
		Short: "Print the policies and their bindings",
		Long:  "Print ValidatingAdmissionPolicies and their bindings, ready for kubectl apply.\n\nIf you name no policy, only pins is printed. These are the policies:\n" + policyList(),
		Example: `  # try the policies with a dry run, then install them
  kubectl rollout-pin admission print pins rollouts | kubectl apply --dry-run=server -f -
  kubectl rollout-pin admission print pins rollouts | kubectl apply -f -`,
		ValidArgsFunction: completePolicies,
		RunE: func(cmd *cobra.Command, args []string) error {
			var err error
			if o.policies, err = o.complete(args); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	o.addFlags(cmd.Flags())
	cmd.Flags().BoolVar(&o.cost, "cost", false, "print the cost of each CEL expression instead of the manifests\n"+
		"The cost is that of a large sample request, beside the API server's limit.")
	return cmd
}

func completePolicies(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return policyNames(), cobra.ShellCompDirectiveNoFileComp
}

func policyList() string {
	var b strings.Builder
	for _, p := range policy.Catalog(policy.Options{}) {
		fmt.Fprintf(&b, "  %-16s  %s\n", p.Name, p.Title)
	}
	return strings.TrimSuffix(b.String(), "\n")
}

// Run prints the manifests or, with --cost, the CEL cost of their expressions.
func (o *admissionPrintOptions) Run(ctx context.Context) error {
	for _, p := range o.policies {
		definition, binding := p.Objects(o.Options)
		if o.cost {
			if err := o.printCosts(ctx, p, definition); err != nil {
				return err
			}
			continue
		}
		for _, object := range []any{definition, binding} {
			if err := o.printManifest(object); err != nil {
				return err
			}
		}
	}
	return nil
}

func (o *admissionPrintOptions) printManifest(object any) error {
	plain, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		return fmt.Errorf("encode a policy: %w", err)
	}
	delete(plain, "status")
	text, err := yaml.Marshal(plain)
	if err != nil {
		return fmt.Errorf("encode a policy: %w", err)
	}
	_, err = fmt.Fprintf(o.Out, "---\n%s", text)
	return err
}

// sampleParts is the number of pools, files or annotations that the sample request of --cost changes.
const sampleParts = 200

func (o *admissionPrintOptions) printCosts(ctx context.Context, p policy.Policy, definition *admissionregistration.ValidatingAdmissionPolicy) error {
	program, err := policy.Compile(definition, policy.Oldest)
	if err != nil {
		return err
	}
	write := p.Sample(sampleParts)
	costs, err := program.Costs(ctx, write, time.Now)
	if err != nil {
		return fmt.Errorf("policy %s: %w", definition.Name, err)
	}
	total, err := program.Judge(ctx, write)
	if err != nil {
		return fmt.Errorf("policy %s: %w", definition.Name, err)
	}
	w := printers.GetNewTabWriter(o.Out)
	fmt.Fprintf(w, "%s: a request that changes %d pools, files or annotations uses %d of the %d CEL cost units that the API server allows\n\nEXPRESSION\tCOMPILES IN\tRUNS FOR\n", definition.Name, sampleParts, total.Cost, policy.Budget)
	for _, c := range costs {
		fmt.Fprintf(w, "%s\t%s\t%d\n", c.Name, c.Compile.Round(100*time.Microsecond), c.Run)
	}
	return w.Flush()
}
