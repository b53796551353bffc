package plantable

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/poolplan"
)

// Line is a line of the table. It stands for one or more rows of the plan.
type Line struct {
	// Cells are those of Headers.
	Cells [5]Cell
	Rows  []*poolplan.Row
	// NamesAll is false if the line only counts some of its Clusters or pools.
	NamesAll bool
}

// Headers are the titles of the columns.
var Headers = [5]string{"Cluster", "Pool", "Machines", "Version", "Running machines"}

// Columns returns the indexes of the columns that some line fills.
func Columns(lines []Line) []int {
	var columns []int
	for i := range Headers {
		if slices.ContainsFunc(lines, func(l Line) bool { return l.Cells[i].String() != "" }) {
			columns = append(columns, i)
		}
	}
	return columns
}

// Lines returns the table, the gravest first. It has twice as many lines as the limit of other lists, and then one for
// each kind of effect that the remaining pools have. With the limit 0, it names every pool.
func Lines(plan []poolplan.Row, limit int) []Line {
	rows := lists.Pointers(plan)
	if limit == 0 {
		return LinesNamingAll(rows)
	}

	var lines []Line
	for _, same := range groupByValues(rows) {
		blocks := groupByNames(same)
		if len(blocks) > limit {
			blocks = [][]*poolplan.Row{same}
		}
		for _, block := range blocks {
			lines = append(lines, lineOf(block, limit))
		}
	}
	slices.SortStableFunc(lines, func(a, b Line) int {
		return cmp.Or(cmp.Compare(a.Rows[0].Rank(), b.Rows[0].Rank()), cmp.Compare(len(b.Rows), len(a.Rows)))
	})

	room := 2 * limit
	if len(lines) <= room+1 {
		return lines
	}
	rest := lists.FlatMap(lines[room:], func(l Line) []*poolplan.Row { return l.Rows })
	byEffects := lists.GroupBy(rest, func(r *poolplan.Row) string { return effectsInBrief(r).String() })
	return append(lines[:room], lists.Map(byEffects, countingLine)...)
}

// namesPerLine keeps a line of a whole fleet short enough to be read, and to fit into a comment.
const namesPerLine = 20

// LinesNamingAll returns lines that leave out no name.
func LinesNamingAll(rows []*poolplan.Row) []Line {
	var lines []Line
	for _, block := range lists.FlatMap(groupByValues(rows), groupByNames) {
		for clusters := range slices.Chunk(lists.GroupBy(block, ClusterName), namesPerLine) {
			lines = append(lines, lineOf(slices.Concat(clusters...), 0))
		}
	}
	return lines
}

// groupByValues groups the rows that differ only in their names.
func groupByValues(rows []*poolplan.Row) [][]*poolplan.Row {
	type values struct {
		size, version, effects string
		rank                   int
		isControlPlane         bool
	}
	return lists.GroupBy(rows, func(r *poolplan.Row) values {
		return values{Size(r).String(), Version(r).String(), Effects(r).String(), r.Rank(), r.Label() == "control plane"}
	})
}

// groupByNames groups the Clusters that have the same pools, so that a line with two lists means each pair of them.
func groupByNames(rows []*poolplan.Row) [][]*poolplan.Row {
	alike := lists.GroupBy(lists.GroupBy(rows, ClusterName), func(ofCluster []*poolplan.Row) string {
		return strings.Join(lists.Map(ofCluster, PoolName), "\n")
	})
	return lists.Map(alike, func(clusters [][]*poolplan.Row) []*poolplan.Row { return slices.Concat(clusters...) })
}

// ClusterName returns "namespace/name", or only the namespace if the Cluster is not known.
func ClusterName(r *poolplan.Row) string {
	return display.JoinNonEmpty(" in ", display.JoinNonEmpty("/", r.Namespace, r.Cluster), r.Folder)
}

// PoolName names a pool within its Cluster.
func PoolName(r *poolplan.Row) string { return display.JoinNonEmpty(" in ", r.Label(), r.Wrapper) }

// lineOf returns the line for rows with equal values.
func lineOf(rows []*poolplan.Row, limit int) Line {
	clusters, pools := lists.Distinct(lists.Map(rows, ClusterName)), lists.Distinct(lists.Map(rows, PoolName))
	shownClusters, shownPools := display.FirstFew(slices.Clone(clusters), limit), display.FirstFew(slices.Clone(pools), 2*limit)
	line := Line{Rows: rows, NamesAll: slices.Equal(clusters, shownClusters) && slices.Equal(pools, shownPools)}
	if hasEachPair := len(clusters)*len(pools) <= len(rows); !hasEachPair {
		shownPools, line.NamesAll = []string{display.Count(len(rows), "pool")}, false
	}

	size := Size(rows[0])
	if len(rows) > 1 && len(size) > 0 && size.String() != unknownValue {
		size = append(size, Span{Text: " each"})
	}
	line.Cells = [5]Cell{plain(strings.Join(shownClusters, ", ")), plain(strings.Join(shownPools, ", ")), size, Version(rows[0]), Effects(rows[0])}
	return line
}

// countingLine stands for the rows that have no room, and whose effects are alike.
func countingLine(rows []*poolplan.Row) Line {
	clusters := lists.Distinct(lists.Map(rows, ClusterName))
	where := clusters[0]
	if len(clusters) > 1 {
		where = display.Count(len(clusters), "Cluster")
	}
	return Line{Rows: rows, Cells: [5]Cell{plain(where), plain(display.Count(len(rows), "more pool")), nil, nil, effectsInBrief(rows[0])}}
}

// effectsInBrief is Effects without the numbers, times and fields in which pools differ.
func effectsInBrief(r *poolplan.Row) Cell {
	return join(lists.Map(r.Effects, func(e poolplan.Effect) Cell {
		if e.Action == poolplan.ScaledDown && !e.Has(poolplan.Possibly) {
			return strong("scaled down")
		}
		brief := poolplan.Effect{Action: e.Action, Conditions: e.Conditions}
		cell := effectCell(&poolplan.Row{Effects: r.Effects}, brief)
		if !e.Due.IsZero() {
			cell = append(cell, Span{Text: " later"})
		}
		return cell
	}), "; ")
}

// String returns the line for a terminal: "prod/shop: web: machines 3 -> 5; running machines: stay".
func (l Line) String() string {
	what := Sentence(l.Rows[0])
	if onlyCounts := l.Cells[3] == nil; onlyCounts {
		what = l.Cells[4].String()
	}
	return display.JoinNonEmpty(": ", l.Cells[0].String(), l.Cells[1].String(), what)
}

// Sentence returns a row for a terminal, without its names and without the values that stay.
func Sentence(r *poolplan.Row) string {
	effects := Effects(r).String()
	if !r.Has(poolplan.UpgradedByProvider, poolplan.Created, poolplan.Refused) {
		effects = "running machines: " + effects
	}
	return display.JoinNonEmpty("; ", changedValues(r), effects)
}

// changedValues returns a text such as "machines 3 -> 5, version v1.33.1 -> v1.34.2", or "".
func changedValues(r *poolplan.Row) string {
	var parts []string
	if r.Size.Changes {
		parts = append(parts, "machines "+Size(r).String())
	}
	if r.Version.Changes {
		parts = append(parts, "version "+Version(r).String())
	}
	return strings.Join(parts, ", ")
}
