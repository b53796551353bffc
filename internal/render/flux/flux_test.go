package flux_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/textedit"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/flux"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

var workers = pipelinetest.Workers("replicas: 1")

func source(kind, name, spec string) string {
	return pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: kind}, "name: "+name, spec)
}

// kustomization delivers the folder pools.
func kustomization(spec string) string {
	return "-- flux.yaml --\n" + pipelinetest.Object(manifest.Kustomization, "name: u", "path: ./pools, sourceRef: {kind: GitRepository, name: fleet}, "+spec)
}

func data(kind, name, fields string) string {
	field := map[string]string{"ConfigMap": "data", "Secret": "stringData"}[kind]
	return "---\n{apiVersion: v1, kind: " + kind + ", metadata: {name: " + name + "}, " + field + ": {" + fields + "}}\n"
}

const (
	fleetURL   = "url: 'https://git.example.com/fleet'"
	ciphertext = "ENC[AES256_GCM,data:YQ==,iv:YQ==,tag:YQ==,type:str]"
)

func TestKustomization(t *testing.T) {
	pools := "-- pools/a.yaml --\n" + workers
	template := "-- pools/a.yaml --\n" + strings.Replace(workers, "{replicas: 1}", "\n  size: ${size:=small}", 1)
	const from = "postBuild: {substituteFrom: [{kind: ConfigMap, name: a}, {kind: Secret, name: b}]"
	pipelinetest.Run(t, pipelinetest.Options(), map[string]pipelinetest.Case{
		"it scans a folder without a kustomization": {
			Files: kustomization("") + "-- pools/deep/a.yml --\n" + workers + "-- pools/notes.txt --\n[",
			Want:  []string{"default/workers {replicas:1}"},
		},
		"its options apply on top of the kustomization": {
			Files: kustomization("targetNamespace: team, nameSuffix: -x") + pools + "-- pools/kustomization.yaml --\n{resources: [a.yaml], namePrefix: y-, namespace: old}",
			Want:  []string{"team/y-workers-x {replicas:1}"},
		},
		"a later source of variables wins": {
			Files: kustomization(from+"}") + data("ConfigMap", "a", "size: a") + data("Secret", "b", "size: b") + template,
			Want:  []string{"default/workers {size:b}"},
		},
		"inline variables win over all sources": {
			Files: kustomization(from+", substitute: {size: inline}}") + data("ConfigMap", "a", "size: a") + template,
			Want:  []string{"default/workers {size:inline}"},
		},
		"a missing source may override an earlier one": {
			Files: kustomization(from+"}") + data("ConfigMap", "a", "size: a") + template,
			Want:  []string{"default/workers {size:a} unknown: spec.size"},
		},
		"the source hides what it ignores": {
			Files: kustomization("") + source("GitRepository", "fleet", fleetURL+", ignore: a.yaml") + pools + "-- pools/b.yaml --\n" + data("ConfigMap", "a", ""),
			Want:  []string{"latent, nothing applied: this file is not applied..."},
		},
		"an included repository may hold any objects": {
			Files: kustomization("") + source("GitRepository", "fleet", fleetURL+", include: [{repository: {name: shared}}]") + pools,
			Want:  []string{"default/workers {replicas:1}", "latent, any objects: its source includes another repository"},
		},
		"a path that is not here is in another repository": {
			Files: kustomization("") + source("GitRepository", "fleet", fleetURL),
			Want:  []string{"unavailable, any objects: its source git.example.com/fleet is not in this repository"},
		},
		"it does not render helmCharts": {
			Files: kustomization("") + "-- pools/kustomization.yaml --\nhelmCharts: [{name: pool, repo: 'https://charts.example.com'}]",
			Want:  []string{"unavailable, any objects: ..."},
		},
	})
}

func TestDigestsOfAKustomization(t *testing.T) {
	files := kustomization("interval: 1m, targetNamespace: team, postBuild: {substituteFrom: [{kind: ConfigMap, name: a}, {kind: Secret, name: b}]}") +
		source("GitRepository", "fleet", fleetURL) + data("ConfigMap", "a", "size: small") + data("Secret", "b", "token: one") + "-- pools/a.yaml --\n" + workers
	pipelinetest.RunEdits(t, pipelinetest.Options(), files, map[string]pipelinetest.Edit{
		"its interval":                   {Old: "1m", New: "5m", Want: pipelinetest.KeepsBoth},
		"the name of its folder":         {Old: "pools", New: "moved", Want: pipelinetest.KeepsBoth},
		"a value of a Secret":            {Old: "token: one", New: "token: two", Want: pipelinetest.KeepsApproval},
		"a value of a ConfigMap":         {Old: "small", New: "large", Want: pipelinetest.ChangesBoth},
		"a file":                         {Old: "replicas: 1", New: "replicas: 2", Want: pipelinetest.ChangesBoth},
		"its namespace":                  {Old: "team", New: "other", Want: pipelinetest.ChangesBoth},
		"an unknown field of its source": {Old: fleetURL, New: fleetURL + ", future: true", Want: pipelinetest.Unmodeled},
	})
}

