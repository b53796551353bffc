package rollout

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
)

func TestProvidersOfMachinePools(t *testing.T) {
	pool := func(kind, version, config string) string {
		text, _, _ := strings.Cut(sample.ScaleSet(version, ""), "---\n")
		return strings.NewReplacer("AzureMachinePool", kind, "kind: KubeadmConfig\n          name: prod-mp-0", "kind: KubeadmConfig\n          name: "+config).Replace(text)
	}
	infra := func(kind, spec string) string {
		return "apiVersion: infrastructure.cluster.x-k8s.io/v1beta1\nkind: " + kind + "\nmetadata: {name: prod-mp-0, namespace: default}\nspec: " + spec + "\n"
	}
	const lookup, fixed = "{awsLaunchTemplate: {instanceType: m5.large}}", "{awsLaunchTemplate: {instanceType: m5.large, ami: {id: ami-1}}}"
	for _, v := range []struct {
		name, kind      string
		old, new        string // spec of the infrastructure
		version, config string // new ones of the MachinePool
		rolls           Answer
		because         string
		findings        []string
	}{
		{name: "instance type", kind: "AWSMachinePool", old: lookup, new: "{awsLaunchTemplate: {instanceType: m5.xlarge}}", rolls: Yes, because: "spec.awsLaunchTemplate.instanceType"},
		{name: "size of the group", kind: "AWSMachinePool", old: lookup, new: "{minSize: 2, awsLaunchTemplate: {instanceType: m5.large}}", rolls: No},
		{name: "tags", kind: "AWSMachinePool", old: lookup, new: "{additionalTags: {team: a}, awsLaunchTemplate: {instanceType: m5.large}}", rolls: Yes, because: "spec.additionalTags.team"},
		{name: "refresh switched off", kind: "AWSMachinePool", old: lookup, new: "{refreshPreferences: {disable: true}, awsLaunchTemplate: {instanceType: m5.xlarge}}", rolls: Unknown, because: "spec.awsLaunchTemplate.instanceType"},
		{name: "refresh suspended", kind: "AWSMachinePool", old: lookup, new: "{suspendProcesses: {processes: {instanceRefresh: true}}, awsLaunchTemplate: {instanceType: m5.xlarge}}", rolls: Unknown, because: "spec.awsLaunchTemplate.instanceType"},
		{name: "zones", kind: "AWSMachinePool", old: lookup, new: "{availabilityZones: [a], awsLaunchTemplate: {instanceType: m5.large}}", rolls: Unknown, because: "spec.availabilityZones"},
		{name: "version, image found by it", kind: "AWSMachinePool", old: lookup, new: lookup, version: "v1.32.4", rolls: Yes, because: "spec.template.spec.version"},
		{name: "version, image named", kind: "AWSMachinePool", old: fixed, new: fixed, version: "v1.32.4", rolls: No, findings: []string{"rollout/version-without-image"}},
		{name: "another bootstrap reference", kind: "AWSMachinePool", old: lookup, new: lookup, config: "other", rolls: Yes, because: "spec.template.spec.bootstrap.configRef.name"},
		{name: "another bootstrap reference, refresh switched off", kind: "AWSMachinePool", old: "{refreshPreferences: {disable: true}}", new: "{refreshPreferences: {disable: true}}", config: "other", rolls: Unknown, because: "spec.template.spec.bootstrap.configRef.name"},
		{name: "sizes", kind: "AWSManagedMachinePool", old: lookup, new: "{scaling: {minSize: 2}, awsLaunchTemplate: {instanceType: m5.large}}", rolls: No},
		{name: "launch template", kind: "AWSManagedMachinePool", old: lookup, new: "{awsLaunchTemplate: {instanceType: m5.xlarge}}", rolls: Yes, because: "spec.awsLaunchTemplate.instanceType"},
		{name: "version", kind: "AWSManagedMachinePool", old: lookup, new: lookup, version: "v1.33.0", rolls: Yes, because: "spec.template.spec.version", findings: []string{"rollout/no-image-for-version"}},
		{name: "another bootstrap reference", kind: "AWSManagedMachinePool", old: lookup, new: lookup, config: "other", rolls: Yes, because: "spec.template.spec.bootstrap.configRef.name"},
		{name: "another bootstrap reference, no launch template", kind: "AWSManagedMachinePool", old: "{scaling: {minSize: 2}}", new: "{scaling: {minSize: 2}}", config: "other", rolls: No},
		{name: "image", kind: "AzureMachinePool", old: "{template: {image: {id: a}}}", new: "{template: {image: {id: b}}}", rolls: Yes, because: "spec.template.image.id"},
		{name: "size of the machine", kind: "AzureMachinePool", old: "{template: {vmSize: a}}", new: "{template: {vmSize: b}}", rolls: Yes, because: "spec.template.vmSize"},
		{name: "version, image named", kind: "AzureMachinePool", old: "{template: {image: {id: a}}}", new: "{template: {image: {id: a}}}", version: "v1.32.4", rolls: No, findings: []string{"rollout/version-without-image"}},
		{name: "version and image", kind: "AzureMachinePool", old: "{template: {image: {id: a}}}", new: "{template: {image: {id: b}}}", version: "v1.32.4", rolls: Yes, because: "spec.template.image.id"},
		{name: "anything", kind: "GCPMachinePool", old: "{instanceType: a}", new: "{instanceType: b}", rolls: Unknown, because: "spec.instanceType"},
		{name: "version", kind: "GCPMachinePool", old: "{instanceType: a}", new: "{instanceType: a}", version: "v1.32.4", rolls: Unknown, because: "spec.template.spec.version"},
		{name: "image", kind: "DockerMachinePool", old: "{template: {customImage: a}}", new: "{template: {customImage: b}}", rolls: Yes, because: "spec.template.customImage"},
		{name: "mounts", kind: "DockerMachinePool", old: "{template: {}}", new: "{template: {preLoadImages: [a]}}", rolls: No},
		{name: "another bootstrap reference", kind: "AzureMachinePool", old: "{template: {vmSize: a}}", new: "{template: {vmSize: a}}", config: "other", rolls: No},
		{name: "nothing", kind: "GCPMachinePool", old: "{instanceType: a}", new: "{instanceType: a}", rolls: No},
	} {
		base := []string{pool(v.kind, "v1.32.1", "prod-mp-0"), infra(v.kind, v.old)}
		version, config := "v1.32.1", "prod-mp-0"
		if v.version != "" {
			version = v.version
		}
		if v.config != "" {
			config = v.config
		}
		desired := []string{pool(v.kind, version, config), infra(v.kind, v.new)}
		check := func(t *testing.T, desired []string) {
			list, result := evaluate(t, desired, base)
			require.Len(t, list, 1)
			assert.Equal(t, v.rolls, list[0].Rolls, "%+v", result.NotEvaluated)
			assert.Equal(t, "MachinePool", list[0].Kind)
			if v.because == "" {
				assert.Empty(t, list[0].Because)
			} else if assert.NotEmpty(t, list[0].Because) {
				assert.Equal(t, v.because, list[0].Because[0].Path)
			}
			var rules []string
			for _, f := range result.Findings {
				rules = append(rules, f.Rule)
			}
			assert.Equal(t, v.findings, rules)
			assert.Equal(t, v.rolls == Unknown, lacks(result))
		}
		t.Run(v.kind+" "+v.name, func(t *testing.T) { check(t, desired) })
		if v.version+v.config == "" && v.old != v.new {
			t.Run(v.kind+" "+v.name+", its file alone", func(t *testing.T) { check(t, desired[1:]) })
		}
	}
}

