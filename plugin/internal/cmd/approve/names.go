package approve

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// selector matches the pools or units that one argument names.
type selector struct {
	text    string
	selects func(neededApproval) bool
}

// selectorsOf parses the arguments as `explain` does. They are taken literally if the first matches a
// pool or unit that needs approval, even if it looks like a kind.
func selectorsOf(args []string, subjects []neededApproval) []selector {
	refs := poolname.Parse(args, lists.Map(subjects, neededApproval.kind)...)
	kindOnly := slices.ContainsFunc(refs, func(r poolname.Ref) bool { return r.Name == "" })
	if len(args) > 0 && (kindOnly || slices.ContainsFunc(subjects, patternSelector(args[0]).selects)) {
		refs = lists.Map(args, poolname.ParseName) // A kind alone must not approve all of its pools.
	}
	return lists.Map(refs, func(r poolname.Ref) selector { return selectorOf(r, subjects) })
}

// selectorOf prefers a match by approval ID. Without one, it resolves ref as the name of a pool.
func selectorOf(ref poolname.Ref, subjects []neededApproval) selector {
	exact := patternSelector(ref.Text)
	if ref.Kind != "" && ref.KindWord == "" {
		exact.selects = func(s neededApproval) bool {
			return strings.EqualFold(s.kind(), ref.Kind) && s.MatchesName(s.kind()+"/"+ref.Text)
		}
	}
	if ref.Name == "" || slices.ContainsFunc(subjects, exact.selects) {
		return exact
	}

	pools := lists.FilterMap(subjects, func(s neededApproval) (poolname.Pool, bool) { return s.pool, s.isPool() })
	resolved, _ := ref.Resolve(pools)
	return selector{ref.Text, func(s neededApproval) bool { return s.isPool() && resolved.Selects(s.pool) }}
}

func patternSelector(text string) selector {
	return selector{text, func(s neededApproval) bool { return s.MatchesName(text) }}
}

func (s neededApproval) kind() string {
	kind, _, _ := strings.Cut(s.ID, "/")
	return kind
}

func (s neededApproval) isPool() bool { return s.pool.Kind != "" }