func helmRelease(spec string) string {
	return "-- flux.yaml --\n" + pipelinetest.Object(manifest.HelmRelease, "name: u", "chart: {spec: {chart: pool, version: 1.0.0, sourceRef: {kind: HelmRepository, name: charts}}}, "+spec)
}

var repository = source("HelmRepository", "charts", "url: 'https://charts.example.com'")

func withPoolChart(t *testing.T) pipeline.Options {
	options := pipelinetest.Options()
	options.Remote = pipelinetest.Published(t, map[string]string{"pool": textedit.First(workers, "{replicas: 1}", "\n  size: {{ .Values.size | default \"none\" }}")})
	return options
}

func TestHelmRelease(t *testing.T) {
	const fromBoth = "valuesFrom: [{kind: ConfigMap, name: a}, {kind: Secret, name: b}]"
	a, b := data("ConfigMap", "a", "values.yaml: 'size: a'"), data("Secret", "b", "values.yaml: 'size: b'")
	const hidden = "latent, only fields: it uses Helm values that are encrypted or not in the repository"
	pipelinetest.Run(t, withPoolChart(t), map[string]pipelinetest.Case{
		"a later source of values wins": {Files: helmRelease(fromBoth) + repository + a + b, Want: []string{"default/workers {size:b}"}},
		"inline values win":             {Files: helmRelease(fromBoth+", values: {size: inline}") + repository + a + b, Want: []string{"default/workers {size:inline}"}},
		"targetPath sets one value": {
			Files: helmRelease("valuesFrom: [{kind: ConfigMap, name: a, valuesKey: key, targetPath: size}]") + repository + data("ConfigMap", "a", "key: one"),
			Want:  []string{"default/workers {size:one}"},
		},
		"a missing source may override an earlier one": {
			Files: helmRelease(fromBoth) + repository + a,
			Want:  []string{"default/workers {size:a} unknown: spec.size", hidden},
		},
		"an encrypted source may too": {
			Files: helmRelease(fromBoth) + repository + a + data("Secret", "b", "values.yaml: '"+ciphertext+"'"),
			Want:  []string{"default/workers {size:a} unknown: spec.size", hidden},
		},
		"neither overrides a later one": {Files: helmRelease(fromBoth) + repository + b, Want: []string{"default/workers {size:b}", hidden}},
		"values that are no map break it": {
			Files: helmRelease("values: [a]") + repository,
			Want:  []string{"broken, any objects: spec.values must be a map..."},
		},
		"without its repository the chart is unknown": {
			Files: helmRelease(""),
			Want:  []string{"unavailable, any objects: its chart is remote, and HelmRepository charts is not in the repository..."},
		},
	})
}

func TestDigestsOfAHelmRelease(t *testing.T) {
	files := helmRelease("timeout: 1m, values: {size: small}, valuesFrom: [{kind: ConfigMap, name: a}, {kind: Secret, name: b}]") + repository +
		data("ConfigMap", "a", "values.yaml: 'zone: a', unused: one") + data("Secret", "b", "values.yaml: 'token: one'")
	pipelinetest.RunEdits(t, withPoolChart(t), files, map[string]pipelinetest.Edit{
		"its timeout":            {Old: "1m", New: "5m", Want: pipelinetest.KeepsBoth},
		"a key that it ignores":  {Old: "unused: one", New: "unused: two", Want: pipelinetest.KeepsBoth},
		"a value of a Secret":    {Old: "token: one", New: "token: two", Want: pipelinetest.KeepsApproval},
		"a value of a ConfigMap": {Old: "zone: a", New: "zone: b", Want: pipelinetest.ChangesBoth},
		"an inline value":        {Old: "small", New: "large", Want: pipelinetest.ChangesBoth},
		"its version":            {Old: "1.0.0", New: "1.1.0", Want: pipelinetest.ChangesBoth},
		"the URL of its chart":   {Old: "charts.example.com", New: "mirror.example.com", Want: pipelinetest.ChangesBoth},
	})
}

func TestFluxInstanceDeliversItsSync(t *testing.T) {
	instance := pipelinetest.Object(manifest.FluxInstance, "name: flux", "sync: {"+fleetURL+", ref: refs/heads/main, path: pools}")
	u := pipelinetest.Unit(t, pipelinetest.Options(), "-- flux.yaml --\n"+instance+"-- pools/a.yaml --\n"+workers, "default")
	assert.Equal(t, []string{"pools/a.yaml"}, u.InputFiles)
	assert.True(t, u.Bootstrap)
}

func TestReleaseName(t *testing.T) {
	for spec, want := range map[string]string{
		"":                      "default/u",
		"targetNamespace: team": "team/team-u",
		"targetNamespace: team, releaseName: own": "team/own",
	} {
		name, namespace := flux.ReleaseName(pipelinetest.Unit(t, pipelinetest.Options(), helmRelease(spec), "u").Definition.Object)
		assert.Equal(t, want, namespace+"/"+name, spec)
	}
}
