package yamlscan

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/input"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/inputtest"
)

// The tests of package source rely on these lists being cut.
func TestCutList(t *testing.T) {
	for _, indent := range []string{"", "  ", "   "} {
		l, cut := cutList([]byte(inputtest.List("List", 2500, indent)), nil)
		require.True(t, cut)
		require.Len(t, l.items, 2500)

		l, cut = cutList([]byte(inputtest.List("List", 30, indent)), input.Unwanted(inputtest.OnlyNodePools))
		require.True(t, cut)
		require.Len(t, l.items, 10)
	}

	_, cut := cutList([]byte(inputtest.ListWithFalseItem()), nil)
	require.True(t, cut)
}

func TestCutListLeavesAlone(t *testing.T) {
	drop := input.Unwanted(inputtest.OnlyNodePools)
	list := inputtest.List("List", 3, "")
	for name, text := range map[string]string{
		"no list":             strings.Replace(list, "kind: List", "kind: Bundle", 1),
		"no kind":             strings.Replace(list, "kind: List", "x: List", 1),
		"unclear kind":        strings.Replace(list, "kind: List", "\"kind\": List", 1),
		"items twice":         list + "items:\n- a\n",
		"items elsewhere":     strings.Replace(list, "items:", "parts:", 1),
		"items in flow style": "apiVersion: v1\nkind: List\nitems: [{kind: ConfigMap, apiVersion: v1}]\n",
		"no items":            "apiVersion: v1\nitems:\nkind: List\n",
		"text at the margin":  strings.Replace(list, "kind: NodePool\n    text", "kind: \"\n- NodePool\"\n    text", 1) + "\"x\": y\n",
		"less indented":       strings.Replace(inputtest.List("List", 3, "  "), "        b", " b", 1),
		"other line breaks":   strings.Replace(list, "{a: b}", "\"\u2028\"", 1),
		"after the marker":    "--- # x\n" + list,
	} {
		t.Run(name, func(t *testing.T) {
			_, cut := cutList([]byte(text), drop)
			require.False(t, cut)
		})
	}
}

func TestItemsInDoubtAreKept(t *testing.T) {
	drop := input.Unwanted(inputtest.OnlyNodePools)
	for name, item := range map[string]string{
		"no kind":             "- apiVersion: v1\n  metadata: {}\n",
		"kind twice":          "- apiVersion: v1\n  kind: ConfigMap\n  kind: NodePool\n",
		"quoted key":          "- apiVersion: v1\n  kind: ConfigMap\n  \"kind\": NodePool\n",
		"flow style":          "- {apiVersion: v1, kind: ConfigMap}\n",
		"on the next line":    "-\n  apiVersion: v1\n  kind: ConfigMap\n",
		"after a remark":      "- # remark\n  apiVersion: v1\n  kind: ConfigMap\n",
		"half indented":       "-   apiVersion: v1\n    kind: ConfigMap\n  kind: NodePool\n",
		"open quote":          "- apiVersion: v1\n  kind: ConfigMap\n  a: \"\n   b\"\n",
		"escaped quote":       "- apiVersion: v1\n  kind: ConfigMap\n  a: \"\\\"\n   b\"\n",
		"list in a list":      "- apiVersion: v1\n  kind: ConfigMapList\n  items: []\n",
		"wanted":              "- apiVersion: hypershift.openshift.io/v1\n  kind: NodePool\n",
		"wanted, wide indent": "-    apiVersion: hypershift.openshift.io/v1\n     kind: NodePool\n",
	} {
		t.Run(name, func(t *testing.T) {
			l, ok := findItems([]byte("apiVersion: v1\nkind: List\nitems:\n" + item))
			require.True(t, ok)
			require.Len(t, l.wantedItems(drop), 1)
		})
	}
}

func TestItemsOfATypedListNeedNoKind(t *testing.T) {
	l, ok := findItems([]byte("apiVersion: v1\nkind: ConfigMapList\nitems:\n- metadata: {name: a}\n- metadata: {name: b}\n"))
	require.True(t, ok)
	require.Empty(t, l.wantedItems(input.Unwanted(inputtest.OnlyNodePools)))
	require.Len(t, l.wantedItems(input.Unwanted(func(gk model.GroupKind) bool { return gk.Kind == "ConfigMap" })), 2)
}

func FuzzCutList(f *testing.F) {
	for _, indent := range []string{"", " "} {
		f.Add(inputtest.List("List", 3, indent))
		f.Add(inputtest.List("NodePoolList", 2, indent))
	}
	f.Add("kind: List\napiVersion: v1\nitems:\n- a: \"\n- kind: ConfigMap\n  apiVersion: v1\n  x: \"\n  kind: NodePool\n")
	f.Fuzz(func(t *testing.T, text string) {
		// Without kinds to drop, the parts hold what the whole holds.
		data := []byte(text)
		l, ok := findItems(data)
		if !ok || l.itemTypeMeta().uncertain || hasRareBreak(data) {
			return
		}
		p := parser{limits: input.WithDefaults(input.Limits{})}
		whole, _, err := p.parse(chunk{data: data, line: 1}, "x.yaml")
		if err != nil || len(whole) != 1 {
			return
		}
		want := whole[0].Get("items").Items()
		var got []model.Value
		for i := range l.items {
			part, err := p.parseItems(l.items[i:i+1], chunk{line: 1}, "x.yaml")
			if err != nil {
				return // the whole list is parsed then
			}
			got = append(got, part...)
		}
		require.Len(t, got, len(want))
		for i := range want {
			require.Equal(t, want[i].Line(), got[i].Line())
			require.Equal(t, want[i].Get("kind").Text(), got[i].Get("kind").Text())
		}
	})
}
