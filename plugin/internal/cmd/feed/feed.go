// Package feed prints the stream of events of the commands that poll pools, draws their live view, and sets
// their polling interval.
package feed

import (
	"bytes"
	"encoding/json"
	"io"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// Type says what an event is about.
type Type string

// The types of events.
const (
	// Changed reports a pool that is new or differs from its last event.
	Changed Type = "pool"
	Gone    Type = "gone"
	// Revision reports the progress of Flux or Argo CD.
	Revision Type = "revision"
	// Error reports a failed read that will be retried.
	Error Type = "error"
	// Result is the last event of wait.
	Result Type = "result"
)

// Event is one line of -o json.
type Event struct {
	Time time.Time
	Type Type
	// Status is zero unless the event is about a pool.
	pool.Status
	Message string
	// ExitCode is set in a Result.
	ExitCode *int
}

// eventJSON is the JSON form of an Event. Its pool fields are named as in a report's overview.
type eventJSON struct {
	Time       time.Time     `json:"time"`
	Type       Type          `json:"type"`
	Kind       string        `json:"kind,omitempty"`
	Namespace  string        `json:"namespace,omitempty"`
	Name       string        `json:"name,omitempty"`
	Cluster    string        `json:"cluster,omitempty"`
	Health     health.Health `json:"health,omitempty"`
	Since      time.Time     `json:"since,omitzero"`
	State      string        `json:"state,omitempty"`
	Desired    *int          `json:"desired,omitempty"`
	UpToDate   *int          `json:"upToDate,omitempty"`
	Available  *int          `json:"available,omitempty"`
	WaitingFor string        `json:"waitingFor,omitempty"`
	Cause      *pool.Cause   `json:"cause,omitempty"`
	Message    string        `json:"message,omitempty"`
	ExitCode   *int          `json:"exitCode,omitempty"`
}

func printable(text string) string { return display.Sanitize(mask.Report(text)) }

// WriteJSON prints an event on one line.
func WriteJSON(w io.Writer, e Event) error {
	out := eventJSON{
		Time: e.Time.UTC().Truncate(time.Second), Type: e.Type, Kind: e.Kind, Namespace: e.Namespace, Name: e.Name, Cluster: e.Cluster,
		Health: e.Health, Since: e.Since, State: e.State, Desired: e.Desired, UpToDate: e.UpToDate, Available: e.Available,
		WaitingFor: printable(e.WaitingFor), Message: printable(e.Message), ExitCode: e.ExitCode,
	}
	if c := e.Cause; c != nil {
		out.Cause = &pool.Cause{Object: c.Object, Condition: printable(c.Condition), Reason: printable(c.Reason), Message: printable(c.Text)}
	}
	var line bytes.Buffer
	enc := json.NewEncoder(&line)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(out); err != nil {
		return err
	}
	_, err := w.Write(line.Bytes())
	return err
}
