package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/flowchart"
)

// story is what -o wide adds to the page of a NodePool.
type story struct {
	display.Page
	pool *nodepool.Pool
	told quotes
}

// Plain cleans text for the page and shortens the names of annotations.
func Plain(text string) string {
	return display.Clean(strings.ReplaceAll(text, "hypershift.openshift.io/", ""))
}

// nodePoolDetails says how the secret state was decided.
func nodePoolDetails(p *nodepool.Pool, told quotes, style display.Style) string {
	s := &story{display.Page{Style: style}, p, told}
	s.about()
	s.decision()
	s.Bullets("What the operator does next", lists.Map(p.Next, told.omit))
	s.rollout()
	s.values()
	return s.String()
}

func (s *story) about() {
	p := s.pool
	s.Heading("Details")
	about := fmt.Sprintf("HostedCluster %s on %s, upgrade type %s, control plane in %s.", p.ClusterName, cmp.Or(p.Platform, "?"), p.UpgradeType, p.ControlPlaneNamespace)
	for _, text := range []string{about, p.Operator.Value.Meaning() + " Evidence: " + p.Operator.Basis + ".", p.Headline()} {
		s.Line(s.Wrap(Plain(s.told.omit(text)), "  ", "    "))
	}
}

// faintLines paints line by line: terminals end colours at line breaks.
func (s *story) faintLines(text string) string {
	return strings.Join(lists.Map(strings.Split(text, "\n"), s.Faint), "\n")
}

func byOperator(c pools.Cause) bool {
	return c.Path == wording.OperatorFormula || c.Path == wording.OperatorUpgrade
}

// NodePoolCauses are the edits behind a rollout, with who made them.
func NodePoolCauses(p *nodepool.Pool) []string {
	causes := pools.WhyOfNodePool(p)
	out := CauseTexts(causes)
	_, formulaChanged := p.AppendedEndpoint()
	switch {
	case len(causes) == 0, slices.ContainsFunc(causes, func(c pools.Cause) bool { return c.By != nil }):
	case formulaChanged:
		out = append(out, "nobody edited the configuration: a new operator appends the API endpoint to the same input")
	case slices.ContainsFunc(causes, byOperator):
	case p.Object.Get("metadata", "managedFields").Exists():
		out = append(out, "no edit in the input matches that time: check the ConfigMaps that the pool names, and whether the operator was upgraded")
	default:
		out = append(out, "to see the edit and its author, export the objects with --show-managed-fields")
	}
	return out
}

func (s *story) decision() {
	if len(s.pool.Decision) == 0 {
		return
	}
	s.Heading("Decision")
	for _, text := range NodePoolCauses(s.pool) {
		s.Line(s.Wrap(display.Clean(text), "  - ", "    "))
	}
	for _, step := range s.pool.Decision {
		question := flowchart.QuestionText[nodepool.Question(step.Question)]
		s.Line("  " + question + " " + s.Bold(s.answer(step.Answer)))
		s.Line(s.Wrap(Plain(step.Because), "    ", "    "))
	}
	s.Line("  " + s.Bold("=> "+DecisionOutcome(s.pool)))
}

func (s *story) answer(a nodepool.Answer) string {
	if a == nodepool.Unknown {
		return s.Yellow("unknown")
	}
	return string(a)
}

// DecisionOutcome is where the decision ends.
func DecisionOutcome(p *nodepool.Pool) string {
	text := strings.Join(stateNames(p.Candidates), " or ")
	if p.EffectiveHash != "" {
		return text + ", secrets of " + p.EffectiveHash
	}
	return text + ", effective hash unknown"
}

// values lists the evidence with its basis.
func (s *story) values() {
	s.Heading("Evidence")
	for _, f := range NamedFacts(s.pool) {
		s.fact(f.Name, f.Fact)
	}
}

type namedFact struct {
	Name string
	Fact nodepool.Fact
}

// NamedFacts are the values that a decision compares.
func NamedFacts(p *nodepool.Pool) []namedFact {
	h, v := p.Hashes, p.Versions
	return []namedFact{
		{"hash: current", h.Current},
		{"hash: deployed", h.Deployed},
		{"hash: completed", h.Completed},
		{"rollout: desired", h.Rollout},
		{"rollout: workload target", h.WorkloadTarget},
		{"rollout: in progress", h.InProgress},
		{"without version: desired", h.RolloutWithoutVersion},
		{"without version: baseline", h.RolloutBaseline},
		{"version: requested", v.Requested},
		{"version: deployed", v.Deployed},
		{"version: completed", v.Completed},
	}
}

const factNameWidth = 26

func (s *story) fact(name string, f nodepool.Fact) {
	value := cmp.Or(f.Value, "(none)")
	if !f.Known {
		value = "(unknown)"
	}
	value = display.Clean(value)
	head := fmt.Sprintf("  %-*s %-12s", factNameWidth, name, value)
	hanging := strings.Repeat(" ", utf8.RuneCountInString("  ")+factNameWidth+14)
	text := s.Wrap(Plain(f.Basis), hanging, hanging)
	text = strings.TrimPrefix(text, hanging)
	if !f.Known {
		head = strings.Replace(head, value, s.Yellow(value), 1)
	}
	s.Line(head + " " + s.faintLines(text))
}
