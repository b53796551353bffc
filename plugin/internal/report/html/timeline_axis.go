package html

import "time"

// ticks are the labels of a timeline's axis. A Secret may be months old and expire in an hour, so the ticks
// are evenly spaced although their intervals grow. Between two ticks the axis is linear.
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

// tick is a label of the axis, at an offset from now in seconds.
type tick struct {
	seconds int64
	text    string
}

const hour, day = int64(3600), int64(86400)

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
