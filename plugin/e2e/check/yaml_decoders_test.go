package check

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	// unendedControlPlane ends inside a block scalar, without a newline.
	unendedControlPlane = `apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata: {name: mill, namespace: prod}
spec:
  replicas: 3
  version: v1.33.1
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill}
  kubeadmConfigSpec:
    files:
    - path: /etc/modules
      content: |
        nvme_tcp`

	// poolWithLateMerge has the version v1.33.0 for kustomize, and v1.33.1 for kubectl.
	poolWithLateMerge = `apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata: {name: mill, namespace: prod}
spec:
  clusterName: mill
  replicas: 3
  selector: {}
  template:
    spec:
      clusterName: mill
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DockerMachineTemplate, name: mill}
      version: v1.33.0
      <<: {version: v1.33.1}
`
	ownRepository = "--source=https://git.example.com/fleet=."
)

var appliesMill = edits{"app.yaml": textedit.First(namespacesApplication, "name: namespaces", "name: mill", "path: namespaces", "path: mill")}

func TestAnEditCountsIfTheApplyingToolReadsIt(t *testing.T) {
	const file, template = "mill/pool.yaml", "mill/templates/pool.yaml"
	kustomization, chart := edits{"mill/kustomization.yaml": listing("pool.yaml")}, chartWith("mill", poolWithLateMerge)
	release := edits{"release.yaml": strings.ReplaceAll(shopOnFlux("{}")["shop.yaml"], "shop", "mill")}
	tools := []struct {
		name, file         string
		base               edits
		kustomize, kubectl bool
	}{
		{name: "Argo CD", file: file, base: appliesMill, kubectl: true},
		{name: "Argo CD with kustomize", file: file, base: appliesMill.and(kustomization), kustomize: true},
		{name: "Argo CD with Helm", file: template, base: appliesMill.and(chart), kubectl: true},
		{name: "a Flux Kustomization", file: file, base: edits{"sync.yaml": fluxUnit("mill", "mill", "")}, kustomize: true},
		{name: "a HelmRelease", file: template, base: release.and(chart), kustomize: true},
		{name: "kustomize", file: file, base: kustomization, kustomize: true},
		{name: "an unknown tool", file: file, base: edits{}, kustomize: true, kubectl: true},
	}
	changes := []struct {
		name, before, after string
		kustomize, kubectl  bool
	}{
		{name: "a new final newline", before: unendedControlPlane, after: unendedControlPlane + "\n", kustomize: true},
		{name: "a new chomping indicator", before: unendedControlPlane, after: textedit.First(unendedControlPlane, "|", "|-"), kubectl: true},
		{name: "a comment", before: unendedControlPlane, after: "# note\n" + unendedControlPlane},
		{name: "the own value", before: poolWithLateMerge, after: textedit.First(poolWithLateMerge, "v1.33.0", "v1.33.2"), kustomize: true},
		{name: "the merged value", before: poolWithLateMerge, after: textedit.First(poolWithLateMerge, "v1.33.1", "v1.33.2"), kubectl: true},
		{
			name: "the merged value and a label", before: poolWithLateMerge, kubectl: true,
			after: textedit.First(poolWithLateMerge, "v1.33.1", "v1.33.2", "namespace: prod", "namespace: prod, labels: {a: b}"),
		},
	}
	for _, tool := range tools {
		for _, change := range changes {
			if tool.file == template && change.before == unendedControlPlane {
				continue // Helm ends each document itself.
			}
			t.Run(tool.name+"/"+change.name, func(t *testing.T) {
				enterHistory(t, tool.base.and(edits{tool.file: change.before}))
				edits{tool.file: change.after}.write(t)
				if tool.kustomize && change.kustomize || tool.kubectl && change.kubectl {
					gateBothWays(t, program.ExitFindings, "rolls 3 machines", ownRepository)
				} else {
					gateBothWays(t, program.ExitOK, nothingRolls, ownRepository)
				}
			})
		}
	}
}

func TestAnotherToolReadsAnUneditedFile(t *testing.T) {
	plain, kustomization := edits{"mill/pool.yaml": unendedControlPlane}, edits{"mill/kustomization.yaml": listing("pool.yaml")}
	for name, c := range map[string]struct {
		base, change edits
		rolls        bool
	}{
		"the first kustomization under Argo CD":      {appliesMill, kustomization, true},
		"the last kustomization under Argo CD":       {appliesMill.and(kustomization), edits{"mill/kustomization.yaml": ""}, true},
		"the first kustomization of an unknown tool": {edits{}, kustomization, true},
		"the first kustomization under Flux":         {edits{"sync.yaml": fluxUnit("mill", "mill", "")}, kustomization, false},
		"the first Application":                      {edits{}, appliesMill, false},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, plain.and(c.base))
			c.change.write(t)
			if c.rolls {
				gateBothWays(t, program.ExitFindings, "rolls 3 machines", ownRepository)
			} else {
				gateBothWays(t, program.ExitOK, nothingRolls, ownRepository)
			}
		})
	}
}

