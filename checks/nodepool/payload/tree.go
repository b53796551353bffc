package payload

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// encodeWithout writes a value down in one unambiguous form, leaving out the
// given key wherever it stands.
func encodeWithout(v model.Value, key string) string {
	return v.Canonical(func(k string, _ model.Value) bool { return k == key })
}

// frame is a MachineConfig without its files.
func frame(v model.Value) string { return encodeWithout(v, "files") }

// sameContent reports whether two documents differ in their writing only: key
// order, quoting, and fields that are null or empty on one side. The operator
// prints such fields by the types it was built with.
func sameContent(a, b model.Value) bool {
	if !a.Present() || !b.Present() {
		return false
	}
	return a.Canonical(empty) == b.Canonical(empty)
}

func empty(_ string, v model.Value) bool {
	if v.Blank() {
		return true
	}
	if !v.IsScalar() {
		return false
	}
	return v.Text() == "" || poolspec.IsFalse(v)
}
