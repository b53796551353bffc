package report

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
)

// Mask passes the texts that may quote a value through conceal. It runs before a format
// escapes or wraps them, after which a secret would no longer be found.
func (d *Check) Mask(conceal func(string) string) {
	apply := func(texts ...*string) {
		for _, text := range texts {
			*text = conceal(*text)
		}
	}
	for _, f := range d.Findings() {
		if apply(&f.Message); f.Fix != nil {
			f.Fix = &checks.Fix{Description: conceal(f.Fix.Description), Edits: f.Fix.Edits}
		}
	}
	for i := range d.Result.NotEvaluated {
		apply(&d.Result.NotEvaluated[i].Because, &d.Result.NotEvaluated[i].How)
	}
	for i := range d.Rollouts {
		r := &d.Rollouts[i]
		apply(&r.Why)
		r.Because, r.TemplateChanges = slices.Clone(r.Because), slices.Clone(r.TemplateChanges) // equal Clusters share them
		for k := range r.Because {
			apply(&r.Because[k].Path, &r.Because[k].Field, &r.Because[k].From, &r.Because[k].To)
		}
		for k := range r.TemplateChanges {
			apply(&r.TemplateChanges[k].Path, &r.TemplateChanges[k].From, &r.TemplateChanges[k].To)
		}
	}
	for i := range d.NodePools {
		n := &d.NodePools[i]
		apply(&n.Cause)
		for k := range n.Reasons {
			apply(&n.Reasons[k])
		}
	}
	for i := range d.Units {
		apply(&d.Units[i].Reason)
	}
	for i := range d.Changes {
		apply(&d.Changes[i].Reason)
	}
	d.Notes = lists.Map(d.Notes, conceal)
}

// jsonString ends with a colon if it is a key.
var jsonString = regexp.MustCompile(`"(?:[^"\\]|\\.)*":?`)

// MaskOutput passes a finished report through conceal. Of JSON it passes only the string
// values, so that a secret such as 1000 or "name" cannot break the document.
func MaskOutput(output []byte, conceal func(string) string) string {
	text := string(output)
	if masked := conceal(text); masked == text || !json.Valid(output) {
		return masked
	}
	return jsonString.ReplaceAllStringFunc(text, func(literal string) string {
		if strings.HasSuffix(literal, ":") {
			return literal
		}
		return conceal(literal)
	})
}
