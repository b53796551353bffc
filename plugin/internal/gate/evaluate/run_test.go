package evaluate_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

// judge compares two folders in txtar format.
func judge(t *testing.T, before, after string, limits gate.Limits) *evaluate.Result {
	t.Helper()
	return judgeSides(t, pipelinetest.Side(t, before), pipelinetest.Side(t, after), limits)
}

func judgeSides(t *testing.T, base, head *pipeline.Side, limits gate.Limits) *evaluate.Result {
	t.Helper()
	change, err := pipeline.Compare(head, base, pipeline.Mode{Prune: true})
	require.NoError(t, err)
	result, err := evaluate.Run(change, evaluate.Options{
		Settings: topology.Settings{Profile: topology.CAEP}, Limits: limits, IncludeAffectedClusters: true,
		Selects: func(*model.Object) bool { return true },
		Store: func(c apiserver.Change) (apiserver.Outcome, error) {
			return apiserver.Apply(c, crd.NewCatalog(nil)), nil
		},
	})
	require.NoError(t, err)
	return result
}

// errorsOf has a line with the rule and the message of each error.
func errorsOf(result *evaluate.Result) string {
	var out strings.Builder
	for _, f := range result.Findings {
		if f.Severity == model.Error {
			out.WriteString(f.Rule + ": " + f.Message + "\n")
		}
	}
	return out.String()
}

// edit replaces from by to in some files.
type edit struct {
	files, from, to string
	// blocked is a part of the errors, "" if the gate passes.
	blocked string
}

func testEdits(t *testing.T, limits gate.Limits, edits map[string]edit) {
	for name, e := range edits {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, e.files, e.from)
			errors := errorsOf(judge(t, e.files, strings.Replace(e.files, e.from, e.to, 1), limits))
			if e.blocked == "" {
				assert.Empty(t, errors)
			}
			assert.Contains(t, errors, e.blocked)
		})
	}
}

var noRollout = gate.Limits{NoRollout: true}

func object(apiVersion, kind, name, rest string) string {
	return "---\napiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n  namespace: fleet\n" + rest + "\n"
}

// workers is a MachineDeployment or MachineSet.
func workers(kind, annotations, replicas, provider string) string {
	return object("cluster.x-k8s.io/v1beta2", kind, "web", `  annotations: {`+annotations+`}
spec:
  clusterName: shop
  replicas: `+replicas+`
  selector: {matchLabels: {pool: web}}
  template:
    metadata: {labels: {pool: web}}
    spec:
      clusterName: shop
      version: v1.32.1
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: `+provider+`MachineTemplate, name: image-1}`)
}

// synced makes a repository of manifests that Argo CD delivers. More is added to the spec of the Application.
func synced(manifests, more string) string {
	spec := "spec: {source: {path: pools}, syncPolicy: {automated: {prune: true}}, " + more + "}"
	return "-- app.yaml --\n" + object("argoproj.io/v1alpha1", "Application", "pools", spec) + "-- pools/all.yaml --\n" + manifests
}

const (
	minSize = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: '0'"
	maxSize = "cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: '9'"
)

func TestAWrittenSizeMayNotBeReal(t *testing.T) {
	const allowed, ignored = gate.AllowAnnotation + ": planned", "ignoreDifferences: [{group: cluster.x-k8s.io, kind: '*', jsonPointers: [/spec/replicas]}]"
	rolls := func(annotations, replicas, application, blocked string) edit {
		return edit{synced(workers("MachineDeployment", annotations, replicas, "Docker"), application), "image-1", "image-2", blocked}
	}
	testEdits(t, noRollout, map[string]edit{
		"an empty pool":        rolls("", "0", "", ""),
		"zero, but ignored":    rolls("", "0", ignored, "rollout/not-allowed"),
		"zero, but managed":    rolls("cluster.x-k8s.io/replicas-managed-by: external-autoscaler", "0", "", "rollout/not-allowed"),
		"zero, but autoscaled": rolls(minSize+", "+maxSize, "0", "", "rollout/not-allowed"),
	})
	nodePool := object("hypershift.openshift.io/v1beta1", "NodePool", "web",
		"spec: {clusterName: shop, replicas: 0, release: {image: 'release:4.19.1'}, platform: {type: Agent}, management: {upgradeType: Replace}}")
	testEdits(t, noRollout, map[string]edit{
		"an empty NodePool":   {synced(nodePool, ""), "4.19.1", "4.19.2", ""},
		"its zero is ignored": {synced(nodePool, strings.Replace(ignored, "cluster.x-k8s.io", "hypershift.openshift.io", 1)), "4.19.1", "4.19.2", "rollout/not-allowed"},
	})
	testEdits(t, gate.Limits{MaxMachines: new(5)}, map[string]edit{
		"a fixed size":             rolls("", "2", "", ""),
		"a maximum within it":      rolls(minSize+", "+strings.Replace(maxSize, "9", "5", 1), "2", "", ""),
		"a maximum above it":       rolls(minSize+", "+maxSize, "2", "", "rollout/not-known"),
		"allowed, above the limit": rolls(minSize+", "+maxSize+", "+allowed, "2", "", "rollout/too-many: the change may roll up to 9 machines"),
		"allowed, of any size":     rolls(allowed, "2", ignored, "rollout/too-many: the change may exceed the limit"),
	})
}

