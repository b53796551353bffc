package cli

import "fmt"

// Exit codes. They never depend on the output format.
const (
	ExitOK         = 0
	ExitFindings   = 1
	ExitFailed     = 2
	ExitIncomplete = 3
)

// ExitError sets the exit code of a command that has already printed the reason.
type ExitError struct{ Code int }

func (e ExitError) Error() string { return fmt.Sprintf("exit code %d", e.Code) }
