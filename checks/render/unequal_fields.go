package render

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// fieldsOfSomeCopies returns the outermost fields that only some copies of a document have. The copies should
// come from the same inputs with different secrets, and whatever differs is left out as a secret. A user who gives
// a control plane and a worker instead must be told that more is left out:
//
//	only in the first copy   only in the second   result
//	/cluster/apiServer                            /cluster/apiServer
//	/tokens/abc              /tokens/xyz          /tokens/*
//
// In the second row, every copy has a key of its own, so the keys may be secrets and are not shown.
func fieldsOfSomeCopies(copies []Content) []string {
	copiesWith := map[string]int{}
	for _, doc := range copies {
		for _, e := range doc.Entries {
			copiesWith[e.Path]++
		}
	}

	allCopiesHave := func(path string) bool { return copiesWith[path] == len(copies) }

	var fields []string
	copiesWithExtraKeyIn := map[string]int{}
	for _, doc := range copies {
		extra := lists.FilterMap(doc.Entries, func(e Entry) (string, bool) {
			someCopyLacksIt := copiesWith[e.Path] < len(copies)
			return e.Path, someCopyLacksIt && allCopiesHave(parentPath(e.Path))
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
