package rollout

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
)

const noRoom = "rollout/no-room"

func infraTemplate(kind, name, spec string) string {
	return model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta1", kind, name, "spec:\n  template:\n    spec: "+spec+"\n")
}

// hostsOf writes BareMetalHosts with a label. More has further lines of each.
func hostsOf(rack string, n int, more string) []string {
	var out []string
	for i := range n {
		out = append(out, model.ExampleObject("metal3.io/v1alpha1", "BareMetalHost", fmt.Sprintf("%s-%d-%d", rack, len(more), i), "  labels: {rack: "+rack+"}\n"+more))
	}
	return out
}

// upgrade checks a new patch version of the first object, whose machines are of a kind.
func upgrade(t *testing.T, kind, pool string, others ...string) string {
	t.Helper()
	base := append([]string{pool}, others...)
	for i := range base {
		base[i] = strings.ReplaceAll(base[i], "DockerMachineTemplate", kind)
	}
	changed := slices.Clone(base)
	changed[0] = textedit.First(changed[0], "v1.32.1", "v1.32.4")
	return findingsOf(t, noRoom, changed, base)
}

func TestRoomOnHosts(t *testing.T) {
	const (
		inUse    = "spec: {consumerRef: {name: a}}\nstatus: {provisioning: {state: provisioned}}\n"
		broken   = "status: {errorMessage: no power}\n"
		onRackA  = "{hostSelector: {matchLabels: {rack: a}}}"
		needsOne = "^warning MachineDeployment prod-md-0 needs 5 matching BareMetalHosts to replace its machines, but there are only 4; if you set maxSurge: 0 and maxUnavailable: 1, the rollout would delete an old machine first and need no spare$"
	)
	rolling := func(update string) string {
		return sample.Workers{Spec: "rollout: {strategy: {type: RollingUpdate, rollingUpdate: " + update + "}}"}.YAML()
	}
	workers := sample.Workers{}.YAML()
	plane := sample.ControlPlane{Infra: "prod-md-0"}.YAML()
	other := func(kind, spec string) string {
		return model.ExampleObject("controlplane.cluster.x-k8s.io/v1beta2", kind, "prod",
			"spec: {replicas: 3, version: v1.32.1, "+spec+"machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: prod-md-0}}}}\n")
	}

	for name, test := range map[string]struct {
		pool, selector string
		others         []string
		want           string
	}{
		"no spare":                  {workers, onRackA, hostsOf("a", 4, ""), needsOne},
		"a spare":                   {workers, onRackA, hostsOf("a", 5, ""), "^$"},
		"a spare of another rack":   {workers, onRackA, slices.Concat(hostsOf("a", 4, ""), hostsOf("b", 1, "")), needsOne},
		"an expression":             {workers, "{hostSelector: {matchExpressions: [{key: rack, operator: NotIn, values: [b]}]}}", slices.Concat(hostsOf("a", 4, ""), hostsOf("b", 1, "")), needsOne},
		"no hosts":                  {workers, onRackA, nil, "^$"},
		"only hosts of others":      {workers, onRackA, hostsOf("b", 1, ""), "^$"},
		"one spare for any surge":   {rolling("{maxSurge: 3}"), onRackA, hostsOf("a", 5, ""), "^$"},
		"deletes first":             {rolling("{maxSurge: 0, maxUnavailable: 1}"), onRackA, hostsOf("a", 4, ""), "^$"},
		"may also delete first":     {rolling("{maxSurge: 1, maxUnavailable: 25%}"), onRackA, hostsOf("a", 4, ""), "^$"},
		"a percentage rounds down":  {rolling("{maxSurge: 1, maxUnavailable: 20%}"), onRackA, hostsOf("a", 4, ""), needsOne},
		"OnDelete":                  {sample.Workers{Spec: "rollout: {strategy: {type: OnDelete}}"}.YAML(), onRackA, hostsOf("a", 4, ""), "^$"},
		"no strategy helps":         {workers, onRackA, hostsOf("a", 3, ""), "there are only 3$"},
		"shared with another pool":  {workers, "{}", append(hostsOf("a", 7, ""), plane), "only 7, and other machines use 3; if you set maxSurge"},
		"shared, with a spare":      {workers, "{}", append(hostsOf("a", 8, ""), plane), "^$"},
		"the spare is broken":       {workers, onRackA, slices.Concat(hostsOf("a", 4, inUse), hostsOf("a", 1, broken)), needsOne},
		"the spare is claimed":      {workers, onRackA, hostsOf("a", 5, inUse), "only 5, and other machines use 1"},
		"the spare is free":         {workers, onRackA, slices.Concat(hostsOf("a", 4, inUse), hostsOf("a", 1, "")), "^$"},
		"a control plane":           {plane, onRackA, hostsOf("a", 3, ""), "needs 4 .*; if you set maxSurge: 0, the rollout would delete an old machine first and need no spare$"},
		"that deletes first":        {plane + "  rollout: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}}\n", onRackA, hostsOf("a", 3, ""), "^$"},
		"that is too small to":      {sample.ControlPlane{Infra: "prod-md-0", Replicas: 1}.YAML(), onRackA, hostsOf("a", 1, ""), "there is only 1; .* at least 3 replicas"},
		"k3s always creates first":  {other("KThreesControlPlane", ""), onRackA, hostsOf("a", 3, ""), "cannot delete an old machine first"},
		"k0s updates in place":      {other("K0sControlPlane", ""), onRackA, hostsOf("a", 3, ""), "^$"},
		"k0s recreates":             {other("K0sControlPlane", "updateStrategy: Recreate, "), onRackA, hostsOf("a", 3, ""), "updateStrategy: RecreateDeleteFirst, the rollout would delete an old machine first and need no spare"},
		"k0s deletes first":         {other("K0sControlPlane", "updateStrategy: RecreateDeleteFirst, "), onRackA, hostsOf("a", 3, ""), "^$"},
		"a strategy is not guessed": {other("ExampleControlPlane", ""), onRackA, hostsOf("a", 3, ""), "^$"},
	} {
		others := append(slices.Clone(test.others), infraTemplate("Metal3MachineTemplate", "prod-md-0", test.selector))
		assert.Regexp(t, test.want, upgrade(t, "Metal3MachineTemplate", test.pool, others...), name)
	}
}

