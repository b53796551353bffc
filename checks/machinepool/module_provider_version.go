package machinepool

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/constraint"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func moduleProviderVersion() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "module/provider-version", Severity: model.Info,
			Title: "A Terraform provider has no version constraint, or has conflicting constraints",
			Why: "The major versions of a Terraform provider differ in which arguments replace a resource or its instances. Without a version " +
				"constraint, the module runs with whichever provider version is available, and lint cannot evaluate the rules that depend on the " +
				"version. If no version meets all constraints, terraform init fails, and the finding is an error.",
			Fix: "Set a version for the provider in the required_providers block, for example version = \"~> 5.60\". If constraints conflict, " +
				"change them so that one version meets them all.",
			Source: "CAPTF MachinePool role",
			Fails:  model.Example{Args: lintArgs, Files: moduleProviderVersionFails},
			Passes: model.Example{Args: lintArgs, Files: moduleConfigurationAliasesPasses},
		},
		Check: func(in *Input, out *model.Sink) {
			for _, p := range unconstrained(in.Module) {
				f := newFinding(p.at, "required_providers."+p.name, "provider %s has no version constraint, "+
					"so the module may run with a major version of the provider that you have not tested. "+
					"Major versions differ in which changes replace instances", p.name)
				out.Report(withAdvice(f, "add a version constraint for the provider to the required_providers block"))
			}
			checkConflicts(in, out)
		},
	}
}

// checkConflicts reports constraints that no version meets. All local modules share one version of each
// provider.
func checkConflicts(in *Input, out *model.Sink) {
	bySource := map[string][]*module.RequiredProvider{}
	in.Module.Walk(func(m *module.Module) {
		for _, p := range m.Settings.RequiredProviders {
			if p.Version != "" {
				source := strings.ToLower(cmp.Or(p.Source, "hashicorp/"+p.Name))
				bySource[source] = append(bySource[source], p)
			}
		}
	})

	for _, source := range sortedKeys(bySource) {
		required := bySource[source]
		versions := lists.Distinct(lists.Map(required, func(p *module.RequiredProvider) string { return p.Version }))
		if !constraint.Conflict(strings.Join(versions, ", ")) {
			continue
		}

		first := required[0]
		f := newFinding(first.Range, "required_providers."+first.Name,
			"no version of provider %s meets the constraints %s together, so terraform init fails", first.Name, lists.JoinWithAnd(lists.Map(versions, strconv.Quote)))
		for _, other := range required[1:] {
			f.Related = append(f.Related, relatedPosition(other.Range, "required_providers."+other.Name, "requires "+other.Version))
		}
		out.Report(withSeverity(withAdvice(f, "change the constraints so that one version meets them all, or use another release of the called module"), model.Error))
	}
}

// providerUse is the first place where a provider is named.
type providerUse struct {
	name string
	at   hcl.Range
}

// unconstrained lists the providers that are required or used without a
// constraint anywhere in the module and the local modules that it calls.
func unconstrained(root *module.Module) []providerUse {
	constrained := map[string]bool{"terraform": true}
	uses := map[string]providerUse{}
	add := func(name string, at hcl.Range) {
		if _, seen := uses[name]; !seen && name != "" {
			uses[name] = providerUse{name, at}
		}
	}
	root.Walk(func(m *module.Module) {
		for _, p := range m.Settings.RequiredProviders {
			constrained[p.Name] = constrained[p.Name] || p.Version != ""
			add(p.Name, p.Range)
		}
		for _, list := range [][]*module.Resource{m.Resources, m.Data, m.Ephemerals} {
			for _, r := range list {
				add(providerName(r), r.Block.DefRange())
			}
		}
	})
	var out []providerUse
	for name, use := range uses {
		if !constrained[name] {
			out = append(out, use)
		}
	}
	slices.SortFunc(out, func(a, b providerUse) int { return cmp.Compare(a.name, b.name) })
	return out
}

func providerName(r *module.Resource) string {
	if r.Provider != "" {
		name, _, _ := strings.Cut(r.Provider, ".")
		return name
	}
	name, _, _ := strings.Cut(r.Type, "_")
	return name
}

const moduleProviderVersionFails = `-- module/main.tf --
terraform {
  required_providers {
    aws = {
      source = "hashicorp/aws"
    }
  }
}
`
