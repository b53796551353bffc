package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"k8s.io/client-go/util/jsonpath"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Table holds the options for listing pools, as `kubectl get` has them.
type Table struct {
	// SortBy is one of SortKeys, or the path of a field such as .metadata.name.
	SortBy string
	// NoHeaders prints only the rows, and ShowLabels adds a column. With either, a single pool is also
	// shown as a table.
	NoHeaders, ShowLabels bool
}

// SortKeys returns the named sort orders.
func SortKeys() []string { return []string{"worst", "name", "state", "cluster"} }

// Validate checks SortBy.
func (t Table) Validate() error {
	if slices.Contains(SortKeys(), t.SortBy) {
		return nil
	}
	if !strings.ContainsAny(t.SortBy, ".{") {
		return fmt.Errorf("%q: use one of %s, or the path of a field such as .metadata.name", t.SortBy, strings.Join(SortKeys(), ", "))
	}
	_, err := document.NewPath(t.SortBy)
	return err
}

// sort orders the lines by SortBy. Equal lines keep their order.
func (t Table) sort(lines []*Line) {
	if path, err := document.NewPath(t.SortBy); err == nil && strings.ContainsAny(t.SortBy, ".{") {
		for i, l := range lines {
			lines[i].sortValue = fieldOf(l.object, path)
		}
	}
	slices.SortStableFunc(lines, t.order())
}

// fieldOf is the first value at a path of an object, nil when there is none.
func fieldOf(o *model.Object, path *jsonpath.JSONPath) any {
	data, err := o.Plain()
	if err != nil {
		return nil
	}
	found, err := path.FindResults(data)
	if err != nil || len(found) == 0 || len(found[0]) == 0 {
		return nil
	}
	return found[0][0].Interface()
}

func (t Table) order() func(a, b *Line) int {
	switch cmp.Or(t.SortBy, "worst") {
	case "worst":
		return compareWorst
	case "state":
		return func(a, b *Line) int { return cmp.Compare(stateRank(a.State), stateRank(b.State)) }
	case "cluster":
		return func(a, b *Line) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Cluster, b.Cluster))
		}
	case "name":
		return func(a, b *Line) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
		}
	}
	return func(a, b *Line) int { return compareFields(a.sortValue, b.sortValue) }
}

// compareFields compares two integers as numbers, and other values as text. A missing value sorts
// first.
func compareFields(a, b any) int {
	if x, ok := a.(int64); ok {
		if y, ok := b.(int64); ok {
			return cmp.Compare(x, y)
		}
	}
	text := func(v any) string {
		if v == nil {
			return ""
		}
		return fmt.Sprint(v)
	}
	return cmp.Compare(text(a), text(b))
}

// compareWorst puts the pool with the worst health first, then the one with the worst
// findings, then the one whose state asks for attention.
func compareWorst(a, b *Line) int {
	aErrors, aWarnings, aInfos := model.CountBySeverity(a.findings)
	bErrors, bWarnings, bInfos := model.CountBySeverity(b.findings)
	return cmp.Or(
		cmp.Compare(a.Health.Rank(), b.Health.Rank()),
		cmp.Compare(bErrors, aErrors), cmp.Compare(bWarnings, aWarnings),
		cmp.Compare(stateRank(a.State), stateRank(b.State)), cmp.Compare(bInfos, aInfos),
	)
}

func (d *Explain) sortedNodePools() []*nodepool.Pool {
	nodePoolLines := lists.Filter(d.sortedLines(), func(l *Line) bool { return l.nodePool != nil })
	return lists.Map(nodePoolLines, func(l *Line) *nodepool.Pool { return l.nodePool })
}

// CompareLines puts the lines of several shards into the order that a single run has: NodePools by name, then
// Cluster API pools in the order of pools.Pool.Compare.
func CompareLines(a, b *Line) int {
	aIsNodePool, bIsNodePool := a.Kind == document.NodePoolKind, b.Kind == document.NodePoolKind
	switch {
	case aIsNodePool && bIsNodePool:
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Context, b.Context))
	case aIsNodePool:
		return -1
	case bIsNodePool:
		return 1
	}

	// A control plane is not in this list, so it comes before the workers of its Cluster.
	workerKinds := []string{"MachineDeployment", "MachinePool"}
	return cmp.Or(
		cmp.Compare(a.Namespace, b.Namespace),
		cmp.Compare(a.Cluster, b.Cluster),
		cmp.Compare(slices.Index(workerKinds, a.Kind), slices.Index(workerKinds, b.Kind)),
		cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.Context, b.Context),
		cmp.Compare(a.Kind, b.Kind),
	)
}

// sortedLines returns the lines in the order of --sort-by.
func (d *Explain) sortedLines() []*Line {
	out := d.linesInReportOrder()
	d.Table.sort(out)
	return out
}
