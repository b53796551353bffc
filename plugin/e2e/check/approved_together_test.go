package check

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	orchardWithKey = orchardCluster + "---\n" + orchardPool + `---
apiVersion: v1
kind: Secret
metadata: {name: ssh, namespace: farm}
stringData: {id_rsa.pub: ssh-ed25519 first}
`
	meadowWithKey = meadowPool + `---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: apps, namespace: farm}
spec: {template: {spec: {users: [{name: ops, sshAuthorizedKeys: [ssh-ed25519 first]}]}}}
`
	voidedRule = "rollout/approval-voided"
)

// textEdit has pairs of an old and a new text for the file of enterManifests.
type textEdit []string

var (
	moreCores       = textEdit{"cores: 4", "cores: 8"}
	newControlPlane = textEdit{"4.19.7", "4.19.8"}
	newSSHKey       = textEdit{"ed25519 first", "ed25519 second"}
)

func (e textEdit) write(t *testing.T) {
	t.Helper()
	text, err := os.ReadFile("pools/all.yaml")
	require.NoError(t, err)
	for i := 0; i < len(e); i += 2 {
		require.Contains(t, string(text), e[i])
	}
	edits{"pools/all.yaml": strings.NewReplacer(e...).Replace(string(text))}.write(t)
}

// merge approves and commits the edit.
func (e textEdit) merge(t *testing.T, approveFlags ...string) {
	t.Helper()
	e.write(t)
	approveWorkTree(t, approveFlags...)
	gateSince(t, "HEAD", 0)
	commitEdits(t, nil)
}

func enterManifests(t *testing.T, manifests string) (commit string) {
	t.Helper()
	return enterHistory(t, prunedFolder.and(edits{"pools/all.yaml": manifests, ".rollout-pin.yaml": "gateScaleDown: true\n"}))[0]
}

// withMachinePool adds a MachinePool to a Cluster and its class. Its bootstrap configuration is edited in place.
func withMachinePool(topology string) string {
	return strings.NewReplacer("\n    workers:\n", `
    workers:
      machinePools: [{class: spot, name: spot, replicas: 4}]
`, "\n  workers:\n", `
  workers:
    machinePools:
    - class: spot
      bootstrap:
        templateRef: {apiVersion: bootstrap.cluster.x-k8s.io/v1beta2, kind: KubeadmConfigTemplate, name: spot}
      infrastructure:
        templateRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta2, kind: AWSMachinePoolTemplate, name: spot}
`).Replace(topology) + `---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachinePoolTemplate
metadata: {name: spot, namespace: default}
spec: {template: {spec: {minSize: 1, maxSize: 9, awsLaunchTemplate: {instanceType: m5.large}}}}
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata: {name: spot, namespace: default}
spec: {template: {spec: {users: [{name: ops, sshAuthorizedKeys: [ssh-ed25519 first]}]}}}
`
}

