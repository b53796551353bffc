package livetest

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/waittest"
)

var revisionScenes = map[string]func(*testing.T, *hosted){
	"git-tag": testRaisedGitTag, "oci-tag": testRaisedOCITag, "chart-build": testBrokenChartBuild, "new-unit": testNewKustomization,
	"other-branch": testChildOnAnotherBranch, "port": testURLWithAPort, "readme": testCommitAfterTheAwaitedOne,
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

func (h *hosted) waitForCommit(args ...string) *waittest.Run {
	return h.wait(append(args, "--revision", h.commit("new"))...)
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
	require.Regexp(t, `(?s)is not built: dependency build error.*wait -f`, run.Output())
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
	require.Contains(t, run.Output(), "Result: 2 pools are Healthy")
}

func testChildOnAnotherBranch(t *testing.T, h *hosted) {
	h.child("url: 'https://example.com/" + h.namespace + "', ref: {branch: prod}")
	run := h.waitForCommit("md/web", "--interval", "2s")
	run.Exits(2)
	require.Regexp(t, `--revision: cannot prove that the commit has arrived: Kustomization other-branch/pools follows prod .*wait -f`, run.Output())
}

func testURLWithAPort(t *testing.T, h *hosted) {
	h.child("url: 'ssh://git@example.com:22/" + h.namespace + ".git', ref: {branch: main}")
	run := h.waitForCommit("md/web")
	run.Prints("Kustomization port/pools has not applied")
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
	require.Contains(t, run.Output(), "if a later commit overtook this one")
}
