package text

import (
	_ "embed" // for symptoms.yaml
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// Symptom is a kind of error that many controllers report, each in its own words. It chooses the
// plain sentence and the advice, never the health or the cause.
type Symptom struct {
	// Phrases are found in any case. Each has a character that the name of an object cannot have.
	Phrases []string `json:"phrases"`
	// Codes are found as written. Each has a capital letter, for the same reason.
	Codes []string `json:"codes"`
	// Steps limits it to some steps, if the words mean something else at others.
	Steps []string `json:"steps"`
	// OnlyCreation marks an error that cannot hold a deletion, although a deleted object still reports it.
	OnlyCreation bool `json:"onlyCreation"`

	Means string `json:"means"`
	Fix   string `json:"fix"`
}

//go:embed symptoms.yaml
var symptomsFile []byte

// Symptoms lists all, the most specific first.
var Symptoms = sync.OnceValue(func() []Symptom {
	var all []Symptom
	if err := yaml.UnmarshalStrict(symptomsFile, &all); err != nil {
		panic("symptoms.yaml: " + err.Error())
	}
	return all
})

// SymptomIn is zero if a message has none.
func SymptomIn(message string, step steps.Step) Symptom {
	for _, s := range recentSymptoms.Get(message, symptomsIn) {
		if len(s.Steps) > 0 && !slices.Contains(s.Steps, step.String()) {
			continue
		}
		if s.OnlyCreation && steps.OfDeletion(step) {
			continue
		}
		return s
	}
	return Symptom{}
}

var recentSymptoms memo.Cache[[]Symptom]

// symptomsIn lists those of all steps.
func symptomsIn(message string) []Symptom {
	lower := strings.ToLower(message)

	var found []Symptom
	for _, s := range Symptoms() {
		if containsAny(lower, s.Phrases) || containsAny(message, s.Codes) {
			found = append(found, s)
		}
	}
	return found
}

// symptomOf takes the deepest link that has one: a silent object often stands below the error.
func symptomOf(d cause.Diagnosis) Symptom {
	switch d.Unmet.Situation {
	case steps.LeftoverFailure, steps.LeftoverPoolFailure:
		return Symptom{} // that error is over
	default:
	}

	if d.Clue != nil {
		return symptomOfLink(*d.Clue, d.Unmet.Step) // the chain has none
	}

	for _, link := range d.Chain {
		s := symptomOfLink(link, d.Unmet.Step)
		if s.Means != "" || link.Weight == chain.Failed {
			return s // what stands above an error is its consequence
		}
	}
	return Symptom{}
}

func symptomOfLink(link chain.Link, step steps.Step) Symptom {
	return SymptomIn(link.Reason+": "+link.Message, step)
}

// Recognizes reports whether a link has a symptom.
func Recognizes(link chain.Link, step steps.Step) bool { return symptomOfLink(link, step).Means != "" }

func containsAny(message string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(message, part) })
}