// EKS replaces the nodes of a group whose launch template gets new user data.
func TestNewBootstrapDataOfNodeGroups(t *testing.T) {
	config := func(command string) string {
		return "apiVersion: bootstrap.cluster.x-k8s.io/v1beta2\nkind: KubeadmConfig\nmetadata: {name: prod-mp-0, namespace: default}\nspec: {preKubeadmCommands: [" + command + "]}\n"
	}
	pool, _, _ := strings.Cut(sample.ScaleSet("v1.32.1", ""), "---\n")
	for spec, rolls := range map[string]Answer{"{awsLaunchTemplate: {name: a}}": Yes, "{instanceType: a}": No} {
		group := "apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: AWSManagedMachinePool\nmetadata: {name: prod-mp-0, namespace: default}\nspec: " + spec + "\n"
		base := []string{strings.Replace(pool, "AzureMachinePool", "AWSManagedMachinePool", 1), group, config("a")}
		list, result := evaluate(t, []string{base[0], group, config("b")}, base)
		require.Len(t, list, 1)
		assert.Equal(t, rolls, list[0].Rolls, spec)
		assert.Equal(t, rolls == No, len(result.Findings) == 1, "either the nodes get the data, or a warning says that they keep the old")
		if alone, _ := evaluate(t, []string{config("b")}, base); rolls == Yes {
			require.Len(t, alone, 1)
			assert.Equal(t, Yes, alone[0].Rolls)
			assert.Equal(t, "spec.preKubeadmCommands", alone[0].Because[0].Path)
		}
		made := strings.Join(topologyOn("AWSManagedMachinePool", spec), "---\n")
		list, _ = evaluate(t, documents(strings.Replace(made, "preKubeadmCommands: [a]", "preKubeadmCommands: [b]", 1)), documents(made))
		assert.Equal(t, rolls, list[1].Rolls, "made by a topology with %s", spec)
	}
}

