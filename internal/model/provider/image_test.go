package provider

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

func TestVersionsInImageNames(t *testing.T) {
	for name, want := range map[string]string{
		"ubuntu-2404-kube-v1.32.6":                                "[v1.32.6]",
		"ubuntu-2004-kube-v1.21.1+vmware.1":                       "[v1.21.1]",
		"ubuntu-22.04-1.31.4":                                     "[v1.31.4]",
		"flatcar-stable-3815.2.1-kube-v1.32":                      "[v1.32]",
		"cluster-api-ubuntu-2204-v1-30-2-nightly":                 "[v1.30.2]",
		"capi-k8s-1-31-20250101":                                  "[v1.31]",
		"kube-v1.31-2":                                            "[v1.31]",
		"k8s-1dot32dot1-ubuntu-2204":                              "[v1.32.1]",
		"quay.io/capk/ubuntu-2204-container-disk:v1.30.1":         "[v1.30.1]",
		"http://172.1.31.2/UBUNTU_22.04_K8S_v1.29.0.img?v=1.33.0": "[v1.29.0]",
		"bottlerocket-vmware-k8s-1.33-x86_64-v1.32.0":             "[v1.33]",
		"bottlerocket-v1.32.0":                                    "[]",
		"v1.32.6":                                                 "[v1.32.6]",
		"rocky-9.1-1.32.6":                                        "[v1.32.6]",
		"ubuntu-24.04.1-1.32.6":                                   "[v1.32.6]",
		"ubuntu-2025-01-21-1.32.6":                                "[v1.32.6]",
		"talos-v1.11.2":                                           "[]",
		"golden-image-1.12.0":                                     "[]",
		"ubuntu-24.04.1-20250131":                                 "[]",
		"rhel-9.1.30":                                             "[]",
		"photon-5-1-31":                                           "[]",
		"kernel-5.15.0-1.31":                                      "[]",
		"build-21.32.1":                                           "[]",
		"ubuntu-2404-kube-${KUBERNETES_VERSION}":                  "[]",
	} {
		assert.Equal(t, want, fmt.Sprint(versionsIn(name, 33)), name)
	}
}

func TestOtherImageVersion(t *testing.T) {
	tags := func(tags ...any) Object { return Object{"templateSelector": Object{"matchTags": tags}} }
	volumes := Object{"virtualMachineTemplate": Object{"spec": Object{"template": Object{"spec": Object{
		"volumes": []any{Object{"name": "other"}, Object{"containerDisk": Object{"image": "node:v1.32.1"}}},
	}}}}}
	for _, v := range []struct {
		kind string
		spec Object
		want string
	}{
		{"VSphereMachineTemplate", Object{"template": "kube-v1.33.4"}, ""},
		{"VSphereMachineTemplate", Object{"template": "kube-v1.33"}, ""},
		{"VSphereMachineTemplate", Object{"template": "kube-v1.33.1"}, "v1.33.1"},
		{"VSphereMachineTemplate", Object{"folder": "kube-v1.32.1"}, ""},
		{"OpenStackMachineTemplate", Object{"image": "kube-v1.32.1"}, "v1.32.1"},
		{"OpenStackMachineTemplate", Object{"image": Object{"filter": Object{"name": "kube-v1.32.1"}}}, "v1.32.1"},
		{"ProxmoxMachineTemplate", tags("capi", "v1.32.1"), "v1.32.1"},
		{"ProxmoxMachineTemplate", tags("v1.32.1", "v1.33.4"), ""},
		{"Metal3MachineTemplate", Object{"image": Object{"url": "https://example.com/kube-v1.33/kube-v1.33.1.qcow2"}}, "v1.33.1"},
		{"Metal3MachineTemplate", Object{"image": Object{"url": "https://example.com/kube-v1.33/kube-v1.33.4.qcow2"}}, ""},
		{"KubevirtMachineTemplate", volumes, "v1.32.1"},
	} {
		o := Object{"spec": Object{"template": Object{"spec": v.spec}}}
		_, named := OtherImageVersion(v.kind, func(path ...string) any { return valueAt(o, strings.Join(path, ".")) }, version.ParseOrZero("v1.33.4"))
		assert.Equal(t, v.want, named, "%s %v", v.kind, v.spec)
	}
}