func TestAMoveToOtherHostsNeedsNoSpare(t *testing.T) {
	side := func(rack string, hosts int) []string {
		pool := strings.Replace(sample.Workers{Infra: rack}.YAML(), "DockerMachineTemplate", "Metal3MachineTemplate", 1)
		template := infraTemplate("Metal3MachineTemplate", rack, "{hostSelector: {matchLabels: {rack: "+rack+"}}}")
		return slices.Concat([]string{pool, template}, hostsOf("a", 4, ""), hostsOf("b", hosts, ""))
	}
	assert.Empty(t, findingsOf(t, noRoom, side("b", 4), side("a", 4)))
	assert.Contains(t, findingsOf(t, noRoom, side("b", 3), side("a", 3)), "needs 4 matching BareMetalHosts to replace its machines, but there are only 3")
	assert.Contains(t, findingsOf(t, noRoom, side("typo", 4), side("a", 4)), "there are only 0")
}

func ipPool(kind, name string, addresses int, status string) string {
	spec := fmt.Sprintf("spec: {addresses: [10.0.0.11-10.0.0.%d], prefix: 24}\n", 10+addresses)
	return model.ExampleObject("ipam.cluster.x-k8s.io/v1alpha2", kind, name, spec+status)
}

func TestRoomInIPPools(t *testing.T) {
	device := func(kind string) string {
		return "{addressesFromPools: [{apiGroup: ipam.cluster.x-k8s.io, kind: " + kind + ", name: nodes}]}"
	}
	vsphere := func(devices ...string) string {
		return infraTemplate("VSphereMachineTemplate", "prod-md-0", "{network: {devices: ["+strings.Join(devices, ", ")+"]}}")
	}
	const local, global = "InClusterIPPool", "GlobalInClusterIPPool"
	plane := sample.ControlPlane{Infra: "prod-md-0"}.YAML()
	elsewhere := strings.NewReplacer("namespace: default", "namespace: other")

	metal3 := func(last string) []string {
		return []string{
			infraTemplate("Metal3MachineTemplate", "prod-md-0", "{dataTemplate: {name: data}}"),
			model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta1", "Metal3DataTemplate", "data",
				"spec: {metaData: {ipAddressesFromIPPool: [{key: ip, name: nodes}]}, networkData: {networks: {ipv4: [{ipAddressFromIPPool: nodes}]}}}\n"),
			model.ExampleObject("ipam.metal3.io/v1alpha1", "IPPool", "nodes", "spec: {pools: [{start: 10.0.0.1, end: 10.0.0."+last+"}]}\n"),
		}
	}
	proxmox := func(last string) []string {
		return []string{
			infraTemplate("ProxmoxMachineTemplate", "prod-md-0", "{}"),
			model.ExampleObject("cluster.x-k8s.io/v1beta2", "Cluster", "prod", "spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: ProxmoxCluster, name: prod}}\n"),
			model.ExampleObject("infrastructure.cluster.x-k8s.io/v1alpha2", "ProxmoxCluster", "prod", "spec: {ipv4Config: {addresses: [10.0.0.1-10.0.0."+last+"], prefix: 24}}\n"),
		}
	}

	for name, test := range map[string]struct {
		kind   string
		others []string
		want   string
	}{
		"no spare":            {"VSphere", []string{vsphere(device(local)), ipPool(local, "nodes", 4, "")}, "needs 5 addresses of InClusterIPPool nodes to replace its machines, but there are only 4; if you set maxSurge: 0"},
		"a spare":             {"VSphere", []string{vsphere(device(local)), ipPool(local, "nodes", 5, "")}, "^$"},
		"no IP pool":          {"VSphere", []string{vsphere(device(local))}, "^$"},
		"another IP pool":     {"VSphere", []string{vsphere(device(local)), ipPool(local, "storage", 1, "")}, "^$"},
		"two devices":         {"VSphere", []string{vsphere(device(local), device(local)), ipPool(local, "nodes", 9, "")}, "needs 10 "},
		"shared":              {"VSphere", []string{vsphere(device(local)), ipPool(local, "nodes", 7, ""), plane}, "other machines use 3"},
		"shared globally":     {"VSphere", []string{vsphere(device(global)), ipPool(global, "nodes", 7, ""), elsewhere.Replace(plane), elsewhere.Replace(vsphere(device(global)))}, "other machines use 3"},
		"the status is full":  {"VSphere", []string{vsphere(device(local)), ipPool(local, "nodes", 9, "status: {ipAddresses: {used: 9}}\n")}, "other machines use 5"},
		"the status has room": {"VSphere", []string{vsphere(device(local)), ipPool(local, "nodes", 9, "status: {ipAddresses: {used: 8}}\n")}, "^$"},
		"Metal3":              {"Metal3", metal3("4"), "needs 5 addresses of IPPool nodes"},
		"Metal3 with a spare": {"Metal3", metal3("5"), "^$"},
		"Proxmox":             {"Proxmox", proxmox("4"), "needs 5 addresses from ipv4Config of its ProxmoxCluster"},
		"Proxmox has a spare": {"Proxmox", proxmox("5"), "^$"},
	} {
		assert.Regexp(t, test.want, upgrade(t, test.kind+"MachineTemplate", sample.Workers{}.YAML(), test.others...), name)
	}
}

