package display

import "strings"

// Page collects paragraphs.
type Page struct {
	strings.Builder
	Style
}

// Bullets writes a titled list, unless it is empty.
func (p *Page) Bullets(title string, lines []string) {
	if len(lines) == 0 {
		return
	}
	p.Heading(title)
	for _, text := range lines {
		p.Line(p.Wrap(Clean(text), "  - ", "    "))
	}
}

// Heading begins a section.
func (p *Page) Heading(text string) {
	p.BlankLine()
	p.Line(p.Cyan(text))
}

// BlankLine separates paragraphs. It writes nothing at the start of the page.
func (p *Page) BlankLine() {
	if p.Len() > 0 {
		p.WriteByte('\n')
	}
}

// Line writes text as it is.
func (p *Page) Line(text string) {
	p.WriteString(text)
	p.WriteByte('\n')
}

// Labelled writes "  label: text", wrapped; text is cleaned.
func (p *Page) Labelled(label, text string) {
	if text == "" {
		return
	}
	line := p.Wrap(label+": "+Clean(text), "  ", "    ")
	p.Line("  " + p.Cyan(label+":") + strings.TrimPrefix(line, "  "+label+":"))
}
