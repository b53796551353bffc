package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/fixture"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/e2e/internal/program"
)

// runInit returns the output of init on one line.
func runInit(t *testing.T, flags ...string) string {
	t.Helper()
	got := program.Run(t, append([]string{"init"}, flags...)...)
	require.Zero(t, got.Code, got.Stderr)
	return strings.Join(strings.Fields(got.Stdout), " ")
}

func skeletonWith(entry string) string {
	return "resources:\n- account.yaml\n{% if values.public %}\n- " + entry + "\n{% endif %}\n"
}

func TestInitEndsWithStepsThatUnblockCommits(t *testing.T) {
	addOn := func(version string) edits {
		return edits{"hub-addons/dns.yaml": textedit.First(argoApplication, "name: pools", "name: dns", "path: pools", "chart: dns, targetRevision: "+version)}
	}
	skeleton := func(name string) edits {
		return edits{"portal/skeleton/account.yaml": textedit.First(account, "viewer", name)}
	}
	first := fluxFleet.and(addOn("1.0.0")).and(skeleton("a")).and(edits{"portal/skeleton/kustomization.yaml": skeletonWith("ingress.yaml")})
	enterHistory(t, first, skeleton("b"), addOn("1.1.0"), skeleton("c"), raised)

	report := runInit(t, "--write", "--ci", "github", "--plugin-repository", "https://example.com/plugin", "--plugin-version", "v1.0.0")
	assert.Contains(t, report, "blocked 3 and passed 0; 1 could not be judged without a download")
	assert.Regexp(t, `1\. \(may unblock 2 commits\) .* Add it to the setting ignorePaths .* --ignore 'portal/skeleton/\*\*' # blocked 2 commits 2\. \(may unblock 1 commit\) Run .* --unrelated \S*dns # blocked 1 commit `+
		`4\. To validate the templates .* For 2 of 4 commits, the block may be a false alarm\..* leave the job optional .* required check`, report)
	assert.Equal(t, 1, strings.Count(report, "init --fetch"))

	// The user uncomments the proposals. Only the real rollout stays blocked.
	settings := strings.NewReplacer("# - ", "- ", "# ignorePaths:", "ignorePaths:", "# unrelated:", "unrelated:").Replace(fixture.Read(t, ".rollout-pin.yaml"))
	edits{".rollout-pin.yaml": settings}.write(t)
	report = runInit(t, "--write", "--ci", "github")
	assert.Contains(t, report, "blocked 1 and passed 3")
	assert.NotContains(t, report, "false alarm")
	assert.Contains(t, report, "Commit the files, and make the job")
}

func TestInitCountsACommitThatNeedsADownloadApart(t *testing.T) {
	enterHistory(t, agentBesideChart("1.0.0"), agentBesideChart("1.1.0"))

	report := runInit(t)
	assert.Contains(t, report, "blocked 0 and passed 0; 1 could not be judged without a download.")
	assert.Contains(t, report, "init --fetch")
	assert.NotContains(t, report, "A required job would stop")
}

func TestTheSettingsOfInitEnforceWhatItsJobDoes(t *testing.T) {
	enterHistory(t, plainFleet)
	runInit(t, "--write", "--ci", "none")
	commitEdits(t, edits{})
	annotated := textedit.First(poolAt("v1.32.5"), "metadata: {", "metadata: {annotations: {rollout-pin.dev/allow-rollout: 'true'}, ")
	edits{"pools/pool.yaml": annotated}.write(t)

	got := program.Run(t, "check", "--base-ref", "HEAD")
	assert.Equal(t, 1, got.Code)
	assert.Contains(t, got.Stdout, "Verdict: needs an approval")

	require.Zero(t, program.Run(t, "approve", "--base-ref", "HEAD", "--reason", "patch release").Code)
	assert.Zero(t, program.Run(t, "check", "--base-ref", "HEAD").Code)
}

