package check

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/fakekube"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sourcetest"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

const (
	addOnManifest = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: probe, namespace: fleet}\n"
	// hiddenWord is the value that no new host may learn.
	hiddenWord = "marmalade"
	// uncommittedWord is such a value that no committed file has.
	uncommittedWord = "quince"
)

// probeRelease is a HelmRelease with its source.
func probeRelease(url, chart, version string) string {
	return `apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: probes, namespace: fleet}
spec: {url: "` + url + `"}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: probe, namespace: fleet}
spec:
  chart:
    spec: {chart: "` + chart + `", version: "` + version + `", sourceRef: {kind: HelmRepository, name: probes}}
`
}

// probeApplication installs the same chart with Argo CD.
func probeApplication(url string) string {
	return `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: probe, namespace: argocd}
spec:
  destination: {server: "https://kubernetes.default.svc", namespace: fleet}
  source: {repoURL: "` + url + `", chart: probe, targetRevision: 1.0.0}
`
}

// addOnKustomization applies the folder addons, with the variables of a Secret.
const addOnKustomization = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: addons, namespace: fleet}
spec:
  path: ./addons
  sourceRef: {kind: GitRepository, name: flux-system}
  postBuild: {substituteFrom: [{kind: Secret, name: words}]}
---
apiVersion: v1
kind: Secret
metadata: {name: words, namespace: fleet}
stringData: {WORD: ` + hiddenWord + `, SHORT: mar, url: "https://new.example.com/` + hiddenWord + `"}
`

// releaseOfSource installs a chart of this repository with the values of the Secret.
const releaseOfSource = `---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: outer, namespace: fleet}
spec:
  chart:
    spec: {chart: ./charts/outer, sourceRef: {kind: GitRepository, name: flux-system}}
  valuesFrom: [{kind: Secret, name: words, valuesKey: WORD, targetPath: word}]
`

// notSpelledOut is the reason why a new host does not get an address.
const notSpelledOut = "needs a URL, chart and version that a committed file spells out"

// checkWithNewHosts commits files on a branch of a repository without any source, and runs the gate with
// --fetch-public. The base has the files committed.env and committed.yaml. ofJob are files that the CI job has written.
func checkWithNewHosts(t *testing.T, files, ofJob map[string]string, flags string) (got program.Result, seen string) {
	t.Helper()
	internet := sourcetest.NewInternet(t, sourcetest.Handler(t, map[string]map[string]string{
		"probe":     {"probe/Chart.yaml": "{apiVersion: v2, name: probe, version: 1.0.0}", "probe/templates/a.yaml": addOnManifest},
		"manifests": {"a.yaml": addOnManifest},
	}))
	fixture.InShop(t)
	require.NoError(t, os.WriteFile("committed.env", []byte("COMMITTED="+hiddenWord), 0o600))
	require.NoError(t, os.WriteFile("committed.yaml", []byte("set: {ZONE: a}"), 0o600))
	fixture.CommitOnMain(t, ".")
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())
	t.Setenv("WORD", hiddenWord)
	write := func(files map[string]string) {
		for name, text := range files {
			require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
			require.NoError(t, os.WriteFile(name, []byte(text), 0o600))
		}
	}
	write(files)
	runGit(t, "checkout", "-qb", "change")
	runGit(t, "add", ".")
	runGit(t, "commit", "-qm", "change")
	write(ofJob)
	runGit(t, "add", ".") // A staged file is not committed.

	var stdout, stderr strings.Builder
	args := strings.Fields(program.Name + " check -f . --base-ref main --changed-only --require-approval --fetch --fetch-public -o json " + flags)
	code := plugin.Main(internet.Context(t.Context()), args, strings.NewReader(""), &stdout, &stderr)
	return program.Result{Code: code, Stdout: stdout.String(), Stderr: stderr.String()}, internet.Seen()
}

func TestFetchPublicAdmitsANewAddOn(t *testing.T) {
	chart := probeRelease("https://new.example.com", "probe", "1.0.0")
	for name, files := range map[string]map[string]string{
		"a chart":               {"probe.yaml": chart},
		"a chart of a registry": {"probe.yaml": probeRelease("oci://new.example.com", "probe", "1.0.0")},
		"the newest chart":      {"probe.yaml": probeRelease("https://new.example.com", "probe", "")},
		"a registry in Argo CD": {"probe.yaml": probeApplication("new.example.com")},
		"a file":                {"addons/kustomization.yaml": "resources: [https://new.example.com/raw/manifests.git/a.yaml]"},
		"beside a Secret":       {"flux.yaml": addOnKustomization, "addons/probe.yaml": chart + "  values: {key: '${WORD}'}\n"},
		"beside a committed file of variables": {
			"probe.yaml": chart + "  values: {key: '${COMMITTED}'}\n", ".rollout-pin.yaml": "setFrom: [committed.env]",
		},
		"an artifact": {"probe.yaml": `apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata: {name: probes, namespace: fleet}
