package livetest

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"path"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

var revisionScenes = map[string]func(*testing.T, *hosted){
	"git-tag": testRaisedGitTag, "oci-tag": testRaisedOCITag, "chart-build": testBrokenChartBuild, "new-unit": testNewKustomization,
	"other-branch": testChildOnAnotherBranch, "port": testURLWithAPort, "readme": testCommitAfterTheAwaitedOne,
	"values": testValuesFromAConfigMap, "substitute": testSubstitutedValues, "appset": testGeneratedApplication,
	"torn": testListsFromDifferentMoments, "old-roles": testChangeAndCommitWithReleasedRoles,
}

// commit gives each scene ids of its own: wait reads the Flux objects of all namespaces.
func (h *hosted) commit(name string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(h.namespace+name)))[:40]
}

// by are the labels of an object that Flux applies.
func (h *hosted) by(tool, name string) string {
	return fmt.Sprintf("labels: {cluster.x-k8s.io/cluster-name: plain, %[1]s.toolkit.fluxcd.io/name: %s, %[1]s.toolkit.fluxcd.io/namespace: %[3]s}", tool, name, h.namespace)
}

func (h *hosted) fetched(kind, name, revision string) {
	h.mergeStatus(kind, name, `observedGeneration: GENERATION, artifact: {revision: %q}, conditions: [{type: Ready, status: "True"}]`, revision)
}

func (h *hosted) applied(name, revision string) {
	h.mergeStatus("Kustomization", name, `observedGeneration: GENERATION, lastAppliedRevision: %q, conditions: [{type: Ready, status: "True"}]`, revision)
}

func (h *hosted) kustomization(name, source string) string {
	return h.manifest("Kustomization", name, h.by("kustomize", "root"), "sourceRef: {kind: GitRepository, name: "+source+"}")
}

// root is a Kustomization that has applied the commit new, and a Healthy pool that another unit delivers.
func (h *hosted) root(tool string) {
	h.deliver(h.manifest("GitRepository", "fleet", "", "url: 'https://example.com/"+h.namespace+"', ref: {branch: main}"), h.kustomization("root", "fleet"))
	h.fetched("GitRepository", "fleet", "main@sha1:"+h.commit("new"))
	h.applied("root", "main@sha1:"+h.commit("new"))
	h.runningPool("web", h.by(tool, "pools"))
}

// child delivers the pool from a source of its own, and has applied the commit old.
func (h *hosted) child(spec string) {
	h.root("kustomize")
	h.deliver(h.manifest("GitRepository", "child", h.by("kustomize", "root"), spec), h.kustomization("pools", "child"))
	h.fetched("GitRepository", "child", "old@sha1:"+h.commit("old"))
	h.applied("pools", "old@sha1:"+h.commit("old"))
}

// revisionEvent marks a line that says what Flux or Argo CD has yet to do.
const revisionEvent = `"type":"revision"`

func (h *hosted) waitForCommit(args ...string) *waittest.Run {
	return h.waitJSON(append(args, "--revision", h.commit("new"))...)
}

func testRaisedGitTag(t *testing.T, h *hosted) {
	h.child("url: 'https://example.com/platform', ref: {tag: v1}")
	h.deliver(h.manifest("GitRepository", "child", h.by("kustomize", "root"), "url: 'https://example.com/platform', ref: {tag: v2}"))
	run := h.waitForCommit("md/web")
	throughout(t, run, func() { h.fetched("GitRepository", "child", "v2@sha1:"+h.commit("v2")) })
	h.applied("pools", "v2@sha1:"+h.commit("v2"))
	run.Exits(0)
}

func (h *hosted) installed(status string) {
	h.mergeStatus("HelmRelease", "pools", `observedGeneration: GENERATION, conditions: [{type: Ready, status: "True"}], %s`, status)
}

func testRaisedOCITag(t *testing.T, h *hosted) {
	h.root("helm")
	source := func(tag string) string {
		return h.manifest("OCIRepository", "chart", h.by("kustomize", "root"), "url: 'oci://example.com/chart', ref: {tag: "+tag+"}")
	}
	h.deliver(source("1.0.0"), h.manifest("HelmRelease", "pools", h.by("kustomize", "root"), "chartRef: {kind: OCIRepository, name: chart}"))
	h.fetched("OCIRepository", "chart", "1.0.0@sha256:"+h.commit("1"))
	h.installed("lastAttemptedRevisionDigest: 'sha256:" + h.commit("1") + "'")
	h.deliver(source("2.0.0"))
	run := h.waitForCommit("md/web")
	throughout(t, run, func() { h.fetched("OCIRepository", "chart", "2.0.0@sha256:"+h.commit("2")) })
	h.installed("lastAttemptedRevisionDigest: 'sha256:" + h.commit("2") + "'")
	run.Exits(0)
}

