package apply_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var gpu = model.Reference{GroupKind: pipelinetest.Pool, Namespace: "team", Name: "gpu"}

func poolIn(dir, name string) string {
	return "-- " + dir + "/" + name + ".yaml --\n" + pipelinetest.Object(pipelinetest.Pool, "name: "+name+", namespace: team", "replicas: 1")
}

// fluxChild is the Kustomization pools, which the Kustomization root delivers. It is absent without a spec.
func fluxChild(spec string) string {
	const source = ", sourceRef: {kind: GitRepository, name: fleet}"
	root := "-- root/root.yaml --\n" + pipelinetest.Object(manifest.Kustomization, "name: root", "path: root, prune: true"+source)
	if spec == "" {
		return root
	}
	return root + "-- root/pools.yaml --\n" + pipelinetest.Object(manifest.Kustomization, "name: pools", spec+source)
}

func application(name, path, policy string) string {
	spec := "source: {path: " + path + "}, syncPolicy: {" + policy + "}"
	return pipelinetest.Object(manifest.Application, "name: "+name+", finalizers: [resources-finalizer.argocd.argoproj.io]", spec)
}

func compare(t *testing.T, before, after string) *pipeline.Change {
	t.Helper()
	change, err := pipelinetest.Revisions(t, before, after).Compare(pipeline.Mode{})
	require.NoError(t, err)
	return change
}

func TestAUnitCanSyncUnderItsOldDefinition(t *testing.T) {
	web := poolIn("old", "web")
	both := web + poolIn("old", "gpu")
	pruning := fluxChild("path: old, prune: true")
	argo := func(policy string) string { return "-- app.yaml --\n" + application("pools", "old", policy) }
	set := func(glob string) string {
		generator := "generators: [{git: {directories: [{path: '" + glob + "'}]}}]"
		template := "template: {metadata: {name: '{{path.basename}}'}, spec: {source: {path: '{{path}}'}}}"
		return "-- set.yaml --\n" + pipelinetest.Object(manifest.ApplicationSet, "name: set", generator+", "+template)
	}
	for name, c := range map[string]struct {
		before, after string
		want          apply.Action
	}{
		"pruning ends in the commit that removes the pool": {
			pruning + both, fluxChild("path: old, prune: false") + web, apply.MayDelete,
		},
		"pruning ended earlier": {
			fluxChild("path: old, prune: false") + both, fluxChild("path: old, prune: false") + web, apply.Keep,
		},
		"the unit waits for its parent": {
			fluxChild("path: old, prune: true, dependsOn: [{name: root}]") + both, fluxChild("path: old, prune: false") + web, apply.Keep,
		},
		"the unit was suspended": {
			fluxChild("path: old, prune: true, suspend: true") + both, fluxChild("path: old, prune: false") + web, apply.Keep,
		},
		"the path moves, and the old one still builds": {
			pruning + both, fluxChild("path: new, prune: true") + web + poolIn("new", "gpu"), apply.MayDelete,
		},
		"the path moves, and the old one is gone": {
			pruning + poolIn("old", "gpu"), fluxChild("path: new, prune: true") + poolIn("new", "gpu"), apply.Unchanged,
		},
		"the path moves, and the old one no longer builds": {
			pruning + both + "-- old/kustomization.yaml --\nresources: [web.yaml, gpu.yaml]\n",
			fluxChild("path: new, prune: true") + web + poolIn("new", "gpu") + "-- old/kustomization.yaml --\nresources: [web.yaml, gpu.yaml]\n",
			apply.Unchanged,
		},
		"the path moves, and the old one keeps the pool": {
			pruning + both, fluxChild("path: new, prune: true") + both + poolIn("new", "gpu"), apply.Unchanged,
		},
		"a unit that orphans its objects is removed with the pool's file": {
			fluxChild("path: old, prune: true, deletionPolicy: Orphan") + both, fluxChild("") + web, apply.MayDelete,
		},
		"Argo CD stops pruning in the commit that removes the pool": {
			argo("automated: {prune: true}") + both, argo("automated: {}") + web, apply.MayDelete,
		},
		"a set follows its folders to another place": {
			set("sites/*") + poolIn("sites/east", "gpu"), set("regions/*") + poolIn("regions/east", "gpu"), apply.MayDelete,
		},
	} {
		t.Run(name, func(t *testing.T) {
			outcome := compare(t, c.before, c.after).Scopes[0].Outcome(gpu)
			assert.Equal(t, c.want, outcome.Action, outcome.Why)
		})
	}
}

