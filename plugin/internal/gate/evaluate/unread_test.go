package evaluate_test

import (
	"strings"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

// installedChart reads a specific key and two common ones, of which only image reaches its pool.
var installedChart = released(with(web, "v1.32.1", "'{{ .Values.kubernetesVersion }}'", "image-1", `'{{ include "image" . }}'`), "") +
	file("shop/values.yaml", "kubernetesVersion: v1.32.1\nimage: image-1\nresources: {cpu: 1}\nversion: 1") +
	file("shop/templates/_names.tpl", `{{ define "image" }}{{ .Values.image }}{{ .Values.version }}{{ end }}{{ define "limits" }}{{ .Values.resources }}{{ end }}`)

func TestTheKeysOfAFileThatNoUnitReads(t *testing.T) {
	edited := func(name, text string) sides { return replacing(installedChart+file(name, text), "first", "second") }
	const specific, common = "it sets kubernetesVersion, which is a Helm value of HelmRelease fleet/shop", "it sets image"
	testScenarios(t, revisions, map[string]scenario{
		"a key of the chart blocks":   {change: edited("dev/values.yaml", "kubernetesVersion: first"), blocked: specific, says: "1 unread"},
		"among other keys":            {change: edited("dev/values.yaml", "kubernetesVersion: v1\na: first\nb: 1\nc: 1"), blocked: specific},
		"in JSON":                     {change: edited("dev.json", `{"kubernetesVersion": "first"}`), blocked: specific},
		"in a template of YAML":       {change: edited("dev.yaml.j2", "{% if a %}\nkubernetesVersion: {{ first }}\n{% endif %}"), blocked: specific},
		"in a template of JSON":       {change: edited("dev.json.tftpl", "{\n  \"kubernetesVersion\": ${first}\n}"), blocked: specific},
		"in a hidden folder":          {change: edited(".deploy/dev.yaml", "kubernetesVersion: first"), blocked: specific},
		"in the folder of the chart":  {change: edited("shop/values-dev.yaml", "kubernetesVersion: first"), blocked: specific},
		"in a removed file":           {change: removing(installedChart, file("dev.yaml", "kubernetesVersion: v1")), blocked: specific},
		"a comment passes":            {change: edited("dev/values.yaml", "kubernetesVersion: v1 # first")},
		"other keys pass":             {change: edited("dns/zones.yaml", "ttl: first"), says: "outside: dns/zones.yaml"},
		"in the folder of a tool":     {change: edited(".github/deploy/prod.yaml", "kubernetesVersion: first"), blocked: specific},
		"other keys pass there":       {change: edited(".github/stale.yml", "exemptLabels: [first]")},
		"a well-known file passes":    {change: edited(".github/labeler.yml", "kubernetesVersion: [first]")},
		"so does a workflow":          {change: edited(".github/workflows/a.yml", "on: push\nversion: first")},
		"an image for pools blocks":   {change: edited("common.yaml", "image: first"), blocked: common},
		"that of a container passes":  {change: edited("metrics.yaml", "image: {tag: first}")},
		"so does one that stays":      {change: edited("metrics.yaml", "image: nginx\nport: first")},
		"resources reach no pool":     {change: edited("metrics.yaml", "resources: {cpu: first}")},
		"any file may have a version": {change: edited("meta.yaml", "version: first\nauthor: a\nhome: b")},
	})
}

func TestTheValuesOfAChartThatWasNotRead(t *testing.T) {
	vendor := file("pool.yaml", web) + file("prod/values.yaml", "nodeGroups: [a]\nimage: one") +
		file("app.yaml", object("argoproj.io/v1alpha1", "Application", "prod", `spec:
  sources:
  - {repoURL: 'https://charts.example.com', chart: cluster, targetRevision: 1.0.0, helm: {valueFiles: [$values/prod/values.yaml]}}
  - {repoURL: 'https://git.example.com/fleet', ref: values}`))
	generated := file("pool.yaml", web) + file("release.yaml", remoteRelease("vendor", "valuesFrom: [{kind: ConfigMap, name: values}]")+
		object("v1", "ConfigMap", "values", "data: {values.yaml: 'nodeGroups: [a]'}"))
	edited := func(files, text string) sides {
		return replacing(files+file("dev/values.yaml", text), "first", "second")
	}
	testScenarios(t, revisions, map[string]scenario{
		"a key of another values file blocks": {change: edited(vendor, "nodeGroups: [first]"), blocked: "it sets nodeGroups"},
		"also of one in a ConfigMap":          {change: edited(generated, "nodeGroups: [first]"), blocked: "it sets nodeGroups"},
		"a common one passes":                 {change: edited(vendor, "image: first")},
	})
}

func TestTheValuesOfAMissingChartBesideOtherPools(t *testing.T) {
	const cluster = "kubernetesVersion: first\nnodeGroups: [web]"
	pool := file("pool.yaml", web)
	edited := func(name, text string) sides { return replacing(pool+file(name, text), "first", "second") }
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"two keys of machines block": {change: edited("prod/values.yaml", cluster), blocked: "they set kubernetesVersion and nodeGroups"},
		"one passes":                 {change: edited("dns/values.yaml", "kubernetesVersion: first\nttl: 5")},
		"so does an example":         {change: edited("examples/values.yaml", cluster)},
		"any name blocks":            {change: edited("envs/prod.yaml", cluster), blocked: "they set kubernetesVersion and nodeGroups"},
		"and a new cluster":          {change: adding(pool, file("prod/values.yaml", cluster))},
	})
}