spec: {url: "oci://new.example.com/manifests", ref: {tag: 1.0.0}}
---
apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: probe, namespace: fleet}
spec: {sourceRef: {kind: OCIRepository, name: probes}}
`},
	} {
		t.Run(name, func(t *testing.T) {
			got, seen := checkWithNewHosts(t, files, nil, "")
			assert.Equal(t, program.ExitOK, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, seen, "new.example.com/")
			assert.NotContains(t, seen, hiddenWord)
		})
		for _, flag := range []string{"--fetch-public=false", "--fetch=false", "--fetch-strict"} {
			t.Run(name+" "+flag, func(t *testing.T) {
				got, seen := checkWithNewHosts(t, files, nil, flag)
				assert.Equal(t, program.ExitFindings, got.Code, got.Stdout+got.Stderr)
				assert.Empty(t, seen)
			})
		}
	}
}

func TestFetchPublicSendsNoValueOfAVariable(t *testing.T) {
	inPath := map[string]string{"probe.yaml": probeRelease("https://new.example.com/${WORD}", "probe", "1.0.0")}
	words := "WORD=" + uncommittedWord
	byFlux := func(url, chart, version string) map[string]string {
		return map[string]string{"flux.yaml": addOnKustomization, "addons/probe.yaml": probeRelease(url, chart, version)}
	}
	byChart := func(expression string) map[string]string {
		return map[string]string{
			"flux.yaml": addOnKustomization + releaseOfSource, "addons/a.yaml": addOnManifest,
			"charts/outer/Chart.yaml":       "{apiVersion: v2, name: outer, version: 1.0.0}",
			"charts/outer/templates/a.yaml": probeRelease("https://new.example.com/{{ "+expression+" }}", "probe", "1.0.0"),
		}
	}
	// The job decrypts the Secret in place.
	decrypted := func(more string) map[string]string {
		return map[string]string{"flux.yaml": strings.ReplaceAll(addOnKustomization, hiddenWord, uncommittedWord) + more}
	}
	for _, tc := range []struct {
		name, flags  string
		files, ofJob map[string]string
		want         string
	}{
		{name: "--set", flags: "--set " + words, files: inPath},
		{name: "--set-from", flags: "--set-from words.env", files: inPath, ofJob: map[string]string{"words.env": words}},
		{name: "setFrom", files: inPath, ofJob: map[string]string{"words.env": words, ".rollout-pin.yaml": "setFrom: [words.env]"}},
		{name: "a committed file that the job has overwritten", flags: "--set-from committed.env", files: inPath, ofJob: map[string]string{"committed.env": words}},
		{name: "set", files: inPath, ofJob: map[string]string{".rollout-pin.yaml": "set: {WORD: " + uncommittedWord + "}"}},
		{name: "a value through Flux", flags: "--set TAG=" + uncommittedWord, files: byFlux("oci://new.example.com", "probe", "${TAG}")},
		{name: "a value in an Application", flags: "--set " + words, files: map[string]string{"probe.yaml": probeApplication("new.example.com/${WORD}")}},
		{
			name:  "a short Secret in an Application",
			files: map[string]string{"flux.yaml": addOnKustomization, "addons/probe.yaml": probeApplication("new.example.com/a/${SHORT}")},
		},
		{name: "a Secret in the host", files: byFlux("https://${WORD}.example.com", "probe", "1.0.0"), ofJob: decrypted("")},
		{name: "a Secret in the path", files: byFlux("https://new.example.com/${WORD}", "probe", "1.0.0"), ofJob: decrypted("")},
		{name: "a Secret in the query", files: byFlux("https://new.example.com/?key=${WORD}", "probe", "1.0.0"), ofJob: decrypted("")},
		{name: "a Secret as the password", files: byFlux("https://ci:${WORD}@new.example.com", "probe", "1.0.0"), ofJob: decrypted(""), want: "sends no login"},
		{name: "a Secret as the chart", files: byFlux("oci://new.example.com", "${WORD}", "1.0.0"), ofJob: decrypted("")},
		{name: "a Secret as the tag", files: byFlux("oci://new.example.com", "probe", "${WORD}"), ofJob: decrypted("")},
		{name: "a Secret in capitals", files: byFlux("https://new.example.com/${WORD^^}", "probe", "1.0.0"), ofJob: decrypted("")},
		{name: "a part of a Secret", files: byFlux("oci://new.example.com", "probe", "${WORD:0:4}"), ofJob: decrypted("")},
		{name: "a Secret through a chart", files: byChart(".Values.word"), ofJob: decrypted(releaseOfSource)},
		{name: "a Secret that a chart encodes", files: byChart(".Values.word | b64enc"), ofJob: decrypted(releaseOfSource)},
		{name: "the environment through a chart", files: byChart("env `WORD`"), want: `function \"env\" not defined`},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, seen := checkWithNewHosts(t, tc.files, tc.ofJob, tc.flags)

			assert.Empty(t, seen)
			assert.NotEqual(t, program.ExitOK, got.Code)
			assert.Contains(t, got.Stdout+got.Stderr, cmp.Or(tc.want, notSpelledOut))
		})
	}
}

