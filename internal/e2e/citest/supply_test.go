package citest

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
)

const remoteRelease = `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: charts, namespace: apps}
spec: {url: %q}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: addon, namespace: apps}
spec:
  chart: {spec: {chart: addon, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}
  values: {size: small}
`

// serveChart returns the URL of a Helm repository with one chart, and counts its requests.
func serveChart(t *testing.T, requests *atomic.Int32) string {
	t.Helper()
	chart := sourcetest.Pack(t, fstest.MapFS{
		"addon/Chart.yaml":       {Data: []byte("{apiVersion: v2, name: addon, version: 1.0.0}")},
		"addon/templates/a.yaml": {Data: []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {size: {{ .Values.size }} }}")},
	})
	index := fmt.Appendf(nil, "{apiVersion: v1, entries: {addon: [{apiVersion: v2, name: addon, version: 1.0.0, digest: '%x', urls: [addon.tgz]}]}}", sha256.Sum256(chart))
	files := http.FileServerFS(fstest.MapFS{"index.yaml": {Data: index}, "addon.tgz": {Data: chart}})
	return serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		files.ServeHTTP(w, r)
	}))
}

func TestIntegrationDefaultBranchSavesCharts(t *testing.T) {
	var requests atomic.Int32
	j := newJob(t, release(t))
	require.NoError(t, os.WriteFile(filepath.Join(j.dir, "clusters", "addon.yaml"), fmt.Appendf(nil, remoteRelease, serveChart(t, &requests)), 0o600))
	j.must("git add .; git commit -qm addon; git update-ref refs/remotes/origin/main HEAD")
	r := j.runner()
	r.Cache, r.Inputs = t.TempDir(), values{"release-url": j.releaseURL}
	run := func(context values) string {
		r.Context = context
		out, err := r.GitHub(t, filepath.Join(r.PublishedAction, "rollouts.yml"))
		require.NoError(t, err, out)
		return out
	}
	push := func(branch, commit string) string {
		return run(values{"github.event_name": "push", "github.ref_name": branch, "github.sha": commit, "github.event.repository.default_branch": "production"})
	}

	assert.Empty(t, push("main", "1"), "only the default branch runs")
	out := push("production", "2")
	assert.Contains(t, out, "Job cache\n", "the name rollouts would satisfy the required check")
	assert.NotContains(t, out, "::warning::")
	require.Positive(t, requests.Swap(0), out)

	j.must("sed -i.old s/small/large/ clusters/addon.yaml; rm clusters/addon.yaml.old")
	assert.Contains(t, run(values{"github.sha": "3"}), "Job rollouts\n")
	assert.Zero(t, requests.Load(), "the pull request takes the chart from the cache")

	r.Inputs["path"] = "missing"
	assert.Contains(t, push("production", "4"), "::warning::", "filling the cache does not fail the default branch")
}

// Any unprotected branch can write the cache, so the job must run nothing from it.
func TestIntegrationGitLabDoesNotCacheThePlugin(t *testing.T) {
	j := newJob(t, release(t))
	source := t.TempDir()
	require.NoError(t, os.CopyFS(source, fstest.MapFS{
		"Makefile": {Data: []byte("build:\n\t@echo Building; mkdir bin; cp program bin/kubectl-rollout_pin\n")},
		"program":  {Data: []byte("#!/bin/sh\necho built from source\n"), Mode: 0o755},
	}))
	commit := j.must("cd " + source + "; git init -q; git add .; git -c user.name=t -c user.email=t@example.com commit -qm a; git rev-parse HEAD")
	for range 2 {
		out, err := j.gitlabWith(values{"ROLLOUT_PIN_REPOSITORY": "file://" + source, "ROLLOUT_PIN_VERSION": strings.TrimSpace(commit)})
		require.NoError(t, err, out)
		assert.Contains(t, out, "Building\nbuilt from source\n")
		assert.NoDirExists(t, filepath.Join(j.dir, ".rollout-pin-cache", "builds"))
	}
}

func TestIntegrationInstallScriptChoosesTheVersion(t *testing.T) {
	files := fstest.MapFS{}
	for version, folder := range map[string]string{"v1.0.0": "download/v1.0.0", "v2.0.0": "latest/download"} {
		for name, file := range releaseOf(t, []byte("#!/bin/sh\necho rollout-pin "+version+"\n")) {
			files["releases/"+folder+"/"+name] = file
		}
	}
	j := newJob(t, files)
	// The copy in a release knows its repository.
	j.must(`sed "s|^default_repository=$|&` + j.releaseURL + `|" "$ROOT/gitops/ci/install.sh" >install.sh`)
	mirror := j.releaseURL + "/releases/download/v1.0.0"
	for variables, want := range map[string]string{
		"":               "v2.0.0",
		"VERSION=v1.0.0": "v2.0.0",
		"VERSION=22.04 ROLLOUT_PIN_VERSION=v1.0.0":                                  "v1.0.0",
		"VERSION=v1.0.0 ROLLOUT_PIN_REPOSITORY=" + j.releaseURL:                     "v1.0.0",
		"VERSION=22.04 ROLLOUT_PIN_VERSION= ROLLOUT_PIN_REPOSITORY=" + j.releaseURL: "v2.0.0",
		"RELEASE_URL=" + mirror:                                                     "v1.0.0",
		"SHA256=0 ROLLOUT_PIN_SHA256= ROLLOUT_PIN_RELEASE_URL=" + mirror:            "v1.0.0",
	} {
		out := j.must(variables + " bash install.sh bin")
		assert.Contains(t, out, "/bin: rollout-pin "+want+"\n", variables)
		assert.Equal(t, variables == "VERSION=v1.0.0", strings.Contains(out, "ROLLOUT_PIN_VERSION"), variables)
	}
	out, err := j.run("SHA256=0 bash install.sh bin")
	require.Error(t, err)
	assert.NotContains(t, out, "/bin: rollout-pin ")
}
