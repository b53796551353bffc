package advisory

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/verdict"
)

// sides reads a text in which <OLD~NEW> marks the change.
func sides(text string) (old, changed string) {
	before, rest, _ := strings.Cut(text, "<")
	edit, after, _ := strings.Cut(rest, ">")
	from, to, _ := strings.Cut(edit, "~")
	return before + from + after, before + to + after
}

func TestChanges(t *testing.T) {
	deployment := func(name, labels, container string) string {
		return object("apps/v1", "Deployment", name, "labels: {"+labels+"}| spec: {template: {spec: {containers: [{name: manager, "+container+"}]}}}")
	}
	core := func(rest string) string { return object("operator/v1alpha2", "CoreProvider", "cluster-api", rest) }
	for text, want := range map[string]string{
		operator("Core", "cluster-api", "<v1.10.8~v1.11.3>"):                                                                                "cluster-api goes from v1.10.8 to v1.11.3",
		operator("ControlPlane", "kubeadm-control-plane", "<v1.10.8~v1.11.3>"):                                                              "control-plane-kubeadm goes from v1.10.8 to v1.11.3",
		operator("Infrastructure", "ibmcloud", "<v1.0.0~v1.1.0>"):                                                                           "infrastructure-ibmcloud goes from v1.0.0 to v1.1.0",
		operator("Addon", "helm", "<v1.0.0~v1.1.0>"):                                                                                        "",
		core("spec: {<version: v1.10.8~>}"):                                                                                                 "cluster-api gets another image",
		core("uid: u, resourceVersion: '1'| spec: {<version: v1.10.8~>}, status: {a: b}"):                                                   "",
		core("spec: {manager: {featureGates: {MachinePool: <true~false>}}}"):                                                                "cluster-api restarts with changed arguments",
		core("spec: {deployment: {replicas: <1~2>}}"):                                                                                       "",
		object("turtles-capi.cattle.io/v1alpha1", "CAPIProvider", "cp", "spec: {name: rke2, type: controlPlane, version: <v0.1.0~v0.2.0>}"): "control-plane-rke2 goes from v0.1.0 to v0.2.0",
		object("operators.coreos.com/v1alpha1", "Subscription", "mce", "spec: {name: multicluster-engine, channel: stable-2.<8~9>}"):        "hypershift gets another image",
		object("operators.coreos.com/v1alpha1", "Subscription", "other", "spec: {name: logging, channel: stable-2.<8~9>}"):                  "",
		deployment("a", "cluster.x-k8s.io/provider: infrastructure-aws", "image: 'example.com:5000/a:v2.<8~9>.0@sha256:0'"):                 "infrastructure-aws goes from v2.8.0 to v2.9.0",
		deployment("a", "", "image: 'example.com/kubeadm-control-plane-controller:v1.<8~9>.0'"):                                             "control-plane-kubeadm goes from v1.8.0 to v1.9.0",
		deployment("capz-controller-manager", "", "args: [--v=<2~4>]"):                                                                      "infrastructure-azure restarts with changed arguments",
		deployment("capz-controller-manager", "", "args: [<--v=2, --a~--a, --v, '2'>]"):                                                     "",
		deployment("operator", "", "image: 'example.com/web:v1.<8~9>.0'"):                                                                   "",
	} {
		old, changed := sides(text)
		changes := Changes(snapshot(t, old).All(), snapshot(t, changed).All())
		assert.Equal(t, want, strings.Join(lists.Map(changes, Change.String), "; "), text)
		if want != "" && strings.Contains(text, "kind: Deployment") {
			assert.True(t, install.MentionsController([]byte(changed)), "a reader would drop %s", text)
		}
	}
	assert.Empty(t, Changes(nil, snapshot(t, operator("Core", "cluster-api", "v1.11.3")).All()), "a first installation")
}

func TestStoredApprovalsDoNotHaveTheVersionOfAVendorTag(t *testing.T) {
	old, changed := sides(object("apps/v1", "Deployment", "capa-controller-manager",
		"spec: {template: {spec: {containers: [{name: manager, image: 'example.com/a:v2.<8~9>.0_vendor.1'}]}}}"))
	changes := Changes(snapshot(t, old).All(), snapshot(t, changed).All())

	require.Len(t, changes, 1)
	assert.Equal(t, "infrastructure-aws goes from v2.8.0+vendor.1 to v2.9.0+vendor.1", changes[0].String())
	assert.NotContains(t, changes[0].identity(), "v2.9")
}

