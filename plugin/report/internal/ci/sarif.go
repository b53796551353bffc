// Package ci writes the formats that CI systems, clusters and monitoring read.
package ci

import (
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/blang/semver/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// RuleURL is the page of a rule.
func RuleURL(id string) string { return project.FileURL("docs/rules/" + id + ".md") }

// SARIF writes SARIF 2.1.0 with one run. Missing evidence becomes
// notifications of the invocation, so that it is never taken for a pass.
func SARIF(w io.Writer, doc document.Document, c document.Context) error {
	findings, rules := doc.Findings(), ruleIDs(doc)
	descriptors := lists.Map(rules, func(id string) fields { return descriptor(c, id) })
	if len(findings) > sarifLimit {
		findings = worstFirst(findings)
		last := findings[sarifLimit-1:]
		findings = append(findings[:sarifLimit-1:sarifLimit-1], leftOut(last, "code scanning shows "+display.Thousands(sarifLimit)+" of a run"))
		rules = append(rules, leftOutRule)
		descriptors = append(descriptors, fields{"id": leftOutRule, "shortDescription": message("More findings than a report can hold")})
	}
	position := physicalPosition(doc)
	results := lists.Map(findings, func(f *model.Finding) fields {
		r := sarifResult(c, f)
		r["locations"] = locations(c, f.Object, f.Subject, position(f))
		r["ruleIndex"] = slices.Index(rules, f.Rule)
		return r
	})
	return document.EncodeJSON(w, fields{
		"$schema": "https://raw.githubusercontent.com/oasis-tcs/sarif-spec/main/sarif-2.1/schema/sarif-schema-2.1.0.json",
		"version": "2.1.0",
		"runs": []fields{{
			// The category keeps reports of different commands apart where a service
			// replaces the last report of the same category.
			"automationDetails": fields{"id": "rollout-pin/" + strings.ReplaceAll(doc.Command(), " ", "-") + "/"},
			"columnKind":        "unicodeCodePoints",
			"language":          "en-US",
			"newlineSequences":  []string{"\r\n", "\n"},
			"tool":              fields{"driver": sarifDriver(c, descriptors)},
			"invocations":       []fields{invocation(c, document.Notes(doc.NotEvaluated(), c.Style))},
			"results":           document.NonNil(results),
		}},
	}, "  ")
}

func sarifDriver(c document.Context, rules []fields) fields {
	semantic := strings.TrimPrefix(c.Version, "v")
	if _, err := semver.Parse(semantic); err != nil {
		semantic = ""
	}
	driver := fields{
		"name": "rollout-pin", "informationUri": project.Homepage(), "language": "en-US", "contents": []string{"localizedData", "nonLocalizedData"},
		"version": c.Version, "semanticVersion": semantic, "rules": rules,
	}.known()
	driver["isComprehensive"] = false
	return driver
}

// ruleIDs lists the rules that the document speaks of, sorted.
func ruleIDs(doc document.Document) []string {
	ids := lists.Map(doc.Findings(), func(f *model.Finding) string { return f.Rule })
	return lists.Set(append(ids, lists.Concat(doc.NotEvaluated(), func(n model.NotEvaluated) []string { return n.Rules })...))
}

func descriptor(c document.Context, id string) fields {
	meta, ok := document.RuleOf(c, id)
	if !ok {
		return fields{"id": id}
	}
	group, _, _ := strings.Cut(id, "/")
	return fields{
		"id": id, "helpUri": RuleURL(id),
		"shortDescription": message(meta.Title),
		"fullDescription":  message(meta.Why),
		"help": fields{
			"text":     meta.Why + "\n\nFix: " + meta.Fix + "\n",
			"markdown": meta.Why + "\n\n**Fix:** " + meta.Fix + "\n",
		},
		"defaultConfiguration": fields{"enabled": true, "level": sarifLevel(meta.Severity)},
		"properties":           fields{"tags": []string{group}},
	}
}

func invocation(c document.Context, missing []document.Note) fields {
	var failed, open []fields
	for _, n := range missing {
		text := "not evaluated: " + display.Clean(n.Because)
		if len(n.Places) > 0 {
			text += "\n" + n.Places.String() + ": " + strings.Join(n.Places.Named(c.Style.Limit), "; ")
		}
		if n.How != "" {
			text += "\n" + display.Clean(n.How)
		}
		out := fields{
			"level": "warning", "message": message(text), "descriptor": fields{"id": n.ID},
			"locations": locations(c, n.Object, "", model.Position{}), "properties": fields{"rules": n.Rules}.known(),
		}.known()
		if n.ID == model.InternalError {
			out["level"], failed = "error", append(failed, out)
		} else {
			open = append(open, out)
		}
	}
	out := fields{"toolExecutionNotifications": failed, "toolConfigurationNotifications": open}.known()
	out["executionSuccessful"] = failed == nil
	return out
}

func sarifLevel(s model.Severity) string {
	if s == model.Error || s == model.Warning {
		return string(s)
	}
	return "note"
}

// physicalPosition returns a function that gives every finding a file: code scanning
// rejects a whole upload for one result without.
func physicalPosition(doc document.Document) func(*model.Finding) model.Position {
	return func(f *model.Finding) model.Position {
		at := f.Position
		for _, r := range f.Related {
			at = cmp.Or(at, r.Position)
		}
		switch {
		case at.File != "":
			at.File = pathInDiff(doc, at.File)
		case f.Object != nil:
			at.File = display.Joined("/", "cluster", f.Object.Namespace, f.Object.Kind, f.Object.Name)
		default:
			at.File = "."
		}
		at.Line = max(at.Line, 1)
		return at
	}
}

// earlierCommit begins the files of a unit that does not build in the base.
var earlierCommit = regexp.MustCompile(`^[0-9a-f]{8,64}:`)

// pathInDiff names a file of the base, such as a deleted one, as a pull request does.
func pathInDiff(doc document.Document, file string) string {
	if d, ok := doc.(*check.Check); ok && d.BaseRef != "" {
		return earlierCommit.ReplaceAllString(strings.TrimPrefix(file, d.BaseRef+":"), "")
	}
	return file
}
