package ci

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/check"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

func TestQuotedCodeIsShownAsCode(t *testing.T) {
	for text, want := range map[string]string{
		"run `kubectl get md -A`, then `a` `b`.":    "run `kubectl get md -A`, then `a` `b`.",
		"`a|b` ends no cell":                        "\\`a\\|b\\` ends no cell",
		"`a`@team joins no span":                    "\\`a\\``@team` joins no span",
		"one ` stays":                               "one \\` stays",
		"give --source https://example.com/a=PATH.": "give --source `https://example.com/a=PATH`.",
	} {
		assert.Equal(t, want, escapeMarkdown(text))
	}
}

func TestFieldsAndValuesAreShownAsCode(t *testing.T) {
	tests := []struct {
		name string
		edit wording.Edit
		want string
	}{
		{
			name: "a value of a chart",
			edit: wording.Edit{Path: "spec.version", From: "v1", To: "v2", Position: model.Position{File: "values.yaml", Line: 1, Column: 3, Template: "pools.yaml"}},
			want: "`spec.version` `v1` → `v2` (`values.yaml:1` via `pools.yaml`)",
		},
		{name: "a new field of a template", edit: wording.Edit{Path: "AWSMachineTemplate spec.ami", To: "a_b"}, want: "AWSMachineTemplate `spec.ami` set to `a_b`"},
		{name: "a hidden value", edit: wording.Edit{Path: "spec.files", To: wording.HiddenValue}, want: "`spec.files` set"},
		{name: "a value cannot end its span", edit: wording.Edit{Path: "spec.zone", From: "a", To: "` @team <b>"}, want: "`spec.zone` `a` → `` ` @team <b> ``"},
		{name: "a value cannot end its line", edit: wording.Edit{Path: "spec.zone", To: "a\n# b"}, want: "`spec.zone` set to a" + `\\n&#35; b`},
		{name: "a token is masked", edit: wording.Edit{Path: "spec.join", To: "abcdef.0123456789abcdef"}, want: "`spec.join` set to REDACTED"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			fact := check.Fact{Text: tt.edit.String() + document.PlaceSuffix(tt.edit.Position), Edits: []wording.Edit{tt.edit}, Places: []model.Position{tt.edit.Position}}
			assert.Equal(t, tt.want, factWithCode(fact))
		})
	}
}

func TestReleaseOfANodePoolIsShownAsCode(t *testing.T) {
	fact := check.Fact{
		Text:  "spec.release.image: version 4.19.5 -> 4.19.6",
		Edits: []wording.Edit{{Path: "spec.release.image", From: "example.com/release:4.19.5", To: "example.com/release:4.19.6"}},
	}
	assert.Equal(t, "`spec.release.image`: version `4.19.5` → `4.19.6`", factWithCode(fact))
}
