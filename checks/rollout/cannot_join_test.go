package rollout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// workersOn is a MachineDeployment with both of its templates.
func workersOn(machineKind, machine, configKind, config string) []string {
	objects := workersOf(configKind, "v1.32.1", config)
	objects[0] = textedit.First(objects[0], "DockerMachineTemplate", machineKind)
	return append(objects, model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", machineKind, "prod-md-0", "spec:\n  template:\n    spec: "+machine+"\n"))
}

func TestCannotJoin(t *testing.T) {
	const (
		plain     = "{format: cloud-config}"
		external  = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cloud-provider, value: external}]}}}"
		ownID     = "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: provider-id, value: a}]}}}"
		hidden    = `{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: register-node, value: "false"}]}}}`
		gcr       = "{clusterConfiguration: {imageRepository: k8s.gcr.io}}"
		ownDNS    = "{clusterConfiguration: {imageRepository: k8s.gcr.io, dns: {imageRepository: k8s.gcr.io/coredns}}}"
		vipFile   = `files: [{path: /etc/kubernetes/manifests/vip.yaml, content: "name: vip_leaderelection\npath: /etc/kubernetes/admin.conf"}]`
		vip       = "{" + vipFile + "}"
		mendedVIP = "{" + vipFile + ", preKubeadmCommands: [sed -i s/admin/super-admin/ /etc/kubernetes/manifests/vip.yaml]}"
		al2023    = "{ami: {eksLookupType: AmazonLinux2023}}"
	)
	vSphere := func(image, config string) []string {
		return workersOn("VSphereMachineTemplate", "{template: "+image+"}", "KubeadmConfigTemplate", config)
	}
	docker := func(config string) []string {
		return workersOn("DockerMachineTemplate", "{}", "KubeadmConfigTemplate", config)
	}
	eks := func(machine, config string) []string {
		return workersOn("AWSMachineTemplate", machine, "EKSConfigTemplate", config)
	}
	plane := func(release, config string) []string {
		return []string{sample.ControlPlane{Version: release, Config: config}.YAML()}
	}

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"AL2023 without the control plane": {eks(al2023, "{}"), eks("{}", "{}"), "^warning .*may not join.*bootstrap.sh"},
		"AL2023 with another command":      {eks(al2023, "{boostrapCommandOverride: /opt/join}"), eks("{}", "{}"), "^$"},
		"AL2023 with a call of nodeadm":    {eks(al2023, "{preBootstrapCommands: [nodeadm init]}"), eks("{}", "{}"), "^$"},
		"an image by id":                   {eks("{ami: {id: ami-1, eksLookupType: AmazonLinux2023}}", "{}"), eks("{}", "{}"), "^$"},

		"Flatcar":               {vSphere("Flatcar-stable", plain), vSphere("ubuntu", plain), "^warning .*needs Ignition"},
		"Flatcar with Ignition": {vSphere("flatcar-stable", "{format: ignition}"), vSphere("ubuntu", plain), "^$"},
		"Flatcar that ran so":   {vSphere("flatcar-2", plain), vSphere("flatcar-1", plain), "^$"},

		"a lost cloud provider":     {vSphere("a", plain), vSphere("a", external), "^warning .*no providerID"},
		"an id instead":             {vSphere("a", ownID), vSphere("a", external), "^$"},
		"the provider sets the id":  {docker(plain), docker(external), "^$"},
		"never a cloud provider":    {vSphere("b", plain), vSphere("a", plain), "^$"},
		"a kubelet without a Node":  {docker(hidden), docker(plain), "^warning .*creates no Node"},
		"the old registry":          {plane("v1.23.15", gcr), plane("v1.23.14", gcr), "^warning .*k8s.gcr.io/coredns"},
		"before kubeadm moved":      {plane("v1.23.14", gcr), plane("v1.23.13", gcr), "^$"},
		"a repository for CoreDNS":  {plane("v1.25.1", ownDNS), plane("v1.24.1", ownDNS), "^$"},
		"kube-vip":                  {plane("v1.29.1", vip), plane("v1.28.1", vip), "^warning a new cluster .*kube-vip"},
		"kube-vip with a script":    {plane("v1.29.1", mendedVIP), plane("v1.28.1", mendedVIP), "^$"},
		"a machine for a template":  {workersOn("DockerMachine", "{}", "KubeadmConfigTemplate", plain), docker(plain), "^warning .*infrastructureRef"},
		"a config for its template": {workersOn("DockerMachineTemplate", "{}", "KubeadmConfig", plain), docker(plain), "^warning .*configRef"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/cannot-join", test.changed, test.base), name)
	}
}