func TestAFileWhoseTextHoldsAPool(t *testing.T) {
	edited := func(name, text string) sides {
		return replacing(file("pool.yaml", nodePool)+file(name, text), "image-1", "image-2")
	}
	heredoc := "resource \"kubectl_manifest\" \"web\" {\n  yaml_body = <<YAML\n" + web + "YAML\n}"
	native := `resource "kubernetes_manifest" "web" {
  manifest = {
    apiVersion = "cluster.x-k8s.io/v1beta2"
    kind       = "MachineDeployment"
    spec = {
      image = "image-1"
    }
  }
}`
	const held = "the text of this file contains the manifest of a MachineDeployment"
	testScenarios(t, revisions, map[string]scenario{
		"a Terraform heredoc blocks":        {change: edited("main.tf", heredoc), blocked: held},
		"so does an object in HCL":          {change: edited("main.tf", native), blocked: held},
		"and a script":                      {change: edited("create.sh", "kubectl apply -f - <<EOF\n"+web+"EOF"), blocked: held},
		"documentation passes":              {change: edited("docs/pools.rst", web)},
		"a script that names an API passes": {change: edited("wait.sh", "kubectl get --raw /apis/cluster.x-k8s.io/v1beta2/machines/image-1")},
	})
}

func TestFilesBesideNoPool(t *testing.T) {
	edited := func(name, text string) sides { return replacing(file(name, text), "first", "second") }
	const unguarded = "no pool was found in the repository"
	testScenarios(t, revisions, map[string]scenario{
		"any mapping may be values":       {change: edited("prod.yaml", "size: first"), blocked: unguarded},
		"not that of a well-known tool":   {change: edited("mkdocs.yml", "nav: [first]")},
		"nor one that its keys give away": {change: edited("api/v1.yaml", "openapi: 3.1.0\ninfo: {title: first}")},
		"a tool's name needs its keys":    {change: edited("clusters/aqua.yaml", "size: first"), blocked: unguarded},
	})
}

