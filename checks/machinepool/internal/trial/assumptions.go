package trial

import (
	"maps"
)

// assumptions decide, for one evaluation of a module, the conditions that are unknown or that users can
// change. User data must be right in every branch, so it is evaluated repeatedly. Each evaluation records
// the questions that came up, and variations turns those into the assumptions of the next ones.
type assumptions struct {
	// answers maps the key of a question to the chosen option.
	answers map[string]int
	// invertDefaults makes the questions without an answer take another option than their default.
	invertDefaults bool
	asked          []question
}

// exploresBranches reports whether the run assumes an outcome for each undecided condition. An ordinary run
// uses the defaults of variables, and leaves the result of an unknown condition unknown.
func (r *Run) exploresBranches() bool { return r.assumedOutcomes != nil }

// question is a choice between options that came up in a run, such as a condition (0 is true, 1 is
// false).
type question struct {
	key             string
	options, answer int
}

// choose returns the answer to a question, and records the question so that later runs can vary it.
func (a *assumptions) choose(key string, options, defaultOption int) int {
	answer, given := a.answers[key]
	if !given {
		answer = defaultOption
		if a.invertDefaults {
			answer += options - 1 // the previous option, wrapping around
		}
	}
	answer %= options
	a.asked = append(a.asked, question{key, options, answer})
	return answer
}

// chooseBool is like choose for a question with the answers true and false.
func (a *assumptions) chooseBool(key string, byDefault bool) bool {
	const optionTrue, optionFalse, options = 0, 1, 2
	defaultOption := optionFalse
	if byDefault {
		defaultOption = optionTrue
	}
	return a.choose(key, options, defaultOption) == optionTrue
}

// variations returns a copy of a for each other answer to each question that is not yet in varied.
func (a *assumptions) variations(varied map[string]bool) []*assumptions {
	var out []*assumptions
	for _, q := range a.asked {
		if varied[q.key] {
			continue
		}
		varied[q.key] = true

		for option := range q.options {
			if option != q.answer {
				answers := map[string]int{q.key: option}
				maps.Copy(answers, a.answers)
				out = append(out, &assumptions{answers: answers, invertDefaults: a.invertDefaults})
			}
		}
	}
	return out
}
