package nodepool

import (
	"fmt"
	"strings"
)

// Block is a NodePool condition whose failure stops the HyperShift operator's reconcile:
//
//	Ahead    A user has set a release that is too old, and the operator has not seen it yet.
//	neither  The operator has set ValidReleaseImage to False.
//	Over     The user has edited the pool again, and the condition is from before that edit.
type Block struct {
	Condition
	// Over is true if the last reconcile stopped at the condition, but the pool was edited since.
	Over bool
	// Ahead is true if the operator has not set the condition yet, but the next reconcile will stop at
	// it.
	Ahead bool
}

// Blocked returns the condition that stops the operator's reconcile, if any. It predicts the refusal of
// a release before the operator reports it.
func (p *Pool) Blocked() (Block, bool) {
	if p.Deleting() || hasDuplicateKeys(p.Object) {
		return Block{}, false
	}
	if refusal := p.predictRefusal(); refusal != "" {
		at := p.Object.Get("spec", "release", "image")
		return Block{Condition: Condition{Type: validRelease, Reason: "ValidationFailed", Message: refusal, Value: at}, Ahead: true}, true
	}

	failing := p.Conditions.Blocking()
	if len(failing) == 0 {
		return Block{}, false
	}
	editedSince := !p.Fresh(failing[0])
	return Block{Condition: failing[0], Over: editedSince}, true
}

// activeBlock returns the condition at which the next reconcile is expected to stop.
func (p *Pool) activeBlock() (Block, bool) {
	block, _ := p.Blocked()
	return block, block.Holds()
}

// Holds reports whether the block is expected to stop the next reconcile too.
func (b Block) Holds() bool { return b.Type != "" && !b.Over }

// String says which reconcile stops at which condition, and quotes the condition's message. The verdicts of
// the check command include this text, and stored approvals and baselines may depend on its words.
func (b Block) String() string { return b.describe("the operator") }

// explainedOperator names the operator in the texts of the explain command, which give no other context.
const explainedOperator = "the HyperShift operator"

func (b Block) describe(operator string) string {
	prefix := operator + "'s reconcile stops"
	switch {
	case b.Over:
		prefix = operator + "'s last reconcile stopped"
	case b.Ahead:
		prefix = operator + "'s next reconcile stops"
	}
	return fmt.Sprintf("%s at condition %s (%s: %s)", prefix, b.Type, b.Reason, Quoted(b.Message))
}

// Quoted returns a message of the operator in quotes and on one line.
func Quoted(text string) string { return "\"" + strings.Join(strings.Fields(text), " ") + "\"" }
