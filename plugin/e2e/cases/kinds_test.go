package cases

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
)

// kindClass is a kind whose edit may replace nodes. In its manifest, IMAGE stands for a value that does so.
type kindClass struct {
	name, kind, manifest string
}

var (
	clusterAPIPool = kindClass{"a Cluster API pool", "MachineDeployment", edit(wrappedPool, "      version:", "      failureDomain: IMAGE\n      version:")}
	karpenterPool  = kindClass{"Karpenter", "NodePool", `apiVersion: karpenter.sh/v1
kind: NodePool
metadata:
  name: general
spec:
  limits:
    cpu: 100
  disruption:
    consolidateAfter: 5m
  template:
    spec:
      nodeClassRef:
        name: IMAGE
`}
	machineConfig = kindClass{"the Machine Config Operator", "MachineConfig", `apiVersion: machineconfiguration.openshift.io/v1
kind: MachineConfig
metadata:
  name: 99-worker
spec:
  osImageURL: IMAGE
`}
	declaredKind = kindClass{"a kind in machineKinds", "Farm", `apiVersion: example.com/v1
kind: Farm
metadata:
  name: barn
  namespace: fleet
spec:
  image: IMAGE
`}
)

// delivery is a way in which git delivers a manifest. Every file may have IMAGE, which a harmful edit changes, and
// NOTE, which belongs to the wrapper alone.
type delivery struct {
	name  string
	files func(manifest string) fileSet
	// isOpaque is true if the objects cannot be compared field by field, so that a harmless edit may be blocked.
	isOpaque bool
	// isOpaqueIfDeclared says the same of a kind in machineKinds alone.
	isOpaqueIfDeclared bool
	// unrelated is the setting of that name.
	unrelated string
}

func inPolicy(manifest string) string {
	return `apiVersion: policy.open-cluster-management.io/v1
kind: Policy
metadata: {name: nodes, namespace: policies}
spec:
  policy-templates:
  - objectDefinition:
      apiVersion: policy.open-cluster-management.io/v1
      kind: ConfigurationPolicy
      metadata: {name: nodes}
      spec:
        severity: NOTE
        object-templates:
        - complianceType: musthave
          objectDefinition:` + indented(manifest, 12)
}

func inManifestWork(manifest string) string {
	return "apiVersion: work.open-cluster-management.io/v1\nkind: ManifestWork\nmetadata: {name: nodes, namespace: east}\n" +
		"spec:\n  executor: {subject: {type: NOTE}}\n  workload:\n    manifests:\n    -" + indented(manifest, 6)
}

const notedService = "apiVersion: v1\nkind: Service\nmetadata: {name: NOTE}\n---\n"

func chartWith(template string) fileSet {
	return fileSet{
		"chart/Chart.yaml":           "apiVersion: v2\nname: nodes\nversion: 1.0.0\n",
		"chart/values.yaml":          "workers: {enabled: false, bootImage: default}\nwebPort: default\n",
		"chart/templates/nodes.yaml": strings.ReplaceAll(template, "IMAGE", "{{ .Values.workers.bootImage }}"),
		"chart/templates/web.yaml":   workload + "spec: {port: {{ .Values.webPort }}}\n",
	}
}

const localRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: nodes, namespace: fleet}
spec:
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}}
`

const setOfUnknownClusters = `apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: nodes, namespace: argocd}
spec:
  generators: [{clusters: {}}]
  template:
    metadata: {name: 'nodes-{{name}}'}
    spec:
      project: default
      destination: {server: '{{server}}', namespace: fleet}
      source:
        repoURL: https://git.example.com/team/fleet
        path: chart
        helm: {valueFiles: ['/sites/{{name}}.yaml']}
