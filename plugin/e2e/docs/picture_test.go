package docs

import (
	"fmt"
	"html"
	"regexp"
	"strings"
)

// The terminal in the picture, in pixels.
const (
	cellWidth  = 8.5
	lineHeight = 19
	margin     = 16
)

// textStyles has the SVG attribute of each SGR parameter that reports use. All others reset the style.
var textStyles = map[string]string{
	"1":  ` font-weight="bold"`,
	"2":  ` fill-opacity="0.6"`,
	"31": ` fill="#ff7b72"`,
	"32": ` fill="#7ee787"`,
	"33": ` fill="#e3b341"`,
	"36": ` fill="#79c0ff"`,
}

var sgrSequence = regexp.MustCompile("\x1b\\[([0-9;]*)m")

// drawn is an SVG image of a terminal that shows a coloured text.
func drawn(screen string) string {
	lines := strings.Split(strings.TrimRight(screen, "\n"), "\n")
	width := columns*cellWidth + 2*margin
	height := len(lines)*lineHeight + 2*margin
	var svg strings.Builder
	fmt.Fprintf(&svg, `<svg xmlns="http://www.w3.org/2000/svg" width="%.0f" height="%d" viewBox="0 0 %.0f %d"`, width, height, width, height)
	svg.WriteString(` font-family="Menlo, 'DejaVu Sans Mono', Consolas, monospace" font-size="14" fill="#e6edf3">` + "\n")
	svg.WriteString(`<rect width="100%" height="100%" rx="6" fill="#0d1117"/>` + "\n")
	style := ""
	for i, line := range lines {
		var text string
		text, style = spans(line, style)
		fmt.Fprintf(&svg, `<text x="%d" y="%d" xml:space="preserve">%s</text>`+"\n", margin, margin+(i+1)*lineHeight-5, text)
	}
	svg.WriteString("</svg>\n")
	return svg.String()
}

// spans converts a coloured line. It takes and returns the style in effect, which can outlast a wrapped line.
func spans(line, style string) (text, styleAfter string) {
	sequences := sgrSequence.FindAllStringSubmatch(line, -1)
	for i, part := range sgrSequence.Split(line, -1) {
		if i > 0 {
			style = ""
			for parameter := range strings.SplitSeq(sequences[i-1][1], ";") {
				style += textStyles[parameter]
			}
		}
		if part != "" {
			text += "<tspan" + style + ">" + html.EscapeString(part) + "</tspan>"
		}
	}
	return text, style
}
