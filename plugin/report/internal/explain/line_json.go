package explain

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// lineJSON is a line as a shard hands it on; findings and missing evidence stand with
// the pool.
type lineJSON struct {
	Texts      []string         `json:"texts"`
	Candidates []nodepool.State `json:"candidates"`
	Story      string           `json:"story"`
	Values     []string         `json:"values"`
	Why        []string         `json:"why"`
	Next       []string         `json:"next"`
	// Now and Secrets are missing in the shards of older releases.
	Now     time.Time `json:"now,omitzero"`
	Secrets string    `json:"secrets,omitempty"`
}

// texts are the plain columns.
func (l *Line) texts() []*string {
	return []*string{
		&l.Context, &l.Kind, &l.Namespace, &l.Name, &l.Cluster, &l.State, &l.Payload, &l.Rollout, &l.Release,
		&l.generation, &l.platform, &l.upgrade, &l.ref,
	}
}

// MarshalJSON writes everything that a table or a page shows.
func (l *Line) MarshalJSON() ([]byte, error) {
	out := lineJSON{Candidates: l.candidates, Story: l.story(display.Style{}), Values: l.values(), Now: l.now, Secrets: l.secrets}
	if l.Health != health.Healthy {
		out.Why, out.Next = l.tale()
	}
	for _, text := range l.texts() {
		out.Texts = append(out.Texts, *text)
	}
	return json.Marshal(out)
}

// UnmarshalJSON reads what MarshalJSON writes.
func (l *Line) UnmarshalJSON(data []byte) error {
	var in lineJSON
	if err := json.Unmarshal(data, &in); err != nil {
		return err
	}
	texts := l.texts()
	if len(in.Texts) != len(texts) {
		return errors.New("written by another version")
	}
	for i, text := range texts {
		*text = in.Texts[i]
	}
	l.candidates, l.why, l.next, l.now = in.Candidates, in.Why, in.Next, in.Now
	l.secrets = in.Secrets
	l.story, l.values = func(display.Style) string { return in.Story }, func() []string { return in.Values }
	return nil
}

// CompareLines is the order of reports: NodePools by name, then those of Cluster API as
// pools.Pool.Compare has them.
func CompareLines(l *Line, other *Line) int {
	rank := func(l *Line) int {
		return slices.Index([]string{document.NodePoolKind, "MachineDeployment", "MachinePool"}, l.Kind)
	}
	if a, b := l.Kind == document.NodePoolKind, other.Kind == document.NodePoolKind; a != b {
		return map[bool]int{true: -1, false: 1}[a]
	} else if a {
		return cmp.Or(cmp.Compare(l.Namespace, other.Namespace), cmp.Compare(l.Name, other.Name), cmp.Compare(l.Context, other.Context))
	}
	return cmp.Or(cmp.Compare(l.Namespace, other.Namespace), cmp.Compare(l.Cluster, other.Cluster), cmp.Compare(rank(l), rank(other)),
		cmp.Compare(l.Name, other.Name), cmp.Compare(l.Context, other.Context), cmp.Compare(l.Kind, other.Kind))
}

// Shard is one of the parts that an explanation is made in, counted from 1.
type Shard struct{ Index, Of int }

// ParseShard reads "3/100".
func ParseShard(text string) (Shard, error) {
	var s Shard
	if n, err := fmt.Sscanf(text, "%d/%d", &s.Index, &s.Of); n != 2 || err != nil || s.String() != text || s.Index < 1 || s.Index > s.Of {
		return Shard{}, fmt.Errorf("%q: use I/N with I from 1 to N", text)
	}
	return s, nil
}

// String is "3/100".
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Of) }

// MarshalText writes it as in JSON reports.
func (s Shard) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads what MarshalText writes.
func (s *Shard) UnmarshalText(text []byte) (err error) {
	*s, err = ParseShard(string(text))
	return err
}

// Restore gives a shard's row what the report has beside it.
func Restore(l *Line, status pool.Status, findings []model.Finding, missing []model.NotEvaluated) {
	l.Status, l.findings, l.missing = status, findings, missing
}
