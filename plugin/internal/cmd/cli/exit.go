package cli

import "fmt"

// Exit codes. They never depend on the output format.
const (
	ExitOK         = 0
	ExitFindings   = 1
	ExitFailed     = 2
	ExitIncomplete = 3
)

// ExitError carries an exit code whose reason is already on the screen.
type ExitError struct{ Code int }

func (e ExitError) Error() string { return fmt.Sprintf("exit code %d", e.Code) }