func TestApprovedCommitsInOneRange(t *testing.T) {
	file, err := os.ReadFile("../../../testdata/cases/check-topology/c01-variable-in-worker-patch/base/all.yaml")
	require.NoError(t, err)
	var (
		topology      = string(file)
		upgrade       = textEdit{"v1.31.4", "v1.31.5"}
		workerImage   = textEdit{"value: base", "value: next"}
		autoscaled    = strings.Replace(orchardWithKey, "replicas: 3", "autoScaling: {min: 6, max: 9}", 1)
		lowerLimits   = textEdit{"min: 6, max: 9", "min: 1, max: 3"}
		shrinkAndRoll = textEdit{"replicas: 5", "replicas: 3", "v1.32.1", "v1.32.2"}
	)
	for name, tc := range map[string]struct {
		manifests string
		commits   []textEdit
		code      int
	}{
		"an upgrade, then the workers' image":     {withMachinePool(topology), []textEdit{upgrade, workerImage}, 0},
		"an upgrade, then the CoreDNS tag":        {meadowControlPlane, []textEdit{{"v1.32.1", "v1.32.2"}, {"v1.11.1", "v1.11.3"}}, 0},
		"a rollout, then the HostedCluster twice": {orchardWithKey, []textEdit{moreCores, newControlPlane, {"  sshKey:", "  configuration: {oauth: {tokenConfig: {accessTokenMaxAgeSeconds: 600}}}\n  sshKey:"}}, 0},
		"a rollout, then a scale-down":            {autoscaled, []textEdit{moreCores, lowerLimits}, 0},
		"a scale-down, then a rollout":            {autoscaled, []textEdit{lowerLimits, moreCores}, 0},
		"a rollout, then to zero and back":        {orchardWithKey, []textEdit{moreCores, {"replicas: 3", "replicas: 0"}, {"replicas: 0", "replicas: 3"}}, 0},
		"both at once, then a rollout":            {meadowControlPlane, []textEdit{shrinkAndRoll, {"v1.32.2", "v1.32.3"}}, 0},
		"both at once, then a scale-down":         {meadowControlPlane, []textEdit{shrinkAndRoll, {"replicas: 3", "replicas: 1"}}, 0},

		// These second edits roll nothing, but the waiting rollout would carry them to every machine.
		"a rollout, then an SSH key in its template":    {meadowWithKey, []textEdit{{"v1.32.0", "v1.32.1"}, newSSHKey}, 1},
		"an upgrade, then an SSH key of a MachinePool":  {withMachinePool(topology), []textEdit{upgrade, newSSHKey}, 1},
		"a rollout, then the image of the emptied pool": {topology, []textEdit{upgrade, {"replicas: 2", "replicas: 0"}, workerImage, {"replicas: 0", "replicas: 2"}}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			sweep.SkipUnlessIncluded(t)
			start := enterManifests(t, tc.manifests)
			for _, commit := range tc.commits {
				commit.merge(t)
			}
			gateSince(t, start, tc.code)
		})
	}
}

func TestAnApprovalCoversOnlyTheLargeScaleDownThatItShowed(t *testing.T) {
	upgradeTo := func(replicas string) textEdit {
		return textEdit{"v1.32.0", "v1.32.1", "replicas: 30", "replicas: " + replicas}
	}
	for name, tc := range map[string]struct {
		approved, later textEdit
		code            int
	}{
		"a rollout, and then a typing error":    {upgradeTo("30"), textEdit{"replicas: 30", "replicas: 3"}, 1},
		"a rollout, and then a small reduction": {upgradeTo("30"), textEdit{"replicas: 30", "replicas: 20"}, 0},
		"a small reduction that grows":          {upgradeTo("20"), textEdit{"replicas: 20", "replicas: 2"}, 1},
		"a large one":                           {upgradeTo("12"), nil, 0},
		"a large one that grows":                {upgradeTo("12"), textEdit{"replicas: 12", "replicas: 1"}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			enterManifests(t, strings.Replace(meadowPool, "replicas: 3", "replicas: 30", 1))
			tc.approved.write(t)
			approveWorkTree(t)
			tc.later.write(t)
			gateSince(t, "HEAD", tc.code)
		})
	}
}

func TestAnApprovalByDigestCoversOnlyTheLargeScaleDownThatItShowed(t *testing.T) {
	for name, tc := range map[string]struct {
		approved, later string
		code            int
	}{
		"a rollout":                          {"30", "30", 0},
		"a rollout, and then a typing error": {"30", "3", 1},
		"a large one":                        {"12", "12", 0},
		"a large one that grows":             {"12", "1", 1},
	} {
		t.Run(name, func(t *testing.T) {
			enterManifests(t, strings.Replace(meadowPool, "replicas: 3", "replicas: 30", 1))
			textEdit{"v1.32.0", "v1.32.1", "replicas: 30", "replicas: " + tc.approved}.write(t)
			approveWorkTreeByDigest(t)
			textEdit{"replicas: " + tc.approved, "replicas: " + tc.later}.write(t)
			gateSince(t, "HEAD", tc.code)
		})
	}
}

// approveWorkTreeByDigest approves the change of one pool with the command that a preflight would print.
func approveWorkTreeByDigest(t *testing.T) {
	t.Helper()
	approveWorkTree(t)
	files, err := filepath.Glob("rollout-approvals/*.yaml")
	require.NoError(t, err)
	require.Len(t, files, 1)
	text, err := os.ReadFile(files[0])
	require.NoError(t, err)
	require.NoError(t, os.Remove(files[0]))

	entry := regexp.MustCompile(`(?s)subject: (\S+).*?digest: "?(\w+)`).FindStringSubmatch(string(text))
	require.NotNil(t, entry, string(text))
	got := program.Run(t, "approve", "--reason", "reviewed", entry[1]+"@"+entry[2])
	require.Zero(t, got.Code, got.Stdout+got.Stderr)
}

