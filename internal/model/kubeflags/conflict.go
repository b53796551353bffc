package kubeflags

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
)

// The ids of the rules that report conflicts.
const (
	// RemovedFlagRule reports flags and gates that were removed or locked.
	RemovedFlagRule = "rollout/removed-flag"
	// RefusedValueRule reports refused values of flags that exist.
	RefusedValueRule = "rollout/refused-value"
	// UnknownArgumentRule reports names that the tables lack. A vendor's build may have them.
	UnknownArgumentRule = "rollout/unknown-argument"
)

// Argument is a command-line flag of a Kubernetes component, without its dashes. Feature gates,
// including kubeadm's, are the value of the flag feature-gates.
type Argument struct {
	Name, Value string
	// Field is the path of the argument in its manifest. It is only copied into a Conflict.
	Field string
	// KubeletConfigField is set if the argument was converted from this field of a
	// KubeletConfiguration.
	KubeletConfigField string
}

// Flag returns the name with its underscores replaced, as the components read it.
func (a Argument) Flag() string { return flagtable.Normalize(a.Name) }

// Written returns the flag or field as the user wrote it.
func (a Argument) Written() string { return cmp.Or(a.KubeletConfigField, "--"+a.Name) }

// Conflict is an argument that makes a component exit at startup. Its text holds names, and never a
// value that could be a secret.
type Conflict struct {
	Component Component
	// Rule is the id of the rule that reports it.
	Rule string
	// Name is that of the flag, gate, plugin, label or cloud provider, and Field where it is written.
	Name, Field string
	// RefusedSince is the first Kubernetes minor that refuses the argument, or 0 if all do.
	RefusedSince int
	// Advice tells the user what to do.
	Advice string

	// setting names the refused flag, gate or label, and problem completes "kubelet ..." to a sentence.
	setting, problem string
	// value is set if the component refuses the value and not the name.
	value string
}

// ValueHas reports whether a refused value contains a text.
func (c Conflict) ValueHas(text string) bool { return c.value != "" && strings.Contains(c.value, text) }

// Setting names the component and what it refuses, without the reason.
func (c Conflict) Setting() string { return string(c.Component) + " " + c.setting }

// String describes the conflict, as in "kubelet has no flag --x since v1.27".
func (c Conflict) String() string { return string(c.Component) + " " + c.problem }

// Conflicts returns the arguments that a component of Kubernetes v1.minor refuses. It looks them up in
// generated tables, which say in which minors, from Oldest to Newest, each name exists. For a minor
// above Newest, removed names stay refused, but an unlisted name is assumed to be new.
func Conflicts(c Component, arguments []Argument, minor int) []Conflict {
	s := commandLine{component: c, minor: minor, arguments: slices.Clone(arguments)}
	for i, a := range arguments {
		s.arguments[i].Name = a.Flag()
	}

	return slices.Concat(s.flagConflicts(), s.formatConflicts(), s.gateConflicts(), s.pluginConflicts(), s.labelConflicts(), s.cloudConflicts())
}

// commandLine is a component of one Kubernetes minor, with the arguments that it is started with.
type commandLine struct {
	component Component
	minor     int
	arguments []Argument
}

// lastArgument returns the last use of a flag, which overrides earlier ones.
func (s commandLine) lastArgument(flag string) (Argument, bool) {
	for _, a := range slices.Backward(s.arguments) {
		if a.Name == flag {
			return a, true
		}
	}
	return Argument{}, false
}

// entries splits the values of a flag into their NAME=VALUE items. The last value of a name wins.
func (s commandLine) entries(flag string) []Argument {
	var out []Argument
	index := map[string]int{}
	for _, a := range s.arguments {
		if a.Name != flag {
			continue
		}
		for item := range strings.SplitSeq(withoutTemplates(a.Value), ",") { // a template expression may contain commas
			name, value, _ := strings.Cut(item, "=")
			entry := Argument{Name: strings.TrimSpace(name), Value: strings.TrimSpace(value), Field: a.Field}
			if i, repeated := index[entry.Name]; repeated {
				out[i] = entry
				continue
			}
			index[entry.Name] = len(out)
			out = append(out, entry)
		}
	}
	return out
}

func (s commandLine) flagConflicts() []Conflict {
	if s.component == Kubeadm {
		return nil // Only the feature gates of kubeadm are configurable.
	}

	var out []Conflict
	for _, a := range s.arguments {
		if a.KubeletConfigField != "" {
			continue // The kubelet ignores unknown fields of its configuration.
		}

		c, refused := s.nameConflict(flagNames, a)
		if !refused {
			c, refused = s.spaceConflict(a)
		}
		if refused {
			out = append(out, c)
		}
	}
	return out
}

// spaceConflict detects "--flag value" in a single argument. No shell splits it, so the component takes
// both words for the name. The message omits the value, which may be a secret.
func (s commandLine) spaceConflict(a Argument) (_ Conflict, refused bool) {
	name, _, hasSpace := strings.Cut(strings.TrimSpace(a.Name), " ")
	if _, listed := flags()[tableKey{s.component, name}]; !hasSpace || !listed {
		return Conflict{}, false
	}

	c := Conflict{Component: s.component, Rule: UnknownArgumentRule, Name: name, Field: a.Field, setting: "--" + name}
	c.problem = "gets " + c.setting + " and its value as one word"
	c.Advice = "write = instead of the space between the flag and its value"
	return c, true
}