func TestAPlainFileIsComparedWithADumpAsItsToolReadsIt(t *testing.T) {
	stored := func(labels, content string) string {
		return textedit.First(unendedControlPlane, "namespace: prod", `namespace: prod, resourceVersion: "7", labels: {`+labels+"}", "|\n        nvme_tcp", content+"\n")
	}
	const ofFlux = "kustomize.toolkit.fluxcd.io/name: mill, kustomize.toolkit.fluxcd.io/namespace: flux-system"
	for name, c := range map[string]struct {
		dump string
		want int
	}{
		"as kubectl applied it":      {stored("", `"nvme_tcp\n"`), program.ExitOK},
		"kubectl adds the newline":   {stored("", "nvme_tcp"), program.ExitFindings},
		"as Flux applied it":         {stored(ofFlux, "nvme_tcp"), program.ExitOK},
		"Flux removes the newline":   {stored(ofFlux, `"nvme_tcp\n"`), program.ExitFindings},
		"a dump without its newline": {strings.TrimSpace(stored("", "|\n        nvme_tcp")), program.ExitOK},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			edits{"new.yaml": unendedControlPlane, "dump.yaml": c.dump}.write(t)
			for _, more := range []string{"", " --changed-only", " --prune"} {
				got := program.RunPiped(t, "", "check -f new.yaml --base dump.yaml --no-rollout"+more)
				assert.Equal(t, c.want, got.Code, got)
			}
		})
	}
}

func TestANewFinalNewlineBetweenTwoPlainFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	edits{"old.yaml": unendedControlPlane, "new.yaml": unendedControlPlane + "\n"}.write(t)
	for name, want := range map[string]int{"old.yaml": program.ExitOK, "new.yaml": program.ExitFindings} {
		for _, more := range []string{"", " --changed-only", " --prune"} {
			got := program.RunPiped(t, "", "check -f "+name+" --base old.yaml --no-rollout"+more)
			assert.Equal(t, want, got.Code, got)
		}
	}
}

func TestAMergeKeyInAnApplication(t *testing.T) {
	application := func(merged string) edits {
		return edits{"app.yaml": textedit.First(appliesMill["app.yaml"], "path: mill", "path: mill, helm: {valuesObject: {version: v1.33.0, <<: {version: "+merged+"}}}")}
	}
	template := textedit.First(poolWithLateMerge, "v1.33.0\n      <<: {version: v1.33.1}", "{{ .Values.version }}")
	enterHistory(t, application("v1.33.1").and(chartWith("mill", template)))
	application("v1.33.2").write(t)
	gateBothWays(t, program.ExitFindings, poolRolls, ownRepository)
}

func TestAMergeKeyWithAVariable(t *testing.T) {
	t.Chdir(t.TempDir())
	edits{"old.yaml": poolWithLateMerge, "new.yaml": textedit.First(poolWithLateMerge, "v1.33.1", `"${VERSION}"`)}.write(t)
	for version, want := range map[string]int{"v1.33.1": program.ExitOK, "v1.33.2": program.ExitFindings} {
		got := program.RunPiped(t, "", "check -f new.yaml --base old.yaml --no-rollout --set VERSION="+version)
		assert.Equal(t, want, got.Code, got)
	}
}

func TestAMergeKeyThatRenamesAPoolIsAnError(t *testing.T) {
	enterHistory(t, appliesMill.and(edits{"mill/pool.yaml": poolWithLateMerge}))
	edits{"mill/pool.yaml": textedit.First(poolWithLateMerge, "namespace: prod", "namespace: prod, <<: {name: dock}")}.write(t)
	gateBothWays(t, program.ExitFindings, "the key metadata.name appears twice", ownRepository)
}

func TestAnApprovalCoversWhatArgoCDReads(t *testing.T) {
	pool := func(oldAndNew ...string) edits {
		return edits{"mill/pool.yaml": textedit.First(poolWithLateMerge, oldAndNew...)}
	}
	enterHistory(t, appliesMill.and(edits{"mill/pool.yaml": poolWithLateMerge}))

	t.Run("a later edit of the merged value voids it", func(t *testing.T) {
		pool("v1.33.1", "v1.33.2").write(t)
		approveWorkTree(t, ownRepository)
		gateSince(t, "HEAD", program.ExitOK, ownRepository)
		pool("v1.33.1", "v1.33.3").write(t)
		gateSince(t, "HEAD", program.ExitFindings, ownRepository)
	})

	t.Run("it matches the manifest that Argo CD hands on", func(t *testing.T) {
		pool("v1.33.0\n      <<: {version: v1.33.1}", "v1.33.2").write(t)
		gateSince(t, "HEAD", program.ExitOK, ownRepository)
		pool("v1.33.0\n      <<: {version: v1.33.1}", "v1.33.3").write(t)
		gateSince(t, "HEAD", program.ExitFindings, ownRepository)
	})

	t.Run("one of v0.16.0 covers only what its report showed", func(t *testing.T) {
		require.NoError(t, os.RemoveAll("rollout-approvals"))
		pool("join", "join-2").write(t)
		approveWorkTree(t, ownRepository)
		files, err := filepath.Glob("rollout-approvals/*.yaml")
		require.NoError(t, err)
		require.Len(t, files, 1)
		text, err := os.ReadFile(files[0])
		require.NoError(t, err)
		require.Contains(t, string(text), "as kubectl reads it")
		edits{files[0]: regexp.MustCompile(`.*as kubectl reads it\n.*\n`).ReplaceAllString(string(text), "")}.write(t)

		gateSince(t, "HEAD", program.ExitOK, ownRepository)
		pool("join", "join-2", "v1.33.1", "v1.33.2").write(t)
		gateSince(t, "HEAD", program.ExitFindings, ownRepository)
	})
}
