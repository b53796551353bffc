// Package sandbox bounds the time and memory of Go templates that a pull request can write.
//
// Instrument rewrites a template. It is then executed within Run, with the functions of
// Budget.Probes and with its other functions wrapped by Budget.Meter.
package sandbox

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"runtime"
	"strings"
	"text/template"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Limits on one render. They are counts or CPU time, so the load of the machine does not decide whether
// a chart renders.
const (
	maxSteps       = 1_000_000 // loop iterations and template calls
	maxNesting     = 2000      // template calls and the blocks within them
	maxValueDepth  = 200
	maxValueBytes  = 16 << 20
	maxOutputBytes = 48 << 20  // including the output of `include` and `tpl`
	maxAllocated   = 160 << 20 // all results of functions
	maxNodes       = 200_000   // in one document to encode or decode
	maxOutputNodes = 400_000
	maxCPU         = 5 * time.Second
)

// elementBytes is the size of an interface value in a list or a map.
const elementBytes = 16

const mapEntryBytes = 3 * elementBytes

// ErrRefused is the cause of every error that says why a template was refused or stopped.
var ErrRefused = errors.New("the template is refused")

func limitError(file, format string, args ...any) *manifest.Error {
	return &manifest.Error{Position: model.Position{File: file}, Problem: fmt.Sprintf(format, args...), Err: ErrRefused}
}

type position struct {
	file string
	line int
}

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
	cpuAtStart                                     time.Duration
	nextCPUCheck                                   time.Time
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
				b.err = limitError(b.current.file, "the template engine crashed on this input")
			}
		}()
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		b.cpuAtStart = threadCPUTime()
		b.nextCPUCheck = time.Now().Add(maxCPU)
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
	if time.Until(b.nextCPUCheck) > 0 {
		return
	}
	left := maxCPU - (threadCPUTime() - b.cpuAtStart)
	if left <= 0 {
		b.Exceed("rendering exceeds the limit of %s of CPU time", maxCPU)
	}
	b.nextCPUCheck = time.Now().Add(left)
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
	if b.allocated += size; b.allocated > maxAllocated {
		b.Exceed("the computed values exceed the limit of %d MiB", maxAllocated>>20)
	}
	b.checkTime()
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

// expandedSize is the size of a value with every shared part expanded, as printing it would.
type expandedSize struct{ bytes, nodes int }

// checkExpandedSize returns the total size of the values. It ends the render if they are too large or
// cyclic.
func (b *Budget) checkExpandedSize(values ...reflect.Value) expandedSize {
	var e expandedSize
	for _, v := range values {
		b.addSize(&e, v, 0)
	}
	return e
}

func (b *Budget) addSize(e *expandedSize, v reflect.Value, depth int) {
	if depth > maxValueDepth {
		b.Exceed("a value contains itself or exceeds the limit of %d levels", maxValueDepth)
	}
	v = reflect.Indirect(unwrapInterface(v))
	e.nodes++
	switch v.Kind() {
	case reflect.String:
		e.bytes += v.Len()
		if depth > 0 {
			e.bytes += 2 * depth * strings.Count(v.String(), "\n") // indentation
		}
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			e.bytes += v.Len()
			break
		}
		for i := range v.Len() {
			e.bytes += elementBytes
			b.addSize(e, v.Index(i), depth+1)
		}
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			e.bytes += 2*elementBytes + shallowSize(entry.Key())
			b.addSize(e, entry.Value(), depth+1)
		}
	default:
		e.bytes += 8
	}
	b.CheckSize(float64(e.bytes))
}

func unwrapInterface(v reflect.Value) reflect.Value {
	if v.Kind() == reflect.Interface {
		return v.Elem()
	}
	return v
}

// shallowSize estimates the bytes of a value without those of its elements.
func shallowSize(v reflect.Value) int {
	switch v = unwrapInterface(v); v.Kind() {
	case reflect.String:
		return v.Len()
	case reflect.Slice:
		return v.Len() * int(v.Type().Elem().Size())
	case reflect.Map:
		const minEntries = 8
		return max(v.Len(), minEntries) * mapEntryBytes
	default:
		return 0
	}
}

// Probes returns the functions that Instrument inserts into templates, to charge the budget.
func (b *Budget) Probes() template.FuncMap {
	return template.FuncMap{
		probeEnter: b.enter,
		probeLeave: b.leave,
		probeLoop:  b.loop,
		probeText:  func(size int) string { b.Write(size); return "" },
		// A reflect.Value stays addressable, so String methods of pointers still apply.
		probePrint:  func(v reflect.Value) reflect.Value { b.Write(b.checkExpandedSize(v).bytes); return v },
		probeResult: func(v reflect.Value) reflect.Value { b.Allocate(shallowSize(v)); return v },
		probeEncode: b.Encode,
		probeDecode: b.Decode,
		probeTpl:    b.instrumentTpl,
	}
}

// Enter charges the call of a template that is not instrumented. Leave ends it.
func (b *Budget) Enter(file string, nesting int) { b.enter(file, 0, nesting) }

// Leave ends the call that Enter charged.
func (b *Budget) Leave() { b.leave() }

// enter, leave and loop are probes. They return "", which the template prints.
func (b *Budget) enter(file string, line, nesting int) string {
	if len(b.callStack) == 0 {
		b.outermostFile = file
	}
	b.callStack = append(b.callStack, frame{caller: b.current, nesting: b.nesting})
	b.loop(file, line)
	if b.nesting += nesting; b.nesting > maxNesting {
		b.Exceed("templates exceed the limit of %d nested calls and blocks; look for endless recursion", maxNesting)
	}
	return ""
}

func (b *Budget) leave() string {
	last := len(b.callStack) - 1
	b.current = b.callStack[last].caller
	b.nesting = b.callStack[last].nesting
	b.callStack = b.callStack[:last]
	return ""
}

func (b *Budget) loop(file string, line int) string {
	if file != "" {
		b.current = position{file, line}
	}
	b.Step()
	return ""
}

// Encode charges what encoding or copying a value costs, and returns the value.
func (b *Budget) Encode(value any) any {
	e := b.checkExpandedSize(reflect.ValueOf(value))
	b.checkNodes(e.nodes)
	b.Allocate(e.bytes)
	return value
}

// instrumentTpl adds probes to the text that a template passes to Helm's `tpl`.
func (b *Budget) instrumentTpl(text string) string {
	b.Step()
	b.Allocate(len(text))
	if !strings.Contains(text, "{{") {
		return text
	}
	// Charge for the parsed actions, and for the copy that each enclosing call quotes if this one
	// fails.
	b.Allocate(len(text)*len(b.callStack) + 1024*strings.Count(text, "{{"))
	p, err := Instrument("", text)
	if refused, ok := errors.AsType[*manifest.Error](err); ok {
		b.Exceed("tpl: %s", refused.Problem)
	}
	if err != nil {
		return text // Helm reports the syntax error
	}
	return p.Text
}
