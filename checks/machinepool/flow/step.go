package flow

import (
	"cmp"
	"slices"

	"github.com/hashicorp/hcl/v2"
)

// StepKind marks steps that rules look for.
type StepKind int8

// The kinds of steps.
const (
	// Plain is a reference, an argument or an attribute.
	Plain StepKind = iota
	// Decoded is a base64decode of the payload.
	Decoded
	// Parsed is a function that reads or edits the payload.
	Parsed
	// Effect is the last step: what happens to the group's instances.
	Effect
)

// Step is one link of a dependency path: the chain of references from an input to a value that depends
// on it.
type Step struct {
	// Text is an address, "var.x" or "aws_launch_template.lt.user_data", or the
	// name of an effect.
	Text  string
	Range hcl.Range
	Kind  StepKind
}

// stepChain is a dependency path as a linked list, last step first, so that paths can share their
// beginnings.
type stepChain struct {
	Step
	previous *stepChain
}

func (t *stepChain) withStep(s Step) *stepChain {
	if t.Text == s.Text && t.Kind == s.Kind {
		return t
	}
	return &stepChain{Step: s, previous: t}
}

func (t *stepChain) steps() []Step {
	var out []Step
	for ; t != nil; t = t.previous {
		out = append(out, t.Step)
	}
	slices.Reverse(out)
	return out
}

// joinDeterministically is like join, but its result does not depend on the order of its arguments. Of
// two equally certain dependency paths it keeps the shorter, or else the first by text and position.
func joinDeterministically(a, b Taint) Taint {
	out := join(a, b)
	if a.dependencyPath == nil || b.dependencyPath == nil {
		return out
	}

	equallyCertain := (a.yes != 0) == (b.yes != 0)
	if equallyCertain && b.dependencyPath.precedes(a.dependencyPath) {
		out.dependencyPath = b.dependencyPath
	}
	return out
}

func (t *stepChain) precedes(o *stepChain) bool {
	a, b := t.steps(), o.steps()
	if len(a) != len(b) {
		return len(a) < len(b)
	}
	for i := range a {
		x, y := a[i].Range, b[i].Range
		if c := cmp.Or(cmp.Compare(a[i].Text, b[i].Text), cmp.Compare(x.Filename, y.Filename), cmp.Compare(x.Start.Byte, y.Start.Byte)); c != 0 {
			return c < 0
		}
	}
	return false
}
