// Package admission is the `admission` command.
package admission

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/policy"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

// NewCommand builds `admission`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "admission",
		Short: "Generate admission policies, so that the API server enforces some of the rules",
		Long: `Generate ValidatingAdmissionPolicies, so that the Kubernetes API server enforces some of the
plugin's rules for every client, without a webhook. A policy sees only the old and the new version
of one object, so it cannot enforce rules that need other objects.

The policies need Kubernetes ` + policy.Oldest.String() + ` or later. The policies for Cluster API objects
also need the v1beta2 API, which Cluster API 1.11 and later serve. Without that API, those policies
can be installed but enforce nothing. "admission diff" reports this problem.`,
	})
	cmd.AddCommand(newAdmissionPrintCommand(sh), newAdmissionTestCommand(sh), newAdmissionDiffCommand(sh))
	return cmd
}

// admissionOptions are the flags that decide what the policies say.
type admissionOptions struct {
	policy.Options
	profile      string
	warnHeadroom bool
}

func (o *admissionOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.profile, "profile", string(topology.CAEP), cli.ProfileUsage)
	cli.SetCompletions(fs, "profile", topology.Profiles()...)
	fs.BoolVar(&o.warnHeadroom, "warn-headroom", false, "also include the policy headroom, which warns if a worker version pin blocks the Cluster's next minor upgrade")
	fs.StringVar(&o.ExemptGroup, "exempt-group", "", "Kubernetes user group whose members bypass the policies, for use in emergencies (default: none)")
	fs.StringVar(&o.Operator, "operator", "", "user name of the HyperShift operator\n"+
		"The policies for rollouts and NodePools allow its changes. The default is "+policy.Operator+".")
	fs.StringVar(&o.NamespaceSelector, "namespace-selector", "", "enforce the policies only in namespaces that match this label selector (default: all namespaces)")
}

// complete checks the flags and returns the named policies. The default is the first one.
func (o *admissionOptions) complete(names []string) ([]policy.Policy, error) {
	var err error
	if o.Profile, err = topology.ParseProfile(o.profile); err != nil {
		return nil, fmt.Errorf("--profile: %w", err)
	}
	if err := o.Options.Complete(); err != nil {
		return nil, err
	}
	catalog := policy.Catalog(o.Options)
	if len(names) == 0 {
		names = []string{catalog[0].Name}
	}
	if o.warnHeadroom {
		names = append(names, "headroom")
	}
	out := lists.Filter(catalog, func(p policy.Policy) bool { return slices.Contains(names, p.Name) })
	if i := slices.IndexFunc(out, func(p policy.Policy) bool { return len(p.Rules) == 0 }); i >= 0 {
		return nil, fmt.Errorf("the profile %s has no rule for the policy %s: leave that policy out, or choose another --profile", o.Profile, out[i].Name)
	}
	for _, name := range names {
		if !slices.ContainsFunc(out, func(p policy.Policy) bool { return p.Name == name }) {
			return nil, fmt.Errorf("there is no policy %q: use one of %s", name, strings.Join(policyNames(), ", "))
		}
	}
	return out, nil
}

func policyNames() []string {
	return lists.Map(policy.Catalog(policy.Options{Profile: topology.CAEP}), func(p policy.Policy) string { return p.Name })
}
