package predict

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

const (
	kubeVirtManifests = `apiVersion: hypershift.openshift.io/v1beta1
kind: NodePool
metadata: {name: workers}
spec:
  clusterName: demo
  release: {image: "example.com/ocp:4.22.3"}
  management: {upgradeType: InPlace}
  platform: {type: KubeVirt, kubevirt: {additionalNetworks: [{name: a/b}], attachDefaultNetwork: true, nodeSelector: {rack: a}}}
`
	dualStackCluster = `---
apiVersion: hypershift.openshift.io/v1beta1
kind: HostedCluster
metadata: {name: demo}
spec:
  release: {image: "example.com/ocp:4.22.5"}
  networking: {machineNetwork: [{cidr: "fd00::/64"}]}
`
)

func operatorAt(tag string) string {
	return "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: operator, namespace: hypershift}, " +
		"spec: {template: {spec: {containers: [{name: operator, image: 'example.com/hypershift-operator:" + tag + "'}]}}}}\n"
}

// ofGenerationC gives the first NodePool a status and the traces of generation C.
func ofGenerationC(manifests, annotations string) string {
	return textedit.First(manifests, "metadata: {name: workers}",
		"metadata: {name: workers, resourceVersion: '1', annotations: {hypershift.openshift.io/nodePoolCurrentRolloutConfig: aaaa1111, "+annotations+"}}\nstatus: {version: 4.22.3}")
}

func verdictAndWarnings(t *testing.T, base, after string) (Change, []string) {
	t.Helper()
	changes, result := Evaluate(&Input{New: snapshot(t, "new.yaml", []byte(after)), Base: snapshot(t, "base.yaml", []byte(base))})
	require.Len(t, changes, 1)
	var messages []string
	for _, f := range result.Findings {
		if f.Severity != model.Info {
			messages = append(messages, f.Rule+": "+f.Message)
		}
	}
	return changes[0], messages
}

func TestEditsWhoseEffectDependsOnTheOperator(t *testing.T) {
	const selects = selectsArchitectureAnnotation + ": 'true'"
	dualStack := kubeVirtManifests + dualStackCluster
	ipv4 := strings.Replace(dualStack, "fd00::/64", "10.0.0.0/16", 1)
	onlyMultus := []string{"attachDefaultNetwork: true", "attachDefaultNetwork: false"}
	defaultPort := []string{"networking: {", "networking: {apiServer: {port: 6443}, "}
	ownArchitecture := []string{"rack: a", "rack: a, kubernetes.io/arch: amd64"}
	otherArchitecture := []string{"rack: a", "rack: a, kubernetes.io/arch: s390x"}

	for _, row := range []struct {
		name, manifests string
		// base is the same as manifests if it is empty.
		base        string
		edit        []string
		wantRolls   nodepool.Answer
		wantHow     string
		wantFinding string
	}{
		{name: "IPv6 without the default network", manifests: dualStack, base: ofGenerationC(dualStack, ""), edit: onlyMultus, wantRolls: nodepool.Yes, wantHow: howInPlace},
		{name: "the same under an older tag", manifests: dualStack + operatorAt("v0.1.86"), edit: onlyMultus, wantRolls: nodepool.Yes, wantHow: howNewNodesOnly},
		{name: "the same without IPv6", manifests: ipv4, edit: onlyMultus, wantRolls: nodepool.Yes, wantHow: howNewNodesOnly},
		{name: "the same without the HostedCluster", manifests: kubeVirtManifests, edit: onlyMultus, wantRolls: nodepool.Yes, wantHow: howInPlace},
		{
			name: "the cluster gets an IPv6 network", manifests: textedit.First(strings.Replace(dualStack, `machineNetwork: [{cidr: "fd00::/64"}]`, "", 1), onlyMultus[0], onlyMultus[1]),
			edit: []string{"networking: {", `networking: {machineNetwork: [{cidr: "fd00::/64"}]`}, wantRolls: nodepool.Unknown, wantHow: howInPlace,
		},
		{name: "the default port in git", manifests: ipv4, edit: defaultPort, wantRolls: nodepool.Unknown, wantHow: howInPlace},
		{name: "the default port under an older tag", manifests: ipv4 + operatorAt("v0.1.86"), edit: defaultPort, wantRolls: nodepool.No, wantHow: howNone},
		{
			name: "the default port with the upgrade", manifests: ipv4 + operatorAt("v0.1.89"), base: ipv4 + operatorAt("v0.1.86"),
			edit: defaultPort, wantRolls: nodepool.Unknown, wantHow: howInPlace,
		},
		{name: "a selector that the operator adds anyway", manifests: ipv4, base: ofGenerationC(ipv4, selects), edit: ownArchitecture, wantRolls: nodepool.No, wantHow: howNone},
		{name: "the same in an older pool", manifests: ipv4, base: ofGenerationC(ipv4, ""), edit: ownArchitecture, wantRolls: nodepool.Yes, wantHow: howNewNodesOnly},
		{name: "a selector of another architecture", manifests: ipv4, edit: otherArchitecture, wantRolls: nodepool.No, wantHow: howNone, wantFinding: "pin/nodepool-invalid-config"},
		{name: "that selector under an older tag", manifests: ipv4 + operatorAt("v0.1.86"), edit: otherArchitecture, wantRolls: nodepool.Yes, wantHow: howNewNodesOnly},
	} {
		t.Run(row.name, func(t *testing.T) {
			change, findings := verdictAndWarnings(t, cmp.Or(row.base, row.manifests), textedit.First(row.manifests, row.edit[0], row.edit[1]))
			assert.Equal(t, row.wantRolls, change.Rolls, change.Reasons)
			assert.Equal(t, row.wantHow, change.How, change.Reasons)
			rule, _, _ := strings.Cut(strings.Join(findings, ""), ":")
			assert.Equal(t, row.wantFinding, rule)
		})
	}
}