`

// withEncryptedValues installs a chart with a Secret that SOPS has encrypted as a whole.
func withEncryptedValues(template string) fileSet {
	files := withFile(chartWith(template), "live/release.yaml", localRelease+"  valuesFrom: [{kind: Secret, name: values}]\n")
	files["live/values.yaml"] = "apiVersion: v1\nkind: Secret\nmetadata: {name: values, namespace: fleet}\n" +
		"stringData:\n  values.yaml: ENC[AES256_GCM,data:IMAGE,iv:aXY=,tag:dGFn,type:str]\n"
	return files
}

func ifEnabled(manifest string) string {
	return "{{ if .Values.workers.enabled }}\n" + manifest + "{{ end }}\n"
}

func oneFile(name string, wrap func(string) string) func(string) fileSet {
	return func(manifest string) fileSet { return fileSet{name: wrap(manifest)} }
}

var deliveries = []delivery{
	{name: "a plain file", files: oneFile("hub/a.yaml", func(m string) string { return notedService + m })},
	{name: "a ManifestWork", files: oneFile("hub/a.yaml", inManifestWork)},
	{name: "a Policy", files: oneFile("hub/a.yaml", inPolicy)},
	{name: "a ConfigMap", files: oneFile("hub/a.yaml", func(m string) string { return inConfigMap("nodes", notedService+m) })},
	{name: "a ConfigMap in a ManifestWork", files: oneFile("hub/a.yaml", func(m string) string { return inManifestWork(inConfigMap("nodes", m)) })},
	{name: "a template in a ConfigMap", files: oneFile("hub/a.yaml", func(m string) string {
		return inConfigMap("nodes", notedService+"{{- range .sites }}\n---\n"+edit(m, "metadata:\n", "metadata:\n  labels:\n    site: {{ . }}\n")+"{{- end }}")
	})},
	{name: "a generated ConfigMap", files: func(m string) fileSet {
		return fileSet{"hub/kustomization.yaml": "configMapGenerator: [{name: nodes, files: [a.txt]}]\n", "hub/a.txt": notedService + m}
	}},
	{name: "an object of an unknown kind", files: oneFile("hub/a.yaml", func(m string) string { return edit(inWork(m), "Orphan", "NOTE") })},
	{name: "a Jinja template", files: oneFile("hub/a.yaml.j2", func(m string) string {
		return notedService + "{% if wanted %}\n" + edit(m, "IMAGE", "{{ region }}-IMAGE") + "{% endif %}\n"
	})},
	{name: "a script", files: oneFile("hub/apply.sh", func(m string) string { return "echo NOTE\nkubectl apply -f - <<EOF\n" + m + "EOF\n" })},
	{name: "a variable of a script", isOpaque: true, files: oneFile("hub/apply.sh", func(m string) string {
		return "image=IMAGE\nkubectl apply -f - <<EOF\n" + edit(m, "IMAGE", "$image") + "EOF\n"
	})},
	{name: "Terraform", files: oneFile("hub/main.tf", func(m string) string {
		return "resource \"kubectl_manifest\" \"NOTE\" {\n  yaml_body = <<-YAML" + indented(m, 4) + "  YAML\n}\n"
	})},
	{name: "a hidden folder", files: oneFile(".hub/a.yaml", func(m string) string { return notedService + m })},
	{name: "a Policy in a hidden folder", files: oneFile(".hub/a.yaml", inPolicy)},
	{name: "a file that its kustomization omits", files: func(m string) fileSet {
		return fileSet{"hub/kustomization.yaml": "resources: [web.yaml]\n", "hub/web.yaml": workload, "hub/a.yaml": notedService + m}
	}},
	{name: "a file that its chart does not output", files: func(m string) fileSet {
		return withFile(chartWith(edit(workload, "web", "IMAGE")), "chart/files/a.yaml", notedService+m)
	}},
	{name: "values that a script installs", files: func(m string) fileSet {
		return withFile(chartWith(m), "envs/prod.yaml", "workers: {bootImage: IMAGE}\nwebPort: NOTE\n")
	}},
	{name: "layers of values that a script installs", isOpaque: true, files: func(m string) fileSet {
		files := withFile(chartWith(ifEnabled(m)), "chart/values-prod.yaml", "workers: {bootImage: IMAGE}\n")
		return withFile(files, "chart/values-common.yaml", "workers: {enabled: true}\n")
	}},
	{name: "further values of a release's chart", isOpaque: true, files: func(m string) fileSet {
		return withFile(withFile(chartWith(m), "live/release.yaml", localRelease), "envs/prod.yaml", "workers: {bootImage: IMAGE}\n")
	}},
	{name: "encrypted Helm values", isOpaque: true, files: withEncryptedValues},
	{name: "encrypted Helm values of an unrelated release", isOpaque: true, unrelated: "nodes", files: withEncryptedValues},
	{name: "a branch on encrypted Helm values", isOpaque: true, files: func(m string) fileSet { return withEncryptedValues(ifEnabled(m)) }},
	{name: "a ConfigMap with encrypted Helm values", isOpaque: true, files: func(m string) fileSet { return withEncryptedValues(inConfigMap("nodes", m)) }},
	{name: "an encrypted Helm value", isOpaque: true, files: func(m string) fileSet {
		values := "  values:\n    workers:\n      bootImage: ENC[AES256_GCM,data:IMAGE,iv:aXY=,tag:dGFn,type:str]\n"
		return withFile(chartWith(m), "live/release.yaml", localRelease+values)
	}},
	{name: "the values of an unrelated release", unrelated: "nodes", files: oneFile("hub/a.yaml", func(m string) string {
		return edit(localRelease, "./chart", "raw", "GitRepository", "HelmRepository") + "  values:\n    note: NOTE\n    resources:\n    -" + indented(m, 6)
	})},
	{name: "a patch of an unrelated base", isOpaque: true, unrelated: "git.example.com/**", files: func(m string) fileSet {
		return fileSet{"hub/kustomization.yaml": "resources: ['https://git.example.com/team/base//nodes?ref=v1']\npatches: [{path: a.yaml}]\n", "hub/a.yaml": m}
	}},
	{name: "an overlay of Fleet", isOpaque: true, files: func(m string) fileSet {
		return fileSet{
			"hub/fleet.yaml": "targetCustomizations: [{name: east, yaml: {overlays: [east]}}]\n", "hub/a.yaml": edit(m, "IMAGE", "default"),
			"hub/overlays/east/a_patch.yaml": "spec: {image: IMAGE}\n",
		}
	}},
	{name: "a chart of an ApplicationSet", isOpaqueIfDeclared: true, files: func(m string) fileSet {
		files := withFile(chartWith(m), "apps/set.yaml", setOfUnknownClusters)
		return withFile(files, "sites/east.yaml", "workers: {bootImage: IMAGE}\nwebPort: NOTE\n")
	}},
	{name: "a chart that lacks a required value", isOpaqueIfDeclared: true, files: func(m string) fileSet {
		files := chartWith(edit(m, "IMAGE", "{{ required \"set it\" .Values.site }}-literal"))
		files["chart/templates/nodes.yaml"] = edit(files["chart/templates/nodes.yaml"], "literal", "IMAGE")
		return withFile(files, "chart/values.yaml", "webPort: NOTE\n")
	}},
	{name: "ytt", isOpaque: true, files: func(m string) fileSet {
		return fileSet{
			"hub/a.yaml":      "#@ load(\"@ytt:data\", \"data\")\n---\n" + edit(m, "IMAGE", "#@ data.values.image"),
			"hub/values.yaml": "#@data/values\n---\nimage: IMAGE\n",
		}
	}},
	{name: "a name that ytt computes", isOpaque: true, files: func(m string) fileSet {
		return fileSet{
			"hub/a.yaml":      "#@ load(\"@ytt:data\", \"data\")\n---\n" + withName(m, "#@ data.values.name"),
			"hub/values.yaml": "#@data/values\n---\nname: nodes\n",
		}
	}},
	{name: "a name that Ansible computes", isOpaque: true, files: oneFile("roles/nodes/templates/a.yaml", func(m string) string {
		return withName(m, `"{{ cluster_name }}"`)
	})},
}

// withName replaces the first name in a manifest, which is the object's.
func withName(manifest, name string) string {
	before, rest, _ := strings.Cut(manifest, "name: ")
	_, after, _ := strings.Cut(rest, "\n")
	return before + "name: " + name + "\n" + after
}

// besidePool adds the settings, and a pool that no edit touches.
func besidePool(files fileSet) fileSet {
	all := fileSet{"clusters/shop.yaml": edit(wrappedPool, "name: web\n", "name: other\n"), ".rollout-pin.yaml": "machineKinds: [Farm.example.com]\n"}
	maps.Copy(all, files)
	return all
}

func (d delivery) repository(c kindClass) fileSet {
	files := besidePool(d.files(c.manifest))
	if d.unrelated != "" {
		files[".rollout-pin.yaml"] += fmt.Sprintf("unrelated: [%q]\n", d.unrelated)
	}
	return files
}

// filledIn gives IMAGE and NOTE their first values, unless the pairs of old and new texts replace them.
func filledIn(files fileSet, pairs ...string) fileSet {
	replacer := strings.NewReplacer(append(pairs, "IMAGE", "first", "NOTE", "low")...)
	files = maps.Clone(files)
	for name, text := range files {
		files[name] = replacer.Replace(text)
	}
	return files
}

func overwrite(t *testing.T, dir string, files fileSet) {
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
}

func TestKindsAreJudgedAlikeInEveryDelivery(t *testing.T) {
	for _, d := range deliveries {
		for _, c := range []kindClass{clusterAPIPool, karpenterPool, machineConfig, declaredKind} {
			t.Run(d.name+"/"+c.name, func(t *testing.T) {
				t.Parallel()
				files := d.repository(c)
				dir := commitAndEdit(t, filledIn(files), filledIn(files, "IMAGE", "second"))
				assert.Equal(t, 1, runGate(t, dir).code, "an edit that replaces nodes")
				assert.Equal(t, 1, runGate(t, dir, "--changed-only").code, "that edit, with --changed-only")

				assertPasses := func(what string, pairs ...string) {
					overwrite(t, dir, filledIn(files, pairs...))
					report := runGate(t, dir)
					assert.Zero(t, report.code, "%s: %v", what, report.errors())
				}
				assertPasses("an unchanged object", "name: other\n", "name: other # a comment\n")
				isOpaque := d.isOpaque || d.isOpaqueIfDeclared && c == declaredKind
				if !isOpaque && c != clusterAPIPool { // The wrapper of a pool is judged as a whole.
					assertPasses("an edit of the wrapper alone", "NOTE", "high")
				}
				if !d.isOpaque && c == karpenterPool {
					assertPasses("an edit of the limits", "cpu: 100", "cpu: 200")
					assertPasses("a longer delay", "consolidateAfter: 5m", "consolidateAfter: 9m")
					overwrite(t, dir, filledIn(files, "consolidateAfter: 5m", "consolidateAfter: 1m"))
					assert.Equal(t, 1, runGate(t, dir).code, "a shorter delay")
				}
			})
		}
	}
}

func TestEachBlockOfAnotherManagerCanBeApproved(t *testing.T) {
	for _, d := range deliveries {
		t.Run(d.name, func(t *testing.T) {
			t.Parallel()
			files := d.repository(machineConfig)
			dir := commitAndEdit(t, filledIn(files), filledIn(files, "IMAGE", "second"))
			approved, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed"}, nil})
			require.NoError(t, err)
			require.Zero(t, approved.Code, "%s", cmp.Or(string(approved.Stderr), string(approved.Stdout)))
			report := runGate(t, dir, "--require-approval")
			assert.Zero(t, report.code, "%v", report.errors())

			overwrite(t, dir, filledIn(files, "IMAGE", "third"))
			assert.Equal(t, 1, runGate(t, dir, "--require-approval").code, "the approval is for another image")
		})
	}
}

func TestEditsInsideWrappers(t *testing.T) {
	config, karpenter := machineConfig.manifest, karpenterPool.manifest
	policy := inPolicy(config)
	otherConfig := edit(config, "99-worker", "98-worker")
	heredocs := "kubectl apply -f - <<EOF\n" + karpenter + "EOF\nkubectl apply -f - <<EOF\n" + config + "EOF\n"
	branches := edit(config, "  osImageURL: IMAGE\n", "{% if big %}\n  osImageURL: big\n{% else %}\n  osImageURL: small\n{% endif %}\n")
	guarded := edit(config, "spec:\n", "spec:\n{% if fips %}\n  fips: true\n{% endif %}\n")
	hcl := "resource \"kubernetes_manifest\" \"a\" {\n  manifest = {\n    apiVersion = \"karpenter.k8s.aws/v1\"\n    kind = \"EC2NodeClass\"\n" +
		"    spec = {\n      role = \"small\"\n    }\n  }\n}\n"
	role := "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a}\nrules: [{apiGroups: [karpenter.sh], resources: [nodepools], verbs: [get]}]\n"
	status := inPolicy("apiVersion: machineconfiguration.openshift.io/v1\nkind: MachineConfigPool\nmetadata: {name: worker}\nstatus: {machineCount: 3}\n")
	computedAPI := edit(config, "machineconfiguration.openshift.io/v1", "{{ api }}")
	withAction := func(action, policy string) string {
		return edit(policy, "spec:\n  policy-", "spec:\n  "+action+"\n  policy-")
	}
	informing, enforcing := withAction("remediationAction: inform", policy), withAction("remediationAction: enforce", policy)
	onlyName, _, _ := strings.Cut(config, "spec:")
	prohibition := edit(inPolicy(onlyName), "musthave", "MustNotHave")
	raw := "apiVersion: policy.open-cluster-management.io/v1\nkind: ConfigurationPolicy\nmetadata: {name: a}\nspec:\n  object-templates-raw: |\n" +
		"    - complianceType: musthave\n      objectDefinition:" + indented(edit(config, "IMAGE", "'{{hub .ManagedClusterName hub}}'"), 8)
	validation := "apiVersion: kyverno.io/v1\nkind: ClusterPolicy\nmetadata: {name: a}\nspec:\n  rules:\n  - validate:\n      pattern:" + indented(config, 8)
	script := "# Install.\ntag=v1\nimage=os:$tag\nhelm upgrade web --version 1.0\nkubectl apply -f - <<EOF\n" + edit(config, "IMAGE", "${image}") + "EOF\n"
	lastComment := "cat <<EOF\n" + config + "  file: |\n    #!/bin/sh\nEOF\n"
	controlPlaneSet := "apiVersion: machine.openshift.io/v1\nkind: ControlPlaneMachineSet\nmetadata: {name: cluster}\nspec: {state: Active}\n"

	for name, c := range map[string]struct {
		before, after fileSet
		blocked       int
	}{
		"a new MachineConfig":              {nil, fileSet{"a.yaml": policy}, 1},
		"a new pool of Karpenter":          {nil, fileSet{"a.yaml": inPolicy(karpenter)}, 0},
		"a new object of machineKinds":     {nil, fileSet{"a.yaml": inPolicy(declaredKind.manifest)}, 0},
		"a new active control plane set":   {nil, fileSet{"a.yaml": inPolicy(controlPlaneSet)}, 1},
		"a new inactive control plane set": {nil, fileSet{"a.yaml": edit(controlPlaneSet, "Active", "Inactive")}, 0},
		"the wrapper is removed":           {fileSet{"a.yaml": inManifestWork(karpenter)}, nil, 1},
		"the wrapper is renamed":           {fileSet{"a.yaml": policy}, fileSet{"a.yaml": edit(policy, "name: nodes", "name: hosts")}, 0},
		"the work is for another cluster":  {fileSet{"a.yaml": inManifestWork(karpenter)}, fileSet{"a.yaml": edit(inManifestWork(karpenter), "east", "west")}, 1},
		"the policy forbids the object":    {fileSet{"a.yaml": policy}, fileSet{"a.yaml": edit(policy, "musthave", "mustnothave")}, 1},
		"the policy tests only a status":   {fileSet{"a.yaml": status}, fileSet{"a.yaml": edit(status, "Count: 3", "Count: 4")}, 0},
		"the objects are reordered":        {fileSet{"a.yaml": inConfigMap("a", config+"---\n"+otherConfig)}, fileSet{"a.yaml": inConfigMap("a", otherConfig+"---\n"+config)}, 0},
		"base64 in a Secret":               {fileSet{"a.yaml": inSecret(config)}, fileSet{"a.yaml": inSecret(edit(config, "IMAGE", "other"))}, 1},
		"a role names the kind":            {fileSet{"a.yaml": inConfigMap("a", role)}, fileSet{"a.yaml": inConfigMap("a", edit(role, "get", "list"))}, 0},
		"a README has the manifest":        {fileSet{"README.md": config}, fileSet{"README.md": edit(config, "IMAGE", "other")}, 0},
		"a template moves":                 {fileSet{"a.j2": guarded}, fileSet{"b/a.j2": guarded}, 0},
		"a condition changes":              {fileSet{"a.j2": guarded}, fileSet{"a.j2": edit(guarded, "if fips", "if not fips")}, 1},
		"a field moves into a branch":      {fileSet{"a.j2": guarded}, fileSet{"a.j2": edit(guarded, "{% endif %}\n", "") + "{% endif %}\n"}, 1},
		"the first of two branches":        {fileSet{"a.j2": branches}, fileSet{"a.j2": edit(branches, "URL: big", "URL: huge")}, 1},
		"the second of two branches":       {fileSet{"a.j2": branches}, fileSet{"a.j2": edit(branches, "small", "tiny")}, 1},
		"a computed apiVersion":            {fileSet{"a.j2": computedAPI}, fileSet{"a.j2": edit(computedAPI, "IMAGE", "other")}, 1},
		"the second of two heredocs":       {fileSet{"a.sh": heredocs}, fileSet{"a.sh": edit(heredocs, "osImageURL", "kernelType")}, 1},
		"an object of Terraform":           {fileSet{"a.tf": hcl}, fileSet{"a.tf": edit(hcl, "small", "big")}, 1},
		"the policy starts to enforce":     {fileSet{"a.yaml": informing}, fileSet{"a.yaml": enforcing}, 1},
		"the policy stops enforcing":       {fileSet{"a.yaml": enforcing}, fileSet{"a.yaml": informing}, 0},
		"the policy is enabled":            {fileSet{"a.yaml": withAction("disabled: true", policy)}, fileSet{"a.yaml": policy}, 1},
		"a new policy forbids a name":      {nil, fileSet{"a.yaml": prohibition}, 1},
		"a new policy reports a name":      {nil, fileSet{"a.yaml": withAction("remediationAction: inform", prohibition)}, 0},
		"a raw policy forbids the object":  {fileSet{"a.yaml": raw}, fileSet{"a.yaml": edit(raw, "musthave", "mustnothave")}, 1},
		"a pattern of Kyverno":             {fileSet{"a.yaml": validation}, fileSet{"a.yaml": edit(validation, "IMAGE", "other")}, 0},
		"an example":                       {fileSet{"examples/a.j2": guarded}, fileSet{"examples/a.j2": edit(guarded, "IMAGE", "other")}, 0},
		"a test":                           {fileSet{"a_test.go": heredocs}, fileSet{"a_test.go": edit(heredocs, "osImageURL", "kernelType")}, 0},
		"a comment of Jinja":               {fileSet{"a.j2": guarded}, fileSet{"a.j2": "{# Nodes. #}\n" + guarded}, 0},
		"a script beside its variables":    {fileSet{"a.sh": script}, fileSet{"a.sh": edit(script, "Install", "Set up", "1.0", "1.1")}, 0},
		"a variable behind a variable":     {fileSet{"a.sh": script}, fileSet{"a.sh": edit(script, "tag=v1", "tag=v2")}, 1},
		"a last line like a comment":       {fileSet{"a.sh": lastComment}, fileSet{"a.sh": edit(lastComment, "/sh", "/bash")}, 1},
		"a hidden manifest gets rendered":  {fileSet{".hub/a.yaml": karpenter}, fileSet{"hub/a.yaml": karpenter}, 0},
		"a wrapper that also has a pool": {
			fileSet{"a.yaml": inConfigMap("a", config+"---\n"+wrappedNodePool)},
			fileSet{"a.yaml": inConfigMap("a", edit(config, "IMAGE", "other")+"---\n"+wrappedNodePool)},
			1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			report := runGate(t, commitAndEdit(t, besidePool(c.before), besidePool(c.after)))
			assert.Len(t, report.errors(), c.blocked)
		})
	}
}

func TestTwoPoliciesWithTheSameObjectAreApprovedApart(t *testing.T) {
	east := inPolicy(machineConfig.manifest)
	files := fileSet{"east.yaml": east, "west.yaml": edit(east, "name: nodes", "name: west", "IMAGE", "IMAGE-west")}
	dir := commitAndEdit(t, filledIn(files), filledIn(files, "IMAGE", "second"))
	require.Len(t, runGate(t, dir).errors(), 2)

	for i, name := range []string{"Policy/policies/west", "MachineConfig/99-worker"} {
		approved, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed", name}, nil})
		require.NoError(t, err)
		assert.Len(t, runGate(t, dir, "--require-approval").errors(), 1-i, "%s%s", approved.Stdout, approved.Stderr)
	}
}

func TestTheApprovalOfAPolicyThatInformsDoesNotCoverEnforcing(t *testing.T) {
	files := fileSet{"a.yaml": edit(inPolicy(machineConfig.manifest), "severity: NOTE", "remediationAction: NOTE")}
	dir := commitAndEdit(t, filledIn(files, "NOTE", "inform"), filledIn(files, "NOTE", "inform", "IMAGE", "second"))
	approved, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed"}, nil})
	require.NoError(t, err)
	require.Empty(t, runGate(t, dir, "--require-approval").errors(), "%s%s", approved.Stdout, approved.Stderr)

	overwrite(t, dir, filledIn(files, "NOTE", "enforce", "IMAGE", "second"))
	assert.Len(t, runGate(t, dir, "--require-approval").errors(), 1)
}

func TestOnlyABaseFileThatHasTheWrapperBlocksIt(t *testing.T) {
	for _, c := range []kindClass{machineConfig, declaredKind} {
		for name, wrapper := range map[string]string{"Policy": inPolicy(c.manifest), "ConfigMap": inConfigMap("nodes", c.manifest)} {
			t.Run(c.name+" in a "+name, func(t *testing.T) {
				t.Parallel()
				old, edited := edit(wrapper, "IMAGE", "first"), edit(wrapper, "IMAGE", "second")
				dir := writeFiles(t, fileSet{
					".rollout-pin.yaml": "machineKinds: [Farm.example.com]\n",
					"new.yaml":          wrappedPool + "---\n" + edited,
					"with.yaml":         wrappedPool + "---\n" + old,
					"without.yaml":      wrappedPool,
				})
				code, _ := gateOf(t, dir, "-f", "new.yaml", "--base", "with.yaml")
				assert.Equal(t, 1, code, "the base file has the wrapper")
				code, _ = gateOf(t, dir, "-f", "new.yaml", "--base", "without.yaml")
				assert.Equal(t, 0, code, "the base file lacks the wrapper")

				server := fakekube.New(t)
				server.Kinds = append(server.Kinds, fakekube.Kind{Group: "policy.open-cluster-management.io", Version: "v1", Resource: "policies", Kind: "Policy"})
				server.Add(t, old)
				overwrite(t, dir, fileSet{"new.yaml": edited})
				code, changes := gateOf(t, dir, "-f", "new.yaml", "--base", "live", "--kubeconfig", server.Kubeconfig(t, "", "hub"), "--cache-dir", t.TempDir())
				assert.Equal(t, 0, code, "the base is the cluster: %v", changes)
			})
		}
	}
}

func TestAnApprovedChartCoversItsObjectsWithUneditedValues(t *testing.T) {
	files := besidePool(withFile(chartWith(ifEnabled(machineConfig.manifest)), "envs/prod.yaml", "workers: {enabled: true}\nwebPort: 80\n"))
	edited := files.edited("chart/templates/nodes.yaml", "osImageURL", "kernelType")
	dir := commitAndEdit(t, files, edited)
	approved, err := pool.run(request{dir, []string{"approve", "-f", ".", "--base-ref", "HEAD", "--reason", "reviewed", "Chart/chart"}, nil})
	require.NoError(t, err)
	assert.Empty(t, runGate(t, dir, "--require-approval").errors(), "%s%s", approved.Stdout, approved.Stderr)

	overwrite(t, dir, fileSet{"envs/prod.yaml": "workers: {enabled: true, bootImage: other}\nwebPort: 80\n"})
	assert.Equal(t, 1, runGate(t, dir, "--require-approval").code)
}

func TestUnrelatedExcusesNoEditOfADownloadedChart(t *testing.T) {
	release := edit(localRelease, "name: flux-system", "name: charts") + "  values: {workers: {bootImage: IMAGE}, webPort: NOTE}\n---\n" +
		"apiVersion: source.toolkit.fluxcd.io/v1\nkind: GitRepository\nmetadata: {name: charts, namespace: fleet}\n" +
		"spec: {url: 'https://git.example.com/team/charts', ref: {branch: main}}\n"
	files := besidePool(fileSet{"live/release.yaml": release})
	flags := []string{"--unrelated", "nodes", "--source", "https://git.example.com/team/charts=" + writeFiles(t, chartWith(machineConfig.manifest))}
	assert.Equal(t, 1, runGate(t, commitAndEdit(t, filledIn(files), filledIn(files, "IMAGE", "second")), flags...).code)
	assert.Zero(t, runGate(t, commitAndEdit(t, filledIn(files), filledIn(files, "NOTE", "high")), flags...).code)
}