func TestOnlyAHarmlessTemplateIsProposedAsAPathToIgnore(t *testing.T) {
	const kustomization = "portal/skeleton/kustomization.yaml"
	application := func(name string) edits {
		return edits{"portal/skeleton/app.yaml": textedit.First(argoApplication, "name: pools", `name: "`+name+`"`, "path: pools", "path: services/new")}
	}
	for name, tc := range map[string]struct {
		files edits
		// folder is given to --filename.
		folder, wantGlob string
	}{
		"a plain skeleton":                      {folder: ".", wantGlob: "portal/skeleton/**"},
		"a glob starts at --filename":           {folder: "portal", wantGlob: "skeleton/**"},
		"it includes a harmless base":           {files: edits{kustomization: skeletonWith("../base"), "portal/base/a.yaml": account}, folder: ".", wantGlob: "portal/skeleton/**"},
		"it has the template of an Application": {files: application("${{ values.name }}"), folder: ".", wantGlob: "portal/skeleton/**"},
		"that template is for cookiecutter":     {files: application("{{ cookiecutter.name | lower }}"), folder: ".", wantGlob: "portal/skeleton/**"},

		"Flux completes the Application's name": {files: application("${NAME}"), folder: "."},
		"Helm completes the Application's name": {files: application("{{ .Values.name }}"), folder: "."},
		"a real Application follows a template": {files: edits{"portal/skeleton/app.yaml": application("${{ values.name }}")["portal/skeleton/app.yaml"] + "\n---\n" + argoApplication}, folder: "."},
		"it has a pool":                         {files: edits{"portal/skeleton/pool.txt.yaml": "{% raw %}\n" + poolAt("v1.32.0")}, folder: "."},
		"it patches a machine kind":             {files: edits{kustomization: skeletonWith("a.yaml") + "patches: [{path: a.yaml, target: {kind: NodePool}}]\n"}, folder: "."},
		"it includes a pool's folder":           {files: edits{kustomization: skeletonWith("../../pools")}, folder: "."},
		"it includes one through two":           {files: edits{kustomization: skeletonWith("../base"), "portal/base/kustomization.yaml": skeletonWith("../../pools")}, folder: "."},
		"it includes a computed path":           {files: edits{kustomization: skeletonWith("../../{{ values.site }}")}, folder: "."},
		"it includes a remote base":             {files: edits{kustomization: skeletonWith("https://example.com/base.git")}, folder: "."},
		"a flow list has a remote":              {files: edits{kustomization: skeletonWith("a.yaml") + "components: [a, 'https://example.com/a.git']\n"}, folder: "."},
		"a computed path has a prefix":          {files: edits{kustomization: skeletonWith("./../../{{ values.site }}")}, folder: "."},
		"it renders a chart":                    {files: edits{kustomization: skeletonWith("a.yaml") + "helmCharts:\n- name: site\n  repo: https://example.com\n"}, folder: "."},
		"it defines an Application":             {files: edits{"portal/skeleton/app.yaml": argoApplication}, folder: "."},
		"Argo CD applies it":                    {files: edits{"apps/portal.yaml": textedit.First(argoApplication, "path: pools", "path: portal/skeleton")}, folder: "."},
		"an ApplicationSet may use it":          {files: edits{"apps/portal.yaml": textedit.First(siteSet, "sites/{{name}}", "portal/{{name}}")}, folder: "."},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, fluxFleet.and(edits{kustomization: skeletonWith("ingress.yaml"), "portal/skeleton/account.yaml": account}).and(tc.files))
			edits{"portal/skeleton/account.yaml": textedit.First(account, "viewer", "reader")}.write(t)
			check := []string{"check", "-f", tc.folder, "--base-ref", "HEAD", "--require-approval"}
			got := program.Run(t, check...)
			reports := []string{strings.Join(strings.Fields(got.Stdout+got.Stderr), " "), runInit(t, "-f", tc.folder, "-o", "wide")}

			for _, report := range reports {
				if tc.wantGlob == "" {
					assert.NotRegexp(t, `--ignore '?portal`, report)
				} else {
					assert.Contains(t, report, "--ignore '"+tc.wantGlob+"'")
				}
			}
			if tc.wantGlob != "" {
				assert.Equal(t, 1, got.Code)
				assert.Zero(t, program.Run(t, append(check, "--ignore", tc.wantGlob)...).Code)
			}
		})
	}
}

func TestInitProposesToIgnoreAChartThatNothingInstalls(t *testing.T) {
	enterHistory(t, fluxFleet.and(edits{
		"examples/web/Chart.yaml":         "{apiVersion: v2, name: web, version: 1.0.0}\n",
		"examples/web/templates/web.yaml": "{{ required \"give an object\" .Values.object | toYaml }}\n",
	}))

	assert.Contains(t, runInit(t), "--ignore 'examples/web/**'")
}

func TestInitDoesNotCallAMissingFileUnrelated(t *testing.T) {
	files := edits{"web/kustomization.yaml": listing("account.yaml", "gone.yaml"), "web/account.yaml": account}
	enterHistory(t, fluxFleet, files)

	report := runInit(t, "-o", "wide")
	assert.Contains(t, report, "commit that file")
	assert.NotContains(t, report, "--unrelated")
}

func TestInitCountsEachPoolOnce(t *testing.T) {
	chart := func(version string) string {
		return "-- pools/Chart.yaml --\n{apiVersion: v2, name: pools, version: " + version + "}\n-- pools/templates/pool.yaml --\n" + sitePool
	}
	archives := edits{"docs/pools-0.9.0.tgz": string(pipelinetest.Archive(t, chart("0.9.0"))), "docs/pools-0.10.0.tgz": string(pipelinetest.Archive(t, chart("0.10.0")))}
	for name, tc := range map[string]struct {
		files edits
		want  string
	}{
		"a listing": {listedSites, "Found 2 pools for 1 management cluster:"},
		"a chart and its archives": {
			archives.and(edits{"pools/Chart.yaml": "{apiVersion: v2, name: pools, version: 0.11.0}\n", "pools/templates/pool.yaml": sitePool}),
			"Found 1 pool for 1 management cluster: shop/web",
		},
		"only archives": {archives, "Found 1 pool for 1 management cluster: shop/web"},
	} {
		t.Run(name, func(t *testing.T) {
			enterHistory(t, tc.files)
			assert.Contains(t, runInit(t), tc.want)
		})
	}
}
