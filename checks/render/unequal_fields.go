package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fieldsOfSomeCopies returns the outermost fields that only some copies of a document have. Each copy
// comes from one render. If a control plane and a worker are given as renders of the same inputs, these
// are fields such as /cluster/apiServer, whose values are then mistaken for secrets.
//
// If every copy has such a key in the same map, the keys themselves may be secrets, so they are
// written as /tokens/*.
func fieldsOfSomeCopies(copies []Content) []string {
	copiesWith := map[string]int{}
	for _, doc := range copies {
		for _, e := range doc.Entries {
			copiesWith[e.Path]++
		}
	}

	var fields []string
	copiesWithExtraKeyIn := map[string]int{}
	for _, doc := range copies {
		extra := lists.FilterMap(doc.Entries, func(e Entry) (string, bool) {
			return e.Path, copiesWith[e.Path] < len(copies) && copiesWith[parentPath(e.Path)] == len(copies)
		})
		fields = append(fields, extra...)
		for _, parent := range lists.SortedUnique(lists.Map(extra, parentPath)) {
			copiesWithExtraKeyIn[parent]++
		}
	}

	for i, path := range fields {
		if parent := parentPath(path); copiesWithExtraKeyIn[parent] == len(copies) {
			fields[i] = parent + "/*"
		}
	}
	return lists.SortedUnique(fields)
}

func parentPath(path string) string { return path[:max(0, strings.LastIndexByte(path, '/'))] }

func (c Content) hasVaryingEntry() bool {
	return slices.ContainsFunc(c.Entries, func(e Entry) bool { return e.Kind == Varying })
}

// noteUnequalFields adds a not-evaluated note for the fields that only some renders of a case have.
func noteUnequalFields(c *Comparison, out *model.Sink) {
	if c.Chart {
		return // The plugin has rendered the chart itself, so the inputs were the same.
	}

	var names []string
	for _, o := range c.comparedHead().Outputs {
		for _, doc := range o.Documents {
			if len(doc.unequalFields) == 0 {
				continue
			}
			name := lists.JoinAtMost(doc.unequalFields, maxNamed)
			if len(o.Documents) > 1 {
				name += " in " + doc.Label
			}
			names = append(names, c.withCaseName(o.Case, name))
		}
	}
	if len(names) > 0 {
		out.Skip(model.NotEvaluated{
			ID:      "unequal-fields",
			Because: "only some renders have these fields, so they count as secrets, and changes of their values are not detected: " + lists.JoinAtMost(names, maxNamed),
			How:     "give each set of inputs, such as a control plane and a worker, its own entry in spec.cases of the RenderPin",
		})
	}
}
