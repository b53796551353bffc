package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
)

func TestAUnitThatIsNotRendered(t *testing.T) {
	release := remoteRelease("vendor", "values: {size: small}")
	fleet := reconciled(banner+release, "")
	testScenarios(t, revisions, map[string]scenario{
		"passes if it is unchanged": {change: replacing(fleet, "hello", "goodbye"), omits: "HelmRelease"},
		"blocks if it is edited": {
			change: replacing(fleet, "small", "large"), blocked: "HelmRelease fleet/vendor was not rendered",
			says: "unaccounted: pools/all.yaml: it belongs to HelmRelease fleet/vendor", omits: "approvals needed: 2",
		},
		"blocks if it is added":   {change: sides{reconciled(banner, ""), fleet}, blocked: "HelmRelease fleet/vendor was not rendered"},
		"blocks if it is removed": {change: replacing(fleet, release, ""), blocked: "HelmRelease fleet/vendor is removed, and the objects that it applied are unknown, because it was not rendered"},
		"passes if it is removed, and its objects stay": {
			change: replacing(with(fleet, "prune: true", "prune: false"), release, ""), says: "no effect: HelmRelease fleet/vendor",
		},
		"blocks if its Namespace is deleted": {
			change:  replacing(fleet+"---\n{apiVersion: v1, kind: Namespace, metadata: {name: fleet}}\n", "name: fleet}}\n", "name: other}}\n"),
			blocked: "its objects may be deleted",
		},
	})
	testScenarios(t, wholeFolders, map[string]scenario{
		"passes if nothing exists yet": {change: sides{"", fleet}, says: "no effect: HelmRelease fleet/vendor: nothing exists yet"},
	})
	testScenarios(t, partialFolders, map[string]scenario{
		"counts as changed against a dump": {change: sides{file("dump.yaml", stored(web)), fleet}, blocked: "HelmRelease fleet/vendor was not rendered"},
	})
	applied := func(known bool) comparison {
		return folders(pipeline.Mode{Live: true, IsAlreadyApplied: func(*render.Unit) bool { return known }})
	}
	testScenarios(t, applied(true), map[string]scenario{
		"passes if the cluster has applied it": {change: sides{file("dump.yaml", stored(web)), fleet}},
	})
	testScenarios(t, applied(false), map[string]scenario{
		"blocks if the cluster has not": {change: sides{file("dump.yaml", stored(web)), fleet}, blocked: notKnown},
	})
}

func TestAChangeOfAUnitThatNoRenderShows(t *testing.T) {
	suspended := reconciled(web, "suspend: true")
	testScenarios(t, revisions, map[string]scenario{
		"the end of a suspension is unknown": {change: replacing(suspended, "suspend: true", ""), blocked: notKnown},
		"its start passes":                   {change: sides{reconciled(web, ""), suspended}, says: "web: rolls no"},
	})
}

func TestWhichFaultsEndTheRun(t *testing.T) {
	built := file("pools/kustomization.yaml", "resources: [all.yaml]") + file("pools/all.yaml", web)
	missing := with(built, "[all.yaml]", "[all.yaml, missing.yaml]")
	broken := with(built, "[all.yaml]", "[all.yaml, all.yaml]")
	required := released(`{{ required "size is needed" .Values.size | quote | printf "# %s" }}`+"\n"+web, "values: {size: small}")
	nameless := file("patch.yaml", with(web, "  name: web\n", ""))
	testScenarios(t, revisions, map[string]scenario{
		"the change breaks a kustomization":        {change: sides{built, broken}, fault: "kustomization.yaml"},
		"it removes a file that one names":         {change: removing(missing, file("pools/missing.yaml", banner)), fault: "missing.yaml"},
		"it adds a broken one with pools":          {change: adding(readme, broken), fault: "kustomization.yaml"},
		"a chart rejects the new values":           {change: replacing(required, "size: small", ""), fault: "size is needed"},
		"an old fault that is not touched passes":  {change: adding(broken, readme)},
		"an edit behind an old fault only blocks":  {change: replacing(broken, "image-1", "image-2"), blocked: notKnown},
		"the repair of one with pools only blocks": {change: sides{broken, built}, blocked: "(in the base)"},
	})
	testScenarios(t, folders(pipeline.Mode{KustomizeFlagGiven: true}), map[string]scenario{
		"with -k, an old fault ends it":       {change: sides{broken, broken}, fault: "kustomization.yaml"},
		"with -k, a remote chart is no fault": {change: adding(built+file("release.yaml", remoteRelease("vendor", "")), readme)},
	})
	named := func(named bool) comparison {
		return folders(pipeline.Mode{IsNamedFile: func(string) bool { return named }})
	}
	testScenarios(t, named(true), map[string]scenario{
		"an object without a name in a named file": {change: sides{built, built + nameless}, fault: "without metadata.name"},
	})
	testScenarios(t, named(false), map[string]scenario{
		"in any other file it only blocks": {change: sides{built, built + nameless}, blocked: "without metadata.name"},
	})
}