func testBrokenChartBuild(t *testing.T, h *hosted) {
	h.root("helm")
	h.deliver(h.manifest("HelmRelease", "pools", h.by("kustomize", "root"), ""), h.manifest("HelmChart", "pools", "", "sourceRef: {kind: GitRepository, name: fleet}"))
	h.installed("lastAttemptedRevision: 1.0.0, helmChart: " + h.namespace + "/pools")
	h.mergeStatus("HelmChart", "pools", `observedGeneration: GENERATION, observedSourceArtifactRevision: "main@sha1:%s", artifact: {revision: 1.0.0}, conditions: [%s]`,
		h.commit("new"), condition("Ready", "False", "DependencyBuildError", "dependency build error"))
	run := h.waitForCommit("md/web", "--timeout", "1ms")
	run.Exits(3)
	run.PrintsLine(`"type":"result"`, "dependency build error", "wait -f")
}

func testNewKustomization(t *testing.T, h *hosted) {
	h.root("kustomize")
	h.deliver(h.kustomization("pools", "fleet"), h.kustomization("gpu", "fleet"))
	h.applied("pools", "main@sha1:"+h.commit("new"))
	run := h.waitForCommit("cluster/plain")
	throughout(t, run,
		func() {
			h.mergeStatus("Kustomization", "gpu", "observedGeneration: GENERATION, conditions: [%s]", condition("Ready", "False", "ReconciliationFailed", "webhook timed out"))
		},
		func() {
			h.deliver(h.deployment("gpu", h.by("kustomize", "gpu"), 2, "v1.32.1"))
			h.applied("gpu", "main@sha1:"+h.commit("new"))
		},
	)
	h.counts("gpu", 2, 2, 2)
	run.Exits(0)
	requireStates(t, run, poolStates{"web": "Healthy", "gpu": "Healthy"})
}

func testChildOnAnotherBranch(t *testing.T, h *hosted) {
	h.child("url: 'https://example.com/" + h.namespace + "', ref: {branch: prod}")
	run := h.waitForCommit("md/web")
	h.waitsFor(run, gracePeriod)
	run.Exits(2)
	run.PrintsLine("Kustomization other-branch/pools", "prod", "wait -f")
}

func testURLWithAPort(t *testing.T, h *hosted) {
	h.child("url: 'ssh://git@example.com:22/" + h.namespace + ".git', ref: {branch: main}")
	run := h.waitForCommit("md/web")
	run.PrintsLine(revisionEvent, "Kustomization port/pools", h.commit("new")[:12])
	h.applied("pools", "main@sha1:"+h.commit("new"))
	run.Exits(0)
}

// testCommitAfterTheAwaitedOne has no clone to ask. The test with the real controller has one.
func testCommitAfterTheAwaitedOne(t *testing.T, h *hosted) {
	h.root("kustomize")
	h.deliver(h.kustomization("pools", "fleet"))
	h.applied("pools", "main@sha1:"+h.commit("old"))
	run := h.waitForCommit("md/web")
	readme := "main@sha1:" + h.commit("readme")
	throughout(t, run, func() {
		h.fetched("GitRepository", "fleet", readme)
		h.applied("root", readme)
	})
	h.applied("pools", readme)
	run.Exits(0)

	run = h.waitForCommit("md/web", "--timeout", "1ms")
	run.Exits(3)
	run.Prints(phrase.CommitSkipped)
}

func (h *hosted) values(unit, data string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: values, namespace: %s, %s}, data: {%s}}", h.namespace, h.by("kustomize", unit), data)
}

// testValuesFromAConfigMap has a commit that edits only the values, which another unit delivers.
func testValuesFromAConfigMap(t *testing.T, h *hosted) {
	digestOf := func(values string) string {
		return fmt.Sprintf("lastAttemptedConfigDigest: 'sha256:%x'", sha256.Sum256([]byte(values)))
	}
	h.root("helm")
	h.deliver(h.kustomization("config", "fleet"), h.values("config", "values.yaml: 'size: 2'"),
		h.manifest("HelmRelease", "pools", h.by("kustomize", "root"), "values: {zone: a}, valuesFrom: [{kind: ConfigMap, name: values}]"))
	h.applied("config", "main@sha1:"+h.commit("old"))
	h.installed(digestOf("size: 2\nzone: a\n"))
	run := h.waitForCommit("md/web")
	run.PrintsLine(revisionEvent, "Kustomization values/config", h.commit("new")[:12])
	h.deliver(h.values("config", "values.yaml: 'size: 3'"))
	h.applied("config", "main@sha1:"+h.commit("new"))
	run.PrintsLine(revisionEvent, "HelmRelease values/pools", "valuesFrom")
	throughout(t, run)
	h.installed(digestOf("size: 3\nzone: a\n"))
	run.Exits(0)
	require.Empty(t, run.Warnings())
}

