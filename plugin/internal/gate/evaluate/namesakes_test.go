package evaluate_test

import (
	"strings"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

func poolNamed(name string) string { return with(web, "  name: web\n", "  name: "+name+"\n") }

func argoSpec(path, server string) string {
	return "{source: {path: '" + path + "'}, destination: {server: '" + server + "'}, syncPolicy: {automated: {prune: true}}}"
}

const ownServer = "https://kubernetes.default.svc"

// argoApplication deletes its objects when it is deleted.
func argoApplication(name, path string) string {
	return object("argoproj.io/v1alpha1", "Application", name, "  finalizers: [resources-finalizer.argocd.argoproj.io]\nspec: "+argoSpec(path, ownServer))
}

// setOfSites is an ApplicationSet with an Application for each of some folders in sites.
func setOfSites(sites ...string) string {
	elements := "[{site: " + strings.Join(sites, "}, {site: ") + "}]"
	return object("argoproj.io/v1alpha1", "ApplicationSet", "clusters",
		"spec:\n  generators: [{list: {elements: "+elements+"}}]\n  template: {metadata: {name: '{{site}}'}, spec: "+argoSpec("sites/{{site}}", ownServer)+"}")
}

func TestAnApplicationIsNotThePeerOfANamesake(t *testing.T) {
	const eastMayBeDeleted = "MachineDeployment east: rolls unknown Deleted, 3 machines"
	sites := ""
	for _, site := range []string{"east", "west", "north"} {
		sites += file("sites/"+site+"/pool.yaml", poolNamed(site))
	}
	hub := func(folder string, names ...string) string { return file(folder+"/set.yaml", setOfSites(names...)) }
	root := func(folder, name string) string {
		return file(folder+"/root.yaml", argoApplication(name, folder+"/apps"))
	}
	roots := root("staging", "root") + root("prod", "root")
	namedRoots := root("staging", "staging") + root("prod", "prod")
	east := func(folder string) string { return file(folder+"/east.yaml", argoApplication("east", "sites/east")) }
	change := func(before, after string) sides { return sides{sites + before, sites + after} }
	blocks := func(before, after string) scenario {
		return scenario{change: change(before, after), blocked: notKnown, says: eastMayBeDeleted}
	}

	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"a list element moves to another hub": blocks(
			hub("staging", "east", "north")+hub("prod", "west"),
			hub("staging", "north")+hub("prod", "east", "west")),
		"it moves between the sets of two roots": blocks(
			roots+hub("staging/apps", "east", "north")+hub("prod/apps", "west"),
			roots+hub("staging/apps", "north")+hub("prod/apps", "east", "west")),
		"the set of one root is removed, and that of another root takes over": blocks(
			namedRoots+file("staging/apps/banner.yaml", banner)+hub("staging/apps", "east")+hub("prod/apps", "west"),
			namedRoots+file("staging/apps/banner.yaml", banner)+hub("prod/apps", "east", "west")),
		"a hub is removed, and another takes over": blocks(
			hub("staging", "east")+hub("prod", "west"),
			hub("prod", "east", "west")),
		"an Application that is applied by hand moves to another hub": blocks(
			hub("staging", "north")+hub("prod", "west")+east("staging"),
			hub("staging", "north")+hub("prod", "west")+east("prod")),
		"one hub is divided into two": blocks(
			hub("argocd", "east", "west"),
			hub("staging", "east")+hub("prod", "west")),
		"a root stops delivering its set, and a copy of the root is saved": blocks(
			root("prod", "root")+hub("prod/apps", "east")+file("prod/tools/banner.yaml", banner),
			file("prod/root.yaml", argoApplication("root", "prod/tools"))+hub("prod/apps", "east")+file("prod/tools/banner.yaml", banner)+
				file("archive/root.yaml", argoApplication("root", "prod/apps"))),

		"the only hub moves, and a second one is added": {change: change(
			hub("argocd", "east", "west"),
			hub("staging", "east", "west")+hub("prod", "north"))},
		"an Application moves within its hub": {change: change(
			hub("staging", "north")+hub("prod", "west")+east("staging"),
			hub("staging", "north")+hub("prod", "west")+east("staging/apps"))},
	})
}

