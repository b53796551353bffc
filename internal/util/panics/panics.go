// Package panics says where a panic happened. The value of a panic may quote a secret from the input,
// so messages show the names of functions instead.
package panics

import (
	"runtime"
	"slices"
	"strings"
)

const (
	modulePrefix = "github.com/rollout-pin/kubectl-rollout-pin/"
	maxFrames    = 256
)

// Error stands for a panic, without its value.
type Error struct{ origin string }

func (e *Error) Error() string {
	return "an internal error occurred in " + e.origin + ", which is a bug in rollout-pin"
}

// Catch calls do, and returns an *Error if that panics.
func Catch(do func()) (err error) {
	defer func() {
		if recover() != nil {
			err = &Error{Origin()}
		}
	}()
	do()
	return nil
}

// Origin names the function that panicked. Call it from the deferred function that recovers. For a
// function of a library, it also names our nearest caller:
//
//	github.com/hashicorp/hcl/v2.TraverseSplat.TraversalStep, called from checks/machinepool.literalValue
func Origin() string {
	stack := panickingStack()
	if len(stack) == 0 {
		return "an unknown function"
	}
	switch ours := slices.IndexFunc(stack, isOurs); ours {
	case -1:
		return stack[0]
	case 0:
		return strings.TrimPrefix(stack[0], modulePrefix)
	default:
		return stack[0] + ", called from " + strings.TrimPrefix(stack[ours], modulePrefix)
	}
}

func isOurs(function string) bool { return strings.HasPrefix(function, modulePrefix) }

// panickingStack lists the functions that were running when the panic began, innermost first, without
// those of the Go runtime.
func panickingStack() []string {
	callers := make([]uintptr, maxFrames)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	var stack []string
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		switch {
		case frame.Function == "runtime.gopanic":
			stack = nil // The frames so far handle the panic, or raise it again, as text/template does.
		case !strings.HasPrefix(frame.Function, "runtime.") && !strings.HasPrefix(frame.Function, "internal/runtime/"):
			stack = append(stack, frame.Function)
		}
	}
	return stack
}
