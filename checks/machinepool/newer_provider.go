package machinepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// markNewerProviderAssumptions handles a module that requires a newer major version of a Terraform
// provider than lint describes. The rules have used the newest description, so each finding about that
// provider's resources is marked as assumed, and each such provider gets one note.
func (in *Input) markNewerProviderAssumptions(result *model.Result) {
	notedProviders := map[string]bool{}
	for _, n := range in.allInputsFlow().Nodes() {
		described, required := n.File(), n.Release()
		if !required.Newer {
			continue
		}
		for i := range result.Findings {
			if f := &result.Findings[i]; !f.Assumed && mentionsResource(f, n) {
				f.Assumed = true
				f.Message += fmt.Sprintf(" (lint assumes the behaviour of version %[2]d of the %[1]s provider, "+
					"but this module requires %[3]s)", described.Provider, described.Last(), required.Constraint)
			}
		}
		if !notedProviders[described.Provider] {
			notedProviders[described.Provider] = true
			result.NotEvaluated = append(result.NotEvaluated, newerProviderNote(described, required))
		}
	}
}

func mentionsResource(f *model.Finding, n *flow.Node) bool {
	isResource := func(text string) bool {
		rest, ok := strings.CutPrefix(text, n.Address())
		return ok && (rest == "" || strings.ContainsAny(rest[:1], ".[ "))
	}
	return isResource(f.Subject) || slices.ContainsFunc(f.Path, isResource) ||
		slices.ContainsFunc(f.Related, func(r model.Related) bool { return isResource(r.Subject) })
}

func newerProviderNote(described *provider.File, required provider.Release) model.NotEvaluated {
	rules := lists.Map(slices.Concat(poolRules(), policyRules()), func(r Rule) string { return r.Meta.ID })
	return model.NotEvaluated{
		ID: "provider-newer-major", Rules: rules,
		Because: fmt.Sprintf("the module requires provider %s %s, which is newer than the releases that lint knows (%s), so lint assumes the behaviour of version %d",
			described.Provider, required.Constraint, described.Read, described.Last()),
		How: fmt.Sprintf("check the upgrade guide of the %s provider for changes to the module's resource types, "+
			"or pass two Terraform plans to lint with --plan", described.Provider),
	}
}
