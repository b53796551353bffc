package html

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/hazards"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/flowchart"
)

// htmlCard is what the page shows of one pool.
type htmlCard struct {
	*nodepool.Pool
	Row    htmlRow
	Charts []flowchart.Marks
	Line   *timeLine
}

// Layout names the template of the card.
func (c htmlCard) Layout() string { return "card" }

// SecretSummary is what all possible states say about the Secrets.
func (c htmlCard) SecretSummary() string { return display.Clean(secretstate.Of(c.Pool).String()) }

// Hazards are the findings; the card itself says what is undetermined.
func (c htmlCard) Hazards() []model.Finding {
	return slices.DeleteFunc(slices.Clone(c.Findings), func(f model.Finding) bool { return f.Rule == hazards.UndeterminedRule })
}

// Outside is set for pools that the state machine says nothing about.
func (c htmlCard) Outside() string {
	if len(c.Routes) > 0 {
		return ""
	}
	question, answer := flowchart.Outside(c.State)
	return question + " " + answer + "."
}

// Causes are the edits behind a rollout.
func (c htmlCard) Causes() []string { return explain.NodePoolCauses(c.Pool) }

// cardStep is a question as the page words it.
type cardStep struct {
	Question, Answer, Because string
	Unknown                   bool
}

// Steps are the questions of the decision.
func (c htmlCard) Steps() []cardStep {
	var out []cardStep
	for _, s := range c.Decision {
		step := cardStep{flowchart.QuestionText[nodepool.Question(s.Question)], string(s.Answer), explain.Plain(s.Because), s.Answer == nodepool.Unknown}
		if step.Unknown {
			step.Answer = "unknown"
		}
		out = append(out, step)
	}
	return out
}

// Outcome is where the decision ends.
func (c htmlCard) Outcome() string { return explain.DecisionOutcome(c.Pool) }

// Described is the decision in one paragraph, for those who do not see the chart.
func (c htmlCard) Described() string {
	var b strings.Builder
	for _, s := range c.Steps() {
		b.WriteString(s.Question + " " + s.Answer + ". ")
	}
	return b.String() + "Outcome: " + c.Outcome() + "."
}

// Moving tells whether the card says how far a rollout is.
func (c htmlCard) Moving() bool {
	return c.State != nodepool.Deleting && c.State != nodepool.Unsupported
}

// Counters, Writes and Progress say how far the workload is.
func (c htmlCard) Counters() string { return explain.Counters(c.Pool) }

// Writes says whether the next pass writes the workload.
func (c htmlCard) Writes() string { return explain.Gates(c.Pool) }

// Progress is the share of updated machines in percent, -1 when not reported.
func (c htmlCard) Progress() int {
	r := c.Rollout
	if r.Updated == nil || r.Desired == nil || *r.Desired <= 0 {
		return -1
	}
	return max(0, min(100, *r.Updated*100 / *r.Desired))
}

// ShowPayload tells whether payloads were compared.
func (c htmlCard) ShowPayload() bool {
	p := c.Payload
	return c.Recomputed() || len(p.Difference)+len(p.Notes) > 0
}

// Recomputed tells whether a payload was hashed again.
func (c htmlCard) Recomputed() bool {
	return c.Payload.Verified == nodepool.Yes || c.Payload.Verified == nodepool.No
}

// cardSecret is a secret with its times.
type cardSecret struct {
	nodepool.Verdict
	// Times are created, rotated and expiry, as far as known.
	Times []cardTime
}

type cardTime struct{ What, At, Ago string }

// SecretList lists the secrets, those of the effective hash first.
func (c htmlCard) SecretList() []cardSecret {
	var out []cardSecret
	for _, v := range explain.SortedVerdicts(c.Pool) {
		s := cardSecret{Verdict: v}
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
		s.Times = append(s.Times, cardTime{what, t.UTC().Format(time.RFC3339), distance(now, t)})
	}
}

// observedSecret is the secret of a name, empty when the input lacks it.
func observedSecret(p *nodepool.Pool, name string) nodepool.Secret {
	if s, ok := p.SecretNamed(name); ok {
		return *s
	}
	return nodepool.Secret{}
}

// expiry is the time of a verdict, zero when it has none.
func expiry(v nodepool.Verdict) time.Time {
	t, _ := time.Parse(time.RFC3339, v.At)
	return t
}

// distance words how far a time is from now.
func distance(now, t time.Time) string {
	d := t.Sub(now)
	if d < 0 {
		return display.DurationText(-d) + " ago"
	}
	return "in " + display.DurationText(d)
}

// cardFact is a piece of evidence as the page shows it.
type cardFact struct {
	Name, Value, Basis string
	Known, Present     bool
}

// Facts lists what the decision compares.
func (c htmlCard) Facts() []cardFact {
	var out []cardFact
	for _, f := range explain.NamedFacts(c.Pool) {
		value := cmp.Or(f.Fact.Value, "none")
		if !f.Fact.Known {
			value = "unknown"
		}
		out = append(out, cardFact{f.Name, display.Clean(value), explain.Plain(f.Fact.Basis), f.Fact.Known, f.Fact.Set()})
	}
	return out
}

// fateTone is the colour family of a fate, as the text page has it.
func fateTone(f nodepool.Fate) string {
	switch f {
	case nodepool.Kept, nodepool.Created:
		return "rest"
	case nodepool.Missing:
		return "alert"
	case nodepool.Leftover:
		return "gone"
	}
	return "move"
}
