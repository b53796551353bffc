package compare

import (
	"regexp"
	"strconv"
	"strings"
	"sync"

	"github.com/google/cel-go/cel"
	"github.com/google/cel-go/common/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// From Cluster API v1.15 on, a health check may describe an unhealthy machine in CEL. An inverted expression has
// every healthy machine replaced:
//
//	unhealthyExpressions:
//	- expression: node.has_condition_since("Ready", "True", "5m")

// expressionTriggers returns the expressions in a list that are true for a healthy machine.
func expressionTriggers(list model.Value) []RemediationTrigger {
	return lists.FilterMap(list.Items(), func(item model.Value) (RemediationTrigger, bool) {
		expression := item.Get("expression")
		why := "the expression " + strconv.Quote(expression.Text()) + " marks a machine as unhealthy, although it is true for a healthy machine"
		switch {
		case holds(expression.Text(), conditionCall.onSettledMachine):
			return RemediationTrigger{expression, why, "make the expression true only if the machine has a fault"}, true
		case holds(expression.Text(), conditionCall.onNewNode):
			advice := "test for the status that shows the fault, with has_condition_since, instead of negating the normal status"
			return RemediationTrigger{expression, why + " whose Node has just joined", advice}, true
		}
		return RemediationTrigger{}, false
	})
}

// conditionCall is a call of has_condition or has_condition_since. reason is empty if the call names none.
type conditionCall struct {
	conditionType, status, reason string
	isOnNode, hasDuration         bool
}

var (
	// callPattern has groups for the receiver, the suffix of the function's name, and the arguments.
	callPattern     = regexp.MustCompile(`\b(node|machine)\.has_condition(_since)?\(((?:\s*["'][^"']*["']\s*,?)+)\)`)
	argumentPattern = regexp.MustCompile(`["']([^"']*)["']`)
)

// parseConditionCall reads a match of callPattern.
func parseConditionCall(text string) (_ conditionCall, valid bool) {
	groups := callPattern.FindStringSubmatch(text)
	call := conditionCall{isOnNode: groups[1] == "node", hasDuration: groups[2] != ""}
	arguments := lists.Map(argumentPattern.FindAllStringSubmatch(groups[3], -1), func(match []string) string { return match[1] })
	if call.hasDuration {
		arguments = arguments[:len(arguments)-1]
	}
	if len(arguments) < 2 {
		return call, false
	}
	call.conditionType, call.status, call.reason = arguments[0], arguments[1], strings.Join(arguments[2:], "")
	return call, true
}

// onSettledMachine returns the call's result for a machine that has long been healthy.
func (c conditionCall) onSettledMachine() (result, known bool) {
	normal, known := healthyStatus[c.conditionType]
	if c.status != normal {
		return false, known
	}
	return true, known && (c.reason == "" || c.conditionType == "Ready" && c.reason == "KubeletReady")
}

// onNewNode returns the call's result for a healthy machine whose Node has just joined. Cluster API evaluates the
// expressions from then on, before any add-on can have set a condition of its own.
func (c conditionCall) onNewNode() (result, known bool) {
	_, isWellKnown := healthyStatus[c.conditionType]
	switch {
	case c.isOnNode && (c.hasDuration || !isWellKnown):
		return false, true
	case c.hasDuration:
		return false, false // The Machine is older than its Node.
	}
	return c.onSettledMachine()
}

const (
	// maxExpressionLength is the most that Cluster API's schema accepts.
	maxExpressionLength = 1024
	maxExpressionCost   = 10_000
)

var expressionEnvironment = sync.OnceValues(func() (*cel.Env, error) { return cel.NewEnv() })

// holds replaces the calls whose results are known, and evaluates the expression. Any other call then gives an
// error, which CEL ignores if the other side of && or || decides.
func holds(expression string, resultOf func(conditionCall) (result, known bool)) bool {
	env, err := expressionEnvironment()
	if err != nil || len(expression) > maxExpressionLength {
		return false
	}

	ast, issues := env.Parse(callPattern.ReplaceAllStringFunc(expression, func(text string) string {
		call, valid := parseConditionCall(text)
		if result, known := resultOf(call); valid && known {
			return strconv.FormatBool(result)
		}
		return text
	}))
	if issues.Err() != nil {
		return false
	}
	program, err := env.Program(ast, cel.CostLimit(maxExpressionCost))
	if err != nil {
		return false
	}
	result, _, err := program.Eval(cel.NoVars())
	return err == nil && result == types.True
}
