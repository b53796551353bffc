// Package ci writes the formats that CI systems, clusters and monitoring read.
package ci

import (
	"cmp"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/blang/semver/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// RuleURL returns the address of a rule's documentation.
func RuleURL(id string) string { return project.FileURL("docs/rules/" + id + ".md") }

// SARIF writes SARIF 2.1.0 with one run. Checks that were not evaluated become notifications of the
// invocation, so that they are never taken for a pass.
func SARIF(w io.Writer, doc document.Document, c document.Context) error {
	findings, rules := doc.Findings(), ruleIDs(doc)
	descriptors := lists.Map(rules, func(id string) jsonObject { return ruleDescriptor(c, id) })
	if len(findings) > sarifLimit {
		findings = worstFirst(findings)
		omitted := findings[sarifLimit-1:]
		findings = append(findings[:sarifLimit-1:sarifLimit-1], omittedFindingsSummary(omitted, "code scanning shows only "+display.Thousands(sarifLimit)+" findings of a run"))
		rules = append(rules, omittedFindingsRule)
		descriptors = append(descriptors, jsonObject{"id": omittedFindingsRule, "shortDescription": message("More findings than a report can hold")})
	}

	results := lists.Map(findings, func(f *model.Finding) jsonObject {
		at := resultPosition(doc, f)
		r := sarifResult(c, f, at)
		r["locations"] = locations(c, f.Object, f.Subject, at)
		r["ruleIndex"] = slices.Index(rules, f.Rule)
		return r
	})
	return document.EncodeJSON(w, jsonObject{
		"$schema": "https://raw.githubusercontent.com/oasis-tcs/sarif-spec/main/sarif-2.1/schema/sarif-schema-2.1.0.json",
		"version": "2.1.0",
		"runs": []jsonObject{{
			// The category keeps reports of different commands apart where a service
			// replaces the last report of the same category.
			"automationDetails": jsonObject{"id": "rollout-pin/" + strings.ReplaceAll(doc.Command(), " ", "-") + "/"},
			"columnKind":        "unicodeCodePoints",
			"language":          "en-US",
			"newlineSequences":  []string{"\r\n", "\n"},
			"tool":              jsonObject{"driver": sarifDriver(c, descriptors)},
			"invocations":       []jsonObject{sarifInvocation(c, document.Notes(doc.NotEvaluated(), c.Style))},
			"results":           lists.NonNil(results),
		}},
	}, "  ")
}

func sarifDriver(c document.Context, rules []jsonObject) jsonObject {
	semantic := strings.TrimPrefix(c.Version, "v")
	if _, err := semver.Parse(semantic); err != nil {
		semantic = ""
	}
	driver := jsonObject{
		"name": "rollout-pin", "informationUri": project.Homepage(), "language": "en-US", "contents": []string{"localizedData", "nonLocalizedData"},
		"version": c.Version, "semanticVersion": semantic, "rules": rules,
	}.withoutEmpty()
	driver["isComprehensive"] = false
	return driver
}

// ruleIDs lists the rules that the document speaks of, sorted.
func ruleIDs(doc document.Document) []string {
	ids := lists.Map(doc.Findings(), func(f *model.Finding) string { return f.Rule })
	return lists.SortedUnique(append(ids, lists.FlatMap(doc.NotEvaluated(), func(n model.NotEvaluated) []string { return n.Rules })...))
}

func ruleDescriptor(c document.Context, id string) jsonObject {
	meta, ok := document.RuleOf(c, id)
	if !ok {
		return jsonObject{"id": id}
	}
	group, _, _ := strings.Cut(id, "/")
	return jsonObject{
		"id": id, "helpUri": RuleURL(id),
		"shortDescription": message(meta.Title),
		"fullDescription":  message(meta.Why),
		"help": jsonObject{
			"text":     meta.Why + "\n\nFix: " + meta.Fix + "\n",
			"markdown": meta.Why + "\n\n**Fix:** " + meta.Fix + "\n",
		},
		"defaultConfiguration": jsonObject{"enabled": true, "level": sarifLevel(meta.Severity)},
		"properties":           jsonObject{"tags": []string{group}},
	}
}

func sarifInvocation(c document.Context, notes []document.Note) jsonObject {
	var internalErrors, notEvaluated []jsonObject
	for _, n := range notes {
		text := "not evaluated: " + display.Clean(n.Because)
		if len(n.Places) > 0 {
			text += "\n" + n.Places.String() + ": " + strings.Join(n.Places.Named(c.Style.Limit), "; ")
		}
		if n.How != "" {
			text += "\n" + display.Clean(n.How)
		}
		out := jsonObject{
			"level": "warning", "message": message(text), "descriptor": jsonObject{"id": n.ID},
			"locations": locations(c, n.Object, "", model.Position{}), "properties": jsonObject{"rules": n.Rules}.withoutEmpty(),
		}.withoutEmpty()
		if n.ID == model.InternalError {
			out["level"] = "error"
			internalErrors = append(internalErrors, out)
		} else {
			notEvaluated = append(notEvaluated, out)
		}
	}
	out := jsonObject{"toolExecutionNotifications": internalErrors, "toolConfigurationNotifications": notEvaluated}.withoutEmpty()
	out["executionSuccessful"] = internalErrors == nil
	return out
}

func sarifLevel(s model.Severity) string {
	if s == model.Error || s == model.Warning {
		return string(s)
	}
	return "note"
}

// resultPosition gives every finding a file, made up if need be, because GitHub code scanning rejects the
// whole upload if one result has none.
func resultPosition(doc document.Document, f *model.Finding) model.Position {
	at := f.Position
	for _, r := range f.Related {
		at = cmp.Or(at, r.Position)
	}
	switch {
	case at.File != "":
		at.File = pathInDiff(doc, at.File)
	case f.Object != nil:
		at.File = display.JoinNonEmpty("/", "cluster", f.Object.Namespace, f.Object.Kind, f.Object.Name)
	default:
		at.File = "."
	}
	at.Line = max(at.Line, 1)
	return at
}

// commitPrefix matches the "COMMIT:" before a file name. A file has it if the base revision did not
// build, and an earlier commit was compared with instead.
var commitPrefix = regexp.MustCompile(`^[0-9a-f]{8,64}:`)

// pathInDiff removes the revision from a name such as "main:a.yaml", so that it matches the path in a
// pull request.
func pathInDiff(doc document.Document, file string) string {
	if d, ok := doc.(*check.Check); ok && d.BaseRef != "" {
		return commitPrefix.ReplaceAllString(strings.TrimPrefix(file, d.BaseRef+":"), "")
	}
	return file
}