func TestConditionsSeeWhatATopologyGenerates(t *testing.T) {
	ref := func(group, kind string) string {
		return "ref: {apiVersion: " + group + ".cluster.x-k8s.io/v1beta1, kind: " + kind + ", name: a}"
	}
	class := object("cluster.x-k8s.io/v1beta1", "ClusterClass", "a", "spec: {infrastructure: {"+ref("infrastructure", "DockerClusterTemplate")+"}, controlPlane: {"+ref("controlplane", "KubeadmControlPlaneTemplate")+"},"+
		`patches: [{name: a, enabledIf: '{{ eq .builtin.cluster.name "slow" }}', definitions: [{selector: {apiVersion: controlplane.cluster.x-k8s.io/v1beta1, kind: KubeadmControlPlaneTemplate, matchResources: {controlPlane: true}},`+
		"jsonPatches: [{op: add, path: /spec/template/spec/kubeadmConfigSpec/clusterConfiguration, value: {apiServer: {timeoutForControlPlane: 20m}}}]}]}]}") +
		object("infrastructure/v1beta1", "DockerClusterTemplate", "a", "spec: {template: {spec: {}}}") +
		object("controlplane/v1beta1", "KubeadmControlPlaneTemplate", "a", "spec: {template: {spec: {kubeadmConfigSpec: {preKubeadmCommands: [a]}}}}")
	cluster := func(name, class string) string {
		return object("cluster.x-k8s.io/v1beta1", "Cluster", name, "spec: {topology: {class: "+class+", version: v1.32.1, controlPlane: {replicas: 3}}}")
	}
	a := assess(t, operator("ControlPlane", "kubeadm", "v1.10.8"), operator("ControlPlane", "kubeadm", "v1.11.3"), class+cluster("slow", "a")+cluster("fast", "a")+cluster("lost", "b"))
	got := lists.Map(a.Verdicts(), func(r rollout.Rollout) string { return r.Cluster + " " + string(r.Rolls) })
	assert.Equal(t, []string{"lost unknown", "slow yes"}, got)
	assert.Contains(t, fmt.Sprint(a.Result().Findings), "manages 3 pools with 9 machines")
}

func TestVersionsBeyondTheAdvisoriesAreNotCalledSafe(t *testing.T) {
	for to, want := range map[string]bool{"v1.15.1": false, "v1.99.0": true, "latest": true} {
		a := assess(t, operator("Core", "cluster-api", "v1.14.0"), operator("Core", "cluster-api", to), plane("Kubeadm", ""))
		assert.Equal(t, want, strings.Contains(a.Result().Findings[0].Message, "not known to be safe"), to)
	}
}

func TestSettingsAreNotPrinted(t *testing.T) {
	a := assess(t, hypershift("", "args: [run]"), hypershift("", "args: [run, --registry-overrides=hunter2, --token, hunter2]"), hostedPool("type: AWS", ""))
	require.Len(t, a.Verdicts(), 1)
	assert.NotContains(t, fmt.Sprint(a.Result(), a.Verdicts()), "hunter2")
}

func TestAmendNeverLowersAVerdict(t *testing.T) {
	for _, v := range []struct{ own, upgrade, want rollout.Answer }{
		{rollout.No, rollout.Unknown, rollout.Unknown},
		{rollout.Unknown, rollout.Yes, rollout.Yes},
		{rollout.Yes, rollout.Unknown, rollout.Yes},
		{rollout.Refused, rollout.Yes, rollout.Refused},
	} {
		own := rollout.Rollout{Rolls: v.own}
		Amend(verdict.Of(&own), rollout.Rollout{Rolls: v.upgrade, Upgrade: "a"})
		assert.Equal(t, v.want, own.Rolls, v)
	}
}

func TestAKnownBadReleaseNeedsVisiblePools(t *testing.T) {
	for to, want := range map[string]bool{"v2.0.0": true, "v2.0.1": false} {
		changed := operator("ControlPlane", "k0smotron", to)
		a := assess(t, operator("ControlPlane", "k0smotron", "v1.10.6"), changed, changed)
		assert.Equal(t, want, a.WhyVerdictNeeded(snapshot(t, changed).All()[0].Reference()) != "", to)
	}
}