func TestUpdatedApprovalStaysUsedUp(t *testing.T) {
	for name, omitted := range map[string]string{"a new entry": "", "an entry without a generation": markerLines + "|" + generationLine} {
		t.Run(name, func(t *testing.T) {
			start := enterManifests(t, orchardWithKey)
			moreCores.write(t)
			approveWorkTree(t)
			removeFromApprovals(t, omitted)
			commitEdits(t, nil)

			newControlPlane.write(t)
			assert.NotContains(t, gateSince(t, "HEAD", 0), voidedRule, "the approval has no window")
			assert.Contains(t, approveWorkTree(t), "Updated")
			gateSince(t, start, 0)

			// The key is in no digest, so the updated entry would match.
			newSSHKey.write(t)
			assert.Contains(t, gateSince(t, "HEAD", 1), "for an earlier change")
			textEdit{"ed25519 second", "ed25519 first"}.write(t)
			commitEdits(t, nil)

			textEdit{"cores: 8", "cores: 4"}.write(t)
			gateSince(t, "HEAD", 1)
		})
	}
}

func TestRevertDoesNotReuseAnUpdatedApproval(t *testing.T) {
	enterManifests(t, orchardWithKey)
	for _, commit := range []textEdit{moreCores, newControlPlane, {"cores: 8", "cores: 16"}} {
		commit.merge(t)
	}
	runGit(t, "revert", "--no-commit", "HEAD")
	assert.Contains(t, gateSince(t, "HEAD", 1), "for an earlier change")
}

func TestWarningAboutAVoidedApproval(t *testing.T) {
	enterManifests(t, orchardWithKey)
	start := installPreflightsElsewhere(t)
	moreCores.merge(t, "--reason", "CHG-1", "--not-before", "2090-03-02T22:00:00Z", "--until", "4h")

	// Both edits are in one pull request.
	for _, edit := range []textEdit{newControlPlane, {"4.19.8", "4.19.9"}} {
		edit.write(t)
		gateBothWays(t, 0, voidedRule)
		assert.NotContains(t, gateSince(t, "HEAD", 0, "--now", "2091-01-01T00:00:00Z"), voidedRule)
		assert.Contains(t, approveWorkTree(t), `"CHG-1" from 2090-03-02T22:00:00Z until 2090-03-03T02:00:00Z`)
		assert.NotContains(t, gateSince(t, "HEAD", 0), voidedRule)
		assert.Contains(t, gateSince(t, start, 0), "CHG-1")
	}
	assert.NotContains(t, approveWorkTree(t), "Updated")
}

func TestRolloutAndScaleDownKeepTheirOwnWindows(t *testing.T) {
	enterManifests(t, meadowControlPlane)
	start := installPreflightsElsewhere(t)
	textEdit{"replicas: 5", "replicas: 3"}.merge(t, "--until", "2090-03-01T00:00:00Z")
	textEdit{"v1.32.1", "v1.32.2"}.merge(t, "--not-before", "2090-03-02T00:00:00Z")
	assert.Contains(t, gateSince(t, start, 0), "rollout/disjoint-windows")
	assert.Contains(t, gateSince(t, start, 1, "--now", "2090-03-03T00:00:00Z"), "expired")
}

func TestInstallerApprovalCoversOnlyWhatItsReleaseSaw(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile("../../../testdata/cases/check-nodepool/installer-approval-a/" + name)
		require.NoError(t, err)
		return string(text)
	}
	const stored = "rollout-approvals/approval-clusters-quay-1af5ae51.yaml"
	approved := edits{"install.yaml": read("after/install.yaml"), stored: read("after/" + stored)}
	enterHistory(t, edits{"install.yaml": read("before/install.yaml"), "pools.yaml": read("before/pools.yaml")})
	approved.write(t)
	gateSince(t, "HEAD", 0)

	for from, to := range map[string]string{"v0.1.79": "v0.1.78", "b.example.com": "c.example.com"} {
		edits{"install.yaml": strings.Replace(approved["install.yaml"], from, to, 1)}.write(t)
		gateSince(t, "HEAD", 1)
	}
}

