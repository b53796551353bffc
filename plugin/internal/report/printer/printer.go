// Package printer writes the formats that kubectl has too: text, JSON, YAML, names and templates.
package printer

import (
	"bytes"
	"fmt"
	"io"

	"sigs.k8s.io/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
)

// diagrammer is a document that can be drawn.
type diagrammer interface {
	// Mermaid returns the diagram in Mermaid syntax.
	Mermaid() string
}

// WriteMermaid writes the diagram of a document.
func WriteMermaid(w io.Writer, doc document.Document, _ document.Context) error {
	d, ok := doc.(diagrammer)
	if !ok {
		return fmt.Errorf("%s has no diagram", doc.Command())
	}
	_, err := io.WriteString(w, d.Mermaid())
	return err
}

// WriteTable writes the default text output.
func WriteTable(w io.Writer, doc document.Document, c document.Context) error {
	c.Style.Wide = false
	return writeText(w, doc, c)
}

// WriteWide writes the text output with all details.
func WriteWide(w io.Writer, doc document.Document, c document.Context) error {
	c.Style.Wide = true
	return writeText(w, doc, c)
}

func writeText(w io.Writer, doc document.Document, c document.Context) error {
	_, err := io.WriteString(w, display.CleanTerminal(doc.Text(c.Style), c.Style.Color))
	return err
}

// WriteJSON writes the document as JSON that is safe for a CI log.
func WriteJSON(w io.Writer, doc document.Document, c document.Context) error {
	return Filtered(writeRawJSON, display.SanitizeJSON)(w, doc, c)
}

func writeRawJSON(w io.Writer, doc document.Document, c document.Context) error {
	if d, ok := doc.(*merge.Joined); ok && !c.Compact {
		return d.WriteJSON(w)
	}
	if d, ok := doc.(*check.Check); ok && !c.Compact {
		return document.EncodeEscapedJSON(w, check.JSONView(d), "  ") // as its MarshalJSON does
	}
	if !c.Compact {
		return document.EncodeJSON(w, doc, "  ")
	}
	tree, err := compact(doc)
	if err != nil {
		return err
	}
	return document.EncodeJSON(w, tree, "")
}

// WriteYAML writes what WriteJSON does, in YAML.
func WriteYAML(w io.Writer, doc document.Document, c document.Context) error {
	var b bytes.Buffer
	if err := WriteJSON(&b, doc, c); err != nil {
		return err
	}
	data, err := yaml.JSONToYAML(b.Bytes())
	if err != nil {
		return fmt.Errorf("encode report: %w", err)
	}
	if data, err = display.SanitizeYAML(data); err != nil {
		return err
	}
	_, err = w.Write(data)
	return err
}

// WriteNames writes one name on each line.
func WriteNames(w io.Writer, doc document.Document, _ document.Context) error {
	for _, name := range doc.Names() {
		if _, err := fmt.Fprintln(w, display.Clean(name)); err != nil {
			return err
		}
	}
	return nil
}
