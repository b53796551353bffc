package html

import (
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/explain"
)

// Sizes in the timeline, in units of its SVG view box.
const (
	axisWidth    = 1000
	axisMargin   = 44
	headerHeight = 30
	rowHeight    = 38
)

// tick is a label of the axis, at an offset from now in seconds.
type tick struct {
	seconds int64
	text    string
}

const hour, day = int64(3600), int64(86400)

// ticks are evenly spaced on the axis, so that both minutes and months are visible. Between two ticks
// the axis is linear.
var ticks = []tick{
	{-3650 * day, "10 years ago"},
	{-365 * day, "1 year ago"},
	{-90 * day, "90 days ago"},
	{-30 * day, "30 days ago"},
	{-7 * day, "7 days ago"},
	{-day, "1 day ago"},
	{-6 * hour, "6 h ago"},
	{-hour, "1 h ago"},
	{0, "now"},
	{hour, "in 1 h"},
	{6 * hour, "in 6 h"},
	{day, "in 1 day"},
	{7 * day, "in 7 days"},
	{90 * day, "in 90 days"},
	{3650 * day, "in 10 years"},
}

// timeline is an SVG chart of the lifetimes of a pool's Secrets or machines.
type timeline struct {
	// ID is the anchor of the card. Now is the x coordinate of the present.
	ID, Title                        string
	Left, Width, Height, Now, Bottom int
	Ticks                            []lineTick
	Rows                             []timelineRow
}

type lineTick struct {
	X    int
	Text string
}

// timelineRow is the bar of one Secret or revision. Y and Text are the y coordinates of the bar and its
// label. Created, Rotated and Expires are x coordinates, or 0 if unknown. Future is the width from now
// to the expiry.
type timelineRow struct {
	Name, Tone                        string
	Y, Text                           int
	X, Width                          int
	Created, Rotated, Expires, Future int
	// Description is the text alternative of the row.
	Description string
}

// secretTimes are the events in the life of a Secret. An unknown time is zero.
type secretTimes struct{ created, rotated, expires time.Time }

// describe lists the known times, each after a comma.
func (t secretTimes) describe(now time.Time) string {
	event := func(what string, at time.Time) string {
		if at.IsZero() {
			return ""
		}
		return ", " + what + " " + relativeTimeText(now, at)
	}
	return event("created", t.created) + event("rotated", t.rotated) + event("expires", t.expires)
}

// newSecretTimeline draws the Secrets whose times are known. It returns nil if there are none.
func newSecretTimeline(id string, p *nodepool.Pool) *timeline {
	l := &timeline{ID: id, Title: "Secrets of " + p.Name + " over time"}
	var secrets []nodepool.Verdict
	var times []secretTimes
	var all []time.Time
	for _, v := range explain.SortedVerdicts(p) {
		o := observedSecret(p, v.Name)
		t := secretTimes{created: o.Created, rotated: o.Rotated, expires: expiry(v)}
		if t.created.IsZero() && t.rotated.IsZero() && t.expires.IsZero() {
			continue
		}
		secrets = append(secrets, v)
		times = append(times, t)
		all = append(all, t.created, t.rotated, t.expires)
	}
	if len(secrets) == 0 {
		return nil
	}
	axis := newAxis(p.Now(), all)
	for i, secret := range secrets {
		l.Rows = append(l.Rows, axis.row(i, secret, times[i]))
	}
	l.addAxis(axis)
	return l
}

// addAxis sets the size of the chart, and adds the ticks.
func (l *timeline) addAxis(a axis) {
	l.Left, l.Now, l.Width = axisMargin, a.xOf(a.now), axisWidth+2*axisMargin
	l.Bottom = headerHeight + len(l.Rows)*rowHeight
	l.Height = l.Bottom + 8
	for i := a.first; i <= a.last; i++ {
		l.Ticks = append(l.Ticks, lineTick{a.tickX(i), ticks[i].text})
	}
}

// axis is the range of ticks, by index, that covers the times to show.
type axis struct {
	now         time.Time
	first, last int
}

// newAxis starts with one tick on each side of now, and adds ticks until they cover all times.
func newAxis(now time.Time, times []time.Time) axis {
	a := axis{now: now}
	for i, t := range ticks {
		if t.seconds == 0 {
			a.first, a.last = i-1, i+1
		}
	}
	for _, t := range times {
		if t.IsZero() {
			continue
		}
		d := a.seconds(t)
		for a.first > 0 && ticks[a.first].seconds > d {
			a.first--
		}
		for a.last < len(ticks)-1 && ticks[a.last].seconds < d {
			a.last++
		}
	}
	return a
}

// seconds returns the offset of t from now, limited to the range of all ticks.
func (a axis) seconds(t time.Time) int64 {
	return min(max(int64(t.Sub(a.now)/time.Second), ticks[0].seconds), ticks[len(ticks)-1].seconds)
}

// xOf returns the x coordinate of a time, or 0 for the zero time.
func (a axis) xOf(t time.Time) int {
	if t.IsZero() {
		return 0
	}
	d := max(a.seconds(t), ticks[a.first].seconds)
	for i := a.first; i < a.last; i++ {
		from, to := ticks[i].seconds, ticks[i+1].seconds
		if d <= to {
			x := a.tickX(i)
			return x + int((d-from)*int64(a.tickX(i+1)-x)/(to-from))
		}
	}
	return a.tickX(a.last)
}

func (a axis) tickX(i int) int { return axisMargin + (i-a.first)*axisWidth/(a.last-a.first) }

// row returns the bar of a Secret, from its first known time to now or to an earlier expiry.
func (a axis) row(i int, v nodepool.Verdict, t secretTimes) timelineRow {
	r := timelineRow{
		Name: display.Clean(v.Name), Tone: fateTone(v.Fate), Y: headerHeight + i*rowHeight + 20, Text: headerHeight + i*rowHeight + 14,
		Created: a.xOf(t.created), Rotated: a.xOf(t.rotated), Expires: a.xOf(t.expires),
	}
	now := a.xOf(a.now)
	start, end := now, now
	for _, x := range []int{r.Created, r.Rotated, r.Expires} {
		if x > 0 {
			start = min(start, x)
		}
	}
	if r.Expires > 0 && r.Expires < now {
		end = r.Expires
	}
	r.X, r.Width = start, max(end-start, 2)
	if r.Expires > now {
		r.Future = r.Expires - now
	}
	r.Description = r.Name + ", " + wording.SecretFate(string(v.Fate), v.Observed) + t.describe(a.now)
	return r
}
