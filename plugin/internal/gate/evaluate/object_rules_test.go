package evaluate

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

// parse reads "KIND GROUP FIELDS", where FIELDS is the content of a flow mapping.
func parse(t *testing.T, text string) *model.Object {
	t.Helper()
	kind, rest, _ := strings.Cut(text, " ")
	group, fields, _ := strings.Cut(rest, " ")
	if !strings.Contains(fields, "metadata: {name") {
		fields = "metadata: {name: a, namespace: b}, " + fields
	}
	var document yaml.Node
	require.NoError(t, yaml.Unmarshal([]byte("{kind: "+kind+", apiVersion: "+group+", "+fields+"}"), &document))
	return model.NewObject(document.Content[0], model.Origin{File: "a.yaml"})
}

const (
	core     = " cluster.x-k8s.io/v1beta2 "
	infra    = " infrastructure.cluster.x-k8s.io/v1beta2 "
	hosted   = " hypershift.openshift.io/v1beta1 "
	class    = "ClusterClass" + core
	cluster  = "Cluster" + core
	pool     = "MachineDeployment" + core
	template = "AWSMachineTemplate" + infra
	asg      = "AWSMachinePool" + infra
	network  = "AWSCluster" + infra
	config   = "KubeadmConfig bootstrap.cluster.x-k8s.io/v1beta2 "
	product  = "Kubernetes apps.cozystack.io/v1alpha1 "
	other    = "Widget example.com/v1 "
	one, two = "spec: {size: 1}", "spec: {size: 2}"
)

func annotated(key string) string {
	return "metadata: {name: a, namespace: b, annotations: {" + key + ": x}}, " + one
}

