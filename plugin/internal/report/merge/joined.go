package merge

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// Joined is the report of `explain` for a fleet that was split with --shard 1/3, 2/3 and 3/3, for example. It
// prints what a single run would have printed. Call Take with the JSON report of each shard, and then Join.
//
// To save memory, it keeps only the table rows of the pools. For JSON output, it reads the shards' reports
// again, and copies each pool from there.
type Joined struct {
	explain.Explain
	shards []shardReport
	// shardOfRow says for each of Rows from which of the shards it came.
	shardOfRow []int
	read       model.ReadStats
}

type shardReport struct {
	name        string
	open        func() (io.ReadCloser, error)
	shard       explain.Shard
	runFindings []model.Finding // those that belong to no pool
	rows        []explain.Line
}

// shardJSON is the part of a shard's report that Take decodes. Overview and Rows have an entry for each pool,
// first for the NodePools in Items and then for the Cluster API pools in Pools.
type shardJSON struct {
	Shard         *explain.Shard         `json:"shard"`
	Overview      []pool.Status          `json:"overview"`
	Items         []shardPool            `json:"items"`
	Pools         []shardPool            `json:"pools"`
	StuckClusters []explain.StuckCluster `json:"stuckClusters"`
	Findings      []model.Finding        `json:"findings"`
	NotEvaluated  []model.NotEvaluated   `json:"notEvaluated"`
	Summary       explain.Summary        `json:"summary"`
	Rows          []explain.Line         `json:"rows"`
	Contexts      bool                   `json:"contexts"`
}

type shardPool struct {
	Findings     []model.Finding      `json:"findings"`
	NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
}

// IsShard reports whether a report is that of a shard. It avoids parsing a large file: only a shard's report
// has the key "shard", right after its kind.
func IsShard(data []byte) bool {
	head := string(data[:min(len(data), 200)])
	_, rest, ok := strings.Cut(head, `"ExplainReport",`)
	return ok && strings.HasPrefix(strings.TrimSpace(rest), `"shard"`)
}

// Take adds the report of a shard. The open function must return the same data again, for WriteJSON.
func (j *Joined) Take(name string, data []byte, open func() (io.ReadCloser, error)) error {
	var in shardJSON
	if err := json.Unmarshal(data, &in); err != nil {
		return fmt.Errorf("%s: not a report in JSON: %w", name, err)
	}
	pools := slices.Concat(in.Items, in.Pools)
	if in.Shard == nil || len(in.Rows) != len(pools) {
		return fmt.Errorf("%s: not the whole report of a shard: write it with -o json", name)
	}
	for i := range in.Rows {
		status := in.Rows[i].Status
		status.Health = health.Unknown // the shards of older releases have no overview
		if len(in.Overview) == len(in.Rows) {
			status = in.Overview[i]
		}
		explain.Restore(&in.Rows[i], status, pools[i].Findings, pools[i].NotEvaluated)
	}
	j.shards = append(j.shards, shardReport{name: name, open: open, shard: *in.Shard, runFindings: in.Findings, rows: in.Rows})
	explain.AddStuckClusters(&j.Explain, in.StuckClusters...)
	j.Contexts = j.Contexts || in.Contexts
	for _, n := range in.NotEvaluated {
		if !slices.ContainsFunc(j.Result.NotEvaluated, func(o model.NotEvaluated) bool { return o.ID == n.ID && o.Because == n.Because }) {
			j.Result.NotEvaluated = append(j.Result.NotEvaluated, n)
		}
	}
	j.addRead(in.Summary.Read)
	return nil
}

// addRead adds a shard's statistics. All shards read the same files, but different parts of a cluster.
func (j *Joined) addRead(read *model.ReadStats) {
	switch {
	case read == nil:
	case read.Files > 0:
		j.read = *read
	default:
		j.read.Documents += read.Documents
	}
}

// Len returns the number of shards.
func (j *Joined) Len() int { return len(j.shards) }

// Join merges the shards, after the last Take. If a shard or a cluster is missing, the report says so
// and complete is false.
func (j *Joined) Join() (complete bool, err error) {
	slices.SortFunc(j.shards, func(a, b shardReport) int { return cmp.Compare(a.shard.Index, b.shard.Index) })
	missing, err := missingShards(j.shards)
	if err != nil {
		return false, err
	}
	if len(missing) > 0 {
		j.Result.NotEvaluated = append(j.Result.NotEvaluated, model.NotEvaluated{
			ID:      document.MissingShard,
			Because: fmt.Sprintf("some of the %d shards have no report: %s", j.shards[0].shard.Of, strings.Join(missing, ", ")),
			How:     "check the logs of those shards, and run them again",
		})
	}

	for _, row := range sortedRows(j.shards) {
		j.Rows = append(j.Rows, row.line)
		j.shardOfRow = append(j.shardOfRow, row.shard)
	}
	j.Result.Findings = Agreed(lists.Map(j.shards, func(s shardReport) []model.Finding { return s.runFindings }))
	j.Read = &j.read

	lacksCluster := slices.ContainsFunc(j.Result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == document.UnreachableContext })
	return len(missing) == 0 && !lacksCluster, nil
}

// missingShards returns the numbers of the shards that have no report. Duplicate shards, or shards of different
// runs, are an error.
func missingShards(reports []shardReport) ([]string, error) {
	first := reports[0]
	present := map[int]bool{}
	for _, r := range reports {
		switch {
		case r.shard.Of != first.shard.Of:
			return nil, fmt.Errorf("%s is shard %s and %s is shard %s: merge the shards of one run", first.name, first.shard, r.name, r.shard)
		case present[r.shard.Index]:
			return nil, fmt.Errorf("%s: shard %s was given twice", r.name, r.shard)
		}
		present[r.shard.Index] = true
	}

	var missing []string
	for number := 1; number <= first.shard.Of; number++ {
		if !present[number] {
			missing = append(missing, strconv.Itoa(number))
		}
	}
	return missing, nil
}

// shardRow is the table row of a pool, with the index of the report that has it.
type shardRow struct {
	line  *explain.Line
	shard int
}

func sortedRows(reports []shardReport) []shardRow {
	var rows []shardRow
	for shard, r := range reports {
		for i := range r.rows {
			rows = append(rows, shardRow{line: &r.rows[i], shard: shard})
		}
	}
	slices.SortStableFunc(rows, func(a, b shardRow) int { return explain.CompareLines(a.line, b.line) })
	return rows
}

// Agreed merges the findings of several runs, such as shards. It keeps all findings about objects. A
// finding about the settings is kept once, and only if every run reported it: for example, a
// suppression is unused only if no run needs it.
func Agreed(runs [][]model.Finding) []model.Finding {
	all := slices.Concat(runs...)
	keyOf := func(f model.Finding) string { return f.Fingerprint() + f.Message }
	timesReported := map[string]int{}
	for _, f := range all {
		if f.Object == nil {
			timesReported[keyOf(f)]++
		}
	}

	var out []model.Finding
	kept := map[string]bool{}
	for _, f := range all {
		if f.Object != nil {
			out = append(out, f)
		} else if key := keyOf(f); timesReported[key] >= len(runs) && !kept[key] {
			kept[key] = true
			out = append(out, f)
		}
	}
	return out
}
