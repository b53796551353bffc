package flux_test

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/fetch"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

func TestALongReleaseNameIsShortened(t *testing.T) {
	releaseName := func(name string) string {
		o := pipelinetest.Options().Parse("a.yaml", []byte(pipelinetest.Object(manifest.HelmRelease, "name: "+name, "")), 0).Objects[0]
		name, _ = flux.ReleaseName(o)
		return name
	}
	longest := strings.Repeat("a", 53)
	assert.Equal(t, longest, releaseName(longest))
	assert.Regexp(t, `^a{40}-[0-9a-f]{12}$`, releaseName(longest+"a"))
}

func TestWhichChartIsDownloaded(t *testing.T) {
	release := func(spec string) string {
		return file("flux.yaml", pipelinetest.Object(manifest.HelmRelease, "name: u", spec))
	}
	const chartSpec = "chart: pool, sourceRef: {kind: HelmRepository, name: charts}"
	oci := func(ref string) string {
		return release("chartRef: {kind: OCIRepository, name: pool}") + source("OCIRepository", "pool", "url: 'oci://registry.example.com/pool', ref: {"+ref+"}")
	}
	unbuilt := func(content string) string {
		return file("sources/kustomization.yaml", "resources: [a.yaml, b.yaml]") + file("sources/a.yaml", content) + file("sources/b.yaml", workers, "[")
	}
	elsewhere := source("HelmRepository", "charts, namespace: shared", "url: 'https://shared.example.com'")
	for name, tc := range map[string]struct{ files, want string }{
		"the version that it names":              {helmRelease("") + repository, "https://charts.example.com pool 1.0.0"},
		"the newest without one":                 {release("chart: {spec: {"+chartSpec+"}}") + repository, "https://charts.example.com pool *"},
		"that of a HelmChart":                    {release("chartRef: {kind: HelmChart, name: c}") + source("HelmChart", "c", chartSpec+", version: 2.0.0") + repository, "https://charts.example.com pool 2.0.0"},
		"none without that HelmChart":            {release("chartRef: {kind: HelmChart, name: c}") + repository, ""},
		"from a repository in a named namespace": {strings.Replace(helmRelease(""), "name: charts", "name: charts, namespace: shared", 1) + repository + elsewhere, "https://shared.example.com pool 1.0.0"},
		"none from another namespace otherwise":  {helmRelease("") + elsewhere, ""},
		"from a repository in a broken build":    {helmRelease("") + unbuilt(repository), "https://charts.example.com pool 1.0.0"},
		"not if that has another namespace":      {helmRelease("") + unbuilt(elsewhere), ""},
		"not if a unit delivers one":             {helmRelease("") + repository + unbuilt(strings.Replace(repository, "charts.example", "old.example", 1)), "https://charts.example.com pool 1.0.0"},
		"the tag of an OCIRepository":            {oci("tag: 1.0.0"), "oci://registry.example.com/pool 1.0.0"},
		"its range before its tag":               {oci("tag: 1.0.0, semver: 2.x"), "oci://registry.example.com/pool semver:2.x"},
		"its digest before its range":            {oci("semver: 2.x, digest: 'sha256:ab'"), "oci://registry.example.com/pool sha256:ab"},
	} {
		t.Run(name, func(t *testing.T) {
			got, options := "", pipelinetest.Options()
			options.Remote = &render.Remote{
				Chart: func(_ context.Context, url, name, version string) ([]byte, error) {
					got = url + " " + name + " " + version
					return nil, fetch.ErrDisabled
				},
				Artifact: func(_ context.Context, a fetch.Artifact) ([]byte, error) {
					got = a.URL + " " + a.Version
					return nil, fetch.ErrDisabled
				},
			}
			pipelinetest.Units(t, options, tc.files)
			assert.Equal(t, tc.want, got)
		})
	}
}

