package kubeflags

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// featureGates returns the feature gates that the arguments set, sorted by name.
func (s commandLine) featureGates() []Argument {
	var out []Argument
	for _, gate := range s.entries("feature-gates") {
		gate.Name = strings.TrimPrefix(gate.Name, "kube:")
		out = append(out, gate)
	}
	slices.SortStableFunc(out, func(a, b Argument) int { return strings.Compare(a.Name, b.Name) })
	return out
}

// mayDisable reports whether the arguments turn a feature gate off, or a gate's name is a variable.
func (s commandLine) mayDisable(name string) bool {
	return slices.ContainsFunc(s.featureGates(), func(gate Argument) bool {
		on, _ := strconv.ParseBool(gate.Value)
		return strings.Contains(gate.Name, unresolved) || gate.Name == name && !on
	})
}

func (s commandLine) gateConflicts() []Conflict {
	var out []Conflict
	for _, gate := range s.featureGates() {
		history := gates()[tableKey{s.component.gateTableKey(), gate.Name}]
		c, refused := s.nameConflict(gateNames, gate)
		if !refused {
			c, refused = s.lockConflict(gate, history)
		}
		if !refused {
			c, refused = s.missingValueConflict(gate)
		}
		if !refused {
			continue
		}

		if c.Rule == RemovedFlagRule && history.advice == "" {
			c.Advice += history.lockNote()
		}
		out = append(out, c)
	}
	return out
}

// lockConflict returns a conflict if a locked feature gate is set to the other value.
func (s commandLine) lockConflict(gate Argument, history nameHistory) (_ Conflict, refused bool) {
	// A variable that was not substituted does not parse.
	on, err := strconv.ParseBool(gate.Value)
	if err != nil || on == history.lockedTo || !hasHappenedBy(s.minor, history.locked) {
		return Conflict{}, false
	}
	if _, emulates := s.lastArgument("emulated-version"); emulates {
		return Conflict{}, false // The emulated minor may not have the lock yet.
	}

	c := Conflict{Component: s.component, Rule: RemovedFlagRule, Name: gate.Name, Field: gate.Field, RefusedSince: history.locked, Advice: history.advice, setting: gate.Name}
	c.problem = fmt.Sprintf("accepts only %s=%t", gate.Name, history.lockedTo)
	c.Advice = cmp.Or(c.Advice, gateNames.removalAdvice)
	return c, true
}

// missingValueConflict returns a conflict for a feature gate without a value. Unlike a flag, a gate
// does not default to true.
func (s commandLine) missingValueConflict(gate Argument) (_ Conflict, refused bool) {
	_, listed := gates()[tableKey{s.component.gateTableKey(), gate.Name}]
	if !listed || gate.Value != "" || s.component == Kubeadm {
		return Conflict{}, false
	}

	c := Conflict{Component: s.component, Rule: RefusedValueRule, Name: gate.Name, Field: gate.Field, setting: gate.Name}
	c.problem = "refuses the feature gate " + gate.Name + " without a value"
	c.Advice = "write " + gate.Name + "=true or " + gate.Name + "=false"
	return c, true
}

// lockNote tells the user which state a locked feature keeps once its gate is removed.
func (history nameHistory) lockNote() string {
	switch {
	case history.locked == 0:
		return ""
	case history.lockedTo:
		return ", because the feature is now always on"
	}
	return ", because the feature is now always off"
}
