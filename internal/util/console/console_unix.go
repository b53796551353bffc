//go:build unix

package console

import (
	"os"

	"golang.org/x/sys/unix"
)

// EnableEscapes reports whether a terminal interprets escape sequences, as all do on Unix.
func EnableEscapes(*os.File) bool { return true }

// InBackground reports whether another job, such as the shell, is using the terminal.
func InBackground(terminal *os.File) bool {
	foreground, err := unix.IoctlGetInt(int(terminal.Fd()), unix.TIOCGPGRP)
	if err != nil {
		return false // Only the controlling terminal of a process has job control.
	}
	own, err := unix.Getpgid(0)
	return err == nil && own != foreground
}