// assumesTheCommit requires a success that says in its result what is not proven.
func assumesTheCommit(t *testing.T, h *hosted, run *waittest.Run, reason string) {
	h.waitsFor(run, gracePeriod)
	run.Exits(0)
	run.PrintsLine(revisionEvent, phrase.CommitAssumed)
	requireStates(t, run, poolStates{"web": "Healthy"})
	run.PrintsLine(`"type":"result"`, "30s", reason, "wait -f")
}

func testSubstitutedValues(t *testing.T, h *hosted) {
	h.root("kustomize")
	h.deliver(h.kustomization("config", "fleet"), h.values("config", "SIZE: '2'"), h.manifest("Kustomization", "pools", h.by("kustomize", "root"),
		"sourceRef: {kind: GitRepository, name: fleet}, postBuild: {substituteFrom: [{kind: ConfigMap, name: values}]}"))
	h.applied("config", "main@sha1:"+h.commit("old"))
	h.applied("pools", "main@sha1:"+h.commit("new"))
	run := h.waitForCommit("md/web")
	run.PrintsLine(revisionEvent, "Kustomization substitute/config", h.commit("new")[:12])
	h.applied("config", "main@sha1:"+h.commit("new"))
	assumesTheCommit(t, h, run, "substituteFrom")
}

func testGeneratedApplication(t *testing.T, h *hosted) {
	h.runningPool("web", "")
	const source = "source: {repoURL: 'https://example.com/appset', path: pools}"
	h.deliver(h.manifest("Application", "pools", "ownerReferences: [{apiVersion: argoproj.io/v1alpha1, kind: ApplicationSet, name: fleet, uid: one}]", source))
	h.mergeStatus("Application", "pools", "sync: {status: Synced, revision: %q, comparedTo: {%s}}, resources: [{group: cluster.x-k8s.io, kind: MachineDeployment, namespace: %s, name: web}]",
		h.commit("new"), source, h.namespace)
	assumesTheCommit(t, h, h.waitForCommit("md/web"), "ApplicationSet fleet")
}

type transportFunc func(*http.Request) (*http.Response, error)

func (f transportFunc) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// testListsFromDifferentMoments syncs a commit that raises a tag between the list of sources and
// that of Kustomizations. Together they show the commit, and a child that is up to date.
func testListsFromDifferentMoments(t *testing.T, h *hosted) {
	h.child("url: 'https://example.com/platform', ref: {tag: v1}")
	h.applied("root", "main@sha1:"+h.commit("old"))
	synced := make(chan struct{})
	syncOnce := sync.OnceFunc(func() {
		defer close(synced)
		h.deliver(h.manifest("GitRepository", "child", h.by("kustomize", "root"), "url: 'https://example.com/platform', ref: {tag: v2}"))
		h.applied("root", "main@sha1:"+h.commit("new"))
	})
	h.account = rest.CopyConfig(h.account)
	h.account.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return transportFunc(func(r *http.Request) (*http.Response, error) {
			switch path.Base(r.URL.Path) {
			case "kustomizations":
				<-synced
			case "gitrepositories":
				defer syncOnce()
			}
			return next.RoundTrip(r)
		})
	})
	run := h.waitForCommit("md/web", "--timeout", "1ms")
	run.Exits(3)
	run.PrintsLine(revisionEvent, "GitRepository torn/child")
}

// testChangeAndCommitWithReleasedRoles has roles without watch, namespaces and OCIRepositories.
func testChangeAndCommitWithReleasedRoles(t *testing.T, h *hosted) {
	h.account = h.holder(func(*rbacv1.PolicyRule) {}, "testdata/roles-4e98923c/explain-no-secrets.yaml", "testdata/roles-4e98923c/wait.yaml")
	h.watch = true // the server refuses it, not the proxy
	h.child("url: 'https://example.com/" + h.namespace + "', ref: {branch: main}")
	pool := func(size int) string { return h.deployment("web", h.by("kustomize", "pools"), size, "v1.32.1") }
	byCommit := h.waitForCommit("md/web")
	byChange := h.waitJSON(h.repository(h.plainCluster("")+pool(2), h.plainCluster("")+pool(3))...)
	byCommit.PrintsLine(revisionEvent, "Kustomization old-roles/pools")
	byChange.PrintsLine("spec.replicas", phrase.NotApplied)
	h.deliver(pool(3))
	h.applied("pools", "main@sha1:"+h.commit("new"))
	h.counts("web", 3, 3, 3)
	for _, run := range []*waittest.Run{byCommit, byChange} {
		run.Exits(0)
		run.PrintsLine(`"available":3`, `"desired":3`)
		require.Empty(t, run.Warnings())
	}
}
