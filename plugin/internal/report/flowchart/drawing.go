package flowchart

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
)

// Drawings lays out the HyperShift operator's decision trees for the HTML report. Each question and each
// resulting state is a box, at the column and level that its node gives. Each answer is an arrow.
func Drawings() []Drawing { return []Drawing{draw(deferringFlow), draw(immediateFlow)} }

// Sizes in the chart, in units of its SVG view box.
const (
	boxWidth, boxHeight        = 192, 60
	leafWidth, leafHeight      = 198, 42
	halfRowHeight, chartMargin = 31, 8
	lineHeight, charsPerLine   = 15, 25
	// baselineShift is how far the baseline of a text lies below its middle.
	baselineShift = 4
	// rootColumn is centered between the columns 1 and 2.
	rootColumn = -1
)

// Drawing is the SVG layout of a decision chart. The page defines it once, and each pool highlights its
// parts by id.
type Drawing struct {
	Name          string
	Width, Height int
	Boxes         []drawnBox
	Arrows        []drawnArrow
}

type drawnBox struct {
	ID                  string
	X, Y, Width, Height int
	State               bool // true for a state, and false for a question
	Lines               []drawnLine
}

type drawnLine struct {
	X, Y int
	Text string
	Bold bool
}

// drawnArrow is an arrow between two boxes. Path and Head are SVG paths. Text, "Yes" or "No", stands at X and Y.
type drawnArrow struct {
	ID, Path, Head string
	X, Y           int
	Text           string
}

// columnCenters returns the x coordinate of each column of a chart.
func columnCenters(f flow) map[int]int {
	if f.name == immediateFlow.name {
		return map[int]int{0: 107, 1: 350, 2: 600, 3: 843}
	}
	return map[int]int{0: 107, 1: 350, rootColumn: 492, 2: 634, 3: 878, 4: 1121}
}

// draw computes the layout of a chart.
func draw(f flow) Drawing {
	top := 0 // negative if a node lies above the root
	for _, n := range f.nodes {
		top = min(top, n.level*halfRowHeight)
	}

	d := Drawing{Name: f.name}
	boxOf := map[string]drawnBox{}
	for _, n := range f.nodes {
		box := drawBox(f, n, top)
		boxOf[n.id] = box
		d.Boxes = append(d.Boxes, box)
		d.Width = max(d.Width, box.X+box.Width+chartMargin)
		d.Height = max(d.Height, box.Y+box.Height+chartMargin)
	}
	for _, e := range f.edges() {
		d.Arrows = append(d.Arrows, drawArrow(e, f.name, boxOf[e.from], boxOf[f.target(e).id]))
	}
	return d
}

func drawBox(f flow, n flowNode, top int) drawnBox {
	box := drawnBox{ID: boxID(f.name, n), Width: boxWidth, Height: boxHeight, State: n.isLeaf()}
	var texts []string
	if n.isLeaf() {
		box.Width, box.Height = leafWidth, leafHeight
		texts = []string{string(n.state), payloadActionText[n.state]}
	} else {
		texts = strings.Split(display.Style{Width: charsPerLine}.Wrap(QuestionText[n.question], "", ""), "\n")
	}

	centerX := columnCenters(f)[n.column]
	centerY := chartMargin + boxHeight/2 + n.level*halfRowHeight - top
	box.X, box.Y = centerX-box.Width/2, centerY-box.Height/2

	firstBaseline := centerY - (len(texts)-1)*lineHeight/2 + baselineShift
	for i, text := range texts {
		isStateName := n.isLeaf() && i == 0
		box.Lines = append(box.Lines, drawnLine{X: centerX, Y: firstBaseline + i*lineHeight, Text: text, Bold: isStateName})
	}
	return box
}

func boxID(chart string, n flowNode) string { return chart + "-" + n.id }

func (b drawnBox) centre() (x, y int) { return b.X + b.Width/2, b.Y + b.Height/2 }

// drawArrow returns a straight arrow between boxes in one column or row, and else one with corners. In an SVG
// path, M moves to a point, and H and V draw horizontally and vertically. The offsets of the label only keep
// it clear of the line.
func drawArrow(e edge, chart string, from, to drawnBox) drawnArrow {
	const (
		rightwards, leftwards = 1, -1
		tipLength             = 6 // The line ends inside the arrowhead, so that the tip stays sharp.
		stubLength            = 14
	)

	fromX, fromY := from.centre()
	toX, toY := to.centre()
	fromBottom := from.Y + from.Height
	startX, endX, direction := from.X+from.Width, to.X, rightwards
	if toX < fromX {
		startX, endX, direction = from.X, to.X+to.Width, leftwards
	}

	a := drawnArrow{ID: arrowID(chart, e), Text: yesNo(e.yes)}
	switch {
	case fromX == toX: // straight down
		a.Path = fmt.Sprintf("M%d %dV%d", fromX, fromBottom, to.Y-tipLength)
		a.Head = downArrowhead(toX, to.Y)
		a.X, a.Y = fromX+20, fromBottom+18
	case toY-fromY >= boxHeight && !to.State: // sideways, then down into the top of a question
		a.Path = fmt.Sprintf("M%d %dH%dV%d", startX, fromY, toX, to.Y-tipLength)
		a.Head = downArrowhead(toX, to.Y)
		a.X, a.Y = toX+direction*18, (fromBottom+to.Y)/2+baselineShift
	case fromY == toY: // straight sideways
		a.Path = fmt.Sprintf("M%d %dH%d", startX, fromY, endX-direction*tipLength)
		a.Head = sideArrowhead(endX, toY, direction)
		a.X, a.Y = startX+direction*20, fromY-6
	default: // a short stub sideways, then up or down, then sideways again
		a.Path = fmt.Sprintf("M%d %dH%dV%dH%d", startX, fromY, startX+direction*stubLength, toY, endX-direction*tipLength)
		a.Head = sideArrowhead(endX, toY, direction)
		a.X, a.Y = startX+direction*30, toY-6
	}
	return a
}

func downArrowhead(x, y int) string { return fmt.Sprintf("M%d %dl-5 -9h10z", x, y) }

func sideArrowhead(x, y, sign int) string { return fmt.Sprintf("M%d %dl%d -5v10z", x, y, -9*sign) }

func arrowID(chart string, e edge) string {
	if e.yes {
		return chart + "-" + e.from + "-yes"
	}
	return chart + "-" + e.from + "-no"
}
