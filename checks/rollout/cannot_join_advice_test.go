package rollout

import (
	"encoding/base64"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// advisedTrial is a change with the advice of rollout/cannot-join for it, and the rules that report it.
type advisedTrial struct {
	obstacleTrial
	advice string
	rules  []string
}

func advise(t *testing.T, trial obstacleTrial) advisedTrial {
	t.Helper()
	advised := advisedTrial{obstacleTrial: trial}
	_, result := evaluate(t, trial.with, trial.without)
	for _, f := range result.Findings {
		if f.Rule == "rollout/cannot-join" {
			advised.advice += f.Fix.Description
		} else if f.Severity != model.Info {
			advised.rules = append(advised.rules, f.Rule)
		}
	}
	return advised
}

func TestFollowingTheAdviceRemovesAnObstacle(t *testing.T) {
	vSphere := func(image, config string) []string {
		return workersOn("VSphereMachineTemplate", "{template: "+image+"}", "KubeadmConfigTemplate", config)
	}
	plane := func(config string) []string { return []string{sample.ControlPlane{Config: config}.YAML()} }
	const external = "joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: external}]}}"
	trials := lists.Map(append([]obstacleTrial{
		{with: vSphere("ubuntu", "{format: ignition}"), without: vSphere("a", "{}")},
		{with: vSphere("flatcar", "{format: cloud-config}"), without: vSphere("a", "{}")},
		{with: vSphere("a", "{format: cloud-config}"), without: vSphere("a", "{"+external+"}")},
		{with: workersOn("VSphereMachine", "{}", "KubeadmConfigTemplate", "{}"), without: workersOn("VSphereMachineTemplate", "{}", "KubeadmConfigTemplate", "{}")},
		{with: workersOn("VSphereMachineTemplate", "{template: a}", "KubeadmConfig", "{}"), without: vSphere("a", "{}")},
		{with: plane("{clusterConfiguration: {imageRepository: k8s.gcr.io}}"), without: plane("{}")},
		{with: plane(`{files: [{path: /vip.yaml, content: "name: vip_leaderelection\npath: /etc/kubernetes/admin.conf"}]}`), without: plane("{}")},
	}, obstacleTrials()...), func(trial obstacleTrial) advisedTrial { return advise(t, trial) })

	// Each row edits the first change whose advice has these words.
	for _, test := range []struct{ advice, old, new string }{
		{"ends in MachineTemplate", "VSphereMachine", "VSphereMachineTemplate"},
		{"ends in ConfigTemplate", "KubeadmConfig", "KubeadmConfigTemplate"},
		{"set format: ignition", "cloud-config", "ignition"},
		{"remove format: ignition", "format: ignition", ""},
		{"use an image with Ignition", "ubuntu", "flatcar"},
		{"set s3Bucket", "region: a", "region: a, s3Bucket: {name: a}"},
		{"{% raw %}", "{{.ID}}", "{% raw %}{{.ID}}{% endraw %}"},
		{"base64", `preKubeadmCommands: ["ctr -f {{.ID}}"]`, "files: [{path: /a, encoding: base64, content: " + base64.StdEncoding.EncodeToString([]byte("ctr -f {{.ID}}")) + "}]"},
		{"registry.k8s.io", "k8s.gcr.io", "registry.k8s.io"},
		{"super-admin.conf", "files:", `preKubeadmCommands: ["test ! -f /run/kubeadm/kubeadm.yaml || sed -i s/admin/super-admin/ /vip.yaml"], files:`},
		{"add the patch files", "joinConfiguration:", `files: [{path: /etc/patches/kubeletconfiguration.yaml, content: "maxPods: 99"}], joinConfiguration:`},
		{"socket of containerd", "/var/run/dockershim.sock", "unix:///run/containerd/containerd.sock"},
		{"remove nodeRegistration.name", `name: "{{ ds.meta_data.hostname }}"`, ""},
		{"larger machine", "t3.micro", "t3.small"},
		{"raise it to v3.6", "3.5.24", "3.6.5"},
		{"remove the imageTag", "imageTag: 3.5.24-0", "dataDir: /var/lib/etcd"},
		{"remove --enable-v2", `{name: proxy-refresh-interval, value: "1"}`, ""},
		{"replace each --experimental", "experimental-", ""},
		{"apiServer.extraVolumes", "extraVolumes: [", "extraVolumes: [{name: a, hostPath: /etc/audit, mountPath: /etc/audit}"},
		{"add the file under", "clusterConfiguration:", "files: [{path: /etc/audit/policy.yaml, content: a}], clusterConfiguration:"},
		{"remove the flag;", `{name: anonymous-auth, value: "false"}`, ""},
		{"move the OIDC settings", "{name: oidc-issuer-url, value: https://id.example}, {name: oidc-client-id, value: a}, ", ""},
		{"set both flags", "extraArgs: [", "extraArgs: [{name: oidc-client-id, value: a}, "},
		{"move those settings", ", {name: authorization-mode, value: RBAC}", ""},
		{"remove registerNode", "registerNode: false", ""},
		{"keep --cloud-provider", "format: cloud-config", external},
		{"in joinConfiguration too", "initConfiguration:", "joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: provider-id, value: a}]}}, initConfiguration:"},
		{"NAME-azure-json", "a-azure-json", "b-azure-json"},
		{"serializeImagePulls to false", "Pulls: true", "Pulls: false"},
		{"lower imageGCLowThresholdPercent", "LowThresholdPercent: 90", "LowThresholdPercent: 80"},
		{"imageGCLowThresholdPercent to a value below", "Percent: 75", "Percent: 75, imageGCLowThresholdPercent: 70"},
		{"2 or more", "MaxFiles: 1", "MaxFiles: 2"},
		{"raise shutdownGracePeriod", "30s", "90s"},
		{"use LimitedSwap", "UnlimitedSwap", "LimitedSwap"},
		{"gate ImageMaximumGCAge", "9h", "9h, featureGates: {ImageMaximumGCAge: true}"},
		{"gate KubeletCrashLoopBackOffMax", "9s}", "9s}, featureGates: {KubeletCrashLoopBackOffMax: true}"},
		{"--kube-reserved-cgroup", "patches:", "nodeRegistration: {kubeletExtraArgs: [{name: kube-reserved-cgroup, value: /a}]}, patches:"},
		{"evictionSoftGracePeriod", "9%}", "9%}, evictionSoftGracePeriod: {pid.available: 1m}"},
		{"--reserved-cpus", "patches:", `nodeRegistration: {kubeletExtraArgs: [{name: reserved-cpus, value: "0"}]}, patches:`},
		{"cisProfile to cis", "cis-1.6", "cis"},
		{"as strategicPatches", "configPatches: [{op: add, path: /machine/install, value: {}}]", `strategicPatches: ["machine: {install: {}}"]`},
		{"version that is installed", "generateType:", "talosVersion: v1.11.5, generateType:"},
		{"remove --cert-dir", "cert-dir: /a", ""},
	} {
		t.Run(test.advice, func(t *testing.T) {
			i := slices.IndexFunc(trials, func(trial advisedTrial) bool { return strings.Contains(trial.advice, test.advice) })
			require.NotEqual(t, -1, i, "no change gets this advice")
			edited := lists.Map(trials[i].with, strings.NewReplacer(test.old, test.new).Replace)
			followed := advise(t, obstacleTrial{with: edited, without: trials[i].without})
			assert.Empty(t, followed.advice)
			assert.Subset(t, trials[i].rules, followed.rules, "the edit causes another finding")
		})
	}
}