func TestWhatAHelmfileReaches(t *testing.T) {
	const release = "releases:\n- name: prod\n  chart: acme/cluster\n"
	edited := func(files, name string) sides {
		return replacing(file("pool.yaml", web)+files+file(name, "size: first"), "first", "second")
	}
	named := file("helmfile.yaml", release+"  values: [values/prod.yaml]")
	template := file("deploy/helmfile.yaml", release+"  values: [prod.yaml.gotmpl]")
	const blocked = "helmfiles are not supported"
	testScenarios(t, revisions, map[string]scenario{
		"a file that it names":     {change: edited(named, "values/prod.yaml"), blocked: blocked},
		"its lock file":            {change: edited(named, "helmfile.lock"), blocked: blocked},
		"not the rest of a folder": {change: edited(named, "terraform/dns.tf")},
		"under any name":           {change: edited(file("deploy/all.yaml", release+"  values: [../prod.txt]"), "prod.txt"), blocked: blocked},
		"also as a template":       {change: edited(file("all.gotmpl", "{{ if true }}\n"+release+"  values: [prod.txt]\n{{ end }}"), "prod.txt"), blocked: blocked},
		"through a nested helmfile": {
			change:  edited(file("deploy/helmfile.yaml", "helmfiles: [../sites/a.yaml]")+file("sites/a.yaml", release+"  values: [in/prod.txt]"), "sites/in/prod.txt"),
			blocked: blocked, says: "approvals needed: 1",
		},
		"through a base, from its own folder": {
			change:  edited(file("deploy/helmfile.yaml", "bases: [../lib/more/envs.yaml]")+file("lib/more/envs.yaml", "environments: {a: {values: [../a.txt]}}"), "a.txt"),
			blocked: blocked,
		},
		"through readFile": {
			change: edited(template+file("deploy/prod.yaml.gotmpl", `boot: {{ readFile "../boot/a.txt" | quote }}`), "boot/a.txt"), blocked: blocked,
		},
		"through a reference in its values": {
			change: edited(named+file("values/prod.yaml", "ami: ref+file://images/a.txt#/id"), "images/a.txt"), blocked: blocked,
		},
		"through the dependency of a chart": {
			change: edited(file("deploy/helmfile.yaml", "releases: [{name: a, chart: ./a}]")+
				file("deploy/a/Chart.yaml", "apiVersion: v2\nname: a\nversion: 1.0.0\ndependencies: [{name: b, repository: 'file://../../b'}]"), "b/files/a.txt"),
			blocked: blocked,
		},
		"its folder, if a path is computed": {change: edited(file("helmfile.yaml.gotmpl", release+"  values:\n  - {{ .Values.file }}"), "any/a.txt"), blocked: blocked},
		"or the argument of readFile":       {change: edited(template+file("deploy/prod.yaml.gotmpl", "a: {{ readFile .Values.a }}"), "deploy/any/a.txt"), blocked: blocked},
		"through the script of a plugin": {
			change: edited(file("app.yaml", object("argoproj.io/v1alpha1", "Application", "a", "spec: {source: {path: site, plugin: {name: script}}}"))+
				file("site/generate.sh", "cat ../shared/a.txt"), "shared/a.txt"),
			blocked: "config management plugin",
		},
	})
}

func TestAChartIsRenderedWithItsOwnValuesFiles(t *testing.T) {
	template := "{{ range $name, $pool := .Values.pools }}\n" +
		with(web, "name: web", "name: {{ $name }}", "replicas: 3", "replicas: {{ $pool.size }}", "v1.32.1", "'{{ $.Values.kubernetes }}'") + "{{ end }}"
	chart := pipelinetest.Chart("shop", template) + file("shop/values.yaml", "kubernetes: v1.32.1\npools: {web: {size: 1}}")
	const values = "kubernetes: v1.31.7\npools: {web: {size: 7}}\nnote: old"
	prod := chart + file("envs/prod.yaml", values)
	both := prod + file("envs/common.yaml", "pools: {gpu: {size: 2}}")
	renamed := func(files string, times int) sides {
		return sides{files, strings.Replace(files, "kubernetes", "k8s", times)}
	}
	testScenarios(t, revisions, map[string]scenario{
		"a key that only the chart renames rolls": {change: renamed(prod, 2), blocked: notAllowed, says: "rolls yes..., 7 machines"},
		"also with values in JSON":                {change: renamed(chart+file("prod.json", `{"kubernetes": "v1.31.7"}`), 2), blocked: notAllowed},
		"or in the chart's folder":                {change: renamed(chart+file("shop/prod.yaml", values), 2), blocked: notAllowed},
		"or in that of a tool":                    {change: renamed(chart+file(".github/deploy/prod.yaml", values), 2), blocked: notAllowed},
		"renaming it everywhere passes":           {change: renamed(both, -1)},
		"a new version rolls":                     {change: replacing(prod, "v1.31.7", "v1.31.8"), blocked: notAllowed, omits: looksLikeValues},
		"scaling passes":                          {change: replacing(both, "size: 7", "size: 8"), says: "evaluated: envs/prod.yaml"},
		"a value without an effect passes":        {change: replacing(prod, "note: old", "note: new")},
		"unless another file may give it one":     {change: replacing(both, "note: old", "note: new"), blocked: looksLikeValues},
		"a pool of another file is not new":       {change: replacing(both, "size: 7}", "size: 7}, gpu: {size: 3}"), blocked: looksLikeValues},
		"an example installs no cluster":          {change: renamed(chart+file("values-example.yaml", values)+file("tests/full.yaml", values), 2)},
		"the environment test does":               {change: renamed(chart+file("test/shop.example.com.yaml", values), 2), blocked: notAllowed},
		"values of another unit are not its own": {
			change: renamed(prod+file("envs/kustomization.yaml", "configMapGenerator: [{name: a, files: [prod.yaml]}]"), 2), omits: "7 machines",
		},
	})
}
