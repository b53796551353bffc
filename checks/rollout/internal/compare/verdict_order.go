package compare

import (
	"cmp"
	"slices"
	"strings"
)

// sortedRollouts returns all verdicts in order, with a renamed copy for each new Cluster that shares
// those of an equal Cluster. Merging the two nearly sorted lists first makes the final sort cheap.
func (m *assessment) sortedRollouts() []Rollout {
	n := len(m.pools)
	pools := m.pools
	for _, c := range m.duplicateClusters {
		n += len(c.pools)
	}

	out := make([]Rollout, 0, n)
	for _, c := range m.duplicateClusters {
		for len(pools) > 0 && cmp.Or(cmp.Compare(pools[0].Namespace, c.Namespace), cmp.Compare(pools[0].Cluster, c.Name)) < 0 {
			out = append(out, pools[0].Rollout)
			pools = pools[1:]
		}

		for _, p := range c.pools {
			out = append(out, p.Rollout)
			r := &out[len(out)-1]
			r.Namespace = c.Namespace
			r.Cluster = c.Name
		}
	}

	for _, p := range pools {
		out = append(out, p.Rollout)
	}

	slices.SortFunc(out, func(a, b Rollout) int { return a.Compare(&b) })
	return out
}

// Compare orders verdicts: by namespace, Cluster, kind and name.
func (r *Rollout) Compare(other *Rollout) int {
	return cmp.Or(strings.Compare(r.Namespace, other.Namespace), strings.Compare(r.Cluster, other.Cluster), strings.Compare(r.Folder, other.Folder),
		strings.Compare(r.Kind, other.Kind), strings.Compare(r.Pool, other.Pool), strings.Compare(r.Name, other.Name))
}