func TestSettingsThatHarmAReplacement(t *testing.T) {
	talos := func(config string) []string {
		spec := "spec: {version: v1.32.1, controlPlaneConfig: {controlplane: {generateType: controlplane, " + config + "}}}\n"
		return []string{model.ExampleObject("controlplane.cluster.x-k8s.io/v1alpha3", "TalosControlPlane", "prod", spec)}
	}
	openStack := func(release, cluster string) []string {
		return []string{
			textedit.First(sample.ControlPlane{Version: release}.YAML(), "DockerMachineTemplate", "OpenStackMachineTemplate"),
			model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", "OpenStackMachineTemplate", "prod-1", "spec: {template: {spec: {}}}\n"),
			model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", "OpenStackCluster", "prod", "spec: {"+cluster+"}\n"),
			model.ExampleObject("cluster.x-k8s.io/v1beta2", "Cluster", "prod", `spec:
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: prod}
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: OpenStackCluster, name: prod}
`),
		}
	}
	const (
		balanced = "apiServer: {managedLoadBalancer: {}}"
		disabled = "apiServer: {managedLoadBalancer: {enabled: false}}"
		named    = "apiServer: {floatingIP: 192.0.2.1}"
	)
	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"a disabled load balancer":  {openStack("v1.32.2", disabled), openStack("v1.32.1", disabled), "^warning replacing .*floating IP"},
		"no machine is replaced":    {openStack("v1.32.1", disabled), openStack("v1.32.1", disabled), "^$"},
		"a load balancer":           {openStack("v1.32.2", balanced), openStack("v1.32.1", balanced), "^$"},
		"the spec names the IP":     {openStack("v1.32.2", named), openStack("v1.32.1", named), "^$"},
		"a raised talosVersion":     {talos("talosVersion: v1.10"), talos("talosVersion: v1.9"), "^warning replacing .*talosVersion"},
		"a patch of talosVersion":   {talos("talosVersion: v1.9.2"), talos("talosVersion: v1.9.1"), "^$"},
		"the last patch is removed": {talos("strategicPatches: []"), talos("strategicPatches: ['machine: {}']"), "^warning replacing .*without end"},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Regexp(t, test.want, findingsOf(t, "rollout/cannot-join", test.changed, test.base))
		})
	}
}

// obstacleTrial is a pool before and after it gets a setting.
type obstacleTrial struct {
	with, without []string
	want          string
}

