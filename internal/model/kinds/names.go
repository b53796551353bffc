package kinds

import (
	"slices"
	"strings"
)

// MayBeMachineKind reports whether a kind of that name can affect machines in some API group. It is for
// a template that computes its apiVersion. Bootstrap kinds cannot be recognized by name.
func MayBeMachineKind(kind string) bool {
	switch {
	case MaySelectMachineKind("", kind):
		return true
	case strings.HasSuffix(kind, "Machine"): // of an infrastructure provider
		return true
	}
	return slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && slices.Contains(m.kinds, kind) })
}

// HasMachineKinds reports whether any kind of an API group is machine-related.
func HasMachineKinds(group string) bool {
	return IsMachineAPIGroup(group) || slices.ContainsFunc(managers, func(m manager) bool { return m.role == Product && m.group == group })
}
