package predict

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
)

// alternatives writes both sides of a change in one text: <before|after>.
var alternatives = regexp.MustCompile(`<([^<|]*)\|([^>]*)>`)

// withAPIVersion completes a manifest that begins with its kind.
func withAPIVersion(content string) string {
	for kind, manifest := range manifestTypes {
		field := "apiVersion: " + manifest.apiVersions[0]
		switch {
		case strings.HasPrefix(content, "{kind: "+kind):
			return "{" + field + ", " + content[1:]
		case strings.HasPrefix(content, "kind: "+kind):
			return field + "\n" + content
		}
	}
	return content
}

func evaluateEdit(t *testing.T, cluster, pool, content string) (Change, model.Result) {
	t.Helper()
	side := func(which string) *model.Snapshot {
		pick := func(text string) string { return alternatives.ReplaceAllString(text, which) }
		return snapshot(t, "pool.yaml", fmt.Appendf(nil, `
{apiVersion: hypershift.openshift.io/v1beta1, kind: HostedCluster, metadata: {name: demo}, spec: {infraID: x1, %s}}
---
{apiVersion: hypershift.openshift.io/v1beta1, kind: NodePool, metadata: {name: a}, spec: {clusterName: demo, release: {image: "quay.io/openshift-release-dev/ocp-release:5.0.1-multi"}, management: {upgradeType: Replace}, %s}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: extra}, data: {config: %[3]q, tuning: %[3]q}}
`, pick(cluster), pick(pool), withAPIVersion(pick(content))))
	}
	stored := apiserver.Apply(apiserver.Change{Desired: side("$2"), Base: side("$1")}, crd.NewCatalog(nil))
	changes, result := Evaluate(&Input{New: stored.Desired, Base: stored.Base, Rejected: stored.Rejected})
	require.Len(t, changes, 1)
	return changes[0], result
}

func TestMachineTemplates(t *testing.T) {
	for _, c := range []struct{ platform, cluster, pool, rolls string }{
		{"AWS", "", "<|instanceProfile: x1-worker-profile>", "no"},
		{"AWS", "", "<|instanceProfile: other>", "yes"},
		{"AWS", "", "<|imageType: Linux>", "no"},
		{"AWS", "", "<|imageType: Windows>", "yes"},
		{"AWS", "", "rootVolume: {size: 16, <|encrypted: false>}", "yes"},
		{"AWS", "", "placement: {capacityReservation: {id: cr-0123456789abcdef0}, <|marketType: CapacityBlocks>}", "no"},
		{"AWS", "", "placement: {<|marketType: Spot>}", "yes"},
		{"AWS", "", "subnet: {id: '<subnet-1|${SUBNET}>'}", "unknown"},
		{"AWS", "", "<|futureField: 1>", "unknown"},
		{"AWS", "region: <a|b>", "instanceType: m", "yes"},
		{"AWS", "region: <a|b>", "ami: ami-1", "no"},
		{"Agent", "", "agentLabelSelector: {matchLabels: {<|spare: ''>}}", "yes"},
		{"Azure", "", "<|encryptionAtHost: Enabled>", "no"},
		{"Azure", "", "osDisk: {<|persistence: Persistent>}", "no"},
		{"Azure", "", "osDisk: {<|persistence: Ephemeral>}", "yes"},
		{"Azure", "", "image: {type: AzureMarketplace, <|azureMarketplace: {imageGeneration: Gen2}>}", "no"},
		{"Azure", "", "image: {type: AzureMarketplace, <|azureMarketplace: {imageGeneration: Gen1}>}", "yes"},
		{"Azure", "<|topology: Private>", "", "yes"},
		{"GCP", "", "<|bootDisk: {}, onHostMaintenance: MIGRATE, provisioningModel: Standard>", "no"},
		{"GCP", "", "<|serviceAccount: {}>", "yes"},
		{"GCP", "", "zone: <a|b>", "yes"},
		{"GCP", "<|endpointAccess: PublicAndPrivate>", "", "no"},
		{"KubeVirt", "", "compute: {memory: <8Gi|8192Mi>}", "no"},
		{"KubeVirt", "", "compute: {memory: <8Gi|16Gi>}", "yes"},
		{"KubeVirt", "", "<|compute: {memory: 8Gi}>", "yes"}, // loses the default of two cores
		{"KubeVirt", "", "rootVolume: {persistent: {}, <|cacheStrategy: {}>}", "no"},
		{"OpenStack", "", "<|additionalPorts: [{}]>", "yes"},
		{"OpenStack", "subnets: [{id: a}]", "<|additionalPorts: [{}]>", "no"},
		{"OpenStack", "<|subnets: [{id: a}]>", "additionalPorts: [{}]", "yes"},
		{"PowerVS", "", "<|storageType: tier3>", "no"},
		{"PowerVS", "subnet: {id: <a|b>}", "", "yes"},
	} {
		block := func(fields string) string {
			return fmt.Sprintf("platform: {type: %s, %s: {%s}}", c.platform, strings.ToLower(c.platform), fields)
		}
		got, _ := evaluateEdit(t, block(c.cluster), block(c.pool), "")
		assert.EqualValues(t, c.rolls, got.Rolls, "%v: %v", c, got.Reasons)
		assert.NotContains(t, fmt.Sprint(got.Reasons), "rejects", c)
	}
}