// The Clusters share a verdict, but each has the IP pool of its own name.
func TestRoomOfClustersThatShareAVerdict(t *testing.T) {
	const patch = `      - op: add
        path: /spec/template/spec/network
        valueFrom:
          template: '{devices: [{addressesFromPools: [{kind: InClusterIPPool, name: {{ .builtin.cluster.name }}-nodes}]}]}'
`
	class := documents(strings.ReplaceAll(sample.Classes, "DockerMachineTemplate", "VSphereMachineTemplate"))
	class[0] += patch
	changed := []string{strings.Replace(class[0], "/node:1", "/node:2", 1)}

	base := slices.Clone(class)
	for name, addresses := range map[string]int{"alpha": 6, "beta": 5, "gamma": 6} {
		base = append(base, strings.Replace(sample.Cluster{}.YAML(), "name: prod", "name: "+name, 1), ipPool("InClusterIPPool", name+"-nodes", addresses, ""))
	}

	got := findingsOf(t, noRoom, changed, base)
	assert.Equal(t, 2, strings.Count(got, "warning"), got)
	assert.Equal(t, 2, strings.Count(got, "InClusterIPPool beta-nodes"), got)
	shortcut.Without(func() { assert.Equal(t, got, findingsOf(t, noRoom, changed, base)) })
}

func TestRoomToScaleUp(t *testing.T) {
	side := func(pool string, hosts int) []string {
		pool = strings.Replace(pool, "DockerMachineTemplate", "Metal3MachineTemplate", 1)
		return append(hostsOf("a", hosts, ""), pool, infraTemplate("Metal3MachineTemplate", "prod-md-0", "{}"))
	}
	sized := func(replicas int) string { return sample.Workers{Replicas: replicas}.YAML() }
	autoscaled := func(least string) string {
		annotations := "metadata:\n  annotations: {cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '" + least + "'}\n"
		return strings.NewReplacer("  replicas: 4\n", "", "metadata:\n", annotations).Replace(sized(4))
	}

	assert.Equal(t, "warning MachineDeployment prod-md-0 needs 6 matching BareMetalHosts to scale up, but there are only 5",
		findingsOf(t, noRoom, side(sized(6), 5), side(sized(4), 5)))
	assert.Empty(t, findingsOf(t, noRoom, side(sized(5), 5), side(sized(4), 5)), "a scale-up needs no spare")
	assert.Empty(t, findingsOf(t, noRoom, side(sized(6), 6), side(sized(4), 5)), "the change brings the host")
	assert.Empty(t, findingsOf(t, noRoom, side(sized(6), 5), side(sized(7), 5)), "a scale-down")
	assert.Contains(t, findingsOf(t, noRoom, side(autoscaled("6"), 5), side(autoscaled("4"), 5)), "needs 6")
	assert.Empty(t, findingsOf(t, noRoom, side(autoscaled("6"), 5), side(autoscaled("6"), 5)))
	assert.Contains(t, newFindings(t, noRoom, side(sized(6), 5)), "needs 6 matching BareMetalHosts to be created")

	topology := func(replicas int) []string {
		objects := strings.ReplaceAll(sample.Cluster{Replicas: replicas}.YAML()+"---\n"+sample.Classes, "DockerMachineTemplate", "Metal3MachineTemplate")
		return append(documents(objects), hostsOf("a", 9, "")...)
	}
	assert.Regexp(t, "^warning the control plane needs 5 .* only 9, and other machines use 5$", findingsOf(t, noRoom, topology(5), topology(3)))
}

