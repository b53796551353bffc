package renderversion

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
)

func TestPageOfMissingBump(t *testing.T) {
	const kubelet = "ConfigMap/kube-system/kubelet"
	script := strings.Repeat("echo start; ", 10)
	d := &Render{Verdict: rendering.MissingBump, BaseVersion: new(int64(3)), HeadVersion: new(int64(3)), Changes: []rendering.Change{
		{Document: kubelet, Path: "/data/maxPods", Kind: rendering.Changed, From: new("110"), To: new("250")},
		{Document: kubelet, Path: "/data/script", Kind: rendering.Changed, From: new(script + "exit 0"), To: new(script + "exit 1")},
		{Document: "Secret/kube-system/join", Path: "/data/token", Kind: rendering.Added, Secret: true},
	}}
	d.Seal()
	golden.Equal(t, "missing-bump.txt", []byte(d.Text(display.Style{Width: 80})))
}

func TestIdenticalChangesArePrintedOnce(t *testing.T) {
	d := &Render{Verdict: rendering.MissingBump}
	long := strings.Repeat("x", 100)
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		d.Changes = append(d.Changes,
			rendering.Change{Document: name, Path: "/label", Kind: rendering.Changed, From: new("1"), To: new("2")},
			rendering.Change{Document: name, Path: "/script", Kind: rendering.Added, To: new(long + name)},
			rendering.Change{Document: name, Path: "/token", Kind: rendering.Changed, Secret: true},
		)
	}
	d.Seal()

	text := d.Text(display.Style{})
	assert.Contains(t, text, "5 documents: a, b, c and 2 more\n  ~ /label  1 -> 2\n")
	assert.Equal(t, 1, strings.Count(text, "/label"))
	assert.Equal(t, 5, strings.Count(text, "/script"), "the values differ beyond their excerpts")
	assert.Equal(t, 5, strings.Count(text, "/token"), "hidden values may differ")
	assert.Contains(t, d.Text(display.Style{Wide: true}), "a, b, c, d")
}