func TestAnUnrenderedPartThatOnlyTheBaseHas(t *testing.T) {
	pools, remote := file("pools/kustomization.yaml", "resources: [all.yaml]")+file("pools/all.yaml", web), file("more/kustomization.yaml", "resources: ['https://git.example.com/team/pools']")
	testScenarios(t, partialFolders, map[string]scenario{
		"is assumed to stay if the input may be partial": {change: removing(pools, remote)},
	})
	testScenarios(t, wholeFolders, map[string]scenario{
		"blocks with --prune": {change: removing(pools, remote), blocked: "(in the base)"},
	})
	testScenarios(t, revisions, map[string]scenario{
		"blocks between revisions": {change: removing(pools, remote), blocked: "(in the base)"},
	})
}

func TestAChartWhoseHiddenInputsCannotBeFollowed(t *testing.T) {
	const sorts = `{{ $zones := splitList "," "b,a" }}{{ if eq .Values.token "a" }}{{ $_ := sortAlpha $zones }}{{ end }}` + "\n"
	encrypted := func(template string) string {
		return released(template, "values: {token: '"+ciphertext+"', note: one}"+sops)
	}
	const unknown = "it is unknown which fields depend on the inputs that cannot be read"
	testScenarios(t, revisions, map[string]scenario{
		"any change of a release with pools blocks": {change: replacing(encrypted(sorts+web), "note: one", "note: two"), blocked: unknown},
		"a change beside the release passes":        {change: adding(encrypted(sorts+web), readme)},
		"a change of an add-on passes":              {change: replacing(encrypted(sorts+service), "note: one", "note: two")},
		"so does one of a chart that can be followed": {
			change: replacing(encrypted(with(sorts, "sortAlpha", "first")+web), "note: one", "note: two"), says: "web: rolls no",
		},
	})
}

func TestAChartThatNoUnitNames(t *testing.T) {
	chart, unused := looseChart("shop"), file("shop/templates/gpu.yaml", unusedTemplate)
	const noOutput = "produces no output with the given values"
	testScenarios(t, revisions, map[string]scenario{
		"an unused template that stays passes": {change: replacing(chart+unused, "replicas: 3", "replicas: 4")},
		"an edit of it blocks":                 {change: replacing(chart+unused, "v1.31.7", "v1.31.8"), blocked: noOutput},
		"its removal blocks":                   {change: removing(chart, unused), blocked: "a template file is removed"},
		"a removed line of it blocks":          {change: replacing(chart+unused, "      version: v1.31.7\n", ""), blocked: noOutput},
		"an edit passes if a values file in ci renders it": {
			change: replacing(chart+file("shop/ci/a-values.yaml", "gpu: true")+file("shop/ci/b-values.yaml", "gpu: false")+with(unused, "replicas: 3", "replicas: 6"), "replicas: 6", "replicas: 7"),
		},
		"a new chart passes": {change: adding(readme, chart+unused)},
	})
}
