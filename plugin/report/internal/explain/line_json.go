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

// lineJSON is a Line in the report of a shard (one of several processes that split the pools). Findings
// and notes are stored with the pool instead.
type lineJSON struct {
	Texts      []string         `json:"texts"`
	Candidates []nodepool.State `json:"candidates"`
	// Story and Values hold the results of pageText and pageValues.
	Story  string   `json:"story"`
	Values []string `json:"values"`
	Why    []string `json:"why"`
	Next   []string `json:"next"`
	// Now and Secrets are missing in the shards of older releases.
	Now     time.Time `json:"now,omitzero"`
	Secrets string    `json:"secrets,omitempty"`
}

// stringFields returns the fields that lineJSON.Texts stores, in their stored order.
func (l *Line) stringFields() []*string {
	return []*string{
		&l.Context, &l.Kind, &l.Namespace, &l.Name, &l.Cluster, &l.State, &l.Payload, &l.Rollout, &l.Release,
		&l.operatorGeneration, &l.platform, &l.upgradeType, &l.resourceName,
	}
}

// MarshalJSON writes everything that a table or a page shows.
func (l *Line) MarshalJSON() ([]byte, error) {
	out := lineJSON{Candidates: l.candidates, Story: l.pageText(display.Style{}), Values: l.pageValues(), Now: l.now, Secrets: l.secretState}
	if l.Health != health.Healthy {
		out.Why, out.Next = l.whyAndNext()
	}
	for _, text := range l.stringFields() {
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
	texts := l.stringFields()
	if len(in.Texts) != len(texts) {
		return errors.New("written by another version")
	}
	for i, text := range texts {
		*text = in.Texts[i]
	}
	l.candidates = in.Candidates
	l.storedWhy, l.storedNext = in.Why, in.Next
	l.now = in.Now
	l.secretState = in.Secrets
	l.pageText = func(display.Style) string { return in.Story }
	l.pageValues = func() []string { return in.Values }
	return nil
}

// CompareLines gives the order of a report: NodePools by name, then Cluster API pools in the order of
// pools.Pool.Compare.
func CompareLines(l *Line, other *Line) int {
	rank := func(l *Line) int {
		return slices.Index([]string{document.NodePoolKind, "MachineDeployment", "MachinePool"}, l.Kind)
	}
	switch {
	case l.Kind == document.NodePoolKind && other.Kind == document.NodePoolKind:
		return cmp.Or(cmp.Compare(l.Namespace, other.Namespace), cmp.Compare(l.Name, other.Name), cmp.Compare(l.Context, other.Context))
	case l.Kind == document.NodePoolKind:
		return -1
	case other.Kind == document.NodePoolKind:
		return 1
	}
	return cmp.Or(cmp.Compare(l.Namespace, other.Namespace), cmp.Compare(l.Cluster, other.Cluster), cmp.Compare(rank(l), rank(other)),
		cmp.Compare(l.Name, other.Name), cmp.Compare(l.Context, other.Context), cmp.Compare(l.Kind, other.Kind))
}

// Shard is one part of a run that is split over several processes. Index counts from 1.
type Shard struct{ Index, Of int }

// ParseShard parses an index and a count, such as "3/100".
func ParseShard(text string) (Shard, error) {
	var s Shard
	if n, err := fmt.Sscanf(text, "%d/%d", &s.Index, &s.Of); n != 2 || err != nil || s.String() != text || s.Index < 1 || s.Index > s.Of {
		return Shard{}, fmt.Errorf("%q: use I/N with I from 1 to N", text)
	}
	return s, nil
}

// String returns a text such as "3/100".
func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Of) }

// MarshalText writes it as in JSON reports.
func (s Shard) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads what MarshalText writes.
func (s *Shard) UnmarshalText(text []byte) (err error) {
	*s, err = ParseShard(string(text))
	return err
}

// Restore sets the fields of a line that a shard's report stores outside lineJSON.
func Restore(l *Line, status pool.Status, findings []model.Finding, missing []model.NotEvaluated) {
	l.Status, l.findings, l.notEvaluated = status, findings, missing
}