func obstacleTrials() []obstacleTrial {
	plane := func(release, config string) []string {
		return []string{sample.ControlPlane{Version: release, Config: "{" + config + "}"}.YAML()}
	}
	server := func(arguments, volumes, more string) []string {
		return plane("v1.32.1", "clusterConfiguration: {apiServer: {extraArgs: ["+arguments+"], extraVolumes: ["+volumes+"]}}, "+more)
	}
	etcd := func(release, local string) []string {
		return plane(release, "clusterConfiguration: {etcd: {local: {"+local+"}}}")
	}
	planeOn := func(kind, machine string) []string {
		return []string{
			textedit.First(sample.ControlPlane{}.YAML(), "DockerMachineTemplate", kind),
			model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", kind, "prod-1", "spec:\n  template:\n    spec: "+machine+"\n"),
		}
	}
	workers := func(release, config string) []string {
		return workersOf("KubeadmConfigTemplate", release, "{"+config+"}")
	}
	kubelet := func(release, configuration string) []string {
		return workers(release, `joinConfiguration: {patches: {directory: /p}}, files: [{path: /p/kubeletconfiguration.yaml, content: "{`+configuration+`}"}]`)
	}
	onAWS := func(machine, configKind, config, cluster string) []string {
		return append(workersOn("AWSMachineTemplate", machine, configKind, config),
			model.ExampleObject("cluster.x-k8s.io/v1beta2", "Cluster", "prod",
				"spec:\n  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: prod}\n"),
			model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta2", "AWSCluster", "prod", "spec: {region: a, "+cluster+"}\n"))
	}
	on := func(kind, machine, config string) []string {
		return workersOn(kind, machine, "KubeadmConfigTemplate", config)
	}
	azure := func(template, secret string) []string {
		objects := on("AzureMachineTemplate", "{}", "{files: [{path: /azure.json, contentFrom: {secret: {key: a, name: "+secret+"-azure-json}}}]}")
		objects[0] = textedit.First(sample.Workers{Infra: template}.YAML(), "DockerMachineTemplate", "AzureMachineTemplate")
		objects[2] = textedit.First(objects[2], "prod-md-0", template)
		return objects
	}
	rke2 := func(release, profile string) []string {
		return workersOf("RKE2ConfigTemplate", release+"+rke2r1", "{agentConfig: {cisProfile: "+profile+"}}")
	}
	talos := func(config string) []string {
		return workersOf("TalosConfigTemplate", "v1.32.1", "{generateType: worker, "+config+"}")
	}
	talosPlane := func(flag string) []string {
		spec := `spec: {version: v1.32.1, controlPlaneConfig: {controlplane: {strategicPatches: ["cluster: {apiServer: {extraArgs: {` + flag + `: a}}}"]}}}`
		return []string{model.ExampleObject("controlplane.cluster.x-k8s.io/v1alpha3", "TalosControlPlane", "prod", spec+"\n")}
	}

	const (
		audit     = "{name: audit-policy-file, value: /etc/audit/policy.yaml}"
		volume    = "{name: audit, hostPath: /etc/audit, mountPath: /etc/audit}"
		policy    = "files: [{path: /etc/audit/policy.yaml, content: a}]"
		issuer    = "{name: oidc-issuer-url, value: https://id.example}"
		oidc      = issuer + ", {name: oidc-client-id, value: a}"
		authz     = "{name: authorization-config, value: /etc/ssl/certs/a}"
		jsonPatch = ", configPatches: [{op: add, path: /machine/install, value: {}}]"
		ignition  = "format: ignition, ignition: {containerLinuxConfig: {strict: true}}, "
		jinjaName = `joinConfiguration: {nodeRegistration: {name: "{{ ds.meta_data.hostname }}"}}`
		shim      = "joinConfiguration: {nodeRegistration: {criSocket: /var/run/dockershim.sock}}"
		patches   = "joinConfiguration: {patches: {directory: /etc/patches}}"
		v2Proxy   = `extraArgs: [{name: proxy-refresh-interval, value: "1"}]`
		trial     = `extraArgs: [{name: experimental-peer-skip-client-san-verification, value: "true"}]`
		goSyntax  = `{preKubeadmCommands: ["ctr -f {{.ID}}"]}`
		backOff   = "crashLoopBackOff: {maxContainerRestartPeriod: 9s}"
		installer = `strategicPatches: ["machine: {install: {image: example.com/installer:v1.11.5}}"]`
		now       = "v1.32.1"
	)
	return []obstacleTrial{
		{onAWS("{}", "NodeadmConfigTemplate", "{}", ""), onAWS("{ami: {id: a}}", "NodeadmConfigTemplate", "{}", ""), "^warning .*needs nodeadm"},
		{onAWS("{}", "KubeadmConfigTemplate", "{format: ignition}", ""), onAWS("{}", "KubeadmConfigTemplate", "{format: ignition}", "s3Bucket: {name: a}"), "^error .*no s3Bucket"},
		{on("VSphereMachineTemplate", "{template: ubuntu}", "{format: ignition}"), on("VSphereMachineTemplate", "{template: flatcar}", "{format: ignition}"), "^warning .*Ubuntu"},
		{on("GCPMachineTemplate", "{}", goSyntax), on("GCPMachineTemplate", "{}", `{preKubeadmCommands: ["{% raw %}{{.ID}}{% endraw %}"]}`), "^warning .*Jinja"},
		{on("GCPMachineTemplate", "{}", goSyntax), on("PacketMachineTemplate", "{}", goSyntax), "^warning .*Jinja"},
		{workers(now, patches), workers(now, patches+", preKubeadmCommands: [mkdir /etc/patches]"), "^warning .*patches.directory does not exist"},
		{workers("v1.24.1", shim), workers("v1.23.1", shim), "^warning .*dockershim"},
		{workers(now, ignition+jinjaName), workers(now, jinjaName), "^warning .*Ignition does not render"},
		{planeOn("AWSMachineTemplate", "{instanceType: t3.micro}"), planeOn("AWSMachineTemplate", "{instanceType: t3.medium}"), "^warning .*2 CPUs"},
		{planeOn("VSphereMachineTemplate", "{memoryMiB: 1024}"), planeOn("VSphereMachineTemplate", "{numCPUs: 1}"), "^warning .*2 CPUs"},
		{planeOn("ProxmoxMachineTemplate", "{numSockets: 1, numCores: 1}"), planeOn("ProxmoxMachineTemplate", "{numCores: 1, memoryMiB: 4096}"), "^warning .*2 CPUs"},

		{etcd("v1.36.0", "imageTag: 3.5.24-0"), etcd("v1.35.0", "imageTag: 3.5.24-0"), "^error .*etcd lacks"},
		{etcd("v1.34.0", v2Proxy), etcd("v1.34.0", v2Proxy+", imageTag: 3.5.24-0"), "^warning .*--proxy"},
		{etcd("v1.37.0", trial), etcd("v1.36.0", trial), "^warning .*--experimental"},

		{server(audit, "", policy), server(audit, volume, policy), "^warning .*--audit-policy-file names, because no volume"},
		{server(audit, volume, ""), server(audit, volume, policy), "^warning .*nothing in the bootstrap configuration creates that file"},
		{server(`{name: anonymous-auth, value: "false"}`, "", ""), server(`{name: anonymous-auth, value: "true"}`, "", ""), "^warning .*probes"},
		{server(oidc+", {name: authentication-config, value: /etc/ssl/certs/a}", "", ""), server(oidc, "", ""), "^error .*any --oidc flag"},
		{server(issuer, "", ""), server(oidc, "", ""), "^error .*together"},
		{server(authz+", {name: authorization-mode, value: RBAC}", "", ""), server(authz, "", ""), "^warning .*--authorization-mode"},

		{on("ProxmoxMachineTemplate", "{}", "{}"), on("ProxmoxMachineTemplate", "{}", kubeletFlag("joinConfiguration", "provider-id")), "^warning .*--provider-id"},
		{[]string{sample.ControlPlane{Config: kubeletFlag("initConfiguration", "provider-id")}.YAML()}, plane(now, "format: cloud-config"), "^warning .*only the first machine"},
		{azure("b", "a"), azure("a", "a"), "^warning .*azure.json"},

		{kubelet(now, "registerNode: false"), kubelet(now, "registerNode: true"), "^warning .*if registerNode is"},
		{kubelet(now, "maxParallelImagePulls: 5, serializeImagePulls: true"), kubelet(now, "maxParallelImagePulls: 5"), "^error .*above 1"},
		{kubelet(now, "imageGCLowThresholdPercent: 90, imageGCHighThresholdPercent: 90"), kubelet(now, "imageGCLowThresholdPercent: 89, imageGCHighThresholdPercent: 90"), "^error .*low threshold"},
		{kubelet(now, "imageGCHighThresholdPercent: 75"), kubelet(now, "imageGCHighThresholdPercent: 81"), "^warning .*defaults to 80"},
		{kubelet(now, "containerLogMaxFiles: 1"), kubelet(now, "containerLogMaxFiles: 2"), "^error .*at least 2"},
		{kubelet(now, "shutdownGracePeriod: 30s, shutdownGracePeriodCriticalPods: 1m"), kubelet(now, "shutdownGracePeriod: 2m, shutdownGracePeriodCriticalPods: 1m"), "^error .*above shutdown"},
		{kubelet("v1.30.1", "memorySwap: {swapBehavior: UnlimitedSwap}"), kubelet("v1.29.1", "memorySwap: {swapBehavior: UnlimitedSwap}"), "^error .*UnlimitedSwap"},
		{kubelet("v1.29.1", "imageMaximumGCAge: 9h"), kubelet("v1.29.1", "imageMaximumGCAge: 0s"), "^warning .*feature gate"},
		{kubelet(now, backOff), kubelet(now, backOff+", featureGates: {KubeletCrashLoopBackOffMax: true}"), "^warning .*feature gate"},
		{kubelet(now, "enforceNodeAllocatable: [pods, kube-reserved]"), kubelet(now, "enforceNodeAllocatable: [kube-reserved], kubeReservedCgroup: /a"), "^warning .*cgroup"},
		{kubelet(now, "evictionSoft: {pid.available: 9%}"), kubelet(now, "evictionSoft: {pid.available: 9%}, evictionSoftGracePeriod: {pid.available: 1m}"), "^warning .*grace period"},
		{kubelet(now, "cpuManagerPolicy: static"), kubelet(now, "cpuManagerPolicy: static, kubeReserved: {cpu: 1}"), "^warning .*reserved CPUs"},

		{rke2("v1.25.1", "cis-1.6"), rke2("v1.24.1", "cis-1.6"), "^error .*cis-1.6"},
		{rke2("v1.30.1", "cis-1.23"), rke2("v1.29.1", "cis-1.23"), "^error .*cis-1.23"},
		{talos("talosVersion: v1.12" + jsonPatch), talos("talosVersion: v1.11.5" + jsonPatch), "^warning .*no JSON patch"},
		{talos(installer), talos("talosVersion: v1.11, " + installer), "^warning .*Talos before v1.12"},
		{talos("talosVersion: v1.12, " + installer), talos(textedit.First(installer, "v1.11", "v1.12")), "^warning .*Talos before v1.12"},
		{talos(`strategicPatches: ["machine: {kubelet: {extraArgs: {cert-dir: /a}}}"]`), talos(""), "^warning .*Talos reserves --cert-dir"},
		{talosPlane("etcd-servers"), talosPlane("api-audiences"), "^warning .*Talos reserves --etcd-servers"},
	}
}

func TestObstacles(t *testing.T) {
	const rule = "rollout/cannot-join"
	for _, trial := range obstacleTrials() {
		assert.Regexp(t, trial.want+"[^\n]*$", findingsOf(t, rule, trial.with, trial.without))
		assert.Empty(t, findingsOf(t, rule, trial.without, trial.with), trial.want)

		// Running machines show that something makes up for a setting that is not certain to stop them.
		unchanged := "^$"
		if strings.HasPrefix(trial.want, "^error") {
			unchanged = "^warning"
		}
		assert.Regexp(t, unchanged, findingsOf(t, rule, trial.with, trial.with), trial.want)
	}
}

func TestSettingsFromElsewhereLeaveNoError(t *testing.T) {
	const (
		patches  = "joinConfiguration: {patches: {directory: /p}}, "
		conflict = `{path: /p/kubeletconfiguration0.yaml, content: "{maxParallelImagePulls: 5, serializeImagePulls: true}"}`
		marker   = "joinConfiguration: {nodeRegistration: {kubeletExtraArgs: [{name: cpu-manager-policy, value: changeme}]}}"
	)
	workers := func(config string) []string { return workersOf("KubeadmConfigTemplate", "v1.32.1", "{"+config+"}") }
	withFile := func(file string) []string { return workers(patches + "files: [" + conflict + ", " + file + "]") }
	server := func(argument string) []string {
		config := "{clusterConfiguration: {apiServer: {extraArgs: [{name: oidc-issuer-url, value: a}, " + argument + "]}}}"
		return []string{sample.ControlPlane{Config: config}.YAML()}
	}
	base := append(workers("format: cloud-config"), sample.ControlPlane{}.YAML())

	for name, test := range map[string]struct {
		rule    string
		changed []string
		want    string
	}{
		"an unrelated file":    {"cannot-join", withFile("{path: /a, content: b}"), "^error"},
		"a patch in a Secret":  {"cannot-join", withFile("{path: /p/kubeletconfiguration1.yaml, contentFrom: {secret: {name: a, key: b}}}"), "^warning"},
		"flags in a file":      {"cannot-join", withFile("{path: /etc/default/kubelet, content: KUBELET_EXTRA_ARGS=--serialize-image-pulls=false}"), "^warning"},
		"underscores":          {"cannot-join", server("{name: oidc_client_id, value: a}"), "^$"},
		"a variable":           {"cannot-join", server(`{name: oidc-client-id, value: a}, {name: authentication-config, value: "${FILE}"}`), "^warning"},
		"a marker":             {"refused-value", workers(marker + ", preKubeadmCommands: [sed -i s/changeme/static/ /etc/kubeadm.yml]"), "^$"},
		"another word for sed": {"refused-value", workers(marker + ", preKubeadmCommands: [sed -i s/other/static/ /etc/kubeadm.yml]"), "^error"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/"+test.rule, test.changed, base), name)
	}
}

func TestCannotJoinInAClass(t *testing.T) {
	classWith := func(flags string) string {
		return classPatchingWorkers(`name: flags, enabledIf: '{{ eq .registry "example.com" }}'`,
			"value: {joinConfiguration: {nodeRegistration: {kubeletExtraArgs: ["+flags+"]}}}")
	}
	certain := classWith(`{name: container-log-max-files, value: "1"}`)
	likely := classWith(`{name: register-node, value: "false"}`)
	extended := strings.Replace(certain, "  patches:\n", "  patches:\n  - name: theirs\n    external: {generatePatchesExtension: a.b}\n", 1)
	patched := sample.Cluster{Registry: "example.com"}.YAML()
	plain := sample.Cluster{}.YAML()

	for name, test := range map[string]struct {
		changed, base []string
		want          string
	}{
		"the class gets the setting":   {documents(certain), documents(patched, sample.Classes), "^error .*md-0.*at least 2\nerror .*md-1.*$"},
		"a variable enables the patch": {documents(patched, certain), documents(plain, certain), "^error .*md-0.*\nerror .*md-1.*$"},
		"the patch is not enabled":     {documents(certain), documents(plain, sample.Classes), "^$"},
		"the base has it too":          {documents(patched, certain), documents(patched, certain), "^warning .*\nwarning .*$"},
		"an extension may mend it":     {documents(patched, extended), documents(plain, extended), "^$"},
		"it is not certain":            {documents(likely), documents(patched, sample.Classes), "^warning .*creates no Node"},
		"and machines run with it":     {documents(patched, likely), documents(patched, likely), "^$"},
	} {
		assert.Regexp(t, test.want, findingsOf(t, "rollout/cannot-join", test.changed, test.base), name)
	}
}
