package render

import (
	"maps"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Moved names the documents whose digests differ from the pin's.
func (c *Comparison) Moved() []Change {
	if c.Pinned == nil {
		return nil
	}
	return c.HeadAgainst(c.Pinned.Side()).ChangesSince(c.Pinned.Side())
}

// ChangesSince lists the changed paths, or only the changed documents if base is a pin.
func (s *Side) ChangesSince(base *Side) []Change { return s.changesSince(base, withValues) }

func (s *Side) changesSince(base *Side, level detail) []Change {
	before, after := base.Digests.Documents, s.Digests.Documents
	if before == nil {
		return nil
	}
	var out []Change
	for _, name := range keysOf(before, after) {
		var changes []Change
		if documents := find(s.Outputs, name); base.Outputs != nil {
			changes = diffDocuments(name, find(base.Outputs, name), documents, level)
		} else {
			pinned, head := realign(before[name], after[name], documents)
			changes = moved(name, pinned, head)
		}
		if len(changes) == 0 {
			// Reordering documents without metadata changes the fingerprint, but no path.
			changes = moved(name, before[name], after[name])
		}
		out = append(out, changes...)
	}
	return out
}

// keysOf are the keys that any of the maps has, sorted.
func keysOf[V any](a, b map[string]V) []string {
	return lists.Set(slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b)))
}

func moved(name string, pinned, head map[string]string) []Change {
	var out []Change
	for _, label := range keysOf(pinned, head) {
		was, before := pinned[label]
		is, now := head[label]
		switch {
		case !before:
			out = append(out, Change{Case: name, Document: label, Kind: Added})
		case !now:
			out = append(out, Change{Case: name, Document: label, Kind: Removed})
		case was != is:
			out = append(out, Change{Case: name, Document: label, Kind: Changed})
		}
	}
	return out
}
