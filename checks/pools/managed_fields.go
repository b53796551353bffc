package pools

import (
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// lastEditor returns the manager of a field that wrote the object most recently, or nil if
// managedFields has none.
func lastEditor(o *model.Object, path string) *Editor {
	var out *Editor
	for _, entry := range o.Get("metadata", "managedFields").Items() {
		if entry.Get("subresource").Text() != "" {
			continue
		}

		fields := entry.Get("fieldsV1")
		if !manages(fields, path) && !manages(fields, v1beta1Paths.Replace(path)) {
			continue
		}

		e := &Editor{Manager: entry.Get("manager").Text(), At: entry.Get("time").Text()}
		if out == nil || e.At > out.At {
			out = e
		}
	}
	return out
}

// manages reports whether a manager's fieldsV1 covers a path. A field without children covers
// everything below it.
func manages(fields model.Value, path string) bool {
	for key := range strings.SplitSeq(path, ".") {
		key, _, isListItem := strings.Cut(key, "[")
		next := fields.Get("f:" + key)
		if !next.Present() {
			return false
		}
		if isListItem || next.Blank() {
			return true
		}
		fields = next
	}
	return true
}