// The same providers are asked where a topology makes the MachinePool.
func TestProvidersInTopologies(t *testing.T) {
	owner := func(version string) string {
		return textedit.First(strings.NewReplacer("machineDeployments:", "machinePools:", "v1.32.1", version).Replace(sample.Cluster{}.YAML()), "      - class: worker\n        name: md-1\n        replicas: 3\n", "")
	}
	class := func(kind, spec string) string {
		head, patches, _ := strings.Cut(sample.Classes, "  patches:")
		_, templates, _ := strings.Cut(patches, "---\n")
		head = strings.Replace(head, "machineDeployments:", "machinePools:", 1)
		i := strings.LastIndex(head, "DockerMachineTemplate")
		head = head[:i] + kind + "Template" + head[i+len("DockerMachineTemplate"):]
		if spec == "" {
			return head + "---\n" + templates
		}
		return head + "---\n" + templates + "---\napiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: " + kind + "Template\nmetadata: {name: general, namespace: default}\nspec: {template: {spec: " + spec + "}}\n"
	}
	const azure, aws = "AzureMachinePool", "AWSMachinePool"
	const lookup, fixed = "{awsLaunchTemplate: {instanceType: a}}", "{awsLaunchTemplate: {instanceType: a, ami: {id: x}}}"
	for name, v := range map[string]struct {
		kind, old, new, version string
		rolls                   Answer
		because                 string
		findings                int
	}{
		"image":                    {kind: azure, old: "{template: {image: {id: a}}}", new: "{template: {image: {id: b}}}", rolls: Yes, because: "spec.template.spec.template.image.id"},
		"size of the machine":      {kind: azure, old: "{template: {vmSize: a}}", new: "{template: {vmSize: b}}", rolls: Yes, because: "spec.template.spec.template.vmSize"},
		"version, image named":     {kind: azure, old: "{template: {image: {id: a}}}", new: "{template: {image: {id: a}}}", version: "v1.32.4", rolls: No, findings: 1},
		"version, image looked up": {kind: aws, old: lookup, new: lookup, version: "v1.32.4", rolls: Yes, because: "spec.topology.version"},
		"version, AMI named":       {kind: aws, old: fixed, new: fixed, version: "v1.32.4", rolls: No, findings: 1},
		"version, no template":     {kind: aws, version: "v1.32.4", rolls: Unknown, because: "spec.topology.version"},
		"nothing, no template":     {kind: aws, rolls: No},
		"instance type":            {kind: aws, old: lookup, new: "{awsLaunchTemplate: {instanceType: b}}", rolls: Yes, because: "spec.template.spec.awsLaunchTemplate.instanceType"},
		"size of the group":        {kind: aws, old: lookup, new: "{minSize: 2, awsLaunchTemplate: {instanceType: a}}", rolls: No},
		"zones":                    {kind: aws, old: lookup, new: "{availabilityZones: [a], awsLaunchTemplate: {instanceType: a}}", rolls: Unknown, because: "spec.template.spec.availabilityZones"},
		"refresh switched off":     {kind: aws, old: lookup, new: "{refreshPreferences: {disable: true}, awsLaunchTemplate: {instanceType: b}}", rolls: Unknown, because: "spec.template.spec.awsLaunchTemplate.instanceType"},
		"another provider":         {kind: "GCPMachinePool", old: "{a: b}", new: "{a: c}", rolls: Unknown, because: "spec.template.spec.a"},
	} {
		t.Run(name, func(t *testing.T) {
			version := "v1.32.1"
			if v.version != "" {
				version = v.version
			}
			list, result := evaluate(t, documents(owner(version), class(v.kind, v.new)), documents(owner("v1.32.1"), class(v.kind, v.old)))
			require.Len(t, list, 2)
			assert.Equal(t, v.rolls, list[1].Rolls, "%+v", result.NotEvaluated)
			var because []string
			for _, c := range list[1].Because {
				because = append(because, c.Path)
			}
			assert.Equal(t, v.because, strings.Join(because, " "))
			assert.Len(t, result.Findings, v.findings)
		})
	}
}

