package approve

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// selector is one name of the command line.
type selector struct {
	text    string
	selects func(needed) bool
}

// selectorsOf reads the arguments. A word that is the name or a glob of a subject means just that,
// even if it looks like a kind. Any other is read as explain reads it.
func selectorsOf(args []string, subjects []needed) []selector {
	refs := poolname.Parse(args, lists.Map(subjects, needed.kind)...)
	kindOnly := slices.ContainsFunc(refs, func(r poolname.Ref) bool { return r.Name == "" })
	if len(args) > 0 && (kindOnly || slices.ContainsFunc(subjects, byPattern(args[0]).selects)) {
		refs = lists.Map(args, poolname.ParseName) // a kind alone must not approve all of its pools
	}
	return lists.Map(refs, func(r poolname.Ref) selector { return selectorOf(r, subjects) })
}

func selectorOf(ref poolname.Ref, subjects []needed) selector {
	exact := byPattern(ref.Text)
	if ref.Kind != "" && ref.KindWord == "" {
		exact.selects = func(s needed) bool {
			return strings.EqualFold(s.kind(), ref.Kind) && s.Named(s.kind()+"/"+ref.Text)
		}
	}
	if ref.Name == "" || slices.ContainsFunc(subjects, exact.selects) {
		return exact
	}

	pools := lists.Pick(subjects, func(s needed) (poolname.Pool, bool) { return s.pool, s.isPool() })
	resolved, _ := ref.Resolve(pools)
	return selector{ref.Text, func(s needed) bool { return s.isPool() && resolved.Selects(s.pool) }}
}

func byPattern(text string) selector {
	return selector{text, func(s needed) bool { return s.Named(text) }}
}

// kind is how the id of a subject begins.
func (s needed) kind() string {
	kind, _, _ := strings.Cut(s.ID, "/")
	return kind
}

func (s needed) isPool() bool { return s.pool.Kind != "" }