// appsChart returns a chart that names a new host, with a template's expression in the path.
func appsChart(expression string) map[string]string {
	return map[string]string{
		"apps/Chart.yaml":       "{apiVersion: v2, name: apps, version: 1.0.0}",
		"apps/templates/a.yaml": probeApplication("https://new.example.com/{{ " + expression + " }}"),
	}
}

func TestFetchPublicSendsNoUncommittedValue(t *testing.T) {
	const (
		values    = "word: " + uncommittedWord
		configMap = "{apiVersion: v1, kind: ConfigMap, metadata: {name: words, namespace: fleet}, data: {" + values + "}}"
		lookup    = "(lookup `v1` `ConfigMap` `fleet` `words`).data.word"
	)
	otherClone := t.TempDir()
	fixture.Unpack(t, otherClone, "-- site.yaml --\n"+values)
	fixture.CommitOnMain(t, otherClone)

	for _, tc := range []struct {
		name, flags, expression string
		ofJob                   map[string]string
	}{
		{name: "--values", flags: "--values site.txt", expression: ".Values.word", ofJob: map[string]string{"site.txt": values}},
		{name: "a file that the job has overwritten", flags: "--values committed.yaml", expression: ".Values.word", ofJob: map[string]string{"committed.yaml": values}},
		{name: "a file of another repository", flags: "--values " + filepath.Join(otherClone, "site.yaml"), expression: ".Values.word"},
		{name: "an untracked file of the chart", expression: ".Files.Get `word.txt`", ofJob: map[string]string{"apps/word.txt": uncommittedWord}},
		{name: "--lookup", flags: "--lookup site.txt", expression: lookup, ofJob: map[string]string{"site.txt": configMap}},
		{
			name: "releases", expression: ".Values.word",
			ofJob: map[string]string{"site.txt": values, ".rollout-pin.yaml": "releases: [{name: apps, namespace: fleet, chart: apps, values: [site.txt]}]"},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, seen := checkWithNewHosts(t, appsChart(tc.expression), tc.ofJob, tc.flags)

			assert.Empty(t, seen)
			assert.Equal(t, program.ExitFindings, got.Code, got.Stderr)
			assert.Contains(t, got.Stdout, notSpelledOut)
		})
	}
}

