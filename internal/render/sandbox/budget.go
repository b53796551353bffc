// Package sandbox bounds the time and memory of Go templates that a pull request can write.
//
// Instrument rewrites a template. It is then executed within Run, with the functions of
// Budget.Probes and with its other functions wrapped by Budget.Meter.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"runtime"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/panics"
)

// Limits on one render. They are counts, so the speed of the machine does not decide whether a chart renders.
const (
	maxSteps       = 1_000_000 // loop iterations and template calls
	maxNesting     = 2000      // template calls and the blocks within them
	maxValueDepth  = 200
	maxValueBytes  = 16 << 20
	maxOutputBytes = 48 << 20  // including the output of `include` and `tpl`
	maxAllocated   = 160 << 20 // all results of functions
	maxNodes       = 200_000   // in one document to encode or decode
	maxOutputNodes = 400_000
	maxRead        = 2 << 30 // all arguments of functions
)

// ErrRefused is the cause of every error that says why a template was refused or stopped.
var ErrRefused = errors.New("the template is refused")

func limitError(file, format string, args ...any) *manifest.Error {
	return &manifest.Error{Position: model.Position{File: file}, Problem: fmt.Sprintf(format, args...), Err: ErrRefused}
}

type position struct {
	file string
	line int
}

// frame is the state to restore when a template call returns.
type frame struct {
	caller  position
	nesting int
}

// Budget tracks what one render has used, and ends the render at a limit.
type Budget struct {
	ctx context.Context
	err error

	current       position
	callStack     []frame
	outermostFile string

	steps, nesting, output, outputNodes, allocated int
	workSinceTimeCheck                             int
	read                                           int64
	cpu                                            CPUTimer
}

// Run runs f on a goroutine of its own, which the budget ends with ErrRefused or with the
// error of ctx. The budget may be used only on that goroutine.
func Run(ctx context.Context, f func(*Budget) error) error {
	b := &Budget{ctx: ctx}
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			// The text of a panic may quote a value.
			if recover() != nil {
				b.err = limitError(b.current.file, "the template engine crashed on this input, in %s", panics.Origin())
			}
		}()
		runtime.LockOSThread() // CPU time is measured by thread
		defer runtime.UnlockOSThread()
		b.cpu = NewCPUTimer(MaxCPU)
		b.checkTime()
		b.err = f(b)
	}()
	<-done
	return b.err
}

// File returns the file of the running template.
func (b *Budget) File() string { return b.current.file }

// SetFile names the file to blame for work outside templates.
func (b *Budget) SetFile(file string) { b.current = position{file: file} }

// OutermostFile returns the file whose output is being rendered.
func (b *Budget) OutermostFile() string { return b.outermostFile }

// abort ends the render's goroutine, and does not return. An error or a panic would be wrapped again by
// every enclosing `include`, at a cost that is quadratic in the depth.
func (b *Budget) abort(err error) {
	b.err = err
	runtime.Goexit()
}

// Exceed ends the render with an error about a limit.
func (b *Budget) Exceed(format string, args ...any) {
	err := limitError(b.current.file, format, args...)
	err.Line = b.current.line
	if b.outermostFile != "" && b.outermostFile != b.current.file {
		err.Problem += " (called from " + b.outermostFile + ")"
	}
	b.abort(err)
}

func (b *Budget) checkTime() {
	if err := b.ctx.Err(); err != nil {
		b.abort(err)
	}
	if b.cpu.Expired() {
		b.Exceed("rendering exceeds the limit of %.0f seconds of CPU time", MaxCPU.Seconds())
	}
}

// Step charges one iteration or call.
func (b *Budget) Step() {
	if b.steps++; b.steps > maxSteps {
		b.Exceed("rendering exceeds the limit of %d loop iterations and template calls", maxSteps)
	}
	b.checkTime()
}

// Write charges bytes of output.
func (b *Budget) Write(size int) {
	if b.output += size; b.output > maxOutputBytes {
		b.Exceed("the output exceeds the limit of %d MiB", maxOutputBytes>>20)
	}
}

// Allocate charges bytes of memory.
func (b *Budget) Allocate(size int) {
	b.addAllocated(size)
	const bytesPerCall = 512
	b.checkTimeAfter(size + bytesPerCall)
}

func (b *Budget) addAllocated(size int) {
	if b.allocated += size; b.allocated > maxAllocated {
		b.Exceed("the computed values exceed the limit of %d MiB", maxAllocated>>20)
	}
}

// Read charges bytes that a function goes through. They take time even if the result is small, as with sha256sum.
func (b *Budget) Read(size int) {
	if b.read += int64(size); b.read > maxRead {
		b.Exceed("the arguments of functions exceed the limit of %d GiB", maxRead>>30)
	}
	b.checkTimeAfter(size)
}

// checkTimeAfter reads the clock only once in a while, since that costs more than work on a few bytes.
func (b *Budget) checkTimeAfter(size int) {
	const bytesPerTimeCheck = 4 << 10
	if b.workSinceTimeCheck += size; b.workSinceTimeCheck > bytesPerTimeCheck {
		b.workSinceTimeCheck = 0
		b.checkTime()
	}
}

// Visit charges steps of a walk through nested values.
func (b *Budget) Visit(values int) {
	const bytesPerValue = 8
	b.addAllocated(values * bytesPerValue)
	b.Read(values * bytesPerValue)
}

// CheckSize limits the bytes of one value.
// It takes a float because products of a template's numbers overflow an int.
func (b *Budget) CheckSize(size float64) {
	if size > maxValueBytes {
		b.Exceed("a value exceeds the limit of %d MiB", maxValueBytes>>20)
	}
}

func (b *Budget) checkNodes(nodes int) {
	if nodes > maxNodes {
		b.Exceed("a document exceeds the limit of %d values", maxNodes)
	}
}
