package machinepool

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// violation is a result that the contract forbids, found by evaluating the module with the sample
// inputs of a scenario. Its message is "in a simulated pool with INPUTS, RESULT".
type violation struct {
	at      hcl.Range
	subject string
	// result is the part of the message that follows the inputs.
	result string
	// inputDescription replaces the scenario's description, if it is set.
	inputDescription string
	advice           string
	// uncertain lowers the finding to a warning.
	uncertain bool
}

func newViolation(at hcl.Range, subject, format string, args ...any) *violation {
	return &violation{at: at, subject: subject, result: fmt.Sprintf(format, args...)}
}

func (in *Input) outputViolation(name, format string, args ...any) *violation {
	return newViolation(in.Module.Output(name).Value.Expr.Range(), "output."+name, format, args...)
}

func (v *violation) withAdvice(format string, args ...any) *violation {
	v.advice = fmt.Sprintf(format, args...)
	return v
}

func (v *violation) asWarningIf(uncertain bool) *violation {
	v.uncertain = uncertain
	return v
}

func (v *violation) asWarning() *violation { return v.asWarningIf(true) }

func (v *violation) finding() model.Finding {
	return withAdvice(newFinding(v.at, v.subject, scenarioMessage, v.inputDescription, v.result), v.advice)
}

// scenarioCheck checks the results of one scenario. It returns nil if they are right or unknown.
type scenarioCheck func(in *Input, s *scenario) *violation

// reportFirstViolation returns a rule's Check function that reports one violation, since one mistake
// shows in many scenarios. It caches the result, because lint runs the rules a second time to list the
// findings that it had hidden as symptoms of others.
func reportFirstViolation(checks ...scenarioCheck) func(*Input, *model.Sink) {
	return func(in *Input, out *model.Sink) {
		scenarios := in.scenarios()
		// Functions are not comparable, so the address of their list identifies the rule.
		v, searched := scenarios.violationCache[&checks]
		if !searched {
			v = in.findViolation(checks)
			scenarios.violationCache[&checks] = v
		}

		switch {
		case v == nil:
			return
		case v.uncertain:
			out.Report(withSeverity(v.finding(), model.Warning))
		default:
			out.Report(v.finding())
		}
	}
}

// findViolation runs the checks in each succeeding scenario. It prefers a certain violation to an
// uncertain one.
func (in *Input) findViolation(checks []scenarioCheck) *violation {
	var firstUncertain *violation
	for _, s := range in.scenarios().succeeding {
		for _, check := range checks {
			v := check(in, s)
			if v == nil {
				continue
			}
			v.inputDescription = cmp.Or(v.inputDescription, s.description)
			if !v.uncertain {
				return v
			}
			firstUncertain = cmp.Or(firstUncertain, v)
		}
	}
	return firstUncertain
}

// quoteOutputValue quotes a value for a message. Outputs are not secret, as the controller publishes
// them.
func quoteOutputValue(text string) string {
	return fmt.Sprintf("%.200q", strings.ReplaceAll(text, trial.UnknownMark, "..."))
}
