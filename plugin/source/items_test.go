package source

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source/internal/inputtest"
)

// places lists the objects of a snapshot with the positions of their names.
func placesOf(s *model.Snapshot) []string {
	var out []string
	for _, o := range s.All() {
		out = append(out, fmt.Sprintf("%v %d %v", o.Ref(), o.Origin.Document, o.At(o.Get("metadata", "name"))))
	}
	return out
}

func TestLongListsAreReadInParts(t *testing.T) {
	for _, indent := range []string{"", "  "} {
		text := "a: b\n---\n" + inputtest.List("List", 2500, indent)

		got := loadText(t, text)
		require.Equal(t, model.ReadStats{Files: 1, Documents: 1, SkippedDocuments: 1}, got.Stats())
		// An alias of what another item holds keeps a list whole.
		whole := loadText(t, strings.Replace(strings.Replace(text, "{a: b}", "&x {a: b}", 1), "    - {a: b}\n"+indent+"- ", "    - *x\n"+indent+"- ", 1))
		require.Equal(t, placesOf(whole), placesOf(got))
		require.Len(t, got.All(), 2500)
	}
}

func TestUnwantedItemsAreLeftOut(t *testing.T) {
	for _, indent := range []string{"", "   "} {
		text := inputtest.List("List", 30, indent)

		all := loadText(t, text)
		s, err := Load(context.Background(), Options{Filenames: []string{"-"}, Stdin: strings.NewReader(text), Kinds: inputtest.OnlyNodePools})
		require.NoError(t, err)
		require.Len(t, s.All(), 10)
		require.Subset(t, placesOf(all), placesOf(s))
		require.Equal(t, all.Stats(), s.Stats())
	}
}

// TestPartsOfLists: kubectl prints the kind of a list behind its items, and others print
// the items alone.
func TestPartsOfLists(t *testing.T) {
	for _, list := range []string{inputtest.List("List", 3, ""), inputtest.List("NodePoolList", 3000, "  ")} {
		text, _, _ := strings.Cut(list, "\nkind: ")
		_, err := Load(context.Background(), Options{Filenames: []string{"-"}, Stdin: strings.NewReader(text)})
		require.ErrorContains(t, err, "the file is cut off: the list has items, but lacks the field kind that follows them")
		_, text, _ = strings.Cut(text, "items:\n")
		require.Equal(t, len(loadText(t, list).All()), len(loadText(t, text).All()))
	}
	require.Equal(t, 1, loadText(t, "- {name: a, items: [1]}\n- {name: b}\n").Stats().SkippedDocuments)
	require.Equal(t, 1, loadText(t, "apiVersion: 1\nitems:\n- {title: soup}\n").Stats().SkippedDocuments)
}

// A text across lines that looks like an item makes a part that is no YAML by
// itself: then the whole list decides.
func TestListIsReadWholeWhenAPartIsBroken(t *testing.T) {
	s := loadText(t, inputtest.ListWithFalseItem())
	require.Len(t, s.All(), 2500)
	require.Equal(t, model.ReadStats{Files: 1, Documents: 1}, s.Stats())
}

// Lists that are too long for one piece are read while they come in. Texts that
// look like aliases are none, and an alias within one item is fine.
func TestListsOfAnyLength(t *testing.T) {
	text := strings.Replace(inputtest.List("List", 2500, "  "), "      - a\n", "      - a *word &more\n", 1)
	text = "a: b\n---\n" + strings.Replace(text, "{a: b}", "{a: &x b, c: *x}", 1) + "---\n" + strings.ReplaceAll(inputtest.List("List", 2500, ""), "name: x", "name: y")
	want := loadText(t, text)
	require.Len(t, want.All(), 5000)
	for _, limit := range []int64{10_000, 100_000, 300_000} {
		s, err := load(t, Options{Stdin: strings.NewReader(text), Limits: Limits{ParseBytes: limit}}, "-")
		require.NoError(t, err)
		require.Equal(t, placesOf(want), placesOf(s))
		require.Equal(t, want.Stats(), s.Stats())

		s, err = load(t, Options{Stdin: strings.NewReader(text), Limits: Limits{ParseBytes: limit}, Kinds: inputtest.OnlyNodePools}, "-")
		require.NoError(t, err)
		require.Len(t, s.All(), 1668)
	}
}

func TestLongTextsThatAreNoLists(t *testing.T) {
	list := inputtest.List("List", 2500, "")
	for name, test := range map[string]struct{ text, want string }{
		"an object":         {strings.Replace(list, "items:", "parts:", 1), "standard input:2: a YAML document of more than 10000 bytes that is not a plain list"},
		"no kind":           {strings.Replace(list, "kind: List", "x: List", 1), "standard input:2: a YAML document of more than 10000 bytes that is not a plain list"},
		"an error":          {strings.Replace(list, "name: x9\n", "name: x: 9\n", 1), "standard input:133: a YAML document of more than 10000 bytes that is not a plain list: not valid YAML: unexpected colon: check the indentation, or quote the value"},
		"alias between two": {strings.Replace(strings.Replace(list, "name: x0\n", "name: &a x0\n", 1), "name: x9\n", "name: *a\n", 1), "standard input:133: a YAML document of more than 10000 bytes that is not a plain list: not valid YAML: an alias without its anchor"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := load(t, Options{Stdin: strings.NewReader(test.text), Limits: Limits{ParseBytes: 10_000}}, "-")
			require.EqualError(t, err, test.want)
			require.ErrorIs(t, err, ErrLimit)
		})
	}
}

// endless is a device that never ends.
type endless struct{ read atomic.Int64 }

func (e *endless) Read(p []byte) (int, error) {
	clear(p)
	e.read.Add(int64(len(p)))
	return len(p), nil
}

func TestEndlessDevice(t *testing.T) {
	device := &endless{}
	_, err := load(t, Options{Stdin: device}, "-")
	require.EqualError(t, err, "standard input:1: not UTF-8 text")
	require.Less(t, device.read.Load(), int64(4<<20))
}

func TestRepeatedItemsKeyHidesNoObject(t *testing.T) {
	const (
		list     = "apiVersion: v1\nkind: List\n"
		unwanted = "items:\n- apiVersion: v1\n  kind: Service\n  metadata: {name: s}\n"
		wanted   = "items: [{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: a}}]\n"
	)
	for name, text := range map[string]string{
		"after the items":   list + unwanted + wanted,
		"after another key": unwanted + list + wanted,
		"before the items":  list + wanted + unwanted,
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Load(t.Context(), Options{Filenames: []string{"-"}, Stdin: strings.NewReader(text), Kinds: inputtest.OnlyNodePools})
			require.ErrorContains(t, err, "a key of a list appears twice")
		})
	}
}

func TestDocumentsBeforeALongListAreCounted(t *testing.T) {
	text := strings.Repeat("apiVersion: v1\nkind: Service\nmetadata: {name: s}\n---\n", 3) +
		"apiVersion: v1\nkind: List\nitems:\n" +
		strings.Repeat("- apiVersion: v1\n  kind: Service\n  metadata: {name: s}\n", 10_000)

	s, err := Load(t.Context(), Options{
		Filenames: []string{"-"}, Stdin: strings.NewReader(text),
		Kinds: inputtest.OnlyNodePools, Limits: Limits{ParseBytes: 4096},
	})
	require.NoError(t, err)
	require.Equal(t, 4, s.Stats().Documents)
}