func TestAcceptedErrorOutlastsLaterEdits(t *testing.T) {
	start := enterManifests(t, orchardWithKey)
	textEdit{"4.19.6", "4.18.6"}.merge(t, "pin/nodepool-release-refused", "--until", "2090-01-01")

	textEdit{"replicas: 3", "replicas: 4"}.write(t)
	gateBothWays(t, 0, voidedRule)
	assert.Contains(t, approveWorkTree(t), "Updated")
	commitEdits(t, nil)
	moreCores.merge(t)
	gateSince(t, start, 0)

	// A second downgrade is an error of its own, which nobody has accepted.
	textEdit{"4.18.6", "4.17.6"}.write(t)
	assert.NotContains(t, approveWorkTree(t), "Updated")
	assert.Contains(t, gateSince(t, start, 1), "its errors changed after the approval")
}

func TestControllerUpgradeAndLaterRolloutsPassTogether(t *testing.T) {
	installer, err := os.ReadFile("../../../testdata/cases/check-nodepool/installer-approval-a/before/install.yaml")
	require.NoError(t, err)
	start := enterManifests(t, orchardWithKey+"---\n"+string(installer))
	for _, commit := range []textEdit{{"MIRROR=a", "MIRROR=b"}, moreCores, {"cores: 8", "cores: 16"}} {
		commit.merge(t)
		gateSince(t, start, 0)
	}
	textEdit{"MIRROR=b", "MIRROR=c"}.write(t)
	gateSince(t, start, 1)
}

func TestPossibleDeletionAndLaterRolloutPassTogether(t *testing.T) {
	application := func(name string) string { return strings.ReplaceAll(argoApplication, "pools", name) }
	other := func(name string) string {
		return "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: " + name + ", namespace: farm}\n"
	}
	start := enterHistory(t, prunedFolder.and(edits{
		"argo/old.yaml": application("old"), "old/account.yaml": other("old"), "old/all.yaml": meadowPool,
	}))[0]
	edits{"old/all.yaml": "", "pools/all.yaml": meadowPool}.write(t)
	require.Contains(t, approveWorkTree(t), "delete MachineDeployment/farm/apps")
	commitEdits(t, nil)

	upgraded := strings.Replace(meadowPool, "v1.32.0", "v1.32.1", 1)
	edits{"pools/all.yaml": upgraded}.write(t)
	approveWorkTree(t)
	gateSince(t, start, 0)

	// What the entry has inherited covers neither a removal nor a second move.
	edits{"pools/all.yaml": ""}.write(t)
	gateSince(t, start, 1)
	edits{"old/all.yaml": upgraded}.write(t)
	gateSince(t, "HEAD", 1)
}

func TestApprovalOfARepairedRootCoversNoLaterEdit(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../../testdata/cases/gitops/unrelated-repair-rolls-a/before")))
	fixture.CommitOnMain(t, dir)
	t.Chdir(dir)
	replace := func(file, from, to string) {
		edits{file: strings.Replace(fixture.Read(t, file), from, to, 1)}.write(t)
	}
	flags := []string{"-f", ".", "--unrelated", "root"}

	replace("root/kustomization.yaml", "- project.yaml\n", "")
	approveWorkTree(t, flags...)
	gateSince(t, "HEAD", 0, flags...)
	replace("root/shop.yaml", "v1.33.2", "v1.33.3")
	gateSince(t, "HEAD", 1, flags...)

	upgraded := edits{"root/shop.yaml": fixture.Read(t, "root/shop.yaml"), "root/kustomization.yaml": fixture.Read(t, "root/kustomization.yaml")}
	replace("root/kustomization.yaml", "- shop.yaml\n", "")
	edits{"root/shop.yaml": ""}.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1, flags...), "does not include this change of the folder that did not build")
	approveWorkTree(t, flags...)
	gateSince(t, "HEAD", 0, flags...)

	// Earlier releases wrote neither source.
	removeFromApprovals(t, markerLines+`|.*the folder that did not build\n.*\n`)
	gateSince(t, "HEAD", 0, flags...)
	upgraded.write(t)
	gateSince(t, "HEAD", 0, flags...)
}

