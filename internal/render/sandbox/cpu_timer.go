package sandbox

import "time"

// MaxCPU is the last defence, against work that no count covers. Real templates must stay far below it, even
// on a slow machine.
const MaxCPU = 60 * time.Second

// CPUTimer limits the CPU time of one thread, so waiting for a download or for a core does not count.
// Its goroutine must hold runtime.LockOSThread.
type CPUTimer struct {
	deadline  time.Duration
	nextCheck time.Time
}

// NewCPUTimer starts a timer for the calling thread.
func NewCPUTimer(limit time.Duration) CPUTimer {
	return CPUTimer{deadline: threadCPUTime() + limit, nextCheck: time.Now().Add(limit)}
}

// Expired reads the CPU clock only when the limit may have been reached: the CPU time of one thread
// cannot grow faster than the wall clock.
func (t *CPUTimer) Expired() bool {
	if time.Until(t.nextCheck) > 0 {
		return false
	}
	left := t.deadline - threadCPUTime()
	t.nextCheck = time.Now().Add(left)
	return left <= 0
}
