package target_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func TestDormantUnits(t *testing.T) {
	a := pool("pools", "x")
	u, root := flux("units", "u", "path: pools")+a, flux("hub", "root", "path: units")+file("units/README.md")
	inner := pool("app/pools", "x") + kustomization("app/pools", "a.yaml")
	listed, unlisted := inner+kustomization("app", "pools"), inner+kustomization("app", "")
	installations := installation("eu", "flux") + installation("us", "flux")
	child := flux("pools", "child", "path: more") + pool("more", "x")
	for name, c := range map[string]struct {
		before, after string
		base, head    []string
	}{
		"nothing changes":                    {before: root + u, after: root + u},
		"a file is added":                    {before: "", after: a},
		"a folder is taken out of resources": {before: listed, after: unlisted, head: []string{"app/pools"}},
		"a folder is added to resources":     {before: unlisted, after: listed, base: []string{"app/pools"}},
		"a kustomization is deleted":         {before: listed, after: inner},
		"a kustomization is added":           {before: inner, after: listed},
		"a unit is removed":                  {before: u, after: a, head: []string{"pools/a.yaml"}},
		"a unit is added":                    {before: a, after: u, base: []string{"pools/a.yaml"}},
		"a parent is removed":                {before: root + u, after: u, head: []string{"units/u.yaml", "u"}},
		"a parent adopts a running unit":     {before: u, after: root + u, base: []string{"units/u.yaml"}},
		"the children of a dormant unit": {
			before: root + flux("units", "u", "path: pools") + child,
			after:  flux("units", "u", "path: pools") + child,
			head:   []string{"units/u.yaml", "u", "child"},
		},
		"a definition moves out of its parent's folder": {
			before: root + u, after: root + flux("attic", "u", "path: pools") + a, head: []string{"u"},
		},
		"a definition that nothing delivers moves": {before: u, after: flux("attic", "u", "path: pools") + a},
		"a definition moves to another parent": {
			before: root + u, after: root + flux("hub", "other", "path: attic") + flux("attic", "u", "path: pools") + a,
		},
		"a parent that renames the definition is added": {
			before: u, after: flux("hub", "root", "path: units, targetNamespace: team") + u, base: []string{"units/u.yaml", "u"},
		},
		"an installation starts to use a shared definition": {
			before: installations + u, after: installations + flux("eu", "link", "path: units") + u, base: []string{"units/u.yaml", "u"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			dormant := func(u *target.Unit) (string, bool) { return u.Name, u.Undelivered }
			sides := compare(t, c.before, c.after)
			assert.ElementsMatch(t, c.base, lists.FilterMap(sides.Base, dormant), "in the base")
			assert.ElementsMatch(t, c.head, lists.FilterMap(sides.Head, dormant), "in the head")
		})
	}
}

func TestADormantUnitHasNoPeer(t *testing.T) {
	u := flux("units", "u", "path: pools") + pool("pools", "x")
	sides := compare(t, flux("hub", "root", "path: units")+u, u)
	assert.Empty(t, target.DeliveredUnits(sides.Head))
	for _, unit := range sides.Base {
		assert.Nil(t, unit.OtherSide, unit.Name)
	}
}