func TestPayload(t *testing.T) {
	const (
		config, tuning = "config: [{name: extra}]", "tuningConfig: [{name: extra}]"
		upgrade        = "controlPlaneRelease: {image: <a|b>}, "
		network        = "networking: {<|machineNetwork: [{cidr: 10.0.0.0/16}]>}, "
	)
	tuned := func(profile string) string {
		return `{kind: Tuned, spec: {recommend: [{profile: p}], profile: [{name: p, data: "` + profile + `"}]}}`
	}
	for _, c := range []struct{ cluster, pool, content, rolls string }{
		{"networking: {<|apiServer: {port: 6443, advertiseAddress: 172.20.0.1}>}", "", "", "unknown"},
		{network, "", "", "no"},
		{network + "configuration: {proxy: {httpProxy: p}}", "", "", "unknown"},
		{"configuration: {proxy: {httpProxy: p, <|trustedCA: {name: ''}>}}", "", "", "no"},
		{upgrade + "configuration: {proxy: {httpsProxy: p}}", "", "", "unknown"},
		{upgrade + "configuration: {proxy: {httpsProxy: p, noProxy: 172.20.0.0/16}}", "", "", "no"},
		{"configuration: {proxy: {httpProxy: '<p|ENC[data:a]>'}}", "", "", "unknown"},
		{"<|fips: true>", "", "", "yes"},
		{"<|futureField: 1>", "", "", "unknown"},
		// A rejected object does not stop the change to the other.
		{"fips: <false|true>, pullSecret: {name: <a|b>}", "", "", "no"},
		{"fips: <false|true>", "<|config: [{name: other}]>", "", "yes"},
		{"pullSecret: {name: <a|b>}", "<|arch: arm64>", "", "yes"},
		{"", config, "kind: KubeletConfig\nspec: {<|machineConfigPoolSelector: {matchLabels: {a: b}}>}", "no"},
		{"", config, "kind: MachineConfig<| # why>\n---\nkind: ImageDigestMirrorSet\n", "no"},
		{"", config, "kind: MachineConfig\n---\nkind: ImageDigestMirrorSet<| # why>\n", "yes"},
		{"", config, "ENC[AES256_GCM,data:<a|b>]", "unknown"},
		{"", "<|osImageStream: {name: rhel-9}>", "", "yes"},
		{"", "<|osImageStream: {name: rhel-9}, >config: [{name: absent}]", "", "unknown"},
		{"", "<|" + tuning + ">", tuned(`[main]\ninclude=openshift-node\n[sysctl]\na=1`), "no"},
		{"", "<|tuningConfig: [{name: absent}]>", "", "unknown"},
		{"", tuning, tuned(`[bootloader]\ncmdline=hugepages=<1|2>`), "yes"},
		{"", tuning, tuned(`[bootloader]\ncmdline=quiet\n[sysctl]\na=<1|2>`), "no"},
		{"", tuning, tuned(`[main]\ninclude=<openshift-node|realtime>`), "unknown"},
		{"", tuning, "kind: PerformanceProfile\nspec: {cpu: {isolated: <1-3|2-3>}}", "yes"},
		{"capabilities: {disabled: [NodeTuning]}", tuning, tuned(`[bootloader]\ncmdline=<a|b>`), "no"},
	} {
		got, result := evaluateEdit(t, c.cluster, c.pool, c.content)
		assert.EqualValues(t, c.rolls, got.Rolls, "%v: %v", c, got.Reasons)
		assert.NotContains(t, fmt.Sprint(result.Findings), invalidConfig.ID, c)
	}
}
