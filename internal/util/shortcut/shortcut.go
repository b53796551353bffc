// Package shortcut lets tests switch off all optimizations, and check that the results stay the same.
package shortcut

import "sync/atomic"

var off atomic.Bool

// Allowed reports whether shortcuts may be taken. Outside tests they always may.
func Allowed() bool { return !off.Load() }

// Without runs f with all shortcuts off, in the whole process.
func Without(f func()) {
	off.Store(true)
	defer off.Store(false)
	f()
}
