package plan

import (
	"errors"
	"fmt"
)

// ErrUnplannable is wrapped by the errors about changes that admission would
// accept and the topology controller could then not plan.
var ErrUnplannable = errors.New("the topology controller cannot plan this change")

// ErrUndecided is wrapped by the errors about changes whose steps depend on a missing class or on an extension.
var ErrUndecided = errors.New("the steps are unknown")

// ErrStranded is wrapped together with ErrUnplannable if the controller does not notice that it has no
// plan for the workers. It upgrades the control plane completely, and only then stops reconciling.
var ErrStranded = errors.New("the workers stay behind")

// planError says why a change has no plan.
type planError struct {
	kind   error
	reason string
}

func (e *planError) Error() string { return e.kind.Error() + ": " + e.reason }

func (e *planError) Unwrap() error { return e.kind }

// Reason returns the message of an error from Compute without the wrapped error's text.
func Reason(err error) string {
	if e, ok := errors.AsType[*planError](err); ok {
		return e.reason
	}
	return err.Error()
}

func undecidedError(format string, args ...any) error {
	return &planError{kind: ErrUndecided, reason: fmt.Sprintf(format, args...)}
}

func strandedError(format string, args ...any) error {
	kind := fmt.Errorf("%w: %w", ErrUnplannable, ErrStranded)
	return &planError{kind: kind, reason: fmt.Sprintf(format, args...)}
}

func unplannableError(format string, args ...any) error {
	return &planError{kind: ErrUnplannable, reason: fmt.Sprintf(format, args...)}
}
