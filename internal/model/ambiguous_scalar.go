package model

import (
	"fmt"
	"strconv"
	"unicode/utf8"
)

func ambiguousScalar() Meta {
	return Meta{
		ID: "config/ambiguous-scalar", Severity: Error,
		Title:  "An unquoted scalar that Kubernetes does not read as a string",
		Why:    "Kubernetes reads YAML 1.1, in which y, no, on, ~ and 1.30 are booleans, null and numbers. Where a string is expected, the object is refused or the value changes: 1.30 becomes 1.3.",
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

// AmbiguousScalars reports those of an object's fields that are read as strings
// but written without quotes in a way that Kubernetes takes for a boolean, null
// or number, as config/ambiguous-scalar. Absent fields are fine. Fields that a
// more special rule judges are not for it.
func AmbiguousScalars(o *Object, fields ...Value) []Finding {
	var out []Finding
	for _, v := range fields {
		if !v.Ambiguous() {
			continue
		}
		f := ambiguousScalar().Finding(ambiguousMessage(o, v))
		f.Object, f.Subject, f.Field, f.Position = o.Ref(), v.Path(), v.Path(), o.At(v)
		f.Fix.Edits = quote(o, v)
		out = append(out, *f)
	}
	return out
}

// ambiguousMessage leaves the text out where it could be a secret.
func ambiguousMessage(o *Object, v Value) string {
	text := v.Written()
	switch {
	case text == "":
		return fmt.Sprintf("%s has no value, which Kubernetes reads as null where a string is expected", v.Path())
	case o.Kind == "Secret":
		return fmt.Sprintf("%s is a string without quotes, which Kubernetes reads as another type", v.Path())
	}
	return fmt.Sprintf("%s is %s without quotes, which Kubernetes reads as %s where a string is expected", v.Path(), text, readAs(v))
}

func readAs(v Value) string {
	switch {
	case v.Null():
		return "null"
	case v.Number():
		return "a number"
	}
	return "a boolean"
}

// quote is the edit that puts quotes around a scalar.
func quote(o *Object, v Value) []Edit {
	at, text := o.At(v), v.Written()
	if at.File == "" || at.Line == 0 || text == "" || v.Null() {
		return nil
	}
	return []Edit{{
		File: at.File, Line: at.Line, Column: at.Column,
		EndLine: at.Line, EndColumn: at.Column + utf8.RuneCountInString(text), NewText: strconv.Quote(text),
	}}
}
