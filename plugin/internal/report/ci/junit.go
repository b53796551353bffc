package ci

import (
	"encoding/xml"
	"io"
	"strings"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// JUnit writes one test suite. It has a test case for the run itself, so that it is never empty, and
// one for each finding and each "not evaluated" note. A finding that fails the run is a failure, and
// other findings pass. Suppressed findings and notes are skipped.
func JUnit(w io.Writer, doc document.Document, c document.Context) error {
	suite := junit.Testsuite{Name: "rollout-pin " + doc.Command(), Time: "0.000"}
	suite.AddTestcase(junitRun(doc))
	for _, f := range doc.Findings() {
		suite.AddTestcase(junitFinding(f, c))
	}
	for _, n := range doc.NotEvaluated() {
		suite.AddTestcase(junitMissing(n))
	}
	var suites junit.Testsuites
	suites.AddSuite(suite)
	if _, err := io.WriteString(w, xml.Header); err != nil {
		return err
	}
	return suites.WriteXML(w)
}

// junitRun returns the test case for the run itself, which has an error after an internal error.
func junitRun(doc document.Document) junit.Testcase {
	tc := junit.Testcase{Classname: "rollout-pin", Name: doc.Command() + " ran", Time: "0.000"}
	for _, n := range doc.NotEvaluated() {
		if n.ID == model.InternalError {
			tc.Error = &junit.Result{Message: display.Clean(n.Because), Type: n.ID}
		}
	}
	return tc
}

func junitFinding(f *model.Finding, c document.Context) junit.Testcase {
	tc := junit.Testcase{Classname: junitClass(f.Object, f.File), Name: display.Clean(f.Rule), Time: "0.000"}
	if f.Subject != "" {
		tc.Name += " " + display.Clean(f.Subject)
	}
	result := &junit.Result{Message: document.Message(f), Type: string(f.Severity), Data: junitText(f)}
	switch {
	case f.Suppressed != nil:
		tc.Skipped = &junit.Result{Message: display.Clean("suppressed " + document.SuppressedText(f.Suppressed)), Data: result.Data}
	case c.Fails(f):
		tc.Failure = result
	default:
		tc.SystemOut = &junit.Output{Data: result.Data}
	}
	return tc
}

func junitMissing(n model.NotEvaluated) junit.Testcase {
	return junit.Testcase{
		Classname: junitClass(n.Object, ""),
		Name:      "not evaluated: " + display.Clean(n.ID),
		Time:      "0.000",
		Skipped:   &junit.Result{Message: display.Clean(n.Because), Data: display.Clean(n.How)},
	}
}

// junitClass groups test cases: by object, else by file.
func junitClass(o *model.ObjectRef, file string) string {
	switch {
	case o != nil:
		return document.About(o, "")
	case file != "":
		return display.Clean(file)
	}
	return "rollout-pin"
}

// junitText returns the finding with all its details.
func junitText(f *model.Finding) string {
	p := &display.Page{Style: display.Style{Wide: true}}
	document.WriteFinding(p, f)
	return strings.TrimSuffix(p.String(), "\n")
}
