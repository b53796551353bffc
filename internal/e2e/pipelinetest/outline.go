package pipelinetest

import (
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Outline renders a repository, and gives a line for each pool and each gap:
//
//	team/workers {replicas:2}
//	team/workers {replicas:2} unknown: spec.replicas
//	broken, any objects: not valid YAML
func Outline(t testing.TB, options pipeline.Options, text string) []string {
	t.Helper()
	var lines []string
	for _, u := range Units(t, options, text) {
		for _, o := range u.Objects {
			if o.GroupKind() == Pool {
				lines = append(lines, outlinePool(t, o))
			}
		}
		for _, gap := range u.Gaps {
			lines = append(lines, causes[gap.Cause]+", "+extents[gap.Extent]+": "+gap.Reason)
		}
	}
	return lines
}

var (
	causes = map[render.Cause]string{
		render.Unavailable: "unavailable", render.Broken: "broken", render.RejectsValues: "rejects values",
		render.LacksValues: "lacks values", render.NamelessObject: "nameless", render.MattersIfChanged: "latent",
	}
	extents = map[render.Extent]string{
		render.AnyObjects: "any objects", render.OnlyFields: "only fields", render.OnlyListed: "only listed", render.NothingApplied: "nothing applied",
	}
)

func outlinePool(t testing.TB, o *render.Object) string {
	t.Helper()
	spec, err := manifest.ToJSON(o.Get("spec"))
	require.NoError(t, err)
	line := o.Namespace + "/" + o.Name + " " + strings.ReplaceAll(string(spec), `"`, "")
	if len(o.Opaque) > 0 {
		line += " unknown: " + strings.Join(lists.SortedUnique(lists.Map(o.Opaque, func(field render.Opaque) string { return field.Field })), ", ")
	}
	return line
}

// Case is a repository with the outline that it must give. A wanted line may end in "...".
type Case struct {
	Files string
	Want  []string
}

// Run runs a table of cases, each under the name of its rule.
func Run(t *testing.T, options pipeline.Options, cases map[string]Case) {
	t.Helper()
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			got := Outline(t, options, c.Files)
			for i := range min(len(got), len(c.Want)) {
				if start, cut := strings.CutSuffix(c.Want[i], "..."); cut && strings.HasPrefix(got[i], start) {
					got[i] = c.Want[i]
				}
			}
			assert.Equal(t, c.Want, got)
		})
	}
}

// Unit renders a repository, and returns its unit of a name.
func Unit(t testing.TB, options pipeline.Options, text, name string) *render.Unit {
	t.Helper()
	units := lists.Filter(Units(t, options, text), func(u *render.Unit) bool { return u.Name == name })
	require.Len(t, units, 1, "units named %s", name)
	return units[0]
}

// UnitIn is Unit for an input with settings. The text has its files, unless it has a tree.
func UnitIn(t testing.TB, options pipeline.Options, in render.Input, text, name string) *render.Unit {
	t.Helper()
	in.Paths = []string{"."}
	if in.Tree == nil {
		in.Tree = Tree(text)
	}
	g, err := options.Renderer().Graph(t.Context(), in)
	require.NoError(t, err)
	require.NoError(t, g.Complete(g.Units()))
	units := lists.Filter(g.Units(), func(u *render.Unit) bool { return u.Name == name })
	require.Len(t, units, 1, "units named %s", name)
	return units[0]
}

// Delivered lists the names of the objects of a unit, and then the reasons of its gaps.
func Delivered(u *render.Unit) []string {
	names := lists.Map(u.Objects, func(o *render.Object) string { return o.Name })
	return append(names, lists.Map(u.Gaps, func(gap render.Gap) string { return gap.Reason })...)
}

// File is one file of a repository in txtar format.
func File(name string, content ...string) string {
	return "-- " + name + " --\n" + strings.Join(content, "") + "\n"
}

// Effect is what an edit does to the digests of a unit.
type Effect string

// The effects.
const (
	KeepsBoth     Effect = "keeps the digest and the approval"
	KeepsApproval Effect = "changes the digest, but keeps the approval"
	ChangesBoth   Effect = "changes the digest and the approval"
	Unmodeled     Effect = "changes a supplement of the approval"
)

// Edit replaces a text in a repository.
type Edit struct {
	Old, New string
	Want     Effect
}

// RunEdits runs a table of edits against the unit "u" of a repository.
func RunEdits(t *testing.T, options pipeline.Options, text string, edits map[string]Edit) {
	t.Helper()
	before := Unit(t, options, text, "u")
	for name, e := range edits {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, text, e.Old)
			assert.Equal(t, e.Want, effect(before, Unit(t, options, strings.ReplaceAll(text, e.Old, e.New), "u")))
		})
	}
}

func effect(before, after *render.Unit) Effect {
	switch {
	case before.ApprovalDigest != after.ApprovalDigest:
		return ChangesBoth
	case !maps.Equal(before.Supplements(), after.Supplements()):
		return Unmodeled
	case before.ChangeDigest != after.ChangeDigest:
		return KeepsApproval
	}
	return KeepsBoth
}

// Workers is the manifest of the pool "workers".
func Workers(spec string) string { return Object(Pool, "name: workers", spec) }