func TestArgoCDPrunesWhatLeftGitEarlier(t *testing.T) {
	const off, on = "automated: {}", "automated: {prune: true}"
	addOn := "-- web/a.yaml --\n" + pipelinetest.Object(manifest.ConfigMap, "name: a", "")
	app := func(path, policy string) string {
		return poolIn("pools", "gpu") + addOn + "-- apps/app.yaml --\n" + application("app", path, policy)
	}
	parent := func(path, policy string) string {
		return app(path, on) + "-- root.yaml --\n" + application("root", "apps", policy)
	}
	for name, c := range map[string]struct {
		before, after string
		unknown       bool
	}{
		"pruning starts":                {app("pools", off), app("pools", on), true},
		"automated sync starts with it": {app("pools", ""), app("pools", on), true},
		"the option Prune=false ends":   {app("pools", on+", syncOptions: [Prune=false]"), app("pools", on), true},
		"it starts for the parent":      {parent("pools", off), parent("pools", on), true},
		"pruning ends":                  {app("pools", on), app("pools", off), false},
		"it starts for an add-on":       {app("web", off), app("web", on), false},
		"it starts above add-ons":       {parent("web", off), parent("web", on), false},
		"the Application is new":        {addOn, app("pools", on), false},
		"Flux forgets": {
			fluxChild("path: old, prune: false") + poolIn("old", "gpu"), fluxChild("path: old, prune: true") + poolIn("old", "gpu"), false,
		},
	} {
		t.Run(name, func(t *testing.T) {
			gaps := lists.FlatMap(compare(t, c.before, c.after).Units.Head, apply.TransitionGaps)
			reasons := lists.Map(gaps, func(gap render.Gap) string { return gap.Reason })
			if !c.unknown {
				assert.Empty(t, reasons)
				return
			}
			require.Len(t, reasons, 1)
			assert.Contains(t, reasons[0], "pruning is switched on")
		})
	}
}

func TestAKeptPoolSaysWhatWouldDeleteIt(t *testing.T) {
	web := poolIn("old", "web")
	for unit, want := range map[string]string{
		"-- app.yaml --\n" + application("pools", "old", "automated: {}"): "switching pruning on for Application default/pools",
		fluxChild("path: old, prune: false"):                              "its Cluster or Namespace",
	} {
		outcome := compare(t, unit+web+poolIn("old", "gpu"), unit+web).Scopes[0].Outcome(gpu)
		assert.Equal(t, apply.Keep, outcome.Action)
		assert.Contains(t, outcome.DeletedLaterBy(), want)
	}
}

func TestSyncsOutdated(t *testing.T) {
	const fleet = "sourceRef: {kind: GitRepository, name: fleet}, "
	child := func(spec string) string { return root(fleet) + flux(spec) }
	dependent := func(entry string) string { return child(fleet + "dependsOn: [{" + entry + "}]") }
	withSource := func(ref string) string { return child("dependsOn: [{name: root}], sourceRef: {" + ref + "}") }
	for name, c := range map[string]struct {
		files string
		want  bool
	}{
		"a Kustomization without a parent":     {pruning, true},
		"one that does not wait":               {child(fleet), true},
		"one that is suspended":                {child(fleet + "suspend: true"), false},
		"one that depends on its parent":       {dependent("name: root"), false},
		"the same, with the namespace written": {dependent("name: root, namespace: default"), false},
		"one that depends on another unit":     {dependent("name: other"), true},
		"one that depends on a namesake":       {dependent("name: root, namespace: other"), true},
		"readyExpr ends the revision check":    {dependent("name: root, readyExpr: 'true'"), true},
		"its source has another name":          {withSource("kind: GitRepository, name: other"), true},
		"its source has another namespace":     {withSource("kind: GitRepository, name: fleet, namespace: other"), true},
		"its source's namespace is written":    {withSource("kind: GitRepository, name: fleet, namespace: default"), false},
		"its parent is an Application":         {file("root.yaml", application("root", "units", "")) + flux("dependsOn: [{name: root}]"), true},
		"a HelmRelease":                        {release(""), true},
		"a suspended HelmRelease":              {release("suspend: true"), false},
		"an Application":                       {argo(""), true},
		"a FluxInstance syncs nothing itself":  {unit(manifest.FluxInstance, "name: u", "sync: {kind: GitRepository, path: pools}"), false},
	} {
		t.Run(name, func(t *testing.T) {
			sides, _ := edit(c.files, folders).decide(t)
			assert.Equal(t, c.want, apply.NewSyncOrder(sides.Base).MaySyncWithOldDefinition(named(t, sides.Base, "u")))
		})
	}
}