func TestFetchPublicAdmitsASpelledOutAddressBesideOtherValues(t *testing.T) {
	for _, flags := range []string{"--values committed.yaml", "--config committed.yaml", "--values site.txt", "--set WORD=" + uncommittedWord} {
		t.Run(flags, func(t *testing.T) {
			got, seen := checkWithNewHosts(t, appsChart("``"), map[string]string{"site.txt": "word: " + uncommittedWord}, flags)

			assert.Equal(t, program.ExitOK, got.Code, got.Stdout+got.Stderr)
			assert.Contains(t, seen, "new.example.com/")
		})
	}
}

func TestFetchPublicSendsNothingOfACluster(t *testing.T) {
	internet := sourcetest.NewInternet(t, sourcetest.Handler(t, nil))
	cluster := fakekube.New(t)
	cluster.Add(t, "{apiVersion: v1, kind: ConfigMap, metadata: {name: words, namespace: fleet}, data: {word: "+hiddenWord+"}}")
	kubeconfig := cluster.Kubeconfig(t, "fleet", "east")
	fixture.InShop(t)
	for name, text := range appsChart("(lookup `v1` `ConfigMap` `fleet` `words`).data.word") {
		fixture.Unpack(t, ".", "-- "+name+" --\n"+text)
	}
	fixture.CommitOnMain(t, ".")
	t.Setenv("ROLLOUT_PIN_CACHE", t.TempDir())

	var output strings.Builder
	args := strings.Fields(program.Name + " check -f . --base live --require-approval --fetch --fetch-public -o json --kubeconfig " + kubeconfig)
	plugin.Main(internet.Context(t.Context()), args, strings.NewReader(""), &output, &output)

	assert.Empty(t, internet.Seen())
	assert.Contains(t, output.String(), notSpelledOut)
}

func TestFetchPublicSendsNothingOfTheEnvironment(t *testing.T) {
	got, seen := checkWithNewHosts(t, map[string]string{
		"flux/kustomization.yaml": "{resources: [flux.yaml], configMapGenerator: [{name: env, namespace: fleet, envs: [a.env], options: {disableNameSuffixHash: true}}]}",
		"flux/a.env":              "WORD\n", // Kustomize 4 took the value of such a line from the environment.
		"flux/flux.yaml":          strings.Replace(addOnKustomization, "{kind: Secret, name: words}", "{kind: ConfigMap, name: env}", 1),
		"addons/probe.yaml":       probeRelease("https://new.example.com/a${WORD}", "probe", "1.0.0"),
	}, nil, "")

	assert.Contains(t, seen, "new.example.com/a/index.yaml", got.Stdout+got.Stderr)
	assert.NotContains(t, seen, hiddenWord)
}

func TestFetchPublicLeavesAGitBaseRefused(t *testing.T) {
	for _, url := range []string{"https://new.example.com/acme/addon//config?ref=v1.0.0", "https://new.example.com/acme/addon/config?ref=v1.0.0", "https://new.example.com/acme/addon"} {
		t.Run(url, func(t *testing.T) {
			got, _ := checkWithNewHosts(t, map[string]string{"addons/kustomization.yaml": "resources: ['" + url + "']"}, nil, "")

			assert.Equal(t, program.ExitFindings, got.Code)
			assert.Contains(t, got.Stdout, "--fetch-allow new.example.com")
		})
	}
}
