package console

import (
	"os"

	"golang.org/x/sys/windows"
)

// EnableEscapes makes a console interpret escape sequences, and reports whether it does. A console in
// legacy mode refuses, and would show them as text.
func EnableEscapes(terminal *os.File) bool {
	handle := windows.Handle(terminal.Fd())
	var mode uint32
	if err := windows.GetConsoleMode(handle, &mode); err != nil {
		return false
	}
	return windows.SetConsoleMode(handle, mode|windows.ENABLE_PROCESSED_OUTPUT|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) == nil
}

// InBackground is false, because Windows has no job control.
func InBackground(*os.File) bool { return false }

// BeforeSignals does nothing, because Windows has no job control.
func BeforeSignals(func(deliver func())) {}

// DisableEcho returns nil, because a console echoes only while a program reads from it.
func DisableEcho(*os.File) (restore func()) { return nil }