func TestApprovalOfABrokenRootCoversNoLaterEditOfAChild(t *testing.T) {
	const source = "../../../testdata/cases/gitops/broken-parent-deletes-nothing-a/"
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(source+"before")))
	fixture.CommitOnMain(t, dir)
	require.NoError(t, os.RemoveAll(dir+"/root"))
	require.NoError(t, os.CopyFS(dir+"/root", os.DirFS(source+"after/root")))
	t.Chdir(dir)
	approveWorkTree(t, "-f", ".")
	gateSince(t, "HEAD", 0, "-f", ".")

	edits{"pools/shop/pool.yaml": ""}.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1, "-f", "."), "the files of its children")
	approveWorkTree(t, "-f", ".")
	gateSince(t, "HEAD", 0, "-f", ".")
}

func TestApprovalOfAnUnrenderedBaseCoversNoLaterEditOfItsPools(t *testing.T) {
	const source = "../../../testdata/cases/gitops/input-only-in-change-a/"
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(source+"before")))
	fixture.CommitOnMain(t, dir)
	for _, folder := range []string{"apps", "sites"} {
		require.NoError(t, os.RemoveAll(filepath.Join(dir, folder)))
	}
	require.NoError(t, os.CopyFS(dir, os.DirFS(source+"after")))
	t.Chdir(dir)
	approveWorkTree(t)
	edits{"README.md": "Fleet\n"}.write(t)
	gateSince(t, "HEAD", 0)

	edits{"sites/north/web.yaml": "# The pool is gone.\n"}.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1), "the files behind its base")
	gateSince(t, "HEAD", 1, "--changed-only")
	approveWorkTree(t)
	gateSince(t, "HEAD", 0)
}

func TestTooManyOrdersOfArrivalAreUnknown(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("../../../testdata/cases/gitops/flux-values-before-chart-a/before")))
	t.Chdir(dir)
	before, after := edits{"hub/quay.yaml": fixture.Read(t, "hub/quay.yaml") + "  valuesFrom:\n"}, edits{}
	_, sync, _ := strings.Cut(fixture.Read(t, "hub/sync.yaml"), "---\n")
	for name := range strings.FieldsSeq("a b c d e f g") {
		before["hub/quay.yaml"] += "  - {kind: ConfigMap, name: " + name + "}\n"
		before["hub/"+name+".yaml"] = strings.Replace(strings.Replace(sync, "flux-system", name, 1), "hub", name, 1)
		values := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + ", namespace: fleet}\ndata:\n  values.yaml: "
		before[name+"/map.yaml"], after[name+"/map.yaml"] = values+"'note: old'\n", values+"'note: new'\n"
	}
	before.write(t)
	fixture.CommitOnMain(t, dir)

	after.write(t)
	assert.Contains(t, gateSince(t, "HEAD", 1, "-f", ".", "--source", "oci://registry.example.com/charts=.copies"), "too many orders")
}

func TestStepThatOnlyHelmMayRenderIsUnknown(t *testing.T) {
	for valuesFrom, wantCode := range map[string]int{"": 0, "  valuesFrom: [{kind: Secret, name: outside}]\n": 1} {
		t.Run(valuesFrom, func(t *testing.T) {
			dir := t.TempDir()
			require.NoError(t, os.CopyFS(dir, os.DirFS("../../../testdata/cases/gitops/flux-values-before-chart-a/before")))
			t.Chdir(dir)
			release := fixture.Read(t, "hub/quay.yaml") + valuesFrom
			edits{
				"hub/quay.yaml":                    release,
				".copies/one/templates/pools.yaml": `{{ if ne .Values.zone "b" }}{{ fail "wrong zone" }}{{ end }}` + "\n" + meadowPool,
				".copies/two/templates/pools.yaml": `{{ if ne .Values.zone "c" }}{{ fail "wrong zone" }}{{ end }}` + "\n" + meadowPool,
			}.write(t)
			fixture.CommitOnMain(t, dir)

			edits{"hub/quay.yaml": strings.NewReplacer("1.0.0", "2.0.0", "zone: b", "zone: c").Replace(release)}.write(t)
			report := gateSince(t, "HEAD", wantCode, "-f", ".", "--source", "oci://registry.example.com/charts=.copies")
			assert.Equal(t, wantCode == 1, strings.Contains(report, "that state could not be rendered"), report)
		})
	}
}
