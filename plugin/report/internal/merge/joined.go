package merge

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// Joined is the explanation that shards make together. Its JSON is copied from theirs
// pool by pool: only what the other formats need is in memory.
type Joined struct {
	explain.Explain
	parts []part
	// order says from which part each pool comes, NodePools first.
	order []int
	read  model.ReadStats
}

// part is the report of a shard.
type part struct {
	name  string
	open  func() (io.ReadCloser, error)
	shard explain.Shard
	runs  []model.Finding
	rows  []explain.Line
}

// partJSON is what Take reads of a shard; the pools themselves are copied.
type partJSON struct {
	Shard        *explain.Shard       `json:"shard"`
	Overview     []pool.Status        `json:"overview"`
	Items        []partPool           `json:"items"`
	Pools        []partPool           `json:"pools"`
	Findings     []model.Finding      `json:"findings"`
	NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
	Summary      explain.Summary      `json:"summary"`
	Rows         []explain.Line       `json:"rows"`
	Contexts     bool                 `json:"contexts"`
}

type partPool struct {
	Findings     []model.Finding      `json:"findings"`
	NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
}

// IsShard reports whether a report is that of a shard.
func IsShard(data []byte) bool {
	head := string(data[:min(len(data), 200)])
	_, rest, ok := strings.Cut(head, `"ExplainReport",`)
	return ok && strings.HasPrefix(strings.TrimSpace(rest), `"shard"`)
}

// Take adds the report of a shard, which open gives again when its pools are copied.
func (j *Joined) Take(name string, data []byte, open func() (io.ReadCloser, error)) error {
	var in partJSON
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
	j.parts = append(j.parts, part{name, open, *in.Shard, in.Findings, in.Rows})
	j.Contexts = j.Contexts || in.Contexts
	for _, n := range in.NotEvaluated {
		if !slices.ContainsFunc(j.Result.NotEvaluated, func(o model.NotEvaluated) bool { return o.ID == n.ID && o.Because == n.Because }) {
			j.Result.NotEvaluated = append(j.Result.NotEvaluated, n)
		}
	}
	j.addRead(in.Summary.Read)
	return nil
}

// addRead sums up what was read. All shards read the same files, and each its own part
// of a cluster.
func (j *Joined) addRead(read *model.ReadStats) {
	switch {
	case read == nil:
	case read.Files > 0:
		j.read = *read
	default:
		j.read.Documents += read.Documents
	}
}

// Len is how many shards there are.
func (j *Joined) Len() int { return len(j.parts) }

// Join is called after the last Take. Shards that are missing are told in the report;
// whole is false then.
func (j *Joined) Join() (whole bool, err error) {
	if whole, err = j.complete(); err != nil {
		return false, err
	}
	runs := make([][]model.Finding, len(j.parts))
	type source struct{ part, at int }
	var all []source
	for i, p := range j.parts {
		runs[i] = p.runs
		for at := range p.rows {
			all = append(all, source{i, at})
		}
	}
	row := func(s source) *explain.Line { return &j.parts[s.part].rows[s.at] }
	slices.SortStableFunc(all, func(a, b source) int { return explain.CompareLines(row(a), row(b)) })
	for _, s := range all {
		j.Rows, j.order = append(j.Rows, explain.RowOf(row(s))), append(j.order, s.part)
	}
	j.Result.Findings, j.Read = Agreed(runs), &j.read
	return whole, nil
}

// complete demands the parts of one whole, each once.
func (j *Joined) complete() (bool, error) {
	slices.SortFunc(j.parts, func(a, b part) int { return cmp.Compare(a.shard.Index, b.shard.Index) })
	var missing []string
	next := 1
	for _, p := range j.parts {
		switch {
		case p.shard.Of != j.parts[0].shard.Of:
			return false, fmt.Errorf("%s is shard %s and %s is shard %s: merge the shards of one run", j.parts[0].name, j.parts[0].shard, p.name, p.shard)
		case p.shard.Index < next:
			return false, fmt.Errorf("%s: shard %s is there twice", p.name, p.shard)
		}
		for ; next < p.shard.Index; next++ {
			missing = append(missing, fmt.Sprint(next))
		}
		next++
	}
	for ; next <= j.parts[0].shard.Of; next++ {
		missing = append(missing, fmt.Sprint(next))
	}
	if len(missing) > 0 {
		j.Result.NotEvaluated = append(j.Result.NotEvaluated, model.NotEvaluated{
			ID: document.MissingShard, Because: fmt.Sprintf("of %d shards these have no report: %s", j.parts[0].shard.Of, strings.Join(missing, ", ")),
			How: "check their logs and run them again",
		})
	}
	unread := slices.ContainsFunc(j.Result.NotEvaluated, func(n model.NotEvaluated) bool { return n.ID == document.UnreachableContext })
	return len(missing) == 0 && !unread, nil
}

// Agreed are the findings of several runs about themselves: those about objects, and
// once those about the settings that every run gave. A suppression that one run needs
// is in use.
func Agreed(runs [][]model.Finding) []model.Finding {
	key := func(f model.Finding) string { return f.Fingerprint() + f.Message }
	count := map[string]int{}
	for _, f := range slices.Concat(runs...) {
		if f.Object == nil {
			count[key(f)]++
		}
	}
	var out []model.Finding
	for _, f := range slices.Concat(runs...) {
		if f.Object == nil {
			if count[key(f)] < len(runs) {
				continue
			}
			count[key(f)] = 0
		}
		out = append(out, f)
	}
	return out
}
