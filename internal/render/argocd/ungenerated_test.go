package argocd_test

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

const (
	pullRequests = "{pullRequest: {github: {owner: team, repo: fleet}}}"
	anyCluster   = "{clusters: {selector: {matchLabels: {argocd.argoproj.io/secret-type: cluster}}}}"
	workload     = "---\napiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\n"
)

func object(kind, name string) string {
	return "---\n{apiVersion: v1, kind: " + kind + ", metadata: {name: " + name + "}}\n"
}

func TestWhatASetWithOutsideDataMayDeliver(t *testing.T) {
	const anything, nothing = "anything", "nothing"
	of := func(source string) string { return applicationSet(pullRequests, source) }
	fixed, varying, addOn := of("apps/web"), of("'apps/{{branch}}'"), file("apps/web/a.yaml", workload)
	chartOf := func(template string) string {
		return strings.ReplaceAll(pipelinetest.Chart("web", template), "-- web/", "-- apps/web/")
	}
	passing := chartOf(workload + "---\n{{ toYaml .Values.extra }}")
	for name, tc := range map[string]struct{ files, want string }{
		"nothing from a folder of workloads":     {fixed + addOn, nothing},
		"anything from one with a pool":          {fixed + file("apps/web/a.yaml", pool("a")), anything},
		"anything from one with a unit":          {fixed + file("apps/web/a.yaml", pipelinetest.Object(manifest.HelmRelease, "name: a", "")), anything},
		"anything with a CRD of Cluster API":     {fixed + file("apps/web/a.yaml", pipelinetest.Object(model.CRDKind, "name: machines.cluster.x-k8s.io", "group: cluster.x-k8s.io")), anything},
		"nothing with another CRD":               {fixed + file("apps/web/a.yaml", pipelinetest.Object(model.CRDKind, "name: widgets.example.com", "group: example.com")), nothing},
		"anything from one that is not rendered": {fixed + file("apps/web/a.jsonnet", "{}"), anything},
		"values and Namespaces by name":          {fixed + file("apps/web/a.yaml", object("ConfigMap", "a"), object("Namespace", "b")), "ConfigMap/a Namespace/b"},
		"any name, if a parameter is a part of it": {
			of("apps/web, kustomize: {namePrefix: '{{branch}}-'}") + file("apps/web/kustomization.yaml", "resources: [a.yaml]") + file("apps/web/a.yaml", object("Secret", "a")), "Secret/",
		},
		"the pools of any folder that may match":    {varying + addOn + file("apps/other/a.yaml", pool("a")), anything},
		"none of a folder that cannot":              {varying + addOn + file("pools/a.yaml", pool("a")), nothing},
		"none of the templates of a chart":          {varying + chartOf("{{ if .Values.on }}\n"+workload+"{{ end }}"), "Deployment/web"},
		"those of another folder named templates":   {varying + file("apps/templates/a.yaml", pool("a")), anything},
		"anything, if a name selects an override":   {fixed + addOn + file("apps/web/.argocd-source-a.yaml", "{}"), anything},
		"anything, if the revision is unknown":      {of("apps/web, targetRevision: '{{branch}}'") + addOn, anything},
		"anything, if the files are unknown":        {of("apps/web, directory: {include: '{{branch}}'}") + addOn, anything},
		"anything from another repository":          {fixed, anything},
		"anything from a chart that may make pools": {fixed + chartOf("{{ if .Values.on }}\n"+pool("a")+"{{ end }}"), anything},
		"no documents from known values":            {fixed + passing, "Deployment/web"},
		"anything from values that are parameters":  {of("apps/web, helm: {values: '{{branch}}'}") + passing, anything},
		"the pools of any values file that may match": {
			of("apps/web, helm: {valueFiles: ['/envs/{{branch}}/values.yaml']}") + passing + file("envs/a/values.yaml", "extra: {apiVersion: cluster.x-k8s.io/v1beta2, kind: MachinePool}"), anything,
		},
		"no documents from other such files": {of("apps/web, helm: {valueFiles: ['/envs/{{branch}}/values.yaml']}") + passing + file("envs/a/values.yaml", "a: b"), "Deployment/web"},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for _, gap := range unitOf(t, tc.files).Gaps {
				if gap.Extent != render.OnlyListed {
					got = append(got, anything)
				}
				got = append(got, lists.Map(gap.Listed, func(l kinds.Link) string { return l.Kind + "/" + l.Name })...)
			}
			assert.Equal(t, tc.want, cmp.Or(strings.Join(lists.SortedUnique(got), " "), nothing))
		})
	}
}

