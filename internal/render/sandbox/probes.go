package sandbox

import (
	"errors"
	"reflect"
	"strings"
	"text/template"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// Probes returns the functions that Instrument inserts into templates. Helm's engine cannot be cancelled,
// so the template itself calls these to charge the budget, which ends the render at a limit. Each returns
// its argument or "", so that the output stays the same.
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

// enter charges a template call. nesting is how deep its blocks nest, which decides the stack that it needs.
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

// loop charges one step, and notes the position for errors. The text of a `tpl` has no file, and keeps the
// position of its caller.
func (b *Budget) loop(file string, line int) string {
	if file != "" {
		b.current = position{file, line}
	}
	b.Step()
	return ""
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
	const bytesPerParsedAction = 1024
	b.Allocate(len(text)*len(b.callStack) + bytesPerParsedAction*strings.Count(text, "{{"))
	p, err := Instrument("", text)
	if refused, ok := errors.AsType[*manifest.Error](err); ok {
		b.Exceed("tpl: %s", refused.Problem)
	}
	if err != nil {
		return text // Helm reports the syntax error
	}
	return p.Text
}
