package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// These tests are about Helm values and approvals for which the two YAML decoders disagree.

const (
	// For Helm, the content is "nvme_tcp" in the first text, and "nvme_tcp\n" in the second.
	valuesWithLateMerge = "content: unused\n<<: {content: nvme_tcp}\n"
	unendedValues       = "content: |\n  nvme_tcp"

	controlPlaneRolls = "rolls 3 machines in 1 control plane"
	millApplication   = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: mill, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc"}
  source:
    repoURL: https://git.example.com/fleet
    path: mill
    helm:
`
	millRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: mill, namespace: prod}
spec:
  chart: {spec: {chart: ./mill, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: fleet}}}
`
)

var (
	millChart     = chartWith("mill", textedit.First(unendedControlPlane, "|\n        nvme_tcp", "{{ .Values.content | quote }}\n"))
	appliesFolder = edits{"root.yaml": textedit.First(namespacesApplication, "path: namespaces", "path: apps")}
)

// below indents a text, and keeps it without a final newline if it has none.
func below(head string, spaces int, text string) string {
	for line := range strings.Lines(text) {
		head += strings.Repeat(" ", spaces) + line
	}
	return head
}

func TestValuesAreComparedAsHelmReadsThem(t *testing.T) {
	places := map[string]func(values string) edits{
		"values.yaml": func(values string) edits { return appliesMill.and(edits{"mill/values.yaml": values}) },
		"valueFiles": func(values string) edits {
			return edits{"app.yaml": millApplication + "      valueFiles: [../sites/prod.yaml]\n", "sites/prod.yaml": values}
		},
		"helm.values": func(values string) edits {
			return edits{"app.yaml": below(millApplication+"      values: |-\n", 8, values) + "\n"}
		},
		"valuesObject": func(values string) edits {
			return appliesFolder.and(edits{"apps/app.yaml": below(millApplication+"      valuesObject:\n", 8, values)})
		},
		"valuesFrom": func(values string) edits {
			const configMap = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: mill, namespace: prod}\ndata:\n  values.yaml: |-\n"
			return edits{"release.yaml": millRelease + "  valuesFrom: [{kind: ConfigMap, name: mill}]\n", "map.yaml": below(configMap, 4, values) + "\n"}
		},
	}
	changes := map[string]struct {
		before, after string
		rolls         bool
	}{
		"the merged value":     {valuesWithLateMerge, textedit.First(valuesWithLateMerge, "nvme_tcp", "vfio"), true},
		"the merge key rises":  {valuesWithLateMerge, "<<: {content: nvme_tcp}\ncontent: unused\n", true},
		"the overridden value": {valuesWithLateMerge, textedit.First(valuesWithLateMerge, "unused", "other"), false},
		"a chomping indicator": {unendedValues, textedit.First(unendedValues, "|", "|-"), true},
	}
	for place, filesWith := range places {
		for name, c := range changes {
			if place == "valuesFrom" && c.before == unendedValues {
				c.rolls = false // Unlike Helm, the library of Flux does not end the last line.
			}
			t.Run(place+"/"+name, func(t *testing.T) {
				enterHistory(t, millChart.and(filesWith(c.before)))
				filesWith(c.after).write(t)
				if c.rolls {
					gateBothWays(t, program.ExitFindings, controlPlaneRolls, ownRepository)
				} else {
					gateBothWays(t, program.ExitOK, nothingRolls, ownRepository)
				}
			})
		}
	}
}

func TestAMergeKeyInValuesThatNothingNames(t *testing.T) {
	enterHistory(t, millChart.and(edits{"mill/values.yaml": "content: none\n", "mill/values-prod.yaml": valuesWithLateMerge}))
	edits{"mill/values-prod.yaml": textedit.First(valuesWithLateMerge, "nvme_tcp", "vfio")}.write(t)
	gateBothWays(t, program.ExitFindings, controlPlaneRolls)
}

func TestAMergeKeyInAHelmReleaseThatArgoCDApplies(t *testing.T) {
	release := below(millRelease+"  values:\n", 4, valuesWithLateMerge)
	enterHistory(t, millChart.and(appliesFolder).and(edits{"apps/release.yaml": release}))
	edits{"apps/release.yaml": textedit.First(release, "nvme_tcp", "vfio")}.write(t)
	gateBothWays(t, program.ExitFindings, controlPlaneRolls, ownRepository)
}

