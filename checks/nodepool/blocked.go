package nodepool

import (
	"fmt"
	"strings"
)

// Block is a condition at which passes of the operator end.
type Block struct {
	Condition
	// Over: the last pass ended there, and the pool was edited since.
	Over bool
	// Ahead: the operator has not said so yet, but the next pass ends there.
	Ahead bool
}

// Blocked finds where passes end. That a release is refused is known before the
// operator says so.
func (p *Pool) Blocked() (Block, bool) {
	if p.Deleting() || unread(p.Object) {
		return Block{}, false
	}
	if text := p.refusal(); text != "" {
		at := p.Object.Get("spec", "release", "image")
		return Block{Condition: Condition{Type: validRelease, Reason: "ValidationFailed", Message: text, Value: at}, Ahead: true}, true
	}

	list := p.Conditions.Blocking()
	if len(list) == 0 {
		return Block{}, false
	}
	return Block{Condition: list[0], Over: !p.Fresh(list[0])}, true
}

// Holds reports whether the next pass ends there too, as far as the spec tells.
func (b Block) Holds() bool { return b.Type != "" && !b.Over }

// String names the pass, the condition and what the operator says of it.
func (b Block) String() string {
	pass := "the operator's reconcile stops"
	switch {
	case b.Over:
		pass = "the operator's last reconcile stopped"
	case b.Ahead:
		pass = "the operator's next reconcile stops"
	}
	return fmt.Sprintf("%s at condition %s (%s: %s)", pass, b.Type, b.Reason, Quoted(b.Message))
}

// Quoted puts the operator's own words in a message, on one line.
func Quoted(text string) string { return "\"" + strings.Join(strings.Fields(text), " ") + "\"" }