func TestAnApplicationSetReadsOnlyItsOwnClusterSecrets(t *testing.T) {
	const prodIsDeleted = "MachineDeployment prod: rolls ... Deleted, 3 machines"
	secret := func(folder, hosts string) string {
		return file(folder+"/secret.yaml", object("v1", "Secret", "in-cluster",
			"  labels: {argocd.argoproj.io/secret-type: cluster, hosts: '"+hosts+"'}\nstringData: {name: in-cluster, server: '"+ownServer+"'}"))
	}
	hub := func(folder, setName string) string {
		set := object("argoproj.io/v1alpha1", "ApplicationSet", setName, "spec:\n  generators: [{clusters: {selector: {matchLabels: {hosts: pools}}}}]\n"+
			"  template: {metadata: {name: '"+setName+"-{{name}}'}, spec: "+argoSpec("sites/"+folder, "{{server}}")+"}")
		other := object("v1", "Secret", "edge-"+folder, "  labels: {argocd.argoproj.io/secret-type: cluster}\nstringData: {name: edge, server: 'https://edge.example.com'}")
		return file(folder+"/set.yaml", set) + file(folder+"/edge.yaml", other) + file("sites/"+folder+"/pool.yaml", poolNamed(folder))
	}
	root := func(folder, name string) string { return file(folder+"/root.yaml", argoApplication(name, folder)) }
	prod, staging := hub("prod", "clusters"), hub("staging", "clusters")
	appliedProd := prod + root("prod", "root")
	deletes := func(unchanged, before, after string) scenario {
		return scenario{change: sides{unchanged + before, unchanged + after}, blocked: notAllowed, says: prodIsDeleted}
	}

	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"the Secret is removed, and another hub has one":      deletes(appliedProd+staging+root("staging", "root")+secret("staging", "pools"), secret("prod", "pools"), ""),
		"the same for hubs that are applied by hand":          deletes(prod+staging+secret("staging", "pools"), secret("prod", "pools"), ""),
		"the same for hubs whose sets have other names":       deletes(prod+hub("staging", "tests")+secret("staging", "pools"), secret("prod", "pools"), ""),
		"the Secret moves to another hub":                     deletes(prod+staging, secret("prod", "pools"), secret("staging", "pools")),
		"it loses its label, and an old copy exists":          deletes(appliedProd+secret("archive", "pools"), secret("prod", "pools"), secret("prod", "none")),
		"it is pruned, and an old copy exists":                deletes(appliedProd+secret("archive", "pools"), secret("prod", "pools"), ""),
		"it is pruned, and the change saves a copy":           deletes(appliedProd, secret("prod", "pools"), secret("archive", "pools")),
		"nothing applies it, and an old copy is just as near": deletes(prod+secret("archive", "pools"), secret("registry", "pools"), secret("registry", "none")),
		"nothing applies it, and an old copy is nearer":       deletes(prod+secret("prod", "pools"), secret("registry", "pools"), secret("registry", "none")),

		"only the old copy loses its label": {change: sides{
			appliedProd + secret("prod", "pools") + secret("archive", "pools"),
			appliedProd + secret("prod", "pools") + secret("archive", "none"),
		}},
		"the old copy is removed":                {change: removing(appliedProd+secret("prod", "pools"), secret("archive", "pools"))},
		"a Secret that is applied by hand moves": {change: sides{prod + secret("prod", "pools"), prod + secret("registry", "pools")}},
	})
}

