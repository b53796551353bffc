package patchvars

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestOfTemplate(t *testing.T) {
	all := Read{}
	for text, want := range map[string][]Read{
		"":                                                       nil,
		"builtin.cluster.name":                                   nil,
		"{{ .a.b }}-{{ $.c }}":                                   {{"a.b", true}, {"c", true}},
		"{{ .a | upper }}{{ .b }}":                               {{"a", false}, {"b", false}},
		"{{ range .a }}{{ . }}{{ .b }}{{ end }}":                 {{"a", false}},
		"{{ range .a }}{{ $.b }}{{ end }}":                       {{"a", false}, {"b", false}},
		"{{ range .a }}{{ end }}{{ toJson . }}":                  {{"a", false}, all},
		"{{ with .a }}{{ else }}{{ . }}{{ end }}":                {{"a", false}, all},
		"{{ $x := .a }}{{ $x.b }}":                               {{"a", false}},
		`{{ (index . "a").b }}`:                                  {all},
		`{{ define "x" }}{{ .a }}{{ end }}{{ template "x" .b }}`: {all},
		"{{ if }}":                                               {all},
	} {
		assert.Equal(t, want, OfTemplate(text), text)
	}
}
