//go:build unix

package console

import (
	"os"
	"os/signal"
	"sync/atomic"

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

// BeforeSuspend sets the function that runs when the user presses Ctrl-Z, before the shell prints its prompt.
func BeforeSuspend(cleanUp func()) {
	if suspendHook.Swap(&cleanUp) != nil {
		return
	}

	// Go cannot restore the default action of SIGTSTP, so the handler lasts as long as the process.
	requests := make(chan os.Signal, 1)
	signal.Notify(requests, unix.SIGTSTP)
	go func() {
		for range requests {
			(*suspendHook.Load())()
			// Like SIGTSTP, and unlike SIGSTOP, this signal stops a process only if a shell can resume it.
			_ = unix.Kill(os.Getpid(), unix.SIGTTIN)
		}
	}()
}

var suspendHook atomic.Pointer[func()]
