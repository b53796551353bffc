package chart

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestWhereAnActionCanStartADocument(t *testing.T) {
	defined := namedTemplates{}
	defined.add(`{{ define "loop" }}{{ include "loop" . }}{{ end }}{{ define "outer" }}{{ include "inner" . }}{{ end }}{{ define "inner" }}{{ . }}{{ end }}`)
	for name, tc := range map[string]struct {
		template string
		want     bool
	}{
		"on a line of its own":              {"a: b\n{{ .Values.a }}", true},
		"on the line after a value":         {"a: {{ .Values.a }}\n{{ .Values.b }}", true},
		"not after a key":                   {"a: {{ .Values.a }}", false},
		"not after a key and an action":     {"a: {{ .Values.a }} {{ .Values.b }}", false},
		"not if it is quoted":               {"{{ .Values.a | quote }}", false},
		"through two templates":             {`{{ include "outer" . }}`, true},
		"not in one that only calls itself": {`{{ include "loop" . }}`, false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, tc.want, defined.emitsDocuments(tc.template, map[string]bool{})) })
	}
}
