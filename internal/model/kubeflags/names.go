package kubeflags

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// nameConflict returns a conflict if a component of this Kubernetes minor would exit because it does not
// know a flag, feature gate or admission plugin. An example is "kubelet has no flag --container-runtime
// since v1.27". The tables of names are complete for the minors from Oldest to Newest.
func (s commandLine) nameConflict(kind nameKind, a Argument) (_ Conflict, refused bool) {
	history, listed := kind.table()[tableKey{kind.listedUnder(s.component), a.Name}]
	switch {
	case listed && history.existsIn(s.minor):
		return Conflict{}, false
	case hasHappenedBy(s.minor, history.removed):
		c := s.lacksName(kind, a, fmt.Sprintf(" since v1.%d", history.removed), cmp.Or(history.advice, kind.removalAdvice))
		c.Rule = kind.removalRule
		c.RefusedSince = history.removed
		return c, true
	case s.minor < Oldest:
		return Conflict{}, false
	case !plainName.MatchString(withoutTemplates(a.Name)):
		return Conflict{}, false // The real name may be filled in later.
	case listed:
		return s.lacksName(kind, a, fmt.Sprintf(" before v1.%d", history.added), "remove it until you upgrade to that version"), true
	}
	return s.unlistedNameConflict(kind, a)
}

// unlistedNameConflict judges a name that no known minor has. In a later minor it may be new, so there it
// is reported only if it looks like a mistake.
func (s commandLine) unlistedNameConflict(kind nameKind, a Argument) (_ Conflict, refused bool) {
	advice, looksMistaken := s.guessCorrection(kind, a.Name)
	switch {
	case s.minor <= Newest:
		return s.lacksName(kind, a, "", advice), true
	case looksMistaken:
		return s.lacksName(kind, a, fmt.Sprintf(" in v1.%d, the newest version that rollout-pin knows", Newest), advice), true
	}
	return Conflict{}, false
}

func (s commandLine) lacksName(kind nameKind, a Argument, when, advice string) Conflict {
	setting := kind.prefix + a.Name
	return Conflict{
		Component: s.component,
		Rule:      UnknownArgumentRule,
		Name:      a.Name,
		Field:     a.Field,
		Advice:    advice,
		setting:   setting,
		problem:   "has no " + kind.noun + " " + setting + when,
	}
}

// guessCorrection returns advice for an unknown name. found is true if the name looks like a mistake
// for a known one.
func (s commandLine) guessCorrection(kind nameKind, name string) (advice string, found bool) {
	if strings.HasPrefix(name, "-") {
		return "write it without the dashes", true
	}
	for _, other := range Components() {
		if history, listed := kind.table()[tableKey{other, name}]; listed && history.existsIn(s.minor) {
			return "move it to the arguments of " + string(other), true
		}
	}
	if meant, found := model.ClosestWord(name, kind.table().namesIn(kind.listedUnder(s.component), s.minor)); found {
		return "write " + meant + " if you meant that", true
	}
	return "remove it", false
}

// nameKind describes one kind of name: flags, feature gates or admission plugins.
type nameKind struct {
	table func() table
	// noun and prefix go before a name in a message.
	noun, prefix string
	// removalRule reports a removed name, and removalAdvice applies if its row has none.
	removalRule, removalAdvice string
	// sharedByComponents is true if all components but kubeadm accept the same names.
	sharedByComponents bool
}

// listedUnder returns the key under which the table has the names that a component accepts.
func (kind nameKind) listedUnder(c Component) Component {
	if kind.sharedByComponents {
		return c.gateTableKey()
	}
	return c
}

var (
	flagNames   = nameKind{table: flags, noun: "flag", prefix: "--", removalRule: RemovedFlagRule, removalAdvice: "remove the flag, which has no replacement"}
	gateNames   = nameKind{table: gates, noun: "feature gate", removalRule: RemovedFlagRule, removalAdvice: "remove it", sharedByComponents: true}
	pluginNames = nameKind{table: plugins, noun: "admission plugin", removalRule: RefusedValueRule, removalAdvice: "remove it"}
)
