package model

import (
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

func duplicateKeyRule() Meta {
	return Meta{
		ID: "config/duplicate-key", Severity: Error, Assumes: AssumesNothing, RefusedBy: RefusedByTopology, IfStanding: WarnsUnlessAffected,
		Title:  "A YAML mapping has the same key twice",
		Why:    "YAML forbids duplicate keys, but many parsers accept them: some use the first value, most the last. A second `version:` far below the first is easy to miss in review, and which one applies depends on the client.",
		Fix:    "remove one of the two keys",
		Source: "YAML 1.2.2, section 3.2.1.1; kubectl's strict decoding refuses it too",
		Fails: Example{
			Args: "check -f cluster.yaml --base none",
			Files: ExampleCluster + `    workers: {}
    version: v1.33.0
`,
		},
		Passes: Example{Args: "check -f cluster.yaml --base none", Files: ExampleCluster},
	}
}

// DuplicateKeyFindings reports every duplicate mapping key of the objects. Callers must not evaluate
// such objects further.
func DuplicateKeyFindings(objects []*Object) []Finding {
	var out []Finding
	for _, o := range objects {
		lacksSeparator := JoinsDocuments(o)
		for _, d := range o.Duplicates {
			f := duplicateKeyRule().Finding(fmt.Sprintf(
				"the key %s appears twice, in lines %d and %d: YAML parsers disagree on which value applies, so the object is not evaluated",
				d.Path, d.First.Line, d.Second.Line))
			if lacksSeparator {
				f.Fix = &Fix{Description: `add a line with "---" between the two objects`}
			}
			f.Object = o.Ref()
			f.Subject = d.Path
			f.Field = d.Path
			f.Position = d.Second
			f.Related = []Related{
				{Position: d.First, Message: "the first occurrence"},
				{Position: d.Second, Message: "the second occurrence"},
			}
			out = append(out, *f)
		}
	}
	return out
}

// JoinsDocuments reports whether an object is really several that lack the separator between them.
func JoinsDocuments(o *Object) bool {
	repeats := func(path string) bool {
		return slices.ContainsFunc(o.Duplicates, func(d DuplicateKey) bool { return d.Path == path })
	}
	return repeats("apiVersion") && repeats("kind")
}

// RepeatedKeys returns the duplicate keys at or below a value. The parser has recorded whether the
// document has any, so most documents are not walked.
func RepeatedKeys(v Value, origin Origin) []DuplicateKey {
	if !v.Repeated() {
		return nil
	}
	return collectRepeats(nil, v, origin, map[*tree.Repeat]bool{})
}

// collectRepeats appends the duplicate keys below v. A mapping that several YAML aliases share is
// reported only once.
func collectRepeats(out []DuplicateKey, v Value, origin Origin, seen map[*tree.Repeat]bool) []DuplicateKey {
	if list := v.Repeats(); len(list) > 0 {
		if seen[&list[0]] {
			return out
		}
		seen[&list[0]] = true
		at := func(p tree.Place) Position { return origin.At(p.Line, p.Column) }
		for _, r := range list {
			out = append(out, DuplicateKey{Path: v.Get(r.Key).Path(), First: at(r.First), Second: at(r.Second)})
		}
	}
	for _, child := range v.Children() {
		out = collectRepeats(out, child, origin, seen)
	}
	return out
}
