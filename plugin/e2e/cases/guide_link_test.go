package cases

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestReportLinksToTheRecoveryGuideOnce(t *testing.T) {
	link := regexp.MustCompile(`guides/recover\.md[#a-z-]*`)
	for _, row := range []struct {
		name, dump string
		args, want []string
	}{
		{"a failed rollout of workers", "command-stays-whole-a/dump.yaml", []string{"md/shop-gpu", "-n", "fleet", "--now", "2026-12-10T12:00:00Z"}, []string{"guides/recover.md"}},
		{"that rollout within its limit", "command-stays-whole-a/dump.yaml", []string{"md/shop-gpu", "-n", "fleet", "--now", "2026-12-10T11:26:00Z"}, nil},
		{"a dead member", "dead-host-a/input.yaml", []string{"kcp/shop-cp"}, []string{"guides/recover.md#a-control-plane"}},
		{"a NodePool", "joining-without-ignition-a/control.yaml", []string{"np/compute", "-n", "clusters", "--now", "2026-12-30T12:00:00Z"}, []string{"guides/recover.md#a-nodepool"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			assert.Equal(t, row.want, link.FindAllString(string(explainEdited(t, row.dump, nil, row.args...)), -1))
		})
	}
}
