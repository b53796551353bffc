package check

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

func TestUnreadFilesBesideAnotherNodeManager(t *testing.T) {
	const translation = "{title: Hallo SIZE, menu: {home: Start}}\n"
	for name, tc := range map[string]struct {
		manifest, unread string
		want             int
	}{
		"a translation":            {karpenterPool, translation, program.ExitOK},
		"the version of a cluster": {karpenterPool, "{kubernetesVersion: v1.33.SIZE}\n", program.ExitFindings},
		"the image of a pool":      {karpenterPool, "{nodePools: {web: {image: os-SIZE}}}\n", program.ExitFindings},
		"a second document":        {karpenterPool, "{owner: shop}\n---\n{instanceType: mSIZE}\n", program.ExitFindings},
		"a template":               {karpenterPool, "{{ if .large }}\ninstanceType: mSIZE\n{{ end }}\n", program.ExitFindings},
		"nothing else makes nodes": {account, translation, program.ExitFindings},
	} {
		t.Run(name, func(t *testing.T) {
			unread := edits{"site/de.yaml": tc.unread}
			enterHistory(t, unread.and(edits{"nodes/pool.yaml": tc.manifest}).sized("1"))
			unread.sized("2").write(t)

			got := program.Run(t, gateOnHead...)
			assert.Equal(t, tc.want, got.Code, got)
		})
	}
}