func TestAClusterShowsTheRealSize(t *testing.T) {
	const managed = "cluster.x-k8s.io/replicas-managed-by: external-autoscaler"
	dump := "-- dump.yaml --\n" + strings.Replace(workers("MachineDeployment", managed, "4", "Docker"), "  name: web\n", "  name: web\n  resourceVersion: '1'\n", 1)
	input := "-- pool.yaml --\n" + strings.Replace(workers("MachineDeployment", managed, "0", "Docker"), "image-1", "image-2", 1)
	assert.Contains(t, errorsOf(judge(t, dump, input, gate.Limits{MaxMachines: new(3)})), "the change rolls 4 machines")
	assert.Empty(t, errorsOf(judge(t, dump, input, gate.Limits{MaxMachines: new(4)})))
}

func TestWhatMakesAnInputIsAnInput(t *testing.T) {
	hosted := object("hypershift.openshift.io/v1beta1", "HostedCluster", "shop", "spec: {sshKey: {name: ssh}, pullSecret: {name: pull}, platform: {type: Agent}}")
	external := func(target string) string {
		return synced(hosted+object("external-secrets.io/v1", "ExternalSecret", "keys", "spec: {refreshInterval: 1h, target: {name: "+target+"}, dataFrom: [{extract: {key: old}}]}"), "")
	}
	sealed := synced(hosted+object("bitnami.com/v1alpha1", "SealedSecret", "ssh", "spec: {encryptedData: {key: old}}"), "")
	host := object("metal3.io/v1alpha1", "BareMetalHost", "host-1", "spec: {online: true, bmc: {address: old}}")
	metal3, docker := workers("MachineDeployment", "", "1", "Metal3"), workers("MachineDeployment", "", "1", "Docker")
	agent := object("agent-install.openshift.io/v1beta1", "Agent", "agent-1", "spec: {approved: true}")
	const k0rdent = "k0rdent.mirantis.com/v1beta1"
	product := func(spec, named string) string {
		return synced(object("azimuth.stackhpc.com/v1alpha1", "Cluster", "shop", "spec: {"+spec+"}")+named, "")
	}
	project := "---\n{apiVersion: project.openshift.io/v1, kind: Project, metadata: {name: fleet}}\n"
	testEdits(t, noRollout, map[string]edit{
		"the SealedSecret of an SSH key":   {sealed, "key: old", "key: new", "into Secret ssh"},
		"the ExternalSecret of an SSH key": {external("ssh"), "key: old", "key: new", "into Secret ssh"},
		"it makes another Secret":          {external("ssh"), "target: {name: ssh}", "target: {name: other}", "into Secret ssh"},
		"its interval":                     {external("ssh"), "1h", "2h", ""},
		"that of a pull secret":            {external("pull"), "key: old", "key: new", ""},

		"a host is pruned":            {synced(metal3+host, ""), host, "", "a machine may run on this host"},
		"a host is switched off":      {synced(metal3+host, ""), "online: true", "online: false", "spec.online"},
		"a host gets another address": {synced(metal3+host, ""), "address: old", "address: new", ""},
		"a host is added":             {synced(metal3, ""), metal3, metal3 + host, ""},
		"a host of no provider":       {synced(docker+host, ""), host, "", ""},
		"an Agent is pruned":          {synced(hosted+agent, ""), agent, "", "a machine may run on this host"},
		"a Project is pruned":         {synced(docker+project, ""), project, "", "(an OpenShift Project) is removed"},

		"a product names a Secret":                    {product("filesSecret: files", object("v1", "Secret", "files", "stringData: {a: old}")), "a: old", "a: new", "Cluster shop names it"},
		"its cloud credential":                        {product("cloudCredentialsSecretName: cloud", object("v1", "Secret", "cloud", "stringData: {a: old}")), "a: old", "a: new", ""},
		"a Secret of the same name as something else": {product("templateName: small", object("v1", "Secret", "small", "stringData: {a: old}")), "a: old", "a: new", ""},
	})
	deployment := object(k0rdent, "ClusterDeployment", "shop", "spec: {clusterAuth: oidc, serviceSpec: {services: [{template: ingress}]}}")
	named := object(k0rdent, "ClusterAuthentication", "oidc", "spec: {issuer: old}") + object(k0rdent, "ServiceTemplate", "ingress", "spec: {version: one}")
	testEdits(t, noRollout, map[string]edit{
		"k0rdent names an object in a string": {synced(deployment+named, ""), "issuer: old", "issuer: new", "ClusterDeployment shop names it"},
		"an add-on of that cluster":           {synced(deployment+named, ""), "version: one", "version: two", ""},
	})
}