func TestObjectDispositions(t *testing.T) {
	const workers = "spec: {workers: {machineDeployments: [{class: a, bootstrap: {templateRef: {name: one}}}"
	const variables = "spec: {patches: [{enabledIf: '{{ .gpu }}'}], variables: [{name: a}"
	const owned = "metadata: {name: a, ownerReferences: [{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, name: a}]}, "
	const hostedCluster = "HostedCluster" + hosted + "spec: {platform: {type: AWS}, release: {image: 'r:4.20.1-multi'}, "
	for name, c := range map[string]struct {
		// old is empty for a creation, and new for a deletion.
		old, new string
		facts    objectChange
		want     Disposition
		because  string
	}{
		"unrelated":             {other + one, other + two, objectChange{}, Outside, "not machine-related"},
		"values of a release":   {other + one, other + two, objectChange{renderedBy: "HelmRelease b/a"}, Evaluated, "HelmRelease b/a"},
		"outside the selection": {pool + one, pool + two, objectChange{excluded: true}, Excluded, "your filters do not select"},
		"kept":                  {pool + one, pool + one, objectChange{action: kept}, NoEffect, "stays"},
		"health check":          {"MachineHealthCheck" + core + one, "MachineHealthCheck" + core + two, objectChange{}, NoEffect, "a health check"},
		"identity deleted":      {"AWSClusterRoleIdentity" + infra + one, "", objectChange{}, NoEffect, "an identity"},
		"node manager":          {"NodePool karpenter.sh/v1 " + one, "NodePool karpenter.sh/v1 " + two, objectChange{}, NotCovered, "Karpenter"},
		"new node manager":      {"", "MachineConfig machineconfiguration.openshift.io/v1 " + one, objectChange{}, NotCovered, "Machine Config"},

		"pool":                   {pool + one, pool + two, objectChange{coverage: ownVerdict}, Evaluated, "the rules checked"},
		"pool without a verdict": {pool + one, pool + two, objectChange{}, Unaccounted, "spec.size"},
		"new pool, no verdict":   {"", pool + one, objectChange{}, Unaccounted, "no rule"},
		"topology label": {
			pool + one, pool + "metadata: {name: a, labels: {" + wellknown.TopologyOwnedLabel + ": ''}}, " + one, objectChange{coverage: ownVerdict}, Unaccounted, wellknown.TopologyOwnedLabel,
		},

		"foreign annotation": {product + one, product + annotated("example.com/team"), objectChange{}, NoEffect, "metadata"},
		"own annotation":     {product + one, product + annotated("cozystack.io/rotate"), objectChange{}, Unaccounted, "cozystack.io/rotate"},
		"label under a selector": {
			other + one, other + "metadata: {name: a, labels: {env: prod}}, " + one, objectChange{relation: indirectInput, mayBeSelectedByLabels: true}, Unaccounted, "env",
		},
		"hidden value":              {product + one, product + one, objectChange{hiddenChange: "it is encrypted"}, Unaccounted, "encrypted"},
		"product":                   {product + one, product + two, objectChange{}, Unaccounted, "spec.size"},
		"new product":               {"", product + one, objectChange{base: completeBase}, NoEffect, "new"},
		"new product, partial base": {"", product + one, objectChange{}, Unaccounted, "whether the object already exists"},
		"deleted product":           {product + one, "", objectChange{}, Unaccounted, "deletes the object"},
		"new wrapper":               {"", other + one, objectChange{relation: embedsManifests, whyRelated: "it embeds a pool", base: completeBase}, Unaccounted, "embeds"},
		"unclassified kind":         {"Host" + infra + one, "Host" + infra + two, objectChange{}, Unaccounted, "spec.size"},
		"two dumps":                 {"Machine" + core + one, "Machine" + core + two, objectChange{comparesTwoDumps: true}, NoEffect, "saved from a cluster"},
		"instances resumed":         {asg + annotated(wellknown.PausedAnnotation), asg + one, objectChange{coverage: verdictInput}, Unaccounted, "the change unpauses"},
		"machine set unsized":       {"MachineSet" + core + "spec: {replicas: 3}", "MachineSet" + core + "spec: {}", objectChange{}, Unaccounted, "replicas"},
		"refused":                   {"Host" + infra + one, "Host" + infra + two, objectChange{refused: true}, Evaluated, "would refuse"},

		"class with users":         {class + one, class + two, objectChange{coverage: verdictInput}, Evaluated, "pools that reference it"},
		"class without users":      {class + one, class + two, objectChange{}, Unaccounted, "no Cluster"},
		"class, users filtered":    {class + one, class + two, objectChange{referrers: excludedReferrers}, Excluded, "your filters do not select"},
		"class unused in cluster":  {class + one, class + two, objectChange{base: clusterBase}, NoEffect, "no pool"},
		"class, users unevaluated": {class + one, class + two, objectChange{base: clusterBase, referrers: currentReferrers}, Unaccounted, "is unknown"},
		"class deleted":            {class + one, "", objectChange{}, NoEffect, "cannot be deleted"},
		"worker class added":       {class + workers + "]}}", class + workers + ", {class: b}]}}", objectChange{}, NoEffect, "none of"},
		"worker class edited":      {class + workers + "]}}", class + strings.Replace(workers, "one", "two", 1) + ", {class: b}]}}", objectChange{}, Unaccounted, "no Cluster"},
		"health check of a class": {
			class + "spec: {controlPlane: {healthCheck: {a: 1}}}", class + "spec: {controlPlane: {healthCheck: {a: 2}}}", objectChange{}, NoEffect, "none of",
		},
		"variable described": {
			class + "spec: {variables: [{schema: {s: {description: a}}}]}", class + "spec: {variables: [{schema: {s: {description: b}}}]}", objectChange{}, NoEffect, "none of",
		},
		"default of a variable": {
			class + "spec: {variables: [{schema: {default: {description: a}}}]}", class + "spec: {variables: [{schema: {default: {description: b}}}]}", objectChange{}, Unaccounted, "no Cluster",
		},
		"optional variable added": {class + variables + "]}", class + variables + ", {name: b}]}", objectChange{}, NoEffect, "none of"},
		"required variable added": {class + variables + "]}", class + variables + ", {name: b, required: true}]}", objectChange{}, Unaccounted, "no Cluster"},
		"variable with a default": {
			class + variables + "]}", class + variables + ", {name: b, schema: {openAPIV3Schema: {default: 1}}}]}", objectChange{}, Unaccounted, "no Cluster",
		},
		"variable that a patch reads": {class + variables + "]}", class + variables + ", {name: gpu}]}", objectChange{}, Unaccounted, "no Cluster"},
		"patches reordered": {
			class + "spec: {patches: [{name: a}, {name: b}]}", class + "spec: {patches: [{name: b}, {name: a}]}", objectChange{}, Unaccounted, "no Cluster",
		},

		"unused template":     {template + one, template + two, objectChange{}, NoEffect, "no ClusterClass"},
		"template of a class": {template + one, template + two, objectChange{usedByClass: true}, Unaccounted, "no pool"},
		"new template":        {"", template + one, objectChange{}, NoEffect, "new"},
		"template deleted":    {template + one, "", objectChange{}, NoEffect, "template"},
		"bootstrap config":    {config + one, config + two, objectChange{}, NoEffect, "booted"},
		"read, then deleted":  {config + one, "", objectChange{coverage: verdictInput, referrers: currentReferrers}, Unaccounted, "still used by"},
		"deleted with users":  {asg + one, "", objectChange{referrers: formerReferrers}, Evaluated, "deleted"},
		"instances deleted":   {asg + one, "", objectChange{}, Unaccounted, "deletes the object"},
		"instances resized":   {asg + "spec: {maxSize: 1}", asg + "spec: {maxSize: 2}", objectChange{}, NoEffect, "none of"},
		"instance type": {
			asg + "spec: {awsLaunchTemplate: {instanceType: a}}", asg + "spec: {awsLaunchTemplate: {instanceType: b}}", objectChange{}, Unaccounted, "no pool",
		},
		"unknown network field": {network + one, network + two, objectChange{coverage: verdictInput}, Unaccounted, "size"},
		"tags without pools": {
			network + "spec: {additionalTags: {a: b}}", network + "spec: {additionalTags: {a: c}}", objectChange{}, Unaccounted, "no pool",
		},
		"tags with pools": {
			network + "spec: {additionalTags: {a: b}}", network + "spec: {additionalTags: {a: c}}", objectChange{coverage: verdictInput}, Evaluated, "pools",
		},

		"cluster paused":             {cluster + "spec: {}", cluster + "spec: {paused: true}", objectChange{}, NoEffect, "none of"},
		"cluster resumed":            {cluster + "spec: {paused: true}", cluster + "spec: {}", objectChange{}, Unaccounted, "spec.paused"},
		"cluster resumed with pools": {cluster + "spec: {paused: true}", cluster + "spec: {}", objectChange{coverage: verdictInput}, NoEffect, "none of"},
		"another control plane": {
			cluster + "spec: {controlPlaneRef: {name: a}}", cluster + "spec: {controlPlaneRef: {name: b}}", objectChange{coverage: verdictInput}, Unaccounted, "controlPlaneRef",
		},
		"machine set scaled": {"MachineSet" + core + "spec: {replicas: 1}", "MachineSet" + core + "spec: {replicas: 2}", objectChange{}, NoEffect, "none of"},

		"new, and read by a verdict":       {"", asg + one, objectChange{coverage: verdictInput}, Evaluated, "pools that reference it"},
		"new, with a hidden value":         {"", asg + one, objectChange{hiddenChange: "it is encrypted"}, Unaccounted, "encrypted"},
		"new template with a hidden value": {"", template + one, objectChange{hiddenChange: "it is encrypted"}, NoEffect, "new"},
		"new node configuration":           {"", "ConfigMap v1 data: {a: b}", objectChange{relation: configuresNodes, hiddenChange: "it is encrypted"}, NoEffect, "new"},
		"template deleted under a verdict": {template + one, "", objectChange{coverage: verdictInput}, Evaluated, "pools that reference it"},
		"deleted, users filtered":          {asg + one, "", objectChange{referrers: excludedReferrers}, Excluded, "your filters do not select"},
		"unused bootstrap config deleted":  {config + one, "", objectChange{}, NoEffect, "no pool"},
		"tags without pools in a cluster": {
			network + "spec: {additionalTags: {a: b}}", network + "spec: {additionalTags: {a: c}}", objectChange{base: clusterBase}, NoEffect, "none of",
		},
		"network field that a controller filled in": {
			network + "metadata: {name: a, resourceVersion: '1'}, spec: {size: 1, additionalTags: {a: b}}", network + "spec: {size: 1, additionalTags: {a: c}}",
			objectChange{base: clusterBase},
			NoEffect, "none of",
		},
		"unknown network field in a cluster": {
			network + "metadata: {name: a, resourceVersion: '1'}, " + one, network + two, objectChange{base: clusterBase}, Unaccounted, "size",
		},
		"network of a cluster":       {cluster + "spec: {clusterNetwork: {apiServerPort: 1}}", cluster + "spec: {clusterNetwork: {apiServerPort: 2}}", objectChange{}, NoEffect, "none of"},
		"first variables of a class": {class + "spec: {}", class + "spec: {variables: [{name: a}]}", objectChange{}, NoEffect, "none of"},
		"new field of a variable":    {class + variables + "]}", class + strings.Replace(variables, "name: a", "name: a, required: true", 1) + "]}", objectChange{}, Unaccounted, "no Cluster"},
		"machine set with an owner": {
			"MachineSet" + core + owned + "spec: {template: {spec: {version: a}}}", "MachineSet" + core + owned + "spec: {template: {spec: {version: b}}}", objectChange{}, Unaccounted, "version",
		},
		"annotation without a domain":    {product + one, product + annotated("rotate"), objectChange{}, NoEffect, "metadata"},
		"annotation of a similar domain": {product + one, product + annotated("notcozystack.io/rotate"), objectChange{}, NoEffect, "metadata"},
		"two dumps of a class":           {class + one, class + two, objectChange{comparesTwoDumps: true}, Unaccounted, "no Cluster"},
		"two dumps of a product":         {product + one, product + two, objectChange{comparesTwoDumps: true, relation: makesMachines}, Unaccounted, "spec.size"},

		"pull secret":  {hostedCluster + "pullSecret: {name: a}}", hostedCluster + "pullSecret: {name: b}}", objectChange{}, Unaccounted, "no pool"},
		"channel":      {hostedCluster + "channel: a}", hostedCluster + "channel: b}", objectChange{}, NoEffect, "none of"},
		"trust bundle": {"ConfigMap v1 data: {a: b}", "ConfigMap v1 data: {a: c}", objectChange{relation: configuresNodes}, Unaccounted, "no pool"},
	} {
		t.Run(name, func(t *testing.T) {
			change := c.facts
			if c.old == "" {
				change.action = created
			} else {
				change.old = parse(t, c.old)
			}
			if c.new == "" {
				change.action = deleted
			} else {
				change.new = parse(t, c.new)
			}
			if change.action == updated {
				change.fields = changedFields(change.old, change.new)
			}
			change.role = kinds.RoleOf(change.object().GroupKind())
			got, because := change.disposition()
			assert.Equal(t, c.want, got, because)
			assert.Contains(t, because, c.because)
		})
	}
}

func TestFieldsOfAStoredObject(t *testing.T) {
	const applied = `annotations: {kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion": "example.com/v1", "spec": {"size": 1, "zone": "a"}}'}`
	stored := parse(t, other+"metadata: {name: a, resourceVersion: '7', "+applied+"}, spec: {size: 1, zone: a, defaulted: true}, status: {ready: true}")
	assert.Empty(t, changedFields(stored, parse(t, other+"spec: {size: 1, zone: a}")))
	assert.Equal(t, []string{"spec.zone"}, paths(changedFields(stored, parse(t, other+one))))
}
