//go:build unix

package console

import (
	"os"
	"os/signal"
	"sync/atomic"
	"time"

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

// DisableEcho keeps a terminal from showing what the user types, and returns the function that undoes this.
// It returns nil if it has changed nothing. The input stays queued for the shell.
func DisableEcho(terminal *os.File) (restore func()) {
	const echoFlags = unix.ECHO | unix.ECHONL
	fd := int(terminal.Fd())
	original, err := unix.IoctlGetTermios(fd, getTermios)
	if err != nil || original.Lflag&echoFlags == 0 {
		return nil
	}

	silent := *original
	silent.Lflag &^= echoFlags
	if unix.IoctlSetTermios(fd, setTermios, &silent) != nil {
		return nil
	}
	return func() { _ = unix.IoctlSetTermios(fd, setTermios, original) }
}

// BeforeSignals sets the function that runs when a signal is about to suspend or kill the process, as at Ctrl-Z or
// Ctrl-\. It must clean up, and then call deliver. The program handles SIGINT and SIGTERM through its context.
func BeforeSignals(cleanUp func(deliver func())) {
	if signalHook.Swap(&cleanUp) != nil {
		return
	}

	// Go cannot restore the default action of SIGTSTP, so the handler lasts as long as the process.
	suspensions, ends := make(chan os.Signal, 1), make(chan os.Signal, 1)
	signal.Notify(suspensions, unix.SIGTSTP)
	signal.Notify(ends, unix.SIGQUIT)
	if !signal.Ignored(unix.SIGHUP) { // It is ignored under nohup.
		signal.Notify(ends, unix.SIGHUP)
	}

	go func() {
		for {
			select {
			case <-suspensions:
				// Like SIGTSTP, and unlike SIGSTOP, this signal stops a process only if a shell can resume it.
				raise(unix.SIGTTIN)
			case received := <-ends:
				signal.Stop(ends)
				raise(received)
			}
		}
	}()
}

// signalDelay is the time that a signal gets to stop all threads of the process.
const signalDelay = 50 * time.Millisecond

func raise(sig os.Signal) {
	(*signalHook.Load())(func() {
		if number, ok := sig.(unix.Signal); ok && unix.Kill(os.Getpid(), number) == nil {
			time.Sleep(signalDelay)
		}
	})
}

var signalHook atomic.Pointer[func(deliver func())]