func TestNewerPlatformFields(t *testing.T) {
	pool := func(platform string) string {
		return strings.Replace(samplePool, "    type: Agent\n", "    "+platform+"\n", 1)
	}
	for _, row := range []struct {
		name, platform, field string
		want                  nodepool.Answer
	}{
		{name: "nested virtualization", platform: "AWS", field: "cpuOptions: {nestedVirtualizationPolicy: Disabled}", want: nodepool.Yes},
		{name: "a network interface", platform: "AWS", field: "networkInterfaceType: EFA", want: nodepool.Yes},
		{name: "IP forwarding", platform: "Azure", field: "ipForwarding: AllowAllAddresses", want: nodepool.Yes},
		{name: "its default", platform: "Azure", field: "ipForwarding: InterfaceAddressesOnly", want: nodepool.No},
		{name: "a CPU model", platform: "KubeVirt", field: "compute: {model: HostPassthrough}", want: nodepool.Yes},
	} {
		t.Run(row.name, func(t *testing.T) {
			with := func(field string) string {
				return pool("{type: " + row.platform + ", " + strings.ToLower(row.platform) + ": {" + field + "}}")
			}
			change, _ := verdictAndWarnings(t, with(""), with(row.field))
			assert.Equal(t, row.want, change.Rolls, change.Reasons)
		})
	}
}

func TestEvictingTaintOfANodePool(t *testing.T) {
	for _, row := range []struct {
		name, clusterSpec string
		// wantWarning is the start of the message, or empty.
		wantWarning, wantReason string
	}{
		{name: "an older control plane", clusterSpec: `release: {image: "example.com/ocp:5.0.9"}`, wantReason: "only new Nodes get the new value"},
		{name: "OpenShift 5.1", clusterSpec: `release: {image: "example.com/ocp:5.1.0"}`, wantWarning: "all running Nodes", wantReason: "keep a removed one"},
		{
			name: "a separate release of the control plane", clusterSpec: `release: {image: "example.com/ocp:5.0.9"}, controlPlaneRelease: {image: "example.com/ocp:5.1.2"}`,
			wantWarning: "all running Nodes", wantReason: "keep a removed one",
		},
		{name: "an unknown release", clusterSpec: `release: {image: "example.com/ocp@sha256:abc"}`, wantWarning: "if the hosted control plane", wantReason: "5.1 or later"},
	} {
		t.Run(row.name, func(t *testing.T) {
			pool := strings.Replace(samplePool, "4.18.5", "5.0.1", 1)
			cluster := "---\n{apiVersion: hypershift.openshift.io/v1beta1, kind: HostedCluster, metadata: {name: demo}, spec: {" + row.clusterSpec + "}}\n"
			change, findings := verdictAndWarnings(t, pool+cluster, pool+"  taints: [{key: gpu, effect: NoExecute}]\n"+cluster)

			require.Len(t, change.Reasons, 1)
			assert.True(t, strings.HasSuffix(change.Reasons[0], row.wantReason), change.Reasons[0])
			warns := slices.ContainsFunc(findings, func(f string) bool { return strings.HasPrefix(f, "rollout/evicting-taint: "+row.wantWarning) })
			assert.Equal(t, row.wantWarning != "", warns, findings)
		})
	}
}
