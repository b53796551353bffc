package compare

import (
	"regexp"
	"strconv"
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
		return RemediationTrigger{expression, why, "make the expression true only if the machine has a fault"}, holdsForHealthyMachine(expression.Text())
	})
}

// conditionCall matches the calls that name no reason. Its groups are the type and the status, once for each function.
var conditionCall = regexp.MustCompile(`\b(?:node|machine)\.has_condition(?:` +
	`\(\s*["'](\w+)["']\s*,\s*["'](\w+)["']\s*\)|` +
	`_since\(\s*["'](\w+)["']\s*,\s*["'](\w+)["']\s*,\s*["'][^"']*["']\s*\))`)

const (
	// maxExpressionLength is the most that Cluster API's schema accepts.
	maxExpressionLength = 1024
	maxExpressionCost   = 10_000
)

var expressionEnvironment = sync.OnceValues(func() (*cel.Env, error) { return cel.NewEnv() })

// holdsForHealthyMachine replaces the calls about conditions whose normal status is known by their results. Any
// other call then gives an error, which CEL ignores if the other side of && or || decides.
func holdsForHealthyMachine(expression string) bool {
	env, err := expressionEnvironment()
	if err != nil || len(expression) > maxExpressionLength {
		return false
	}

	ast, issues := env.Parse(conditionCall.ReplaceAllStringFunc(expression, func(call string) string {
		groups := conditionCall.FindStringSubmatch(call)
		if normal, known := healthyStatus[groups[1]+groups[3]]; known {
			return strconv.FormatBool(normal == groups[2]+groups[4])
		}
		return call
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
