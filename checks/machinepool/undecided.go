package machinepool

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// noteUndecidedFlow adds not-evaluated notes that say why the effect of an input on a scaling group is
// unknown. It always adds at least one, so that the check does not count as passed.
func (in *Input) noteUndecidedFlow(n *flow.Node, input string, out *model.Sink) {
	unknowns := n.Open() // the arguments and function calls whose values are unknown
	for _, o := range unknowns {
		out.Skip(unknownValueNote(o))
	}
	view := in.dataFlow().Among(input) // an analysis that tracks this input
	dependencies := view.Node(n.Address()).Behind()
	// The payload and the labels may also reach instances through resources that the group does not
	// refer to.
	isStartupInput := input == contract.BootstrapData || input == contract.NodeLabels
	noted := noteRemoteModules(view, out) || len(unknowns) > 0
	for _, via := range view.Nodes() {
		onTheWay := isStartupInput || slices.Contains(dependencies, via)
		if !onTheWay || !isUnknownCloudType(via) {
			continue
		}
		if mayDependOn(view, via.Written("*"), input) {
			out.Skip(unknownTypeNote(via))
			noted = true
		}
	}
	if !noted {
		out.Skip(model.NotEvaluated{
			ID: "unknown-value", Because: "the effect of a change on " + n.Address() + " depends on values that are known only after apply",
			How: "compare two plans that differ in this input",
		})
	}
}

func unknownValueNote(o flow.Open) model.NotEvaluated {
	if o.Function == "templatefile()" {
		return model.NotEvaluated{
			ID: "unknown-function", Because: "a template passed to templatefile() cannot be read",
			How: "put the file in the module directory, and reference it through path.module",
		}
	}
	if o.Function != "" {
		return model.NotEvaluated{
			ID: "unknown-function", Because: "what " + o.Function + " returns is unknown",
			How: "compare two plans that differ in this input, or remove the function",
		}
	}
	inputs := "var." + strings.Join(o.Inputs, ", var.")
	return model.NotEvaluated{
		ID: "unknown-value", Because: o.Argument + " depends on " + inputs + ", which has no default",
		How: "use a literal value, or a variable with a default",
	}
}

// markNewerProviderAssumptions marks findings as assumed, and adds a note, if the module requires a
// provider version (Release) that is newer than the built-in facts about that provider (File).
func (in *Input) markNewerProviderAssumptions(result *model.Result) {
	notedProviders := map[string]bool{}
	for _, n := range in.allInputsFlow().Nodes() {
		file, release := n.File(), n.Release()
		if !release.Newer {
			continue
		}
		for i := range result.Findings {
			if f := &result.Findings[i]; !f.Assumed && mentionsResource(f, n) {
				f.Assumed = true
				f.Message += fmt.Sprintf(" (as of %s %d; this module pins %s)", file.Provider, file.Last(), release.Constraint)
			}
		}
		if !notedProviders[file.Provider] {
			notedProviders[file.Provider] = true
			result.NotEvaluated = append(result.NotEvaluated, newerProviderNote(file, release))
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

func newerProviderNote(file *provider.File, release provider.Release) model.NotEvaluated {
	var rules []string
	for _, r := range slices.Concat(poolRules(), policyRules()) {
		rules = append(rules, r.Meta.ID)
	}
	return model.NotEvaluated{
		ID: "provider-newer-major", Rules: rules,
		Because: fmt.Sprintf("provider %s %s is newer than its built-in description (%s): its resources are evaluated as in %s %d",
			file.Provider, release.Constraint, file.Read, file.Provider, file.Last()),
		How: fmt.Sprintf("look for changes of the pool's resources in the upgrade guide of %s, or compare two plans with --plan", file.Provider),
	}
}
