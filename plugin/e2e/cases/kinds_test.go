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
		"chart/templates/nodes.yaml": edit(template, "IMAGE", "{{ .Values.workers.bootImage }}"),
		"chart/templates/web.yaml":   workload + "spec: {port: {{ .Values.webPort }}}\n",
	}
}

const localRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: nodes, namespace: fleet}
spec:
  chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system}}}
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
	{name: "ytt", isOpaque: true, files: func(m string) fileSet {
		return fileSet{
			"hub/a.yaml":      "#@ load(\"@ytt:data\", \"data\")\n---\n" + edit(m, "IMAGE", "#@ data.values.image"),
			"hub/values.yaml": "#@data/values\n---\nimage: IMAGE\n",
		}
	}},
}

// repository returns the files with a class of kind, beside a pool that no edit touches.
func (d delivery) repository(c kindClass) fileSet {
	files := d.files(c.manifest)
	files["clusters/shop.yaml"] = edit(wrappedPool, "name: web\n", "name: other\n")
	files[".rollout-pin.yaml"] = "machineKinds: [Farm.example.com]\n"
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

				assertPasses := func(what string, pairs ...string) {
					overwrite(t, dir, filledIn(files, pairs...))
					report := runGate(t, dir)
					assert.Zero(t, report.code, "%s: %v", what, report.errors())
				}
				assertPasses("an unchanged object", "name: other\n", "name: other # a comment\n")
				// The wrapper of a pool is judged as a whole, and so is a file with a kind in machineKinds.
				if !d.isOpaque && (c == karpenterPool || c == machineConfig) {
					assertPasses("an edit of the wrapper alone", "NOTE", "high")
				}
				if !d.isOpaque && c == karpenterPool {
					assertPasses("an edit of the limits", "cpu: 100", "cpu: 200")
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
