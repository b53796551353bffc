package flow

import (
	"maps"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// Case says how conditions turn out that the inputs leave open, by their
// spelling. Two conditions of the same spelling turn out alike.
type Case map[string]bool

// question is asked about one case; open is the first condition that it does not
// decide.
type question struct {
	Case
	open string
	// usual lets user variables with a default decide.
	usual bool
}

func (q *question) ask(condition string) bool {
	value, known := q.Case[condition]
	if known {
		return value
	}
	// What equals one constant does not equal another one.
	if subject, _, equals := strings.Cut(condition, equalTo); equals {
		for other, holds := range q.Case {
			if s, _, ok := strings.Cut(other, equalTo); ok && s == subject && holds {
				return false
			}
		}
	}
	if q.open == "" {
		q.open = condition
	}
	return false
}

// caseLimit bounds the cases that are tried.
const caseLimit = 256

// possible looks for a case in which a statement holds. It may hold where there
// are too many cases to try.
func possible(statement func(*question) bool) (Case, Certainty) {
	cases := []Case{{}}
	for n := 0; n < len(cases); n++ {
		if n == caseLimit {
			return nil, Maybe
		}
		q := &question{Case: cases[n]}
		holds := statement(q)
		if q.open == "" {
			if holds {
				return q.Case, Yes
			}
			continue
		}
		for _, value := range []bool{true, false} {
			next := maps.Clone(q.Case)
			next[q.open] = value
			cases = append(cases, next)
		}
	}
	return nil, No
}

// Contested lists the settings of an argument of a group that have a value in a
// case in which the group and one of the scalers exist. Without scalers somebody
// else's is taken to be there. Null counts as a value unless the provider fills
// it in.
func (n *Node) Contested(argument string, computed bool, scalers []*Node) []Setting {
	settings := n.Settings(argument)
	var out []Setting
	for k, p := range n.places(argument) {
		_, set := possible(func(q *question) bool {
			scaled := len(scalers) == 0 || slices.ContainsFunc(scalers, q.exists)
			if !scaled || !q.exists(n) {
				return false
			}
			nullCounts := !computed || len(p.rest) > 0
			return nullCounts || !q.null(p.instance, p.expr)
		})
		if set == Yes {
			out = append(out, settings[k])
		}
	}
	return out
}

// Present is a case in which a resource exists; ok is false when there is none.
func (n *Node) Present() (c Case, ok bool) {
	c, found := possible(func(q *question) bool { return q.exists(n) })
	return c, found == Yes
}

// assumed is how a condition turns out in the case of the run.
func (i *instance) assumed(x hclsyntax.Expression) (value, known bool) {
	if len(i.run.assumed) == 0 {
		return false, false
	}
	q := &question{Case: i.run.assumed}
	value = q.truth(i, x)
	return value, q.open == ""
}
