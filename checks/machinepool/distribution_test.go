package machinepool

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

func TestIsOnlyForRKE2OrK3s(t *testing.T) {
	tests := []struct {
		name, script string
		want         bool
	}{
		{name: "RKE2", script: "mkdir /etc/rancher/rke2", want: true},
		{name: "K3s", script: "systemctl enable k3s-agent", want: true},
		{name: "RKE2 and kubeadm", script: "touch /etc/rancher/rke2/config.yaml /etc/default/kubelet"},
		{name: "RKE2 only in a comment", script: "# RKE2 would read /etc/rancher/rke2"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			in := input(t, "-- module/main.tf --\nlocals {\nscript = <<END\n"+tt.script+"\nEND\n}\n", module.Terraform)

			assert.Equal(t, tt.want, in.isOnlyForRKE2OrK3s())
		})
	}
}
