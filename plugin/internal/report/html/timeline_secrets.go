package html

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// newSecretTimeline draws when each of a NodePool's ignition Secrets was created and rotated, and when it
// expires. It returns nil if none of these times is known.
func newSecretTimeline(id string, p *nodepool.Pool) *timeline {
	var secrets []secretLifetime
	var times []time.Time
	for _, prediction := range explain.SortedVerdicts(p) {
		observed := observedSecret(p, prediction.Name)
		s := secretLifetime{prediction: prediction, created: observed.Created, rotated: observed.Rotated, expires: expiry(prediction)}
		if s.created.IsZero() && s.rotated.IsZero() && s.expires.IsZero() {
			continue
		}
		secrets = append(secrets, s)
		times = append(times, s.created, s.rotated, s.expires)
	}
	if len(secrets) == 0 {
		return nil
	}

	a := newAxis(p.Now(), times)
	chart := &timeline{ID: id, Title: "Secrets of " + p.Name + " over time"}
	for i, s := range secrets {
		chart.Rows = append(chart.Rows, s.row(i, a))
	}
	chart.addAxis(a)
	return chart
}

// secretLifetime has the events in the life of a Secret. An unknown time is zero.
type secretLifetime struct {
	// prediction says what the HyperShift operator does with the Secret, such as keep or delete it.
	prediction                nodepool.Verdict
	created, rotated, expires time.Time
}

// row returns the bar of the Secret, from its first known time to now or to an earlier expiry.
func (t secretLifetime) row(i int, a axis) timelineRow {
	const unknownX = 0

	row := newTimelineRow(i, t.prediction.Name, fateTone(t.prediction.Fate))
	row.Description = row.Name + ", " + wording.SecretFate(string(t.prediction.Fate), t.prediction.Observed) + t.describe(a.now)
	row.CreatedX, row.RotatedX, row.ExpiresX = a.xOf(t.created), a.xOf(t.rotated), a.xOf(t.expires)

	nowX := a.xOf(a.now)
	startX, endX := nowX, nowX
	for _, x := range []int{row.CreatedX, row.RotatedX, row.ExpiresX} {
		if x != unknownX {
			startX = min(startX, x)
		}
	}
	if row.ExpiresX != unknownX {
		endX = min(nowX, row.ExpiresX)
		row.FutureWidth = max(0, row.ExpiresX-nowX)
	}
	row.X, row.Width = startX, max(endX-startX, minVisibleWidth)
	return row
}

// describe lists the known times, each after a comma.
func (t secretLifetime) describe(now time.Time) string {
	event := func(what string, at time.Time) string {
		if at.IsZero() {
			return ""
		}
		return ", " + what + " " + relativeTimeText(now, at)
	}
	return event("created", t.created) + event("rotated", t.rotated) + event("expires", t.expires)
}