func TestTheFileOfAnApplicationEndsInsideAValue(t *testing.T) {
	application := below(millApplication+"      valuesObject:\n", 8, unendedValues)
	_, template, _ := strings.Cut(application, "kind: Application\n")
	set := below(`apiVersion: argoproj.io/v1alpha1
kind: ApplicationSet
metadata: {name: sites, namespace: argocd}
spec:
  generators: [{list: {elements: [{site: mill}]}}]
  template:
`, 4, template)

	for name, text := range map[string]string{"Application": application, "ApplicationSet": set} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, millChart.and(appliesFolder).and(edits{"apps/app.yaml": text}))

			edits{"apps/app.yaml": text + "\n"}.write(t)
			gateBothWays(t, program.ExitOK, nothingRolls, ownRepository)

			edits{"apps/app.yaml": text, "apps/kustomization.yaml": listing("app.yaml")}.write(t)
			gateBothWays(t, program.ExitFindings, controlPlaneRolls, ownRepository)
		})
	}
}

func TestAnEditOfAMergedValueVoidsTheApprovalOfAnUnknownEffect(t *testing.T) {
	remote := textedit.First(millApplication, "git.example.com/fleet", "charts.example.com", "path: mill", "chart: openstack-cluster\n    targetRevision: 1.0.0")
	const template = `apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: mill, namespace: prod}
spec:
  template:
    spec:
      preKubeadmCommands: [install v1.33.1]
      files:
      - path: /etc/modules
`
	const class = `apiVersion: cluster.x-k8s.io/v1beta2
kind: ClusterClass
metadata: {name: mill, namespace: prod}
spec:
  infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerClusterTemplate, name: mill}}
  controlPlane: {templateRef: {apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KubeadmControlPlaneTemplate, name: mill}}
  workers:
    machineDeployments:
    - class: workers
      bootstrap: {templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: mill}}
      infrastructure: {templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: DockerMachineTemplate, name: mill}}
`
	const version = "kubernetesVersion: v1.33.1\n"
	for name, c := range map[string]struct {
		others     edits
		file, text string
	}{
		"a class without its Clusters": {appliesMill.and(edits{"mill/class.yaml": class}), "mill/template.yaml", below(template, 8, valuesWithLateMerge)},
		"valuesObject":                 {edits{}, "app.yaml", below(remote+"      valuesObject:\n", 8, version+valuesWithLateMerge)},
		"a values file": {
			edits{"app.yaml": textedit.First(remote, "  source:\n    repoURL", "  sources:\n  - {repoURL: \"https://git.example.com/fleet\", ref: git}\n  - repoURL") + "      valueFiles: [$git/prod.yaml]\n"},
			"prod.yaml", version + valuesWithLateMerge,
		},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, c.others.and(edits{c.file: c.text}))
			edits{c.file: textedit.First(c.text, "v1.33.1", "v1.33.2")}.write(t)
			gateSince(t, "HEAD", program.ExitFindings, ownRepository)
			approveWorkTree(t, ownRepository)
			gateSince(t, "HEAD", program.ExitOK, ownRepository)

			edits{c.file: textedit.First(c.text, "v1.33.1", "v1.33.2", "nvme_tcp", "vfio")}.write(t)
			gateSince(t, "HEAD", program.ExitFindings, ownRepository)
			approveWorkTree(t, ownRepository)
			gateSince(t, "HEAD", program.ExitOK, ownRepository)
		})
	}
}

func TestRenderVersionsIgnoreTheApplyingTool(t *testing.T) {
	versioned := textedit.First(unendedControlPlane, "namespace: prod", `namespace: prod, annotations: {rollout-pin.dev/render-version: "1"}`)
	t.Chdir(t.TempDir())
	edits{"old.yaml": versioned, "same.yaml": versioned, "ended.yaml": versioned + "\n"}.write(t)
	for _, more := range []string{"", " --changed-only", " --prune"} {
		same := program.RunPiped(t, "", "check -f same.yaml --base old.yaml --checks render"+more)
		assert.Equal(t, program.ExitOK, same.Code, same)
		ended := program.RunPiped(t, "", "check -f ended.yaml --base old.yaml --checks render"+more)
		assert.Contains(t, ended.Stdout, "render/missing-bump", ended)
	}
}
