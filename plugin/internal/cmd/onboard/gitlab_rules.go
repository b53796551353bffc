package onboard

import (
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// truth says whether something holds in a merge request pipeline. The order makes min "and", and max "or".
type truth int

const (
	no truth = iota
	maybe
	yes
)

func truthOf(holds bool) truth {
	if holds {
		return yes
	}
	return no
}

func (t truth) negated() truth { return yes - t }

// runsInMergeRequests says whether a job makes GitLab start merge request pipelines.
func runsInMergeRequests(job model.Value) truth {
	only := job.Get("only")
	refs := lists.Map(slices.Concat(only.Items(), only.Get("refs").Items()), model.Value.Text)
	switch {
	case slices.Contains(refs, "merge_requests"):
		return yes
	case only.IsMap() && len(refs) == 0: // Variables or changed files decide.
		return maybe
	}
	return rulesAddJob(job.Get("rules").Items())
}

// rulesAddJob evaluates the rules of a job, of which the first that matches decides.
func rulesAddJob(rules []model.Value) truth {
	if len(rules) == 0 {
		return no
	}
	rule, rest := rules[0], rules[1:]
	switch {
	case rule.IsList():
		return rulesAddJob(slices.Concat(rule.Items(), rest))
	case !rule.IsMap(): // This is a part of a !reference.
		return maybe
	}

	matches := yes
	if condition := rule.Get("if"); condition.Exists() {
		matches = evaluateCondition(condition.Text())
	}
	if rule.Get("when").Text() != "never" {
		return max(matches, rulesAddJob(rest))
	}
	if rule.Get("changes").Exists() || rule.Get("exists").Exists() {
		matches = min(matches, maybe)
	}
	return min(matches.negated(), rulesAddJob(rest))
}

// evaluateCondition evaluates comparisons that are joined by && and ||, without parentheses.
func evaluateCondition(condition string) truth {
	if strings.Contains(condition, "(") {
		return maybe
	}
	result := no
	for alternative := range strings.SplitSeq(condition, "||") {
		result = max(result, slices.Min(lists.Map(strings.Split(alternative, "&&"), evaluateComparison)))
	}
	return result
}

var (
	comparison = regexp.MustCompile(`^\s*\$(\w+)\s*(?:([=!][=~])\s*(\S.*?))?\s*$`)
	quotedText = regexp.MustCompile(`^["']([^"']+)["']$`)

	unsetInMergeRequests = []string{"CI_COMMIT_BRANCH", "CI_COMMIT_TAG"}
	setInMergeRequests   = []string{"CI_MERGE_REQUEST_ID", "CI_MERGE_REQUEST_IID", "CI_DEFAULT_BRANCH"}
)

// evaluateComparison evaluates a text such as `$CI_COMMIT_BRANCH != $CI_DEFAULT_BRANCH`. That one is true,
// because a merge request pipeline has no branch.
func evaluateComparison(text string) truth {
	match := comparison.FindStringSubmatch(text)
	if match == nil {
		return maybe
	}
	switch variable, operator, operand := match[1], match[2], match[3]; operator {
	case "==":
		return variableEquals(variable, operand)
	case "!=":
		return variableEquals(variable, operand).negated()
	case "=~":
		return variableMatches(variable, operand)
	case "!~":
		return variableMatches(variable, operand).negated()
	default:
		return variableIsSet(variable)
	}
}

func variableIsSet(variable string) truth {
	switch {
	case slices.Contains(unsetInMergeRequests, variable):
		return no
	case slices.Contains(setInMergeRequests, variable):
		return yes
	}
	return maybe
}

func variableEquals(variable, operand string) truth {
	literal := quotedText.FindStringSubmatch(operand)
	operandIsSet := literal != nil || variableIsSet(strings.TrimPrefix(operand, "$")) == yes
	switch {
	case operand == "null":
		return variableIsSet(variable).negated()
	case variable == "CI_PIPELINE_SOURCE" && literal != nil:
		return truthOf(literal[1] == "merge_request_event")
	case variableIsSet(variable) == no && operandIsSet:
		return no
	}
	return maybe
}

// variableMatches knows the answer only for an unset variable, which GitLab matches as an empty text.
func variableMatches(variable, operand string) truth {
	isPattern := len(operand) > 2 && strings.HasPrefix(operand, "/") && strings.HasSuffix(operand, "/")
	if !isPattern || variableIsSet(variable) != no {
		return maybe
	}
	pattern, err := regexp.Compile(operand[1 : len(operand)-1])
	if err != nil {
		return maybe
	}
	return truthOf(pattern.MatchString(""))
}
