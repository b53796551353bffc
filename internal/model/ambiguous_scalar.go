package model

import (
	"fmt"
	"strconv"
	"unicode/utf8"
)

func ambiguousScalarRule() Meta {
	return Meta{
		ID: "config/ambiguous-scalar", Severity: Error, Assumes: AssumesNothing, RefusedBy: RefusedByTopology, IfStanding: WarnsUnlessAffected,
		Title:  "Kubernetes does not read an unquoted value as a string",
		Why:    "Kubernetes reads YAML 1.1, in which an unquoted y, no or on is a boolean, ~ is null, and 1.30 is a number. If the field expects a string, the API server refuses the object, or the value changes: for example, 1.30 becomes 1.3.",
		Fix:    "put the value in quotes",
		Source: "YAML 1.1 types, as sigs.k8s.io/yaml reads them",
		Fails: Example{
			Args: "check -f cluster.yaml --base none",
			Files: `-- cluster.yaml --
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: c1
  namespace: default
spec:
  topology:
    classRef:
      name: no
    version: v1.32.1
`,
		},
		Passes: Example{Args: "check -f cluster.yaml --base none", Files: ExampleCluster},
	}
}

// AmbiguousScalarFindings reports each of the string fields that is unquoted, so that Kubernetes reads
// it as a boolean, null or a number. Callers leave out fields that a more specific rule checks.
func AmbiguousScalarFindings(o *Object, fields ...Value) []Finding {
	var out []Finding
	for _, v := range fields {
		if !v.Ambiguous() {
			continue
		}
		f := ambiguousScalarRule().Finding(ambiguousMessage(o, v))
		f.Object = o.Ref()
		f.Subject = v.Path()
		f.Field = v.Path()
		f.Position = o.At(v)
		f.Fix.Edits = quotingEdits(o, v)
		out = append(out, *f)
	}
	return out
}

// ambiguousMessage describes the scalar, but never quotes a value of a Secret.
func ambiguousMessage(o *Object, v Value) string {
	text := v.Written()
	switch {
	case text == "":
		return fmt.Sprintf("%s has no value, which Kubernetes reads as null where a string is expected", v.Path())
	case o.Kind == "Secret":
		return fmt.Sprintf("%s has a value without quotes, which Kubernetes does not read as a string", v.Path())
	}
	return fmt.Sprintf("%s is %s without quotes, which Kubernetes reads as %s where a string is expected", v.Path(), text, parsedTypeName(v))
}

func parsedTypeName(v Value) string {
	switch {
	case v.Null():
		return "null"
	case v.Number():
		return "a number"
	}
	return "a boolean"
}

// quotingEdits returns the edit that puts quotes around a scalar, if its position is known.
func quotingEdits(o *Object, v Value) []Edit {
	at, text := o.At(v), v.Written()
	if at.File == "" || at.Line == 0 || text == "" || v.Null() {
		return nil
	}
	return []Edit{{
		File: at.File, Line: at.Line, Column: at.Column,
		EndLine: at.Line, EndColumn: at.Column + utf8.RuneCountInString(text), NewText: strconv.Quote(text),
	}}
}