func TestAMachineSetAloneOnlyAddsAndRemovesMachines(t *testing.T) {
	alone := synced(workers("MachineSet", minSize+", "+maxSize, "3", "Docker"), "")
	owned := strings.Replace(alone, "  name: web\n", "  name: web\n  labels: {cluster.x-k8s.io/deployment-name: web}\n", 1)
	testEdits(t, noRollout, map[string]edit{
		"another minimum":            {alone, "min-size: '0'", "min-size: '1'", ""},
		"another template":           {alone, "image-1", "image-2", ""},
		"another selector":           {alone, "matchLabels: {pool: web}", "matchLabels: {}", "spec.selector"},
		"the size is dropped":        {alone, "  replicas: 3\n", "", "spec.replicas"},
		"one of a MachineDeployment": {owned, "image-1", "image-2", "infrastructureRef"},
	})
	smaller := judge(t, alone, strings.Replace(alone, "replicas: 3", "replicas: 1", 1), noRollout)
	assert.Empty(t, errorsOf(smaller))
	require.Len(t, smaller.Rollouts, 1)
	assert.Equal(t, 2, smaller.Rollouts[0].ScaledDown)
}

func TestATopologyWhoseClassIsNotInGit(t *testing.T) {
	cluster := "-- shop.yaml --\n" + object("cluster.x-k8s.io/v1beta2", "Cluster", "shop", `spec:
  topology:
    classRef: {name: vendor}
    version: v1.33.4
    controlPlane: {replicas: 3}
    variables: [{name: machineSize, value: medium}]
    workers:
      machineDeployments:
      - {class: worker, name: web, replicas: 2}
      - {class: worker, name: burst, metadata: {annotations: {`+minSize+`, `+maxSize+`}}}`)
	const healthy = "replicas: 2, healthCheck: {checks: {unhealthyNodeConditions: [{type: Ready, status: 'True', timeoutSeconds: 1}]}}"
	for name, c := range map[string]struct {
		from, to string
		passes   bool
		// note is a part of what is listed as not evaluated, "" if nothing is said of the class.
		note string
	}{
		"more replicas":               {"replicas: 2", "replicas: 4", true, "assumes that its patches do not copy replicas"},
		"a larger control plane":      {"replicas: 3", "replicas: 5", true, "assumes that its patches do not copy replicas"},
		"another maximum":             {"'9'", "'12'", true, "assumes that its patches do not copy replicas"},
		"a health check":              {"replicas: 2", "replicas: 2, healthCheck: {checks: {nodeStartupTimeoutSeconds: 900}}", true, ""},
		"one that fails every node":   {"replicas: 2", healthy, false, ""},
		"the size is dropped":         {", replicas: 2", "", false, "assumes that its patches do not copy replicas"},
		"a variable":                  {"medium", "large", false, "variables[machineSize]"},
		"a label, which patches read": {"replicas: 2", "replicas: 4, metadata: {labels: {gpu: 'yes'}}", false, "ClusterClass fleet/vendor is not in"},
	} {
		t.Run(name, func(t *testing.T) {
			result := judge(t, cluster, textedit.First(cluster, c.from, c.to), noRollout)
			assert.Equal(t, c.passes, errorsOf(result) == "", errorsOf(result))
			notes := ""
			for _, n := range result.NotEvaluated {
				if n.ID == "class-assumed" || n.ID == "cluster-class" {
					notes += n.Because
				}
			}
			assert.Equal(t, c.note == "", notes == "", notes)
			assert.Contains(t, notes, c.note)
		})
	}
}

func TestTheClusterOfAProduct(t *testing.T) {
	deployment := func(name string) string {
		return object("k0rdent.mirantis.com/v1beta1", "ClusterDeployment", name, "spec: {template: aws-1, config: {workersNumber: 2}}")
	}
	shop := synced(deployment("shop"), "")
	testEdits(t, noRollout, map[string]edit{
		"a new one":     {shop, deployment("shop"), deployment("shop") + deployment("blog"), ""},
		"an edit":       {shop, "aws-1", "aws-2", "ClusterDeployment fleet/shop"},
		"a renamed one": {shop, "name: shop", "name: blog", "ClusterDeployment fleet/shop is removed"},
	})
	for _, f := range judge(t, shop, strings.Replace(shop, "aws-1", "aws-2", 1), noRollout).Findings {
		assert.NotContains(t, f.Fix.Description, "--unrelated")
	}
}