// The tags of a Cluster are on every instance, so that a new one replaces them all.
func TestTagsOfTheCluster(t *testing.T) {
	owner := func(team string) string {
		return "apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: AWSCluster\nmetadata: {name: prod, namespace: default}\nspec: {region: a, additionalTags: {team: " + team + "}}\n"
	}
	const cluster = "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: prod, namespace: default}\nspec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSCluster, name: prod}}\n"
	for kind, want := range map[string]Answer{"AWSMachinePool": Yes, "AzureMachinePool": No} {
		pool := documents(instancesOn(kind, "{}"))
		for name, desired := range map[string][]string{"alone": {owner("b")}, "with all": append([]string{owner("b"), cluster}, pool...)} {
			got, _ := evaluate(t, desired, append([]string{owner("a"), cluster}, pool...))
			require.Len(t, got, 1, name)
			assert.Equal(t, want, got[0].Rolls, kind+" "+name)
			if want == Yes {
				assert.Equal(t, "spec.additionalTags.team", got[0].Because[0].Path)
			}
		}
	}
	lookup := func(spec string) string { return textedit.First(owner("a"), "region: a", "region: a, "+spec) }
	for spec, want := range map[string]Answer{"{awsLaunchTemplate: {}}": Yes, "{awsLaunchTemplate: {ami: {id: ami-1}}}": No, "{awsLaunchTemplate: {imageLookupOrg: \"3\"}}": No} {
		pool := documents(instancesOn("AWSMachinePool", spec))
		got, result := evaluate(t, []string{lookup(`imageLookupOrg: "2"`)}, append([]string{lookup(`imageLookupOrg: "1"`), cluster}, pool...))
		if want == Yes {
			require.Len(t, got, 1, spec)
			assert.Equal(t, "spec.imageLookupOrg", got[0].Because[0].Path)
		}
		assert.False(t, slices.ContainsFunc(got, func(r Rollout) bool { return r.Rolls != want }), spec)
		require.Len(t, result.Findings, 1)
		assert.Contains(t, result.Findings[0].Message, "a different image than the existing machines")
	}
	made := topologyOn("AWSMachinePool", "{}")
	tagged := func(team string) []string {
		text := strings.Join(made, "---\n")
		i := strings.LastIndex(text, "kind: DockerClusterTemplate")
		return documents(text[:i] + strings.Replace(text[i:], "spec: {}", "spec: {additionalTags: {team: "+team+"}}", 1))
	}
	got, _ := evaluate(t, tagged("b"), tagged("a"))
	assert.Equal(t, "plane=no md-0=yes md-1=yes", verdicts(got))
	assert.Equal(t, "spec.template.spec.additionalTags.team", got[1].Because[0].Path)
}
