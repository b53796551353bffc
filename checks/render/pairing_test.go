package render

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func sideWith(t *testing.T, documents ...string) *Side {
	outputs, err := outputsOf([]Rendered{{Bundles: [][]byte{[]byte(strings.Join(documents, "\n---\n"))}}}, Options{})
	require.NoError(t, err)
	return NewSide(Version{}, nil, outputs)
}

func changeList(base, head *Side) string {
	return strings.Join(lists.Map(head.ChangesSince(base), func(c Change) string { return c.Kind + " " + c.Document + c.Path }), ", ")
}

func TestDocumentsWithoutMetadataAreMatched(t *testing.T) {
	const machine, a, b, clock = "machine: {}", "{kind: Link, name: a}", "{kind: Link, name: b}", "kind: Clock"
	base := sideWith(t, machine, a, b)
	for _, test := range []struct {
		head              []string
		fromBase, fromPin string
	}{
		{[]string{machine, a, b}, "", ""},
		{[]string{clock, machine, a, b}, "added Clock", "added Clock"},
		{[]string{machine, b}, "removed Link/a", "removed #1"},
		{[]string{machine, clock, a, "{kind: Link, name: b, up: true}"}, "added Clock, added Link/b/up", "added Clock, changed Link/b"},
		{[]string{machine, b, a}, "changed #1, changed #2", "changed #1, changed #2"},
	} {
		assert.Equal(t, test.fromBase, changeList(base, sideWith(t, test.head...)))
		assert.Equal(t, test.fromPin, changeList(base.Pinned().Side(), sideWith(t, test.head...)))
	}
}

func TestHashedNamesArePairedIfUnambiguous(t *testing.T) {
	named := func(names string) *Side {
		return sideWith(t, lists.Map(strings.Fields(names), func(name string) string { return "{apiVersion: v1, kind: T, metadata: {name: " + name + "}}" })...)
	}
	for _, test := range [][3]string{
		{"md-1a2b3c", "md-7g8h9k2m4t", "changed T/md-7g8h9k2m4t/metadata/name"},
		{"md-1a2b3c-user", "md-4d5e6f-user", "changed T/md-4d5e6f-user/metadata/name"},
		{"c-10001-aaaaa c-10002-bbbbb", "c-10001-ccccc c-10002-ddddd", "changed T/c-10001-ccccc/metadata/name, changed T/c-10002-ddddd/metadata/name"},
		{"md-large", "md-small", "removed T/md-large, added T/md-small"},
		{"md-11111", "md-22222 md-33333", "removed T/md-11111, added T/md-22222, added T/md-33333"},
	} {
		assert.Equal(t, test[2], changeList(named(test[0]), named(test[1])))
	}
}

func TestCompanionDocumentsAreAddedAndMainOnesChanged(t *testing.T) {
	const hostname = "kind: HostnameConfig"
	pinned := sideWith(t, "{type: controlplane, hostname: a}", "{type: worker, hostname: a}").Pinned().Side()
	head := sideWith(t, "type: controlplane", hostname, "type: worker", hostname)

	assert.Equal(t, "changed #0, changed #2, added #3, added HostnameConfig", changeList(pinned, head))
}

func TestEmptiedFileIsNamed(t *testing.T) {
	base, head := sideWith(t, "type: controlplane", "type: worker"), sideWith(t, "type: worker")
	base.Outputs[0].Documents[0].File = "old/controlplane.yaml"
	base.Outputs[0].Documents[1].File = "old/worker.yaml"
	head.Outputs[0].Documents[0].File = "new/worker.yaml"

	want := []Change{{Case: base.Outputs[0].Case, Document: "#0", File: "old/controlplane.yaml", Kind: Removed}}
	assert.Equal(t, want, head.ChangesSince(base))
	assert.Equal(t, want, Diff(base.Outputs, head.Outputs))
}

func TestAnObjectInAnotherAPIVersionShowsItsFields(t *testing.T) {
	object := func(apiVersion, spec string) *Side {
		return sideWith(t, "{apiVersion: "+apiVersion+", kind: T, metadata: {name: a}, spec: {"+spec+"}}")
	}
	base := object("example.com/v1", "size: 1")

	assert.Equal(t, "changed T/a/apiVersion", changeList(base, object("example.com/v2", "size: 1")))
	assert.Equal(t, "changed T/a/apiVersion, changed T/a/spec/size", changeList(base, object("example.com/v2", "size: 2")))
	assert.Equal(t, "removed T/a, added T/a", changeList(base, object("example.org/v1", "size: 1")), "another group has another object")
}

func TestAChangeSaysIfOnlyWhiteSpaceDiffers(t *testing.T) {
	for text, want := range map[string]bool{`"echo  a\n"`: true, `"echo b"`: false, `"echoa"`: false} {
		changes := sideWith(t, "script: "+text).ChangesSince(sideWith(t, `script: "echo a"`))
		require.Len(t, changes, 1)
		assert.Equal(t, want, changes[0].OnlyWhiteSpace, text)
	}
}
