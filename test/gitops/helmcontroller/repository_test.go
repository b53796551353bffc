package helmcontroller

import (
	"maps"
	"strings"
)

// files are the texts of a repository, by path. The Kustomizations hub and other apply the folders of those
// names, in which each object has a file whose number gives its place in kustomize-controller's order.
type files map[string]string

const (
	gitChart           = "charts/pools"
	otherKustomization = "sync/other.yaml"
	releaseFile        = "hub/2-release.yaml"
	// published has a folder for each version in the registry. Nothing contacts the registry itself.
	published = ".published/"
	registry  = "oci://registry.example.com/charts"

	watched = "reconcile.fluxcd.io/watch: Enabled"
)

// These are fields of a HelmRelease.
const (
	fromGit       = "chart: {spec: {chart: ./charts/pools, sourceRef: {kind: GitRepository, name: fleet}}}"
	fromRevisions = "chart: {spec: {chart: ./charts/pools, reconcileStrategy: Revision, sourceRef: {kind: GitRepository, name: fleet}}}"
	fromOCI       = "chartRef: {kind: OCIRepository, name: pools}"
	fromHelmChart = "chartRef: {kind: HelmChart, name: pools}"
	valuesFrom    = "valuesFrom: [{kind: ConfigMap, name: values}]"
	inPlace       = "upgrade: {chartNameChangeStrategy: InPlaceUpdate}"
	web           = "values: {pools: {web: {replicas: 4}}}"
	webAsGroup    = "values: {groups: {web: {replicas: 4}}}"
)

func webInZone(zone string) string {
	return "values: {pools: {web: {replicas: 4}}, zone: " + zone + "}"
}

func fromRepository(version string) string {
	return "chart: {spec: {" + helmChartSpec(version) + "}}"
}

func fromInlineOCI(tag string) string {
	return "chart: {kind: OCIRepository, spec: {" + ociSpec(tag) + "}}"
}

func helmChartSpec(version string) string {
	return "chart: pools, version: " + version + ", sourceRef: {kind: HelmRepository, name: charts}"
}

func ociSpec(tag string) string { return "url: '" + registry + "/pools', ref: {tag: " + tag + "}" }

// chartEdit replaces one text in the files of the chart.
type chartEdit struct{ from, to string }

var (
	readsGroups    = chartEdit{".Values.pools", ".Values.groups"}
	readsBoth      = chartEdit{".Values.pools", ".Values.groups | default .Values.pools"}
	requiresPools  = chartEdit{".Values.pools", `required "no pools" .Values.pools`}
	readsSize      = chartEdit{"$pool.replicas", "$pool.size"}
	defaultsToB    = chartEdit{"zone: a", "zone: b"}
	hasAnotherName = chartEdit{"name: pools", "name: nodes"}
	keepsPools     = chartEdit{"team: shop", "helm.sh/resource-policy: keep"}
	hasAnotherTeam = chartEdit{"team: shop", "team: store"}
)

func chart(folder, version string, edits ...chartEdit) files {
	f := files{
		folder + "/Chart.yaml":  "apiVersion: v2\nname: pools\nversion: " + version + "\n",
		folder + "/values.yaml": "zone: a\n",
		folder + "/templates/pools.yaml": `{{- range $name, $pool := .Values.pools }}
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  name: {{ $name }}
  annotations: {team: shop}
spec:
  clusterName: shop
  replicas: {{ $pool.replicas | default 1 }}
  template:
    spec:
      clusterName: shop
      version: v1.33.4
      failureDomain: {{ $.Values.zone }}
      bootstrap: {dataSecretName: join}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: AWSMachineTemplate, name: shop}
{{- end }}
`,
	}
	for name := range f {
		for _, edit := range edits {
			f[name] = strings.ReplaceAll(f[name], edit.from, edit.to)
		}
	}
	return f
}

func fluxObject(apiVersion, kind, name, spec string) string {
	return "apiVersion: " + apiVersion + "\nkind: " + kind + "\nmetadata: {name: " + name + ", namespace: fleet}\nspec: {interval: 10h, " + spec + "}\n"
}

var gitRepository = fluxObject(sources.String(), "GitRepository", "fleet", "url: 'https://git.example.com/fleet.git'")

func kustomization(folder string) string {
	return fluxObject(kustomizations.GroupVersion().String(), "Kustomization", folder, "path: ./"+folder+", prune: true, sourceRef: {kind: GitRepository, name: fleet}")
}

func release(fields ...string) files {
	return files{releaseFile: fluxObject(helmReleases.GroupVersion().String(), "HelmRelease", "shop", strings.Join(fields, ", "))}
}

func values(folder, label, text string) files {
	return files{
		"sync/" + folder + ".yaml": kustomization(folder),
		folder + "/1-values.yaml":  "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: values, namespace: fleet, labels: {" + label + "}}\ndata: {values.yaml: '" + text + "'}\n",
	}
}

// These are entries of valuesFrom, for the ConfigMap of valuesAndScalars.
const (
	valuesFile = "{kind: ConfigMap, name: values}"
	zoneByPath = "{kind: ConfigMap, name: values, valuesKey: zone, targetPath: zone}"
	sizeByPath = "{kind: ConfigMap, name: values, valuesKey: size, targetPath: pools.web.replicas}"
)

func from(entries ...string) string { return "valuesFrom: [" + strings.Join(entries, ", ") + "]" }

func valuesAndScalars(text string) files {
	f := values("hub", watched, text)
	f["hub/1-values.yaml"] = strings.Replace(f["hub/1-values.yaml"], "\ndata: {", "\ndata: {zone: a, size: '4', ", 1)
	return f
}

func ociSource(folder, tag string) files {
	return files{
		"sync/" + folder + ".yaml": kustomization(folder),
		folder + "/3-source.yaml":  fluxObject(sources.String(), "OCIRepository", "pools", ociSpec(tag)),
	}
}

func helmChart(version string) files {
	return files{"hub/3-source.yaml": fluxObject(sources.String(), "HelmChart", "pools", helmChartSpec(version))}
}

// repository adds what every repository has.
func repository(parts ...files) files {
	return merge(
		files{
			"sync/source.yaml":      gitRepository,
			"sync/hub.yaml":         kustomization("hub"),
			"hub/4-repository.yaml": fluxObject(sources.String(), "HelmRepository", "charts", "type: oci, url: '"+registry+"'"),
		},
		chart(gitChart, "1.0.0"),
		chart(published+"1.0.0", "1.0.0"),
		chart(published+"1.1.0", "1.1.0", defaultsToB),
		chart(published+"1.2.0", "1.2.0", requiresPools),
		chart(published+"2.0.0", "2.0.0", readsGroups),
		merge(parts...),
	)
}

func merge(parts ...files) files {
	all := files{}
	for _, part := range parts {
		maps.Copy(all, part)
	}
	return all
}
