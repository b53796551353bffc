package chart

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/partial"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestWhichFilesAreDumps(t *testing.T) {
	const item = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}"
	for name, tc := range map[string]struct {
		text string
		// line is that of the fault, or 0.
		line int
	}{
		"objects and comments":         {"# none\n---\n" + item, 0},
		"a list":                       {"{apiVersion: v1, kind: List, items: [" + item + "]}", 0},
		"not without a name":           {"{apiVersion: v1, kind: ConfigMap}", 1},
		"not without a kind":           {"{apiVersion: v1, metadata: {name: a}}", 1},
		"not without an API version":   {"{kind: ConfigMap, metadata: {name: a}}", 1},
		"not a list of texts":          {"{apiVersion: v1, kind: List, items: [a]}", 1},
		"not a list of nameless items": {"{apiVersion: v1, kind: ConfigMapList, items: [{}]}", 1},
		"not with broken YAML later":   {item + "\n---\n[", 3},
	} {
		t.Run(name, func(t *testing.T) {
			err := CheckLookup(render.File{Name: "dump.yaml", Text: []byte(tc.text)})
			if tc.line == 0 {
				assert.NoError(t, err)
				return
			}
			var fault *manifest.Error
			require.ErrorAs(t, err, &fault)
			assert.Equal(t, tc.line, fault.Line)
		})
	}
}

func TestWhatADumpAnswers(t *testing.T) {
	const (
		single = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: team}}"
		list   = "{apiVersion: v1, kind: List, items: [" + single + "]}"
		typed  = "{apiVersion: v1, kind: ConfigMapList, items: [{metadata: {name: a, namespace: team}}]}"
		empty  = "{apiVersion: v1, kind: ConfigMapList}"
	)
	// A call is the arguments of `lookup`, joined by slashes.
	for name, tc := range map[string]struct{ dump, call, want string }{
		"an object by its name":                  {single, "v1/ConfigMap/team/a", "found"},
		"an item of a list":                      {list, "v1/ConfigMap/team/a", "found"},
		"an item of a typed list":                {typed, "v1/ConfigMap/team/a", "found"},
		"a cluster-wide object in any namespace": {"{apiVersion: v1, kind: Node, metadata: {name: a}}", "v1/Node/team/a", "found"},
		"an object whose kind ends in List":      {"{apiVersion: v1, kind: AllowList, metadata: {name: a}}", "v1/AllowList//a", "found"},
		"an object shows no other name absent":   {single, "v1/ConfigMap/team/b", "unknown"},
		"a list does":                            {list, "v1/ConfigMap/team/b", "absent"},
		"an empty list does in any namespace":    {empty, "v1/ConfigMap/team/b", "absent"},
		"nothing about another namespace":        {typed, "v1/ConfigMap/other/a", "unknown"},
		"nothing about another kind":             {list, "v1/Service/team/a", "unknown"},
		"nothing about another version":          {list, "v2/ConfigMap/team/a", "unknown"},
		"the objects of a kind":                  {single, "v1/ConfigMap//", "1 listed"},
		"an empty list":                          {empty, "v1/ConfigMap//", "0 listed"},
		"no list of another kind":                {list, "v1/Service//", "unknown"},
	} {
		t.Run(name, func(t *testing.T) {
			var d dump
			require.NoError(t, d.read(render.File{Text: []byte(tc.dump)}))
			args := strings.Split(tc.call, "/")
			found := d.answer(partial.Call{APIVersion: args[0], Kind: args[1], Namespace: args[2], Name: args[3]})
			items, isList := found.Object["items"].([]any)
			got := "found"
			switch {
			case !found.Known:
				got = "unknown"
			case isList:
				got = fmt.Sprint(len(items), " listed")
			case len(found.Object) == 0:
				got = "absent"
			}
			assert.Equal(t, tc.want, got)
		})
	}
}
