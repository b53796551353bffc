package ci

import (
	"maps"
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

type jsonObject map[string]any

// withoutEmpty deletes zero values and empty collections, which some consumers reject.
func (o jsonObject) withoutEmpty() jsonObject {
	maps.DeleteFunc(o, func(_ string, value any) bool {
		v := reflect.ValueOf(value)
		return v.IsZero() || (v.Kind() == reflect.Map || v.Kind() == reflect.Slice) && v.Len() == 0
	})
	return o
}

// with adds entries, even if they are empty.
func (o jsonObject) with(more jsonObject) jsonObject {
	maps.Copy(o, more)
	return o
}

func message(text string) jsonObject { return jsonObject{"text": text} }

// sarifResult returns the SARIF result of a finding, without its locations and rule index. Related
// locations without a file get the result's position, because GitHub code scanning requires one.
func sarifResult(c document.Context, f *model.Finding, at model.Position) jsonObject {
	text := display.Clean(f.Message)
	if f.Fix != nil && f.Fix.Description != "" {
		text += "\nFix: " + display.Clean(f.Fix.Description)
	}
	// The first entries of Related are the positions of the steps in Path, which codeFlows writes.
	related := lists.Map(f.Related[min(len(f.Path), len(f.Related)):], func(r model.Related) jsonObject { return relatedLocation(c, r, at) })
	r := jsonObject{
		"ruleId": f.Rule, "kind": "fail", "level": sarifLevel(f.Severity), "message": message(text),
		"partialFingerprints": partialFingerprints(f),
		"relatedLocations":    lists.Filter(related, func(l jsonObject) bool { return len(l) > 0 }),
		"codeFlows":           codeFlows(c, f, at),
		"properties":          jsonObject{"field": display.Clean(f.Field), "assumed": f.Assumed}.withoutEmpty(),
	}.withoutEmpty()
	if f.Fix != nil && len(f.Fix.Edits) > 0 {
		r["fixes"] = []jsonObject{sarifFix(c, f.Fix)}
	}
	// SARIF wants all results of a run to have suppressions, or none.
	r["suppressions"] = []jsonObject{}
	if f.Suppressed != nil {
		r["suppressions"] = []jsonObject{suppression(f.Suppressed)}
	}
	return r
}

// partialFingerprints identifies a result across runs. The folder is a separate part, because consumers
// have stored the fingerprint without it.
func partialFingerprints(f *model.Finding) jsonObject {
	return jsonObject{"rolloutPin/v1": f.Fingerprint(), "rolloutPinFolder/v1": document.Folder(f)}.withoutEmpty()
}

// locations returns a list with the SARIF location of a file position and an object, or nil.
func locations(c document.Context, o *model.ObjectRef, subject string, at model.Position) []jsonObject {
	var parts []string
	if o != nil {
		parts = append(parts, o.Kind, document.Qualified(o))
	}
	if subject != "" {
		parts = append(parts, subject)
	}
	l := jsonObject{"physicalLocation": physicalLocation(c, at)}.withoutEmpty()
	if len(parts) > 0 {
		l["logicalLocations"] = []jsonObject{{"kind": "resource", "fullyQualifiedName": display.Clean(strings.Join(parts, "/"))}}
	}
	if len(l) == 0 {
		return nil
	}
	return []jsonObject{l}
}

// physicalLocation returns nil if the position has no file. Unknown lines and columns are omitted.
func physicalLocation(c document.Context, at model.Position) jsonObject {
	if at.File == "" {
		return nil
	}
	p := jsonObject{"artifactLocation": jsonObject{"uri": document.URI(c, at.File)}}
	if at.Line > 0 {
		p["region"] = jsonObject{"startLine": at.Line, "startColumn": at.Column}.withoutEmpty()
	}
	return p
}

// relatedLocation returns an empty object if the entry has neither a position nor a text.
func relatedLocation(c document.Context, r model.Related, fallback model.Position) jsonObject {
	l := jsonObject{"physicalLocation": physicalLocation(c, r.Position)}.withoutEmpty()
	if text := document.RelatedText(model.Related{Subject: r.Subject, Rule: r.Rule, Message: r.Message}); text != "" {
		l["message"] = message(text)
		if r.File == "" {
			l["physicalLocation"] = physicalLocation(c, fallback)
		}
	}
	return l
}

// codeFlows returns the finding's Path, the steps that a value takes, as one SARIF thread flow.
func codeFlows(c document.Context, f *model.Finding, fallback model.Position) []jsonObject {
	if len(f.Path) == 0 {
		return nil
	}
	var steps []jsonObject
	for i, step := range f.Path {
		l := jsonObject{"message": message(display.Clean(step)), "physicalLocation": physicalLocation(c, fallback)}
		if i < len(f.Related) && f.Related[i].File != "" {
			l["physicalLocation"] = physicalLocation(c, f.Related[i].Position)
		}
		steps = append(steps, jsonObject{"importance": "important", "location": l})
	}
	return []jsonObject{{"threadFlows": []jsonObject{{"locations": steps}}}}
}

// sarifFix groups the edits by file, in the order of their first edit.
func sarifFix(c document.Context, f *model.Fix) jsonObject {
	files := lists.GroupBy(f.Edits, func(e model.Edit) string { return e.File })
	return jsonObject{"description": message(display.Clean(f.Description)), "artifactChanges": lists.Map(files, func(edits []model.Edit) jsonObject {
		return jsonObject{"artifactLocation": jsonObject{"uri": document.URI(c, edits[0].File)}, "replacements": lists.Map(edits, replacement)}
	})}
}

func replacement(e model.Edit) jsonObject {
	return jsonObject{
		"deletedRegion":   jsonObject{"startLine": e.Line, "startColumn": e.Column, "endLine": e.EndLine, "endColumn": e.EndColumn},
		"insertedContent": message(e.NewText),
	}
}

func suppression(s *model.Suppression) jsonObject {
	kind := "external"
	if s.By == "annotation" || s.By == "comment" {
		kind = "inSource"
	}
	return jsonObject{
		"kind": kind, "status": "accepted", "justification": display.Clean(s.Reason),
		"properties": jsonObject{"by": s.By, "until": s.Until}.withoutEmpty(),
	}
}

// sarifLimit is how many results of a run code scanning shows.
const sarifLimit = 5000

const omittedFindingsRule = "report/left-out"

// omittedFindingsSummary returns one finding that counts the omitted ones. The list is sorted worst
// first, and the summary takes the severity and position of its first finding.
func omittedFindingsSummary(list []*model.Finding, why string) *model.Finding {
	errors, warnings, infos := model.CountBySeverity(document.Values(list))
	return &model.Finding{
		Rule: omittedFindingsRule, Severity: list[0].Severity, Object: list[0].Object, Position: list[0].Position, Suppressed: list[0].Suppressed,
		Message: display.Thousands(len(list)) + " more findings are left out, because " + why + ": " +
			display.Count(errors, "error") + ", " + display.Count(warnings, "warning") + ", " + display.Count(infos, "info") + ", " +
			display.Thousands(len(list)-errors-warnings-infos) + " suppressed",
		Fix: &model.Fix{Description: "see all of them with -o json, or report fewer objects in a run"},
	}
}