func TestAFleetBundleWithALocalChart(t *testing.T) {
	bundle := func(options, template string) string {
		return "-- bundle/Chart.yaml --\n{apiVersion: v2, name: bundle, version: 1.0.0}\n-- bundle/templates/all.yaml --\n" + template +
			"-- bundle/fleet.yaml --\nhelm:\n  chart: .\n  values: {text: hello}\n" + options + "\n"
	}
	banner := object("v1", "ConfigMap", "banner", "data: {text: '{{ .Values.text }}'}")
	const extra, unrendered = "{{ range .Values.extra }}\n---\n{{ toYaml . }}\n{{ end }}\n", "FleetBundle"
	greets := func(files, blocked string) edit { return edit{files, "hello", "goodbye", blocked} }
	testEdits(t, noRollout, map[string]edit{
		"an add-on":                       greets(bundle("", banner), ""),
		"a pool":                          greets(bundle("", workers("MachineDeployment", "", "1", "Docker")), unrendered),
		"hidden values may add a pool":    greets(bundle("  valuesFrom: [{secretKeyRef: {name: more}}]", banner+extra), unrendered),
		"a target gets another chart":     greets(bundle("targetCustomizations: [{helm: {chart: other}}]", banner), unrendered),
		"the chart comes from a registry": greets(bundle("  repo: https://charts.example.com", banner), unrendered),
	})
}

func TestAPolicyGenerator(t *testing.T) {
	policies := func(wrapped string) string {
		return "-- policies/kustomization.yaml --\ngenerators: [generator.yaml]\n-- policies/generator.yaml --\n" +
			object("policy.open-cluster-management.io/v1", "PolicyGenerator", "all", "policyDefaults: {severity: low}\npolicies: [{manifests: [{path: wrapped.yaml}]}]") +
			"-- policies/wrapped.yaml --\n" + wrapped
	}
	quota := object("v1", "ResourceQuota", "pods", "spec: {}")
	nodePool := "-- pool.yaml --\n" + object("hypershift.openshift.io/v1beta1", "NodePool", "web", "spec: {clusterName: shop, config: [{name: tuning}]}")
	const plugin = "kustomize plugin"
	raises := func(files, blocked string) edit { return edit{files, "severity: low", "severity: high", blocked} }
	testEdits(t, noRollout, map[string]edit{
		"a quota":                 raises(policies(quota), ""),
		"a pool":                  raises(policies(workers("MachineDeployment", "", "1", "Docker")), plugin),
		"a unit":                  raises(policies(object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop", "spec: {}")), plugin),
		"the ConfigMap of a pool": raises(policies(object("v1", "ConfigMap", "tuning", "data: {}"))+nodePool, plugin),
		"another ConfigMap":       raises(policies(object("v1", "ConfigMap", "banner", "data: {}"))+nodePool, ""),
		"a file that is missing":  raises(strings.Replace(policies(quota), "path: wrapped", "path: missing", 1), plugin),
		"another plugin":          raises(strings.Replace(policies(quota), "kind: PolicyGenerator", "kind: PoolGenerator", 1), plugin),
	})
}

// The Kustomization team reads the folder addons of its source, and is removed.
func TestASourceIsNotThisRepositoryBecauseItsPathExists(t *testing.T) {
	sync := func(name, url, path string) string {
		return object("source.toolkit.fluxcd.io/v1", "GitRepository", name, "spec: {url: '"+url+"'}") +
			object("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, "spec: {path: "+path+", prune: true, sourceRef: {kind: GitRepository, name: "+name+"}}")
	}
	const addOns, foreign = "-- addons/a.yaml --\n{apiVersion: v1, kind: Service, metadata: {name: a}}\n", "is not in this repository"
	bootstrap := sync("flux-system", "https://git.example.com/platform/fleet", "flux")
	removes := func(own, url, blocked string) edit {
		team := sync("team", url, "addons")
		return edit{addOns + "-- flux/sync.yaml --\n" + own + team, team, "", blocked}
	}
	testEdits(t, noRollout, map[string]edit{
		"another repository":     removes(bootstrap, "https://git.example.com/team/clusters", foreign),
		"a namesake of a team":   removes(bootstrap, "https://git.example.com/team/fleet", foreign),
		"another spelling":       removes(bootstrap, "ssh://git@git.example.com/platform/fleet.git", ""),
		"a mirror":               removes(bootstrap, "https://mirror.example.com/fleet", ""),
		"its own URL is unknown": removes(sync("base", "https://git.example.com/platform/fleet", "addons"), "https://git.example.com/team/clusters", ""),
	})
}
