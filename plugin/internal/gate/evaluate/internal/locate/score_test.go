package locate

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestWhichEditedLineIsTheLikelierCause(t *testing.T) {
	cause := rollout.Cause{From: "image-1", To: "image-2", Position: model.Position{File: "pool.yaml"}}
	r := &rollout.Rollout{Name: "shop-web", Cluster: "shop", Because: []rollout.Cause{cause, {From: "small", To: "large"}}}
	in := func(file string) model.Position { return model.Position{File: file} }
	unrelated := edit{added: "note: two", removed: "note: one"}
	for name, c := range map[string]struct{ likelier, other edit }{
		"one that adds the new value":         {edit{added: "image: image-2"}, unrelated},
		"one that removes the old value":      {edit{removed: "image: image-1"}, unrelated},
		"one with a part of the value":        {edit{added: "suffix: 'ge-2'"}, edit{added: "suffix: 2"}},
		"one with the value of another cause": {edit{added: "size: large"}, unrelated},
		"the cause's own value before that":   {edit{added: "image: image-2"}, edit{added: "size: large"}},
		"one below the name of the pool":      {edit{context: []string{"web"}}, edit{context: []string{"we"}}},
		"one in the file of the cause":        {edit{Position: in("pool.yaml")}, edit{Position: in("values.yaml")}},
		"any line before a comment":           {unrelated, edit{added: "# image-2", comment: true}},
		"any file before Chart.yaml":          {edit{Position: in("shop/values.yaml")}, edit{Position: in("shop/Chart.yaml")}},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Greater(t, c.likelier.score(cause, r, clues{}), c.other.score(cause, r, clues{}))
		})
	}
}

func TestTheKeysAroundALine(t *testing.T) {
	lines := []string{"note: one", "pools:", "  - name: gpu", "    image: a", "  - name: web", "", "    size: 1", "    image: b"}
	for name, c := range map[string]struct {
		at   int
		want []string
	}{
		"a line at the top has only its own":    {0, []string{"note", "one"}},
		"a nested one has its item and parents": {7, []string{"image", "b", "name", "web", "pools"}},
	} {
		t.Run(name, func(t *testing.T) { assert.Equal(t, c.want, enclosing(lines, c.at)) })
	}
}

func TestWhichEditedLineAClueFavors(t *testing.T) {
	at := model.Position{File: "envs/prod/kustomization.yaml"}
	deleted, moved, values := clues{deletedFiles: []string{"envs/pools/web.yaml"}}, clues{movedToFiles: []string{"envs/prod/next.yaml"}}, clues{before: "small\nfleet", after: "large\nfleet"}
	for name, c := range map[string]struct {
		clues           clues
		likelier, other edit
	}{
		"a dropped entry for the folder of a deleted pool": {deleted, edit{Position: at, removed: "- ../pools"}, edit{Position: at, removed: "- ../pool"}},
		"a dropped path from the root":                     {deleted, edit{Position: at, removed: "path: ./envs/pools"}, edit{Position: at, removed: "path: ./apps"}},
		"a key that renames a deleted pool":                {deleted, edit{added: "namePrefix: a"}, edit{added: "note: a"}},
		"an entry for the file that an object moved to":    {moved, edit{Position: at, added: "- next.yaml"}, edit{Position: at, added: "namePrefix: a"}},
		"a value that only the new object has":             {values, edit{added: "size: large"}, edit{added: "namespace: fleet"}},
		"a value that only the old object has":             {values, edit{removed: "size: small"}, edit{removed: "size: sm"}},
	} {
		t.Run(name, func(t *testing.T) { assert.Greater(t, c.clues.score(c.likelier), c.clues.score(c.other)) })
	}
}

func TestACommentIsNoPartOfAValue(t *testing.T) {
	for line, want := range map[string]string{
		"version: v1.2.3 # renovate: datasource=github": "v1.2.3",
		`version: "v1.2.3"  # it's pinned`:              "v1.2.3",
		`motd: "room #1"`:                               "room #1",
		"url: https://example.com/#top":                 "https://example.com/#top",
		"- pool.yaml # see: README":                     "pool.yaml",
	} {
		assert.Equal(t, want, lineValue(line), line)
	}
}