func TestAnEditOfAnyCandidateForValuesIsJudged(t *testing.T) {
	template := with(web, "  name: web\n", "  name: {{ .Values.name }}\n", "image-1", "{{ .Values.image }}", "replicas: 3", "replicas: {{ .Values.replicas }}")
	chart := pipelinetest.Chart("shop", template) + file("source.yaml", gitRepository)
	release := func(folder string) string {
		return file(folder+"/release.yaml", with(localRelease("valuesFrom: [{kind: ConfigMap, name: sizes}]"), "  name: shop\n", "  name: "+folder+"\n"))
	}
	values := func(folder, name, image, replicas string) string {
		return file(folder+"/sizes.yaml", object("v1", "ConfigMap", "sizes", "data: {values.yaml: '{name: "+name+", image: "+image+", replicas: "+replicas+"}'}"))
	}
	withSample := chart + release("east") + values("east", "sample", "image-0", "1")
	actual := values("config", "web", "image-1", "3")
	editing := func(after string) sides { return sides{withSample + actual, withSample + after} }
	west := release("west") + values("west", "web", "image-1", "3")

	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"the farther one rolls a pool": {
			change: editing(values("config", "web", "image-2", "3")), blocked: notAllowed, says: "MachineDeployment web: rolls yes Replace, 3 machines",
		},
		"it also moves":          {change: editing(values("settings", "web", "image-2", "3")), blocked: notAllowed},
		"its old text is saved":  {change: editing(values("config", "web", "image-2", "3") + values("archive", "web", "image-1", "3")), blocked: notAllowed},
		"it only adds a machine": {change: editing(values("config", "web", "image-1", "4"))},
		"it only moves":          {change: editing(values("settings", "web", "image-1", "3"))},
		"the sample is edited too": {
			change:  replacing(withSample+actual, "image-1", "image-2", "replicas: 1", "replicas: 2"),
			blocked: "was not rendered with the change of the ConfigMap sizes in ...config/sizes.yaml",
		},

		"another site adds a machine":    {change: replacing(withSample+west, "replicas: 3", "replicas: 4")},
		"another site rolls only itself": {change: replacing(withSample+west, "image-1", "image-2"), blocked: notAllowed, says: "approvals needed: 1"},
		"two sites add a machine":        {change: replacing(withSample+west, "replicas: 3", "replicas: 4", "replicas: 1", "replicas: 2")},
		"a site is added":                {change: adding(withSample, west)},
	})
}

func TestAPoolMayBeInAnyNamespaceThatFits(t *testing.T) {
	const fromSite = "postBuild: {substituteFrom: [{kind: ConfigMap, name: site}]}"
	namespace := func(name string) string {
		return "---\n{apiVersion: v1, kind: Namespace, metadata: {name: " + name + "}}\n"
	}
	infra := file("flux/infra.yaml", kustomization("infra", "infra", "")) + file("infra/tools.yaml", namespace("tools"))
	pruning := func(name, repository string) sides {
		return removing(infra+repository, file("infra/pools.yaml", namespace(name)))
	}
	poolIn := func(name string) string { return with(web, "namespace: fleet", "namespace: "+name) }
	releaseWith := func(template, more string) string {
		return pipelinetest.Chart("shop", template) + reconciled(localRelease(more), fromSite)
	}
	blank := file("setup/site.yaml", object("v1", "ConfigMap", "site", "data: {EAST: '', WEST: '', SITE: ''}"))
	const mayBeIn = "its namespace is unknown and may be the Namespace capi-east"

	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"a part of the name is a variable": {change: pruning("capi-east", reconciled(poolIn("capi-${SITE}"), fromSite)), blocked: notKnown, says: mayBeIn},
		"the Namespace does not fit":       {change: pruning("status", reconciled(poolIn("capi-${SITE}"), fromSite))},
		"a known variable rules it out":    {change: pruning("capi-east", reconciled(poolIn("${STAGE}-${SITE}"), with(fromSite, "{", "{substitute: {STAGE: prod}, ")))},
		"the variable has a default":       {change: pruning("capi-east", reconciled(poolIn("${SITE:=machines}"), fromSite)), blocked: notKnown, says: mayBeIn},
		"the variable is blank":            {change: pruning("capi-east", blank+reconciled(poolIn("${SITE}"), fromSite)), blocked: notKnown, says: mayBeIn},
		"it is the targetNamespace of a release": {
			change: pruning("capi-east", releaseWith(poolIn("{{ .Release.Namespace }}"), "targetNamespace: capi-${SITE}")), blocked: notKnown, says: mayBeIn,
		},
		"it is among the values of a release": {
			change: pruning("capi-east", releaseWith(poolIn("capi-{{ .Values.name }}"), "values:\n    name: ${SITE}")), blocked: notKnown, says: mayBeIn,
		},
		"only an add-on has the variable": {change: pruning("capi-east", reconciled(web+with(banner, "namespace: fleet", "namespace: ${SITE}"), fromSite))},

		"the pool has no name":       {change: pruning("machines", blank+reconciled(with(poolIn("machines"), "  name: web\n", "  name: ${EAST}\n"), fromSite)), blocked: "its objects may be deleted"},
		"it is in another Namespace": {change: pruning("status", blank+reconciled(with(poolIn("machines"), "  name: web\n", "  name: ${EAST}\n"), fromSite))},
		"the Kustomization with its Namespace is removed": {
			change: removing(
				blank+reconciled(with(poolIn("machines"), "  name: web\n", "  name: ${EAST}\n"), fromSite),
				file("flux/infra.yaml", kustomization("infra", "infra", ""))+file("infra/pools.yaml", namespace("machines"))),
			blocked: "its objects may be deleted",
		},
	})
}

