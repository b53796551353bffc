package text

import (
	_ "embed" // for symptoms.yaml
	"slices"
	"strings"
	"sync"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/cause"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/chain"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/internal/steps"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/memo"
)

// KnownError is a kind of error that controllers report in different words, such as an exceeded quota. It
// selects the explanation and the advice, never the health or the cause.
type KnownError struct {
	// Phrases match in any case. Each has a character that an object's name cannot have.
	Phrases []string `json:"phrases"`
	// Codes match case-sensitively. Each has a capital letter, so no object's name matches.
	Codes []string `json:"codes"`
	// Steps limits it to some steps, if the words mean something else at others.
	Steps []string `json:"steps"`
	// OnlyCreation marks an error that cannot block a deletion, even if a deleted object reports it.
	OnlyCreation bool `json:"onlyCreation"`
	// NamesMissingObject marks an error whose fix is to create the object that the message names.
	NamesMissingObject bool `json:"namesMissingObject"`

	Meaning string `json:"means"`
	// Fix may have the placeholders of placeholders.go, such as {cluster}, unless the entry applies to pods.
	Fix string `json:"fix"`
}

//go:embed symptoms.yaml
var symptomsFile []byte

// KnownErrors returns the entries of symptoms.yaml, the most specific first.
var KnownErrors = sync.OnceValue(func() []KnownError {
	var all []KnownError
	if err := yaml.UnmarshalStrict(symptomsFile, &all); err != nil {
		panic("symptoms.yaml: " + err.Error())
	}
	for i := range all {
		all[i].Fix = strings.ReplaceAll(all[i].Fix, "{", placeholderMark+"{")
	}
	return embedded.MustHaveEntries("symptoms.yaml", all)
})

// KnownErrorIn returns the first known error that matches the message and applies to the step, or zero.
func KnownErrorIn(message string, step steps.Step) KnownError {
	for _, s := range recentMatches.Get(message, matchingErrors) {
		if len(s.Steps) > 0 && !slices.Contains(s.Steps, step.String()) {
			continue
		}
		if s.OnlyCreation && steps.IsDeletion(step) {
			continue
		}
		return s
	}
	return KnownError{}
}

var recentMatches memo.Cache[[]KnownError]

func matchingErrors(message string) []KnownError {
	lower := strings.ToLower(message)

	var found []KnownError
	for _, s := range KnownErrors() {
		if containsAny(lower, s.Phrases) || containsAny(message, s.Codes) {
			found = append(found, s)
		}
	}
	return found
}

// knownErrorOf returns the known error nearest to the root cause of a diagnosis, or zero.
func knownErrorOf(diagnosis cause.Diagnosis) KnownError {
	switch diagnosis.Blamed.SpecialCase {
	case steps.HealthyMachineWithOldFailure, steps.HealthyPoolWithOldFailure:
		return KnownError{} // the error is no longer current
	case steps.InPlaceReboot:
		return KnownError{} // A kubelet that has stopped reporting is part of the plan.
	default:
	}

	if diagnosis.LikelyReason != nil {
		return knownErrorOfLink(*diagnosis.LikelyReason, diagnosis.Blamed.Step) // it was found outside the cause chain
	}

	for _, link := range diagnosis.Chain {
		// If the cause lies outside the machines, the step's own error is only a consequence of it.
		if diagnosis.ExternalCause != nil && link.SameCondition(diagnosis.StepCause) {
			break
		}

		s := knownErrorOfLink(link, diagnosis.Blamed.Step)
		if s.Meaning != "" || link.Significance == chain.ReportsError {
			return s // later links only report the consequences of this error
		}
	}
	return KnownError{}
}

func knownErrorOfLink(link chain.Link, step steps.Step) KnownError {
	return KnownErrorIn(link.Reason+": "+link.Message, step)
}

// IsKnownError reports whether an object's report matches a known kind of error.
func IsKnownError(link chain.Link, step steps.Step) bool {
	return knownErrorOfLink(link, step).Meaning != ""
}

func containsAny(message string, parts []string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(message, part) })
}
