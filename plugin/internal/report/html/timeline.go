package html

import "github.com/rollout-pin/kubectl-rollout-pin/internal/display"

// Sizes in the timeline, in units of its SVG view box.
const (
	axisWidth       = 1000
	axisMargin      = 44
	headerHeight    = 30
	rowHeight       = 38
	nameOffset      = 14 // from the top of a row
	barOffset       = 20
	minVisibleWidth = 2
)

// timeline is an SVG chart with a horizontal bar for the lifetime of each of a pool's Secrets or revisions.
type timeline struct {
	// ID is the anchor of the pool's card.
	ID, Title     string
	Width, Height int
	// Left and Now are the x coordinates of the start of the axis and of the present.
	Left, Now int
	// Bottom is the y coordinate below the last row.
	Bottom int
	Ticks  []lineTick
	Rows   []timelineRow
}

type lineTick struct {
	X    int
	Text string
}

// timelineRow is one bar, with its name above it.
type timelineRow struct {
	Name  string
	NameY int
	// Tone is the CSS class for the color of the bar.
	Tone        string
	X, Y, Width int
	// These place the marks on the bar. Each is 0 if its time is unknown.
	CreatedX, RotatedX, ExpiresX int
	// FutureWidth is the length of the line from now to an expiry that lies ahead.
	FutureWidth int
	// Description is the text alternative of the row.
	Description string
}

// newTimelineRow returns the i-th row from the top, whose bar is still to be placed on the axis.
func newTimelineRow(i int, name, tone string) timelineRow {
	top := headerHeight + i*rowHeight
	return timelineRow{Name: display.Clean(name), NameY: top + nameOffset, Tone: tone, Y: top + barOffset}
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
