package apply_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// transitionsOf joins the reasons of the transitions of a unit.
func transitionsOf(name string) func(*testing.T, change) string {
	return func(t *testing.T, c change) string {
		sides, _ := c.decide(t)
		gaps := apply.TransitionGaps(named(t, sides.Head, name))
		return strings.Join(lists.Map(gaps, func(gap render.Gap) string { return gap.Reason }), "; ")
	}
}

func TestAFieldThatIsNotModeledChanges(t *testing.T) {
	const unknown = "the effect of changing spec.future is unknown"
	texts{
		"it is added":           {edit(flux(""), flux("future: a")), unknown},
		"it is edited":          {edit(flux("future: a"), flux("future: b")), unknown},
		"it is removed":         {edit(flux("future: a"), flux("")), unknown},
		"it stays":              {edit(flux("future: a"), flux("future: a, interval: 1h")), ""},
		"the unit is new":       {edit(folders, flux("future: a")), ""},
		"the base is a cluster": {edit(flux(""), flux("future: a"), observed), ""},
	}.run(t, transitionsOf("u"))
}

func TestATransitionIsALatentGapOfItsUnit(t *testing.T) {
	gapOf := func(value string, facts ...fact) render.Gap {
		sides, _ := edit(flux(""), flux("future: "+value), facts...).decide(t)
		gaps := apply.TransitionGaps(named(t, sides.Head, "u"))
		require.Len(t, gaps, 1)
		return gaps[0]
	}
	gap := gapOf("a")
	assert.Equal(t, render.MattersIfChanged, gap.Cause)
	assert.Equal(t, "units/u.yaml", gap.File)
	assert.NotEqual(t, gap.Digests.Inputs, gapOf("b").Digests.Inputs, "an approval must not cover another value")
	assert.False(t, gap.Excluded)
	assert.True(t, gapOf("a", inHead("u", func(u *target.Unit) { u.Excluded = true })).Excluded)
}

func TestAUnitIsResumed(t *testing.T) {
	const resumed = "the Kustomization is resumed"
	suspended, running := flux("suspend: true"), flux("")
	texts{
		"with a pool":                      {edit(suspended+old, running+old), resumed},
		"with only a ConfigMap":            {edit(suspended+addOn, running+addOn), ""},
		"with a part that is not rendered": {edit(suspended+addOn, running+addOn, inHead("u", missingPart)), resumed},
		"it stays suspended":               {edit(suspended+old, suspended+old), ""},
		"it is being suspended":            {edit(running+old, suspended+old), ""},
	}.run(t, transitionsOf("u"))
}

const (
	createOnly = "syncPolicy: {applicationsSync: create-only}"
	holdEnds   = " no longer blocks updates of Applications. Argo CD then applies any earlier edits"
)

func ignoredBySet(rule string) string { return "ignoreApplicationDifferences: [{" + rule + "}]" }

func setEdit(before, after string, facts ...fact) change {
	return edit(appSet(before)+old, appSet(after)+old, facts...)
}

func TestASetStopsHoldingAnApplicationBack(t *testing.T) {
	const noUpdates, source = "setting applicationsSync" + holdEnds, "ignoreApplicationDifferences for /spec/source" + holdEnds
	ignoresSource := ignoredBySet("jsonPointers: [/spec/source]")
	texts{
		"create-only ends":                   {setEdit(createOnly, ""), noUpdates},
		"create-delete ends":                 {setEdit("syncPolicy: {applicationsSync: create-delete}", ""), noUpdates},
		"create-update held nothing back":    {setEdit("syncPolicy: {applicationsSync: create-update}", ""), ""},
		"create-only stays":                  {setEdit(createOnly, createOnly), ""},
		"create-only starts":                 {setEdit("", createOnly), ""},
		"create-only becomes create-delete":  {setEdit(createOnly, "syncPolicy: {applicationsSync: create-delete}"), ""},
		"the Application leaves the set":     {edit(root("")+appSet(createOnly)+old, root("")+argo("")+old), noUpdates},
		"it has only a ConfigMap":            {edit(appSet(createOnly)+addOn, appSet("")+addOn), ""},
		"it has a part that is not rendered": {edit(appSet(createOnly)+addOn, appSet("")+addOn, inHead("u", missingPart)), noUpdates},

		"an ignore rule ends":             {setEdit(ignoresSource, ""), source},
		"an ignore rule stays":            {setEdit(ignoresSource, ignoresSource), ""},
		"create-only takes its place":     {setEdit(ignoresSource, createOnly), ""},
		"a rule for this Application":     {setEdit(ignoredBySet("name: u, jsonPointers: [/spec/source]"), ""), source},
		"a rule is narrowed to this one":  {setEdit(ignoresSource, ignoredBySet("name: u, jsonPointers: [/spec/source]")), ""},
		"a rule for another Application":  {setEdit(ignoredBySet("name: v, jsonPointers: [/spec/source]"), ""), ""},
		"a jq path":                       {setEdit(ignoredBySet("jqPathExpressions: [.spec.source.helm]"), ""), ".spec.source.helm" + holdEnds},
		"fields that render nothing":      {setEdit(ignoredBySet("jsonPointers: [/metadata/labels, /spec/syncPolicy, /spec/info, /spec/revisionHistoryLimit]"), ""), ""},
		"a jq list that starts with such": {setEdit(ignoredBySet("jqPathExpressions: ['.spec.info, .spec.source']"), ""), holdEnds},
	}.run(t, transitionsOf("u"))
}

