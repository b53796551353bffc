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

// skipOpen tells what keeps a question about an input and a known group open: what
// the group leaves open, and what the input goes through on the way. There is always
// an answer, so that nothing undecided passes for decided.
func (in *Input) skipOpen(n *flow.Node, input string, out *model.Sink) {
	open := n.Open()
	for _, o := range open {
		out.Skip(notKnown(o))
	}
	view := in.flows().Among(input)
	behind := view.Node(n.Address()).Behind()
	// What members start with may reach them aside from the group.
	started := input == contract.BootstrapData || input == contract.NodeLabels
	told := skipRemote(view, out) || len(open) > 0
	for _, via := range view.Nodes() {
		onTheWay := started || slices.Contains(behind, via)
		if !onTheWay || !unknownCloudType(via) {
			continue
		}
		if view.Of(via.Written("*"), input) != flow.No {
			out.Skip(unknownType(via))
			told = true
		}
	}
	if !told {
		out.Skip(model.NotEvaluated{
			ID: "unknown-value", Because: "the effect of a change on " + n.Address() + " depends on values that are known only after apply",
			How: "compare two plans that differ in this input",
		})
	}
}

func notKnown(o flow.Open) model.NotEvaluated {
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

// assumeNewerMajors says what was assumed of providers that are newer than the
// table: their resources are judged by the last known rows.
func (in *Input) assumeNewerMajors(result *model.Result) {
	told := map[string]bool{}
	for _, n := range in.flows().Free().Nodes() {
		file, release := n.File(), n.Release()
		if !release.Newer {
			continue
		}
		for i := range result.Findings {
			if f := &result.Findings[i]; !f.Assumed && restsOn(f, n) {
				f.Assumed = true
				f.Message += fmt.Sprintf(" (as of %s %d; this module pins %s)", file.Provider, file.Last(), release.Constraint)
			}
		}
		if !told[file.Provider] {
			told[file.Provider] = true
			result.NotEvaluated = append(result.NotEvaluated, newerMajor(file, release))
		}
	}
}

// restsOn reports whether a finding speaks of a resource.
func restsOn(f *model.Finding, n *flow.Node) bool {
	speaks := func(text string) bool {
		rest, ok := strings.CutPrefix(text, n.Address())
		return ok && (rest == "" || strings.ContainsAny(rest[:1], ".[ "))
	}
	return speaks(f.Subject) || slices.ContainsFunc(f.Path, speaks) ||
		slices.ContainsFunc(f.Related, func(r model.Related) bool { return speaks(r.Subject) })
}

func newerMajor(file *provider.File, release provider.Release) model.NotEvaluated {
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