func TestRoomOnHardware(t *testing.T) {
	const (
		onRackA = "{labelSelector: {matchLabels: {rack: a}}}"
		onRackB = "{labelSelector: {matchExpressions: [{key: rack, operator: In, values: [b]}, {key: spare, operator: DoesNotExist}]}}"
	)
	hardware := func(namespace, labels string, n int) []string {
		var out []string
		for i := range n {
			out = append(out, fmt.Sprintf("apiVersion: tinkerbell.org/v1alpha1\nkind: Hardware\nmetadata: {name: box-%d, namespace: %s, labels: {%s}}\n", i, namespace, labels))
		}
		return out
	}
	twoRacks := slices.Concat(hardware("east", "rack: a", 4), hardware("west", "rack: b", 1))

	for name, test := range map[string]struct {
		affinity string
		hardware []string
		want     string
	}{
		"one term, in any namespace":  {"{required: [" + onRackA + "]}", twoRacks, "needs 5 matching Hardware objects to replace its machines, but there are only 4"},
		"either of two terms":         {"{required: [" + onRackA + ", " + onRackB + "]}", twoRacks, "^$"},
		"both terms are too few":      {"{required: [" + onRackA + ", " + onRackB + "]}", twoRacks[1:], "only 4"},
		"a preference excludes none":  {"{preferred: [{weight: 1, hardwareAffinityTerm: " + onRackA + "}]}", twoRacks, "^$"},
		"the spare is taken":          {"{}", hardware("east", "v1alpha1.tinkerbell.org/ownerName: a", 5), "other machines use 1"},
		"BareMetalHosts do not count": {"{}", hostsOf("a", 2, ""), "^$"},
	} {
		others := append(slices.Clone(test.hardware), infraTemplate("TinkerbellMachineTemplate", "prod-md-0", "{hardwareAffinity: "+test.affinity+"}"))
		assert.Regexp(t, test.want, upgrade(t, "TinkerbellMachineTemplate", sample.Workers{}.YAML(), others...), name)
	}
}

func TestRoomOnHetzner(t *testing.T) {
	const (
		kind   = "HetznerBareMetalMachineTemplate"
		noRoom = "needs 5 matching HetznerBareMetalHosts to replace its machines, but there are only 4"
	)
	host := func(name, rack, rest string) string {
		return model.ExampleObject("infrastructure.cluster.x-k8s.io/v1beta1", "HetznerBareMetalHost", name, "  labels: {rack: "+rack+"}\n"+rest+"\n")
	}

	for name, test := range map[string]struct{ spare, want string }{
		"it is free":                 {host("spare", "a", "spec: {maintenanceMode: false}"), "^$"},
		"it has another label":       {host("spare", "b", "spec: {}"), noRoom},
		"it is in maintenance":       {host("spare", "a", "spec: {maintenanceMode: true}"), noRoom},
		"it has an error":            {host("spare", "a", "spec: {status: {errorMessage: no disk}}"), noRoom},
		"it has an error in v1beta2": {host("spare", "a", "status: {errorType: permanent error}"), noRoom},
		"it is being deprovisioned":  {host("spare", "a", "spec: {status: {provisioningState: deprovisioning}}"), "^$"},
	} {
		t.Run(name, func(t *testing.T) {
			others := []string{infraTemplate(kind, "prod-md-0", "{hostSelector: {matchLabels: {rack: a}}}"), test.spare}
			for i := range 4 {
				others = append(others, host(fmt.Sprint("used-", i), "a", "spec: {consumerRef: {name: a}}"))
			}
			assert.Regexp(t, test.want, upgrade(t, kind, sample.Workers{}.YAML(), others...))
		})
	}
}
