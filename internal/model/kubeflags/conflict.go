package kubeflags

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Rule is the id of the findings about conflicts.
const Rule = "rollout/removed-flag"

// Argument is a flag without its dashes, or one of kubeadm's feature gates.
type Argument struct{ Name, Value string }

// Reason is why a component refuses a flag or a gate.
type Reason int

// The reasons.
const (
	RemovedFlag Reason = iota
	RemovedGate
	LockedGate
)

// Conflict is a flag or a gate that a component refuses. All its text comes from the tables,
// so it holds no secret.
type Conflict struct {
	Component Component
	Reason    Reason
	Name      string
	// Since is the first minor that refuses it for this reason.
	Since int
	// Instead says what to do, as an instruction.
	Instead string

	lockedTo bool
}

// Setting names the flag or gate with its component, whatever the reason is.
func (c Conflict) Setting() string {
	if c.Reason == RemovedFlag {
		return string(c.Component) + " --" + c.Name
	}
	return string(c.Component) + " " + c.Name
}

// String is the conflict as a clause.
func (c Conflict) String() string {
	switch c.Reason {
	case RemovedFlag:
		return fmt.Sprintf("%s has no flag --%s since v1.%d", c.Component, c.Name, c.Since)
	case RemovedGate:
		return fmt.Sprintf("%s has no feature gate %s since v1.%d", c.Component, c.Name, c.Since)
	}
	return fmt.Sprintf("%s accepts only %s=%t", c.Component, c.Name, c.lockedTo)
}

// Conflicts lists what a component of Kubernetes v1.minor refuses among its arguments.
// The caller decides what to do about a minor above Newest.
func Conflicts(c Component, arguments []Argument, minor int) []Conflict {
	var out []Conflict
	values, emulates := map[string]string{}, false
	for _, a := range arguments {
		name := strings.ReplaceAll(a.Name, "_", "-") // as the components do
		switch r := flags()[key{c, name}]; {
		case c == Kubeadm:
			values[a.Name] = a.Value
		case name == "feature-gates":
			readGates(a.Value, values)
		case name == "emulated-version":
			emulates = true
		case reached(minor, r.removed):
			out = append(out, Conflict{Component: c, Reason: RemovedFlag, Name: name, Since: r.removed, Instead: cmp.Or(r.instead, "remove it: nothing replaces it")})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		conflict, found := gateConflict(c, name, values[name], minor)
		// An older minor that is emulated may not have the lock yet.
		if found && (conflict.Reason == RemovedGate || !emulates) {
			out = append(out, conflict)
		}
	}
	return out
}

// readGates adds the entries of --feature-gates. The last value of a gate wins.
func readGates(list string, values map[string]string) {
	for entry := range strings.SplitSeq(list, ",") {
		name, value, _ := strings.Cut(entry, "=")
		values[strings.TrimPrefix(strings.TrimSpace(name), "kube:")] = strings.TrimSpace(value)
	}
}

func gateConflict(c Component, name, value string, minor int) (_ Conflict, found bool) {
	r := gates()[key{c.gateOwner(), name}]
	out := Conflict{Component: c, Name: name, Instead: cmp.Or(r.instead, "remove it"), lockedTo: r.lockedTo}
	switch {
	case r.instead != "" || r.locked == 0:
	case r.lockedTo:
		out.Instead += ": the feature is always on"
	default:
		out.Instead += ": the feature is always off"
	}
	if reached(minor, r.removed) {
		out.Reason, out.Since = RemovedGate, r.removed
		return out, true
	}
	on, err := strconv.ParseBool(value) // fails on a variable that was not substituted
	out.Reason, out.Since = LockedGate, r.locked
	return out, err == nil && on != r.lockedTo && reached(minor, r.locked)
}
