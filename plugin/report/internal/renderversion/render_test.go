package renderversion

import (
	"strings"
	"testing"

	rendering "github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/golden"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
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
