package flowchart

import (
	"fmt"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// Sizes in the chart, in units of its SVG view box.
const (
	boxWidth, boxHeight        = 192, 60
	leafWidth, leafHeight      = 198, 42
	halfRowHeight, chartMargin = 31, 8
	lineHeight, charsPerLine   = 15, 25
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
	State               bool
	Lines               []drawnLine
}

type drawnLine struct {
	X, Y int
	Text string
	Bold bool
}

// drawnArrow is an arrow between two boxes. Path and Head are SVG paths, and Text is "Yes" or "No".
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
	d := Drawing{Name: f.name}
	top := 0
	for _, n := range f.nodes {
		top = min(top, n.level*halfRowHeight)
	}
	for _, n := range f.nodes {
		b := drawBox(f, n, top)
		d.Boxes = append(d.Boxes, b)
		d.Width, d.Height = max(d.Width, b.X+b.Width+chartMargin), max(d.Height, b.Y+b.Height+chartMargin)
	}
	for i, n := range f.nodes {
		for _, yes := range []bool{true, false} {
			if to := f.next(n, yes); to != "" {
				d.Arrows = append(d.Arrows, drawArrow(edge{n.id, yes}, f.name, d.Boxes[i], d.Boxes[f.index(to)]))
			}
		}
	}
	return d
}

func drawBox(f flow, n flowNode, top int) drawnBox {
	b := drawnBox{ID: f.name + "-" + n.id, Width: boxWidth, Height: boxHeight, State: n.state != ""}
	var texts []string
	if b.State {
		b.Width, b.Height = leafWidth, leafHeight
		texts = []string{string(n.state), payloadActionText[n.state]}
	} else {
		texts = strings.Split(display.Style{Width: charsPerLine}.Wrap(QuestionText[n.question], "", ""), "\n")
	}
	x, y := columnCenters(f)[n.column], chartMargin+boxHeight/2+n.level*halfRowHeight-top
	b.X, b.Y = x-b.Width/2, y-b.Height/2
	first := y - (len(texts)-1)*lineHeight/2 + 4
	for i, text := range texts {
		b.Lines = append(b.Lines, drawnLine{x, first + i*lineHeight, text, b.State && i == 0})
	}
	return b
}

func (b drawnBox) centre() (x, y int) { return b.X + b.Width/2, b.Y + b.Height/2 }

// drawArrow returns a straight arrow between boxes in one column or row, and else one with corners.
func drawArrow(e edge, chart string, from, to drawnBox) drawnArrow {
	a := drawnArrow{ID: arrowID(chart, e), Text: yesNo(e.yes)}
	fx, fy := from.centre()
	tx, ty := to.centre()
	startX, endX, direction := from.X+from.Width, to.X, 1
	if tx < fx {
		startX, endX, direction = from.X, to.X+to.Width, -1
	}
	switch {
	case fx == tx: // down
		a.Path = fmt.Sprintf("M%d %dV%d", fx, from.Y+from.Height, to.Y-6)
		a.Head = downArrowhead(tx, to.Y)
		a.X, a.Y = fx+20, from.Y+from.Height+18
	case ty-fy >= boxHeight && !to.State: // sideways, then down
		a.Path = fmt.Sprintf("M%d %dH%dV%d", startX, fy, tx, to.Y-6)
		a.Head = downArrowhead(tx, to.Y)
		a.X, a.Y = tx+direction*18, (from.Y+from.Height+to.Y)/2+4
	case fy == ty: // straight
		a.Path = fmt.Sprintf("M%d %dH%d", startX, fy, endX-direction*6)
		a.Head = sideArrowhead(endX, ty, direction)
		a.X, a.Y = startX+direction*20, fy-6
	default: // a step
		a.Path = fmt.Sprintf("M%d %dH%dV%dH%d", startX, fy, startX+direction*14, ty, endX-direction*6)
		a.Head = sideArrowhead(endX, ty, direction)
		a.X, a.Y = startX+direction*30, ty-6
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

// Marks are the parts of a chart to highlight for one pool.
type Marks struct {
	Chart Drawing
	// Parts are ids of arrows and boxes.
	Parts []string
	// Class is the CSS class: "on" if the route is certain, "may" if several are possible.
	Class string
	// Right is true if all routes end on the right side, which narrow screens should show first.
	Right bool
}

// Marked returns what to highlight in each chart that has a route (a possible path) of the pool.
func Marked(p *nodepool.Pool, drawn map[string]Drawing) []Marks {
	charts, visited := visitedFlows(p)
	var out []Marks
	for i, f := range charts {
		m := Marks{Chart: drawn[f.name], Class: "on"}
		if len(p.Routes) > 1 {
			m.Class = "may"
		}
		m.Right = visited[i].edges[edge{f.nodes[0].id, false}] == 0
		for _, n := range f.nodes {
			for _, yes := range []bool{true, false} {
				if visited[i].edges[edge{n.id, yes}] > 0 {
					m.Parts = append(m.Parts, arrowID(f.name, edge{n.id, yes}))
				}
			}
		}
		for _, n := range f.nodes {
			if visited[i].nodes[n.id] > 0 {
				m.Parts = append(m.Parts, f.name+"-"+n.id)
			}
		}
		out = append(out, m)
	}
	return out
}

// Drawings returns the layouts of all charts.
func Drawings() []Drawing { return []Drawing{draw(deferringFlow), draw(immediateFlow)} }
