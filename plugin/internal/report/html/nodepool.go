package html

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/flowchart"
)

// nodePoolCard is the part of the HTML page about one HyperShift NodePool. The template card.html calls its
// methods.
//
// The card retraces the operator's decision: a series of questions, such as "Was a change requested?", that
// ends in a state, such as NewRollout. The state says which ignition Secrets the operator keeps. Charts
// highlight the pool's possible routes through those questions, and Timeline shows the Secrets' lifetimes.
type nodePoolCard struct {
	*nodepool.Pool
	Row      htmlRow
	Charts   []flowchart.Marks
	Timeline *timeline
}

// Layout names the template of the card.
func (c nodePoolCard) Layout() string { return "card" }

// SecretSummary is what all possible states say about the Secrets.
func (c nodePoolCard) SecretSummary() string { return display.Clean(secretstate.Of(c.Pool).String()) }

// Hazards returns the findings, except that the state is undetermined, which the card says itself.
func (c nodePoolCard) Hazards() []model.Finding {
	return slices.DeleteFunc(slices.Clone(c.Findings), func(f model.Finding) bool { return f.Rule == hazards.UndeterminedRule })
}

// WhyInNoChart says why the pool is in no decision chart, or returns "".
func (c nodePoolCard) WhyInNoChart() string {
	if len(c.Routes) > 0 {
		return ""
	}
	question, answer := flowchart.QuestionOutsideCharts(c.State)
	return question + " " + answer + "."
}

// Causes are the edits behind a rollout.
func (c nodePoolCard) Causes() []string { return explain.NodePoolCauses(c.Pool) }

// cardStep is a question as the page words it.
type cardStep struct {
	Question, Answer, Because string
	Unknown                   bool
}

// Steps are the questions of the decision.
func (c nodePoolCard) Steps() []cardStep {
	return lists.Map(c.Decision, func(s nodepool.Step) cardStep {
		step := cardStep{
			Question: flowchart.QuestionText[nodepool.Question(s.Question)],
			Answer:   string(s.Answer),
			Because:  explain.ShortenAndClean(s.Because),
			Unknown:  s.Answer == nodepool.Unknown,
		}
		if step.Unknown {
			step.Answer = "unknown"
		}
		return step
	})
}

// Outcome returns the result of the decision.
func (c nodePoolCard) Outcome() string { return explain.DecisionOutcome(c.Pool) }

// DecisionText returns the decision in one paragraph, as a text alternative to the chart.
func (c nodePoolCard) DecisionText() string {
	var b strings.Builder
	for _, s := range c.Steps() {
		b.WriteString(s.Question + " " + s.Answer + ". ")
	}
	return b.String() + "Outcome: " + c.Outcome() + "."
}

// ShowsRollout reports whether the card shows the progress of a rollout.
func (c nodePoolCard) ShowsRollout() bool {
	return c.State != nodepool.Deleting && c.State != nodepool.Unsupported
}

// ReplicaCounts returns the replica counts of the pool's workload (its MachineDeployment or MachineSet).
func (c nodePoolCard) ReplicaCounts() string { return explain.ReplicasText(c.Pool) }

// WorkloadUpdate says whether the next reconcile updates the workload.
func (c nodePoolCard) WorkloadUpdate() string { return explain.WorkloadUpdateText(c.Pool) }

// Progress is the share of updated machines in percent, -1 when not reported.
func (c nodePoolCard) Progress() int {
	r := c.Rollout
	if r.Updated == nil || r.Desired == nil || *r.Desired <= 0 {
		return -1
	}
	return max(0, min(100, *r.Updated*100 / *r.Desired))
}

// ShowPayload reports whether payloads were compared.
func (c nodePoolCard) ShowPayload() bool {
	p := c.Payload
	return c.Recomputed() || len(p.Difference)+len(p.Notes) > 0
}

// Recomputed reports whether the hash of a payload was computed again, whether or not it matched.
func (c nodePoolCard) Recomputed() bool {
	return c.Payload.Verified == nodepool.Yes || c.Payload.Verified == nodepool.No
}

// cardSecret is an ignition Secret, with what the operator does with it, such as "kept" or "deleted".
type cardSecret struct {
	nodepool.Verdict
	FateText string
	// Times are created, rotated and expiry, as far as known.
	Times []cardTime
}

type cardTime struct{ What, At, Ago string }

// SecretList lists the Secrets, those of the payload that the operator maintains first.
func (c nodePoolCard) SecretList() []cardSecret {
	summary := secretstate.Of(c.Pool)

	var out []cardSecret
	for _, v := range explain.SortedVerdicts(c.Pool) {
		s := cardSecret{Verdict: v, FateText: explain.FateText(summary, v)}
		observed := observedSecret(c.Pool, v.Name)
		s.add("created", observed.Created, c.Now())
		s.add("rotated", observed.Rotated, c.Now())
		s.add("expires", expiry(v), c.Now())
		out = append(out, s)
	}
	return out
}

func (s *cardSecret) add(what string, t, now time.Time) {
	if !t.IsZero() {
		s.Times = append(s.Times, cardTime{what, t.UTC().Format(time.RFC3339), relativeTimeText(now, t)})
	}
}

// observedSecret returns the named Secret, or the zero value if the input lacks it.
func observedSecret(p *nodepool.Pool, name string) nodepool.Secret {
	if s, ok := p.SecretNamed(name); ok {
		return *s
	}
	return nodepool.Secret{}
}

// expiry returns when a Secret expires, or the zero time.
func expiry(v nodepool.Verdict) time.Time {
	t, _ := time.Parse(time.RFC3339, v.At)
	return t
}

// relativeTimeText returns a text such as "5 min ago" or "in 3 days".
func relativeTimeText(now, t time.Time) string {
	d := t.Sub(now)
	if d < 0 {
		return display.DurationText(-d) + " ago"
	}
	return "in " + display.DurationText(d)
}

// cardFact is a hash or version that the operator compares.
type cardFact struct {
	Name, Value string
	// Basis says where it was read, such as "status.version".
	Basis string
	// Known is false if the input does not show the value. Present is also false if it is known to be unset.
	Known, Present bool
}

// Facts lists what the decision compares.
func (c nodePoolCard) Facts() []cardFact {
	var out []cardFact
	for _, f := range explain.NamedFacts(c.Pool) {
		value := cmp.Or(f.Fact.Value, "none")
		if !f.Fact.Known {
			value = "unknown"
		}
		out = append(out, cardFact{
			Name:    f.Name,
			Value:   display.Clean(value),
			Basis:   explain.ShortenAndClean(f.Fact.Basis),
			Known:   f.Fact.Known,
			Present: f.Fact.Set(),
		})
	}
	return out
}
