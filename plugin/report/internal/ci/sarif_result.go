package ci

import (
	"maps"
	"reflect"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/document"
)

// fields are an object in JSON.
type fields map[string]any

// known leaves out what says nothing: readers refuse empty values or stumble over them.
func (o fields) known() fields {
	maps.DeleteFunc(o, func(_ string, value any) bool {
		v := reflect.ValueOf(value)
		return v.IsZero() || (v.Kind() == reflect.Map || v.Kind() == reflect.Slice) && v.Len() == 0
	})
	return o
}

// with adds what is there in any case.
func (o fields) with(more fields) fields {
	maps.Copy(o, more)
	return o
}

func message(text string) fields { return fields{"text": text} }

func sarifResult(c document.Context, f *model.Finding) fields {
	text := display.Clean(f.Message)
	if f.Fix != nil && f.Fix.Description != "" {
		text += "\nFix: " + display.Clean(f.Fix.Description)
	}
	r := fields{
		"ruleId": f.Rule, "kind": "fail", "level": sarifLevel(f.Severity), "message": message(text),
		"partialFingerprints": fields{"rolloutPin/v1": f.Fingerprint()},
		"relatedLocations":    lists.Filter(lists.Map(f.Related[min(len(f.Path), len(f.Related)):], func(r model.Related) fields { return relatedLocation(c, r) }), func(l fields) bool { return len(l) > 0 }),
		"codeFlows":           codeFlows(c, f),
		"properties":          fields{"field": display.Clean(f.Field), "assumed": f.Assumed}.known(),
	}.known()
	if f.Fix != nil && len(f.Fix.Edits) > 0 {
		r["fixes"] = []fields{sarifFix(c, f.Fix)}
	}
	// SARIF wants all results of a run to have suppressions, or none.
	r["suppressions"] = []fields{}
	if f.Suppressed != nil {
		r["suppressions"] = []fields{suppression(f.Suppressed)}
	}
	return r
}

// locations is at most one location, never an empty one.
func locations(c document.Context, o *model.ObjectRef, subject string, at model.Position) []fields {
	var parts []string
	if o != nil {
		parts = append(parts, o.Kind, document.Qualified(o))
	}
	if subject != "" {
		parts = append(parts, subject)
	}
	l := fields{"physicalLocation": physicalLocation(c, at)}.known()
	if len(parts) > 0 {
		l["logicalLocations"] = []fields{{"kind": "resource", "fullyQualifiedName": display.Clean(strings.Join(parts, "/"))}}
	}
	if len(l) == 0 {
		return nil
	}
	return []fields{l}
}

// physicalLocation is nil for no file; the region holds only numbers that are known.
func physicalLocation(c document.Context, at model.Position) fields {
	if at.File == "" {
		return nil
	}
	p := fields{"artifactLocation": fields{"uri": document.URI(c, at.File)}}
	if at.Line > 0 {
		p["region"] = fields{"startLine": at.Line, "startColumn": at.Column}.known()
	}
	return p
}

// relatedLocation is empty when the entry says nothing that a location can hold.
func relatedLocation(c document.Context, r model.Related) fields {
	l := fields{"physicalLocation": physicalLocation(c, r.Position)}.known()
	if text := document.RelatedText(model.Related{Subject: r.Subject, Rule: r.Rule, Message: r.Message}); text != "" {
		l["message"] = message(text)
	}
	return l
}

// codeFlows has the path of a proof as one thread flow.
func codeFlows(c document.Context, f *model.Finding) []fields {
	if len(f.Path) == 0 {
		return nil
	}
	var steps []fields
	for i, step := range f.Path {
		l := fields{"message": message(display.Clean(step))}
		if i < len(f.Related) && f.Related[i].File != "" {
			l["physicalLocation"] = physicalLocation(c, f.Related[i].Position)
		}
		steps = append(steps, fields{"importance": "important", "location": l})
	}
	return []fields{{"threadFlows": []fields{{"locations": steps}}}}
}

// sarifFix groups the edits by file, in the order of their first edit.
func sarifFix(c document.Context, f *model.Fix) fields {
	files := lists.Groups(f.Edits, func(e model.Edit) string { return e.File })
	return fields{"description": message(display.Clean(f.Description)), "artifactChanges": lists.Map(files, func(edits []model.Edit) fields {
		return fields{"artifactLocation": fields{"uri": document.URI(c, edits[0].File)}, "replacements": lists.Map(edits, replacement)}
	})}
}

func replacement(e model.Edit) fields {
	return fields{
		"deletedRegion":   fields{"startLine": e.Line, "startColumn": e.Column, "endLine": e.EndLine, "endColumn": e.EndColumn},
		"insertedContent": message(e.NewText),
	}
}

func suppression(s *model.Suppression) fields {
	kind := "external"
	if s.By == "annotation" || s.By == "comment" {
		kind = "inSource"
	}
	return fields{
		"kind": kind, "status": "accepted", "justification": display.Clean(s.Reason),
		"properties": fields{"by": s.By, "until": s.Until}.known(),
	}
}

// sarifLimit is how many results of a run code scanning shows.
const sarifLimit = 5000

// leftOutRule stands for the findings that a limited report leaves out.
const leftOutRule = "report/left-out"

// leftOut is one finding in place of many, as bad as the worst of them and at its place.
func leftOut(list []*model.Finding, why string) *model.Finding {
	errors, warnings, infos := model.Count(document.Values(list))
	return &model.Finding{
		Rule: leftOutRule, Severity: list[0].Severity, Object: list[0].Object, Position: list[0].Position, Suppressed: list[0].Suppressed,
		Message: display.Thousands(len(list)) + " more findings are left out, because " + why + ": " +
			display.Count(errors, "error") + ", " + display.Count(warnings, "warning") + ", " + display.Count(infos, "info") + ", " +
			display.Thousands(len(list)-errors-warnings-infos) + " suppressed",
		Fix: &model.Fix{Description: "see all of them with -o json, or report fewer objects in a run"},
	}
}
