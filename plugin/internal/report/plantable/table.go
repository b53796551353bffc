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
	// isSummary is true if the rows have different values.
	isSummary bool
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

// Lines returns the table, the gravest first. It has room for twice as many lines as the limit of other lists. If that
// is too little, the most frequent effects each get one line that sums up their pools, so that the rare ones stand out.
// With the limit 0, it names every pool.
func Lines(plan []poolplan.Row, limit int) []Line {
	rows := lists.Pointers(plan)
	if limit == 0 {
		return LinesNamingAll(rows)
	}

	kinds := groupByEffects(rows)
	blocks, count := make([][][]*poolplan.Row, len(kinds)), 0
	for i, alike := range kinds {
		blocks[i] = lists.FlatMap(groupByValues(alike), groupByNames)
		count += len(blocks[i])
	}
	isSummedUp := map[int]bool{}
	for count > 2*limit && len(isSummedUp) < len(kinds) {
		longest := -1
		for i := range kinds {
			if !isSummedUp[i] && (longest < 0 || len(blocks[i]) >= len(blocks[longest])) {
				longest = i
			}
		}
		isSummedUp[longest], count = true, count-len(blocks[longest])+1
	}

	var lines []Line
	for i, alike := range kinds {
		if isSummedUp[i] && len(blocks[i]) > 1 {
			lines = append(lines, summaryOf(alike))
		} else {
			lines = append(lines, lists.Map(blocks[i], func(block []*poolplan.Row) Line { return lineOf(block, limit) })...)
		}
	}
	return lines
}

// groupByEffects groups the rows whose effects differ only in numbers, times and fields.
func groupByEffects(rows []*poolplan.Row) [][]*poolplan.Row {
	type kind struct {
		effects                                     string
		rank                                        int
		isControlPlane, changesSize, changesVersion bool
	}
	return lists.GroupBy(rows, func(r *poolplan.Row) kind {
		return kind{effectsInBrief(r).String(), r.Rank(), isControlPlane(r), r.Size.Changes, r.Version.Changes}
	})
}

func isControlPlane(r *poolplan.Row) bool { return r.Label() == "control plane" }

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
		return values{Size(r).String(), Version(r).String(), Effects(r).String(), r.Rank(), isControlPlane(r)}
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

// lineOf returns the line for rows with equal values, whose Clusters have the same pools.
func lineOf(rows []*poolplan.Row, limit int) Line {
	clusters, pools := lists.Distinct(lists.Map(rows, ClusterName)), lists.Distinct(lists.Map(rows, PoolName))
	shownClusters, shownPools := display.FirstFew(slices.Clone(clusters), limit), display.FirstFew(slices.Clone(pools), 2*limit)
	line := Line{Rows: rows, NamesAll: slices.Equal(clusters, shownClusters) && slices.Equal(pools, shownPools)}

	size := Size(rows[0])
	if len(rows) > 1 {
		size = sizeOfEach(rows[0])
	}
	line.Cells = [5]Cell{plain(strings.Join(shownClusters, ", ")), plain(strings.Join(shownPools, ", ")), size, Version(rows[0]), Effects(rows[0])}
	return line
}

// summaryOf returns one line for a group of groupByEffects.
func summaryOf(rows []*poolplan.Row) Line {
	clusters := lists.Distinct(lists.Map(rows, ClusterName))
	where := clusters[0]
	if len(clusters) > 1 {
		where = display.Count(len(clusters), "Cluster")
	}
	noun := "pool"
	if isControlPlane(rows[0]) {
		noun = "control plane"
	}
	cells := [5]Cell{plain(where), plain(display.Count(len(rows), noun)), totalSize(rows), commonVersion(rows), common(rows, Effects, effectsInBrief(rows[0]))}
	return Line{Rows: rows, Cells: cells, isSummary: true}
}

const various = "various"

// common returns the cell that all rows have, or else the fallback.
func common(rows []*poolplan.Row, cellOf func(*poolplan.Row) Cell, fallback Cell) Cell {
	first := cellOf(rows[0])
	if slices.ContainsFunc(rows, func(r *poolplan.Row) bool { return !slices.Equal(cellOf(r), first) }) {
		return fallback
	}
	return first
}

func totalSize(rows []*poolplan.Row) Cell {
	from, to := 0, 0
	for _, r := range rows {
		before, after := cmp.Or(r.Size.From, r.Size.To), cmp.Or(r.Size.To, r.Size.From)
		if before == nil || before.Replicas == nil || after.Replicas == nil || r.Size.Pods {
			return common(rows, sizeOfEach, plain(various))
		}
		from, to = from+*before.Replicas, to+*after.Replicas
	}
	total := plain(display.Thousands(to))
	if rows[0].Size.Changes {
		total = changed(display.Thousands(from), display.Thousands(to))
	}
	return append(total, Span{Text: " in all"})
}

func sizeOfEach(r *poolplan.Row) Cell {
	size := Size(r)
	if len(size) > 0 && size.String() != unknownValue {
		size = append(size, Span{Text: " each"})
	}
	return size
}

func commonVersion(rows []*poolplan.Row) Cell {
	if !rows[0].Version.Changes {
		return common(rows, Version, plain(various))
	}
	side := func(span int) string {
		return common(rows, func(r *poolplan.Row) Cell { return Version(r)[span : span+1] }, plain(various)).String()
	}
	const old, changedTo = 0, 2 // The arrow is between them.
	return changed(side(old), side(changedTo))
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
	size := Size(l.Rows[0])
	if l.isSummary {
		size = l.Cells[2]
	}
	return display.JoinNonEmpty(": ", l.Cells[0].String(), l.Cells[1].String(), sentence(l.Rows[0], size, l.Cells[3], l.Cells[4]))
}

// Sentence returns a row for a terminal, without its names and without the values that stay.
func Sentence(r *poolplan.Row) string { return sentence(r, Size(r), Version(r), Effects(r)) }

func sentence(r *poolplan.Row, size, version, effects Cell) string {
	var values []string
	if r.Size.Pods {
		values = append(values, size.String())
	} else if r.Size.Changes {
		values = append(values, "machines "+size.String())
	}
	if r.Version.Changes {
		values = append(values, "version "+version.String())
	}
	label := "running machines: "
	if r.Has(poolplan.UpgradedByProvider, poolplan.Created) {
		label = ""
	}
	return display.JoinNonEmpty("; ", strings.Join(values, ", "), label+effects.String())
}