func TestASetStandsForApplicationsThatItCannotGenerate(t *testing.T) {
	incomplete := inHead("set", missingPart)
	forOne := func(name string) string { return ignoredBySet("name: " + name + ", jsonPointers: [/spec/source]") }
	texts{
		"all are generated":          {setEdit(forOne("u"), ""), ""},
		"create-only ends":           {setEdit(createOnly, "", incomplete), "setting applicationsSync" + holdEnds},
		"create-only stays":          {setEdit(createOnly, createOnly, incomplete), ""},
		"a rule for all ends":        {setEdit(ignoredBySet("jsonPointers: [/spec/source]"), "", incomplete), "for /spec/source" + holdEnds},
		"a rule names another one":   {setEdit(forOne("v"), forOne("w"), incomplete), "for /spec/source of v" + holdEnds},
		"a rule keeps the same name": {setEdit(forOne("v"), forOne("v"), incomplete), ""},
	}.run(t, transitionsOf("set"))
}

func TestASourceChangesToOneThatCannotBeRead(t *testing.T) {
	const unread, fleet, fork = "the old or the new source cannot be read", "https://git.example.com/fleet", "https://git.example.com/fork"
	reads := func(revisions ...render.Revision) func(*target.Unit) {
		return func(u *target.Unit) { u.Revisions = revisions }
	}
	from := func(before, after render.Revision) change {
		return edit(pruning, pruning, inBase("u", reads(before)), inHead("u", reads(after)))
	}
	assumed := func(url, ref string) render.Revision { return render.Revision{Name: "fleet", URL: url, Ref: ref} }
	exact := func(ref string) render.Revision {
		return render.Revision{Name: "fleet", URL: fleet, Ref: ref, Exact: true}
	}
	texts{
		"the source stays":                 {from(assumed(fleet, "v1"), assumed(fleet, "v1")), ""},
		"both tags are read":               {from(exact("v1"), exact("v2")), ""},
		"the new tag is not read":          {from(exact("v1"), assumed(fleet, "v2")), unread},
		"the old tag is not read":          {from(assumed(fleet, "v1"), exact("v2")), unread},
		"the work tree stands in for HEAD": {from(exact("v1"), assumed(fleet, "HEAD")), ""},
		"another URL":                      {from(assumed(fleet, "HEAD"), assumed(fork, "HEAD")), unread},
		"another name for the same URL":    {from(assumed(fleet, "HEAD"), render.Revision{Name: "other", URL: fleet, Ref: "HEAD"}), ""},
		"the source enters the repository": {from(assumed("", "HEAD"), assumed(fleet, "HEAD")), ""},
		"another source outside of it":     {from(assumed("", "HEAD"), render.Revision{Name: "other", Ref: "HEAD"}), unread},
		"one side has no git source":       {edit(pruning, pruning, inBase("u", reads()), inHead("u", reads(assumed(fleet, "v1")))), ""},
	}.run(t, transitionsOf("u"))
}

// Users' approvals store these digests. Never update them to make the test pass.
func TestDigestsOfTransitionsStay(t *testing.T) {
	readsTag := func(tag string) func(*target.Unit) {
		return func(u *target.Unit) { u.Revisions = []render.Revision{{Name: "fleet", Ref: tag}} }
	}
	tests := []struct {
		name       string
		change     change
		unit       string
		wantDigest string
	}{
		{
			name:       "a Kustomization is resumed",
			change:     edit(flux("suspend: true")+old, flux("")+old),
			unit:       "u",
			wantDigest: "it is resumed, which applies every change since it was suspended",
		},
		{
			name:       "pruning starts",
			change:     edit(argoSync("automated: {}")+old, argoSync("automated: {prune: true}")+old),
			unit:       "u",
			wantDigest: "pruning is switched on, which deletes whatever left git earlier and is still in the cluster",
		},
		{
			name:       "the source cannot be read",
			change:     edit(pruning, pruning, inBase("u", readsTag("v1")), inHead("u", readsTag("v2"))),
			unit:       "u",
			wantDigest: "the URL or revision of its source changes to or from one that cannot be read",
		},
		{
			name:       "create-only ends",
			change:     setEdit(createOnly, ""),
			unit:       "u",
			wantDigest: "applicationsSync without updates ends, which applies the earlier edits of the ApplicationSet's template",
		},
		{
			name:       "an ignore rule for one Application ends",
			change:     setEdit(ignoredBySet("name: v, jsonPointers: [/spec/source]"), "", inHead("set", missingPart)),
			unit:       "set",
			wantDigest: "ignoreApplicationDifferences for /spec/source of v ends, which applies the earlier edits of the ApplicationSet's template",
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			sides, _ := test.change.decide(t)

			gaps := apply.TransitionGaps(named(t, sides.Head, test.unit))
			require.Len(t, gaps, 1)
			assert.Equal(t, test.wantDigest, gaps[0].Digests.Inputs)
		})
	}
}