func TestWhichEditsChangeTheGapOfASet(t *testing.T) {
	folders := file("apps/pools/a.yaml", pipelinetest.Workers("size: small"), workload) + file("apps/addon/a.yaml", object("Service", "addon")) +
		file("apps/pools/README.md", "prose") + file("other/a.yaml", pool("elsewhere"))
	listed := applicationSet(pullRequests, "'apps/{{branch}}'") + folders
	unlisted := applicationSet(pullRequests, "'apps/{{branch}}', targetRevision: '{{branch}}'") + folders
	for name, tc := range map[string]struct {
		files, edited string
		want          bool
	}{
		"a pool that it may deliver":               {listed, "small", true},
		"its generator":                            {listed, "owner: team", true},
		"not a workload beside the pool":           {listed, "name: web", false},
		"not an add-on":                            {listed, "name: addon", false},
		"not a pool elsewhere":                     {listed, "elsewhere", false},
		"with an unknown revision, even an add-on": {unlisted, "name: addon", true},
		"but no documentation":                     {unlisted, "prose", false},
		"and no file outside its path":             {unlisted, "elsewhere", false},
	} {
		t.Run(name, func(t *testing.T) {
			before, after := unitOf(t, tc.files).Gaps, unitOf(t, textedit.First(tc.files, tc.edited, tc.edited+"x")).Gaps
			require.Len(t, before, 1)
			require.Len(t, after, 1)
			assert.Equal(t, tc.want, before[0].Digests.Inputs != after[0].Digests.Inputs)
		})
	}
}

func TestWhichFilesTheApprovalOfASetCovers(t *testing.T) {
	secret := clusterSecret("", "prod")
	for name, tc := range map[string]struct {
		set  string
		want pipelinetest.Effect
	}{
		"those of a fixed source":                {applicationSet(pullRequests, "pools"), pipelinetest.ChangesBoth},
		"those for further clusters":             {applicationSet(anyCluster, "pools") + secret, pipelinetest.ChangesBoth},
		"in a supplement, if the path varies":    {applicationSet(pullRequests, "'pools/{{branch}}'"), pipelinetest.Unmodeled},
		"none if its Applications are all known": {applicationSet("{list: {elements: [{name: a}]}}", "pools"), pipelinetest.KeepsBoth},
	} {
		files := tc.set + file("pools/a.yaml", pipelinetest.Workers("size: small")) + file("pools/x/a.yaml", pipelinetest.Workers("size: small"))
		pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{name: {Old: "small", New: "large", Want: tc.want}})
	}
}

func TestAdviceForASetWithOutsideData(t *testing.T) {
	published := func(generator string) string {
		return textedit.First(applicationSet(generator, "'', chart: web, targetRevision: 1.0.0"), fleetURL, chartsURL)
	}
	pools := file("pools/a.yaml", pool("a"))
	for name, tc := range map[string]struct {
		files, want string
		remote      bool
	}{
		"add the cluster Secrets":                  {applicationSet(anyCluster, "pools") + pools, "add Argo CD's cluster Secrets", false},
		"render what another generator gives":      {applicationSet(pullRequests, "pools") + pools, "render both revisions yourself, and run `check -f NEW --base OLD --prune`", false},
		"download its chart, which can wait":       {published(pullRequests), "run with --fetch", true},
		"it cannot wait if Applications are known": {published(anyCluster) + clusterSecret("", "prod"), "run with --fetch", false},
	} {
		t.Run(name, func(t *testing.T) {
			u := unitOf(t, tc.files)
			require.Len(t, u.Gaps, 1)
			assert.Contains(t, u.Gaps[0].Advice.Text(), tc.want)
			assert.Equal(t, tc.remote, u.Remote())
		})
	}
}

func TestASetWhoseSelectorMatchesNoKnownClusterIsNotRendered(t *testing.T) {
	files := applicationSet("{clusters: {selector: {matchLabels: {env: test}}}}", "pools") + file("pools/a.yaml", pool("a")) + clusterSecret("", "prod")
	assert.False(t, unitOf(t, files).Rendered())
}
