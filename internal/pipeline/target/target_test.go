package target_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestKeyContains(t *testing.T) {
	type key = target.Key
	for name, c := range map[string]struct {
		outer, inner key
		want         bool
	}{
		"itself":                          {key{Folder: "eu"}, key{Folder: "eu"}, true},
		"an environment inside it":        {key{Folder: "eu"}, key{Folder: "eu/west"}, true},
		"not the environment around it":   {key{Folder: "eu/west"}, key{Folder: "eu"}, false},
		"not a folder with a longer name": {key{Folder: "eu"}, key{Folder: "europe"}, false},
		"no folder contains every folder": {key{}, key{Folder: "eu"}, true},
		"the same within a destination":   {key{Destination: "east"}, key{Destination: "east", Folder: "eu"}, true},
		"not another destination":         {key{}, key{Destination: "east"}, false},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, c.want, c.outer.Contains(c.inner)) })
	}
}

func TestMayHidePools(t *testing.T) {
	const flux, set = "Kustomization", "ApplicationSet"
	for name, c := range map[string]struct {
		kind string
		gaps []render.Gap
		want bool
	}{
		"a unit without gaps":                  {flux, nil, false},
		"a part that may hold anything":        {flux, []render.Gap{{}}, true},
		"a part that is declared unrelated":    {flux, []render.Gap{{Excluded: true}}, false},
		"a part whose objects are listed":      {flux, []render.Gap{{Bounds: render.Bounds{Extent: render.OnlyListed}}}, false},
		"a part that reaches no cluster":       {flux, []render.Gap{{Bounds: render.Bounds{Extent: render.NothingApplied}}}, false},
		"a missing part that changes fields":   {flux, []render.Gap{{Bounds: render.Bounds{Extent: render.OnlyFields}}}, true},
		"a latent part that changes fields":    {flux, []render.Gap{{Cause: render.MattersIfChanged, Bounds: render.Bounds{Extent: render.OnlyFields}}}, false},
		"the same in an ApplicationSet":        {set, []render.Gap{{Cause: render.MattersIfChanged, Bounds: render.Bounds{Extent: render.OnlyFields}}}, true},
		"a latent part that may hold anything": {flux, []render.Gap{{Cause: render.MattersIfChanged}}, true},
		"one harmful gap after a harmless one": {flux, []render.Gap{{Excluded: true}, {}}, true},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, c.want, target.MayHidePools(&render.Unit{ID: render.ID{Kind: c.kind}, Gaps: c.gaps}))
		})
	}
}

func TestAUnitIsChangedOrInScope(t *testing.T) {
	type unit = render.Unit
	for name, c := range map[string]struct {
		unit, peer       *unit
		changed, inScope bool
	}{
		"without a peer":             {unit: &unit{}, changed: true},
		"selected, without a peer":   {unit: &unit{Selected: true}, changed: true, inScope: true},
		"with the same inputs":       {unit: &unit{ChangeDigest: "a"}, peer: &unit{ChangeDigest: "a"}},
		"with other inputs":          {unit: &unit{ChangeDigest: "a"}, peer: &unit{ChangeDigest: "b"}, changed: true},
		"selected on this side":      {unit: &unit{Selected: true}, peer: &unit{}, inScope: true},
		"selected on the other side": {unit: &unit{}, peer: &unit{Selected: true}, inScope: true},
	} {
		t.Run(name, func(t *testing.T) {
			u := &target.Unit{Unit: c.unit}
			if c.peer != nil {
				u.OtherSide = &target.Unit{Unit: c.peer}
			}
			assert.Equal(t, c.changed, u.Changed(), "changed")
			assert.Equal(t, c.inScope, u.SelectedOnEitherSide(), "in scope")
		})
	}
}

func TestAUnitFindsItsPeer(t *testing.T) {
	type unit struct {
		kind, name, home, digest, destination string
		installation                          bool
	}
	build := func(u unit) *render.Unit {
		return &render.Unit{ID: render.ID{Kind: u.kind, Name: u.name}, ManagementClusterPath: u.home, ChangeDigest: u.digest, Destination: u.destination, Bootstrap: u.installation}
	}
	head := unit{name: "u", home: "eu", digest: "new"}
	// Each of these says how a unit of the base differs from head.
	var (
		edited      = unit{name: "u", home: "eu", digest: "old"}
		moved       = unit{name: "u", home: "us", digest: "new"}
		renamed     = unit{name: "v", home: "us", digest: "new"}
		movedEdited = unit{name: "u", home: "us", digest: "old"}
		redirected  = unit{name: "u", home: "eu", digest: "new", destination: "east"}
	)
	for name, c := range map[string]struct {
		base []unit
		want *unit
	}{
		"an equal unit before an edited one":       {[]unit{edited, head}, &head},
		"an edited unit before a moved one":        {[]unit{moved, edited}, &edited},
		"the same inputs before the same name":     {[]unit{movedEdited, renamed}, &renamed},
		"the same destination before another":      {[]unit{redirected, movedEdited}, &movedEdited},
		"another destination as the last resort":   {[]unit{redirected}, &redirected},
		"not another name with other inputs":       {[]unit{{name: "v", home: "eu", digest: "old"}}, nil},
		"not another kind":                         {[]unit{{kind: "HelmRelease", name: "u", home: "eu", digest: "new"}}, nil},
		"not the same inputs in another cluster":   {[]unit{{name: "v", home: "eu", digest: "new", destination: "east"}}, nil},
		"not the same name in another environment": {[]unit{{name: "u", home: "us", digest: "new", installation: true}, {name: "w", home: "eu", installation: true}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			base := lists.Map(c.base, build)
			u := target.Compare([]*render.Unit{build(head)}, base, false).Head[0]
			if c.want == nil {
				assert.Nil(t, u.OtherSide)
				return
			}
			require.NotNil(t, u.OtherSide)
			assert.Equal(t, build(*c.want), u.OtherSide.Unit)
			assert.Same(t, u, u.OtherSide.OtherSide)
		})
	}
}

func TestAUnitHasAtMostOnePeer(t *testing.T) {
	alike := func(name string) *render.Unit {
		return &render.Unit{ID: render.ID{Name: name}, ManagementClusterPath: ".", ChangeDigest: "same"}
	}
	c := target.Compare([]*render.Unit{alike("a"), alike("b"), alike("c")}, []*render.Unit{alike("x"), alike("y")}, false)
	assert.Same(t, c.Base[0], c.Head[0].OtherSide)
	assert.Same(t, c.Base[1], c.Head[1].OtherSide)
	assert.Nil(t, c.Head[2].OtherSide)
}

func TestUnitsKnowTheirOwnerAndChildren(t *testing.T) {
	parent := &render.Unit{ManagementClusterPath: "."}
	c := target.Compare([]*render.Unit{parent, {ManagementClusterPath: ".", Parent: parent}, {ManagementClusterPath: ".", Parent: parent}}, nil, false)
	assert.Nil(t, c.Head[0].ParentUnit)
	assert.Same(t, c.Head[0], c.Head[1].ParentUnit)
	assert.Equal(t, c.Head[1:], c.Head[0].Children)
}

func TestTheStateOfOneClusterIsOneTarget(t *testing.T) {
	head := pool("eu", "eu") + pool("pools", "east") + application("apps", "east", "pools", "east")
	c := target.Compare(units(t, head), units(t, pool("dump", "stored")), true)
	assert.Equal(t, []string{"[stored] -> [eu east]"}, outline(c))
}
