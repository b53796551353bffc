// Package feed has what the commands that follow pools share: their pace, and the events that they print.
package feed

import (
	"bytes"
	"encoding/json"
	"io"
	"strings"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// Type says what an event is about.
type Type string

// The types of events.
const (
	// Changed is a pool that is new to the feed, or differs from its last event.
	Changed Type = "pool"
	Gone    Type = "gone"
	// Revision is the progress of Flux or Argo CD.
	Revision Type = "revision"
	// Error is a read that failed, and will be tried again.
	Error Type = "error"
	// Result is the last event of wait.
	Result Type = "result"
)

// Event is one line of -o json.
type Event struct {
	Time time.Time `json:"time"`
	Type Type      `json:"type"`
	Pool
	Message string `json:"message,omitempty"`
	// ExitCode is set in a Result.
	ExitCode *int `json:"exitCode,omitempty"`
}

// Pool has the fields of an entry of a report's overview, and the progress.
type Pool struct {
	ID
	Cluster    string        `json:"cluster,omitempty"`
	Health     health.Health `json:"health,omitempty"`
	Since      time.Time     `json:"since,omitzero"`
	State      string        `json:"state,omitempty"`
	Desired    *int          `json:"desired,omitempty"`
	UpToDate   *int          `json:"upToDate,omitempty"`
	Available  *int          `json:"available,omitempty"`
	WaitingFor string        `json:"waitingFor,omitempty"`
	Cause      Cause         `json:"cause,omitzero"`
}

// ID identifies a pool, or a Cluster that has yet to get one.
type ID struct {
	Kind      string `json:"kind,omitempty"`
	Namespace string `json:"namespace,omitempty"`
	Name      string `json:"name,omitempty"`
}

func (id ID) String() string { return id.Kind + " " + id.Namespace + "/" + id.Name }

// Cause is why a pool is not healthy.
type Cause struct {
	// Object is "Kind/name".
	Object  string `json:"object"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

func (c Cause) String() string { return strings.TrimSuffix(c.Object+": "+c.Message, ": ") }

// NewPool describes a pool. Redact hides the secrets that a controller's words can hold.
func NewPool(o *checks.Object, cluster, state string, a health.Assessment, redact func(string) string) Pool {
	p := Pool{
		ID: ID{o.Kind, o.Namespace, o.Name}, Cluster: cluster, Health: a.Health, Since: a.Since, State: state,
		Desired: a.Counts.Desired, UpToDate: a.Counts.UpToDate, Available: a.Counts.Available, WaitingFor: redact(a.WaitingFor),
	}
	if cause, ok := a.Cause(); ok {
		p.Cause = Cause{Object: cause.Subject(), Reason: cause.Reason, Message: redact(cause.Text())}
	}
	return p
}

// WriteJSON prints an event on one line.
func WriteJSON(w io.Writer, e Event) error {
	e.Time = e.Time.UTC().Truncate(time.Second)
	for _, text := range []*string{&e.Message, &e.WaitingFor, &e.Cause.Reason, &e.Cause.Message} {
		*text = report.Sanitize(mask.Message(*text))
	}
	var line bytes.Buffer
	enc := json.NewEncoder(&line)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(e); err != nil {
		return err
	}
	_, err := w.Write(line.Bytes())
	return err
}