func TestValuesFilesOfAChart(t *testing.T) {
	release := func(chartSpec string) string {
		return localRelease(sized(`{{ .Values.size | default "none" }}`), chartSpec, "") + file("pool/values.yaml", "size: chart") +
			file("a.yaml", "size: a") + file("b.yaml", "size: b") + file("other.yaml", "zone: a")
	}
	size := func(size string) []string { return []string{"default/workers {size:" + size + "}"} }
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"they replace its values.yaml":  {Files: release("valuesFiles: [other.yaml]"), Want: size("none")},
		"a later one wins":              {Files: release("valuesFiles: [a.yaml, b.yaml]"), Want: size("b")},
		"the older field counts":        {Files: release("valuesFile: b.yaml"), Want: size("b")},
		"it comes before the list":      {Files: release("valuesFile: b.yaml, valuesFiles: [a.yaml]"), Want: size("a")},
		"a missing one breaks it":       {Files: release("valuesFiles: [absent.yaml]"), Want: []string{"broken, any objects: the values file absent.yaml does not exist"}},
		"unless that is allowed":        {Files: release("valuesFiles: [a.yaml, absent.yaml], ignoreMissingValuesFiles: true"), Want: size("a")},
		"a Bucket holds charts as well": {Files: release("sourceRef: {kind: Bucket, name: fleet}"), Want: size("chart")},
	})
}

func TestTheIntervalCountsOnlyWithValuesFiles(t *testing.T) {
	for chartSpec, want := range map[string]pipelinetest.Effect{
		"version: 1.0.0":                      pipelinetest.KeepsBoth,
		"valuesFiles: [a.yaml]":               pipelinetest.KeepsApproval,
		"valuesFiles: [a.yaml], interval: 1h": pipelinetest.KeepsBoth,
	} {
		files := localRelease(workers, chartSpec, "interval: 1m") + file("a.yaml", "a: b")
		pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{chartSpec: {Old: "1m", New: "5m", Want: want}})
	}
}

func TestWhatFluxAddsToTheVersionOfAChart(t *testing.T) {
	template := sized("v{{ .Chart.Version }}")
	archive := pipelinetest.Archive(t, pipelinetest.Chart("pool", template)+file("pool/a.yaml", "a: b"))
	options := pipelinetest.Options()
	options.Remote = &render.Remote{
		Chart:    func(context.Context, string, string, string) ([]byte, error) { return archive, nil },
		Artifact: func(context.Context, fetch.Artifact) ([]byte, error) { return archive, nil },
	}
	hook := func(held *render.LiveChart) *render.Live {
		return &render.Live{Chart: func(_, _ *model.Object) (*render.LiveChart, error) { return held, nil }}
	}
	withFiles := strings.Replace(helmRelease(""), "chart: pool", "chart: pool, valuesFiles: [a.yaml]", 1) + repository
	oci := file("flux.yaml", pipelinetest.Object(manifest.HelmRelease, "name: u", "chartRef: {kind: OCIRepository, name: pool}"), source("OCIRepository", "pool", "url: 'oci://registry.example.com/pool'"))
	for name, tc := range map[string]struct {
		files string
		live  *render.Live
		want  string
	}{
		"nothing to a published chart":                     {helmRelease("") + repository, nil, "^v1.0.0$"},
		"the commit, for reconcileStrategy":                {localRelease(template, "reconcileStrategy: Revision", ""), nil, "changes with every commit"},
		"the digest of an OCIRepository":                   {oci, nil, "adds the digest"},
		"the generation, for valuesFiles":                  {withFiles, nil, "adds the generation"},
		"a hook knows what it adds":                        {oci, hook(&render.LiveChart{Archive: archive, Version: "1.0.0+abc"}), `^v1.0.0\+abc$`},
		"for valuesFiles, a hook gets the chart from Flux": {withFiles, hook(&render.LiveChart{Archive: archive}), "^v1.0.0$"},
		"a hook lacks the digest of a new artifact":        {oci, hook(nil), "adds the digest"},
	} {
		t.Run(name, func(t *testing.T) {
			u := unitIn(t, options, render.Input{Live: tc.live}, tc.files)
			require.Len(t, u.Objects, 1, "%v", u.Gaps)
			got := u.Objects[0].Find("spec", "size").Text()
			for _, field := range u.Objects[0].Opaque {
				got = field.Reason.String()
			}
			assert.Regexp(t, tc.want, got)
		})
	}
}
