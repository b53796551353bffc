package kubeflags

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// The ids of the rules that report conflicts.
const (
	// Rule reports flags and gates that were removed or locked.
	Rule = "rollout/removed-flag"
	// ValueRule reports refused values of flags that exist.
	ValueRule = "rollout/refused-value"
	// UnknownRule reports names that the tables lack. A vendor's build may have them.
	UnknownRule = "rollout/unknown-argument"
)

// Argument is a flag without its dashes. Gates, also kubeadm's, are the value of feature-gates.
type Argument struct {
	Name, Value string
	// Field is where it is written. It is only passed on.
	Field string
	// Key is set if it stands for this field of a KubeletConfiguration.
	Key string
}

// Flag is the name as the components read it.
func (a Argument) Flag() string { return normalizeFlag(a.Name) }

// normalizeFlag does as the components do: they take an underscore for a dash.
func normalizeFlag(name string) string { return strings.ReplaceAll(name, "_", "-") }

// Written is the name as the user wrote it.
func (a Argument) Written() string { return cmp.Or(a.Key, "--"+a.Name) }

// Conflict is something that a component refuses. Its text holds names, and never a value
// that could be a secret.
type Conflict struct {
	Component Component
	// Rule is the id of the rule that reports it.
	Rule string
	// Name is that of the flag, gate, plugin, label or cloud provider, and Field where it is written.
	Name, Field string
	// Since is the first minor that refuses it for this reason; 0 if all older ones do too.
	Since int
	// Instead says what to do, as an instruction.
	Instead string

	setting, clause string
	// value is set if that is what is refused.
	value string
}

// ValueHas reports whether a refused value contains a text.
func (c Conflict) ValueHas(text string) bool { return c.value != "" && strings.Contains(c.value, text) }

// Setting names what is refused with its component, whatever the reason is.
func (c Conflict) Setting() string { return string(c.Component) + " " + c.setting }

// String is the conflict as a clause.
func (c Conflict) String() string { return string(c.Component) + " " + c.clause }

// Conflicts lists what a component of Kubernetes v1.minor refuses among its arguments.
// Above Newest, what was refused stays refused, and a name that the tables lack may be new.
func Conflicts(c Component, arguments []Argument, minor int) []Conflict {
	s := startup{component: c, minor: minor, arguments: slices.Clone(arguments)}
	for i, a := range arguments {
		s.arguments[i].Name = a.Flag()
	}

	return slices.Concat(s.flagConflicts(), s.formConflicts(), s.gateConflicts(), s.pluginConflicts(), s.labelConflicts(), s.cloudConflicts())
}

// startup is one component with its arguments.
type startup struct {
	component Component
	minor     int
	arguments []Argument
}

// last finds the argument that counts for a flag with a single value.
func (s startup) last(flag string) (Argument, bool) {
	for _, a := range slices.Backward(s.arguments) {
		if a.Name == flag {
			return a, true
		}
	}
	return Argument{}, false
}

// entries splits the values of a flag into their NAME=VALUE items. The last value of a name wins.
func (s startup) entries(flag string) []Argument {
	var out []Argument
	index := map[string]int{}
	for _, a := range s.arguments {
		if a.Name != flag {
			continue
		}
		for item := range strings.SplitSeq(withoutTemplates(a.Value), ",") {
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

func (s startup) flagConflicts() []Conflict {
	if s.component == Kubeadm {
		return nil // only its gates are configured
	}

	var out []Conflict
	for _, a := range s.arguments {
		if a.Key != "" {
			continue // the kubelet ignores a field that it does not know
		}

		c, refused := s.lookUp(flagNames, a)
		if !refused {
			c, refused = s.spaceConflict(a)
		}
		if refused {
			out = append(out, c)
		}
	}
	return out
}

// spaceConflict finds a flag with its value after a space. No shell splits it, so the component
// takes both for the name. The value is not quoted: it may be a secret.
func (s startup) spaceConflict(a Argument) (_ Conflict, refused bool) {
	name, _, hasSpace := strings.Cut(strings.TrimSpace(a.Name), " ")
	if _, listed := flags()[key{s.component, name}]; !hasSpace || !listed {
		return Conflict{}, false
	}

	c := Conflict{Component: s.component, Rule: UnknownRule, Name: name, Field: a.Field, setting: "--" + name}
	c.clause = "gets " + c.setting + " and its value as one word"
	c.Instead = "put = between them instead of a space"
	return c, true
}

// vocabulary is a kind of names with its table.
type vocabulary struct {
	table func() table
	// noun and prefix go before a name in a message.
	noun, prefix string
	// removalRule reports a removed name, and removalAdvice applies if its row has none.
	removalRule, removalAdvice string
	// shared is true if the four components have the same names.
	shared bool
}

var (
	flagNames   = vocabulary{table: flags, noun: "flag", prefix: "--", removalRule: Rule, removalAdvice: "remove it: nothing replaces it"}
	gateNames   = vocabulary{table: gates, noun: "feature gate", removalRule: Rule, removalAdvice: "remove it", shared: true}
	pluginNames = vocabulary{table: plugins, noun: "admission plugin", removalRule: ValueRule, removalAdvice: "remove it"}
)

// lookUp reports whether the component lacks a name: no longer, not yet, or in every minor.
func (s startup) lookUp(v vocabulary, a Argument) (_ Conflict, refused bool) {
	owner := s.component
	if v.shared {
		owner = s.component.gateOwner()
	}
	r, listed := v.table()[key{owner, a.Name}]
	if listed && r.existsIn(s.minor) {
		return Conflict{}, false
	}

	c := Conflict{Component: s.component, Rule: UnknownRule, Name: a.Name, Field: a.Field, setting: v.prefix + a.Name}
	c.clause = "has no " + v.noun + " " + c.setting
	switch {
	case reached(s.minor, r.removed):
		c.Rule = v.removalRule
		c.Since = r.removed
		c.clause += fmt.Sprintf(" since v1.%d", r.removed)
		c.Instead = cmp.Or(r.instead, v.removalAdvice)
	case s.minor < Oldest, !plainName.MatchString(withoutTemplates(a.Name)):
		return Conflict{}, false
	case listed:
		c.clause += fmt.Sprintf(" before v1.%d", r.added)
		c.Instead = "remove it until then"
	default:
		advice, looksMistaken := s.correction(v, owner, a.Name)
		if s.minor > Newest {
			if !looksMistaken {
				return Conflict{}, false
			}
			c.clause += fmt.Sprintf(" in v1.%d, the newest known minor", Newest)
		}
		c.Instead = advice
	}
	return c, true
}

// correction guesses what an unknown name was meant to be.
func (s startup) correction(v vocabulary, owner Component, name string) (advice string, found bool) {
	if strings.HasPrefix(name, "-") {
		return "write it without the dashes", true
	}
	for _, other := range Components() {
		if r, listed := v.table()[key{other, name}]; listed && r.existsIn(s.minor) {
			return "move it to " + string(other), true
		}
	}
	if meant, found := model.Nearest(name, v.table().namesIn(owner, s.minor)); found {
		return "write " + meant + " if you meant that", true
	}
	return "remove it", false
}
