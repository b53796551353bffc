package payload

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// encodeWithout returns the canonical text of v, omitting key at every depth.
func encodeWithout(v model.Value, key string) string {
	return v.Canonical(func(k string, _ model.Value) bool { return k == key })
}

func encodeWithoutFiles(v model.Value) string { return encodeWithout(v, "files") }

// sameContent reports whether two documents differ only in key order, quoting, and null or empty
// fields. Operator builds differ in which empty fields they print.
func sameContent(a, b model.Value) bool {
	if !a.Present() || !b.Present() {
		return false
	}
	return a.Canonical(isEmptyField) == b.Canonical(isEmptyField)
}

func isEmptyField(_ string, v model.Value) bool {
	if v.Blank() {
		return true
	}
	if !v.IsScalar() {
		return false
	}
	return v.Text() == "" || poolspec.IsFalse(v)
}
