package rollout

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PaceSuffix returns what follows a text such as "rolls 6 machines": ", up to 3 at once" or ", all at once". Of
// several pools, it names the fastest with name: ", all at once in web".
//
// It is empty if a strategy takes one machine at a time, because remediation or an autoscaler can take more.
func PaceSuffix(pools []Rollout, name func(Rollout) string) string {
	fast := lists.Filter(pools, func(r Rollout) bool { return r.MayRoll() && (r.Pace.NoneAvailable || r.Pace.AtOnce > 1) })
	if len(fast) == 0 {
		return ""
	}

	fastest := slices.MaxFunc(fast, comparePace)
	text := ", all at once"
	if !fastest.Pace.NoneAvailable {
		text = ", up to " + strconv.Itoa(fastest.Pace.AtOnce) + " at once"
	}
	if len(pools) == 1 {
		return text
	}

	text += " in " + name(fastest)
	if equals := lists.Filter(fast, func(r Rollout) bool { return comparePace(r, fastest) == 0 }); len(equals) > 1 {
		text += " and " + strconv.Itoa(len(equals)-1) + " more"
	}
	return text
}

// PaceSuffixOf is PaceSuffix for one pool.
func PaceSuffixOf(r Rollout) string { return PaceSuffix([]Rollout{r}, nil) }

func comparePace(a, b Rollout) int {
	switch {
	case a.Pace.NoneAvailable && b.Pace.NoneAvailable:
		return 0
	case a.Pace.NoneAvailable:
		return 1
	case b.Pace.NoneAvailable:
		return -1
	}
	return cmp.Compare(a.Pace.AtOnce, b.Pace.AtOnce)
}
