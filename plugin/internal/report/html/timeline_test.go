package html

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestAxis(t *testing.T) {
	now := time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)
	a := newAxis(now, []time.Time{now.Add(-19 * 24 * time.Hour), now.Add(70 * time.Minute), {}})
	assert.Equal(t, "30 days ago", ticks[a.first].text)
	assert.Equal(t, "in 6 h", ticks[a.last].text)
	assert.Equal(t, 0, a.xOf(time.Time{}))
	last := 0
	for _, d := range []time.Duration{-5000 * 24 * time.Hour, -8 * 24 * time.Hour, -3 * time.Hour, -time.Minute, 0, time.Minute, 70 * time.Minute, 5 * time.Hour, 5000 * 24 * time.Hour} {
		x := a.xOf(now.Add(d))
		assert.GreaterOrEqual(t, x, last, d)
		assert.LessOrEqual(t, x, axisMargin+axisWidth)
		assert.GreaterOrEqual(t, x, axisMargin)
		last = x
	}
	half := (a.tickX(a.first+1) + a.tickX(a.first)) / 2
	assert.InDelta(t, half, a.xOf(now.Add(-(30+7)*12*time.Hour)), 1, "linear between two ticks")
}

func TestDistance(t *testing.T) {
	now := time.Date(2026, 9, 20, 10, 30, 0, 0, time.UTC)
	for d, want := range map[time.Duration]string{
		-25 * time.Minute: "25 min ago", 70 * time.Minute: "in 1 h 10 min", -47 * time.Hour: "47 h ago", 72*time.Hour + time.Minute: "in 3 days", 0: "in 0 min",
	} {
		assert.Equal(t, want, relativeTimeText(now, now.Add(d)))
	}
}
