//go:build unix

package sandbox

import (
	"time"

	"golang.org/x/sys/unix"
)

// threadCPUTime reads the calling thread's CPU clock, or the wall clock if there is none.
func threadCPUTime() time.Duration {
	var t unix.Timespec
	if unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &t) != nil {
		return time.Duration(time.Now().UnixNano())
	}
	return time.Duration(t.Nano())
}
