package explain

import (
	"encoding/json"
	"errors"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// lineJSON is the stored form of a pool's table row and page.
//
// With --shard, each process explains a part of the pools, and `report merge` prints them together. That
// command no longer has the Kubernetes objects, so the shards store the finished texts.
type lineJSON struct {
	// Texts has the values of storedStrings.
	Texts      []string         `json:"texts"`
	Candidates []nodepool.State `json:"candidates"`
	PageText   string           `json:"story"`
	// PageValues are the names and hashes that occur in PageText.
	PageValues []string `json:"values"`
	// Why and Next are the cause and the advice for a pool that is not Healthy.
	Why  []string `json:"why"`
	Next []string `json:"next"`
	// Now, SecretState, EditPending, TokenAtRisk and Obstacle are missing in the shards of older releases.
	Now         time.Time `json:"now,omitzero"`
	SecretState string    `json:"secrets,omitempty"`
	EditPending bool      `json:"editPending,omitempty"`
	TokenAtRisk bool      `json:"tokenAtRisk,omitempty"`
	Obstacle    string    `json:"obstacle,omitempty"`
}

// storedStrings returns the fields that lineJSON.Texts stores, in their stored order.
func (l *Line) storedStrings() []*string {
	return []*string{
		&l.Context, &l.Kind, &l.Namespace, &l.Name, &l.Cluster, &l.State, &l.Payload, &l.Rollout, &l.Release,
		&l.operatorGeneration, &l.platform, &l.upgradeType, &l.resourceName,
	}
}

// MarshalJSON writes everything that a table or a page shows.
func (l *Line) MarshalJSON() ([]byte, error) {
	out := lineJSON{
		Candidates:  l.candidates,
		PageText:    l.pageText(display.Style{}),
		PageValues:  l.PageValues(),
		Now:         l.now,
		SecretState: l.secretState,
		EditPending: l.editPending,
		TokenAtRisk: l.tokenAtRisk,
	}
	if l.Obstacle != nil {
		out.Obstacle = l.Obstacle.Brief
	}
	if l.Health != health.Healthy {
		out.Why, out.Next = l.WhyAndNext()
	}
	for _, text := range l.storedStrings() {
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
	texts := l.storedStrings()
	if len(in.Texts) != len(texts) {
		return errors.New("written by another version")
	}
	for i, text := range texts {
		*text = in.Texts[i]
	}
	l.candidates = in.Candidates
	l.stored = storedPage{text: in.PageText, values: in.PageValues, why: in.Why, next: in.Next}
	l.now = in.Now
	l.secretState = in.SecretState
	l.editPending = in.EditPending
	l.tokenAtRisk = in.TokenAtRisk
	if in.Obstacle != "" {
		l.Obstacle = &health.Obstacle{Brief: in.Obstacle}
	}
	return nil
}

// Restore completes a decoded line. Every JSON report has the status, findings and notes of its pools, so
// lineJSON does not repeat them.
func Restore(l *Line, status pool.Status, findings []model.Finding, missing []model.NotEvaluated) {
	status.Obstacle = l.Obstacle // The overview lacks it.
	l.Status, l.findings, l.notEvaluated = status, findings, missing
}