func TestEqualGapsAreCounted(t *testing.T) {
	const nameless = "without metadata.name"
	blank := file("setup/site.yaml", object("v1", "ConfigMap", "site", "data: {EAST: '', WEST: ''}"))
	east := blank + reconciled(poolNamed("${EAST}"), "postBuild: {substituteFrom: [{kind: ConfigMap, name: site}]}")
	forEachSite := released("{{ range .Values.sites }}\n"+poolNamed("''")+"{{ end }}", "values: {sites: [east, west]}")
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"one of two is removed":           {change: replacing(forEachSite, "[east, west]", "[east]"), blocked: nameless},
		"a third is added":                {change: replacing(forEachSite, "[east, west]", "[east, west, north]")},
		"one gets another blank variable": {change: replacing(east, "${EAST}", "${WEST}"), blocked: nameless},
	})
}

func TestTheValuesOfAControllerMoveWithItsChart(t *testing.T) {
	const image = "registry.example.com/hypershift/hypershift-operator:v0.1.80"
	job := object("batch/v1", "Job", "install", `spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: install
        image: `+image+`
        command: [/bin/bash, -ec, 'hypershift install --hypershift-image `+image+` --registry-overrides {{ .Values.mirrors }}']`)
	operator := func(folder, valuesFile, mirror string) string {
		return file(folder+"/Chart.yaml", "{apiVersion: v2, name: operator, version: 1.0.0}") + file(folder+"/templates/install.yaml", job) +
			file(folder+"/values.yaml", "mirrors: a.example.com=default.example.com") + file(folder+"/"+valuesFile, "mirrors: a.example.com="+mirror)
	}
	before := operator("operator", "values-prod.yaml", "one.example.com")
	const unusedValues = "this file looks like values for the chart"
	testWithAndWithoutChangedOnly(t, map[string]scenario{
		"without an edit": {change: sides{before, operator("charts/operator", "values-prod.yaml", "one.example.com")}},
		"with an edit":    {change: sides{before, operator("charts/operator", "values-prod.yaml", "two.example.com")}, blocked: unusedValues},
		"with an edit of values that equalled the defaults": {
			change:  sides{operator("operator", "values-prod.yaml", "default.example.com"), operator("charts/operator", "values-prod.yaml", "two.example.com")},
			blocked: unusedValues,
		},
		"with a new name and an edit":  {change: sides{before, operator("charts/operator", "values-live.yaml", "two.example.com")}, blocked: unusedValues},
		"with only a new name":         {change: sides{before, operator("charts/operator", "values-live.yaml", "one.example.com")}},
		"the file alone, with an edit": {change: sides{before, operator("operator", "values-live.yaml", "two.example.com")}, blocked: unusedValues},
	})
}
