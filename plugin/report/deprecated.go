package report

import (
	"io"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// Reporter writes a document in one format.
//
// Deprecated: Use Format.Report.
type Reporter interface {
	Report(w io.Writer, doc Document, c Context) error
}

// Func makes a Reporter of a function.
//
// Deprecated: Assign the function to Format.Report.
type Func func(w io.Writer, doc Document, c Context) error

// Report calls the function.
func (f Func) Report(w io.Writer, doc Document, c Context) error { return f(w, doc, c) }

// WriteFindings writes findings and "not evaluated" notes as text.
//
// Deprecated: Use the Text method of a [Document].
func WriteFindings(w io.Writer, findings []*model.Finding, missing []model.NotEvaluated, style Style) error {
	_, err := io.WriteString(w, document.FindingsText(findings, missing, style))
	return err
}
