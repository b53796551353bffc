package apply_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const argoHook = "argocd.argoproj.io/hook: "

// updated is an edit of an annotated pool, under a definition that stays.
func updated(definition, annotation string) change {
	return edit(definition+annotated(annotation, "old"), definition+annotated(annotation, "new"))
}

func TestAControllerSkipsAnObject(t *testing.T) {
	created := func(definition, annotation string) change {
		return edit(definition, definition+annotated(annotation, "new"))
	}
	actions{
		"reconcile: disabled prevents an update": {updated(pruning, fluxKey+"reconcile: disabled"), apply.Unchanged, ""},
		"reconcile: disabled prevents creation":  {created(pruning, fluxKey+"reconcile: disabled"), apply.Unchanged, ""},
		"ssa: Ignore prevents an update":         {updated(pruning, fluxKey+"ssa: Ignore"), apply.Unchanged, ""},
		"ssa: Ignore prevents creation":          {created(pruning, fluxKey+"ssa: Ignore"), apply.Unchanged, ""},
		"ssa: IfNotPresent prevents an update":   {updated(pruning, fluxKey+"ssa: IfNotPresent"), apply.Unchanged, ""},
		"ssa: IfNotPresent allows creation":      {created(pruning, fluxKey+"ssa: IfNotPresent"), apply.Create, ""},
		"ssa: Merge allows an update":            {updated(pruning, fluxKey+"ssa: Merge"), apply.Update, ""},
		"hook: Skip prevents an update":          {updated(argo(""), argoHook+"Skip"), apply.Unchanged, ""},
		"hook: Skip prevents creation":           {created(argo(""), argoHook+"Skip"), apply.Unchanged, ""},
		"Argo CD does not read Flux's settings":  {updated(argo(""), fluxKey+"ssa: Ignore"), apply.Update, ""},
		"Flux does not read Argo CD's":           {updated(pruning, argoHook+"Skip"), apply.Update, ""},
	}.run(t)
}

func TestForceDeletesAnObjectWhoseUpdateIsRefused(t *testing.T) {
	const forced = "default/u deletes and recreates the object, because the force option is on"
	texts{
		"Flux without force":             {updated(pruning, ""), ""},
		"spec.force":                     {updated(flux("force: true"), ""), forced},
		"spec.force without an update":   {edit(flux("force: true")+old, flux("force: true")+old), ""},
		"force: enabled on the object":   {updated(pruning, fluxKey+"force: enabled"), forced},
		"Argo CD without force":          {updated(argo(""), ""), ""},
		"Force=true on the Application":  {updated(argoSync("syncOptions: [Force=true]"), ""), forced},
		"Force=true on the object":       {updated(argo(""), syncOptions+"Force=true"), forced},
		"Flux's setting under Argo CD":   {updated(argo(""), fluxKey+"force: enabled"), ""},
		"Argo CD's setting under Flux":   {updated(pruning, syncOptions+"Force=true"), ""},
		"a setting without a controller": {updated(folders, fluxKey+"force: enabled"), ""},
	}.run(t, func(t *testing.T, c change) string { return c.outcome(t).WhyDeletedIfRefused.String() })
}

func TestASyncRecreatesAnObject(t *testing.T) {
	const (
		upgradeHook = "helm.sh/hook: pre-upgrade"
		both        = "because of Force=true and Replace=true"
	)
	options := func(list string) string { return argoSync("syncOptions: [" + list + "]") }
	replacing, outOfSyncOnly := options("Force=true, Replace=true"), options("Force=true, Replace=true, ApplyOutOfSyncOnly=true")
	besides := func(rest string) change { return edit(rest, rest+addOn) }
	actions{
		"an upgrade hook of Helm":              {updated(release(""), upgradeHook), apply.Recreate, "it is a Helm hook"},
		"the same, if another object changes":  {besides(release("") + annotated(upgradeHook, "old")), apply.Recreate, "it is a Helm hook"},
		"not if the release stays as it is":    {edit(release("")+annotated(upgradeHook, "old"), release("")+annotated(upgradeHook, "old")), apply.Unchanged, ""},
		"not an install hook":                  {besides(release("") + annotated("helm.sh/hook: pre-install", "old")), apply.Unchanged, ""},
		"not a Helm hook under Kustomizations": {updated(pruning, upgradeHook), apply.Update, ""},
		"not a hook without a controller":      {updated(folders, upgradeHook), apply.Update, ""},
		"a hook of Argo CD":                    {updated(argo(""), argoHook+"PreSync"), apply.Recreate, "it is an Argo CD hook"},
		"a Helm hook under Argo CD":            {updated(argo(""), upgradeHook), apply.Recreate, "it is an Argo CD hook"},
		"Force with Replace":                   {updated(replacing, ""), apply.Recreate, both},
		"one option from each place":           {updated(options("Force=true"), syncOptions+"Replace=true"), apply.Recreate, both},
		"both, if another object changes":      {besides(replacing + old), apply.Recreate, both},
		"both, if the cluster has drifted":     {edit(replacing+old, replacing+old, stored(edited)), apply.Recreate, both},
		"not if nothing is synced":             {edit(replacing+old, replacing+old), apply.Unchanged, ""},
		"not with Force alone":                 {updated(options("Force=true"), ""), apply.Update, ""},
		"not with Replace alone":               {updated(options("Replace=true"), ""), apply.Update, ""},
		"not with both under Flux":             {updated(pruning, syncOptions+"'Force=true,Replace=true'"), apply.Update, ""},
		"ApplyOutOfSyncOnly spares the rest":   {besides(outOfSyncOnly + old), apply.Unchanged, ""},
		"but not the object that is edited":    {updated(outOfSyncOnly, ""), apply.Recreate, both},
	}.run(t)
}

func TestEarlierEditsAreReleased(t *testing.T) {
	held := annotated(fluxKey+"ssa: IfNotPresent", "old")
	ignoring := func(paths string) string { return flux("ignore: [{paths: [" + paths + "]}]") }
	const image = "spec.image is no longer ignored"
	texts{
		"the setting that held them is removed": {edit(pruning+held, pruning+old), "ssa: IfNotPresent is removed"},
		"hook: Skip is removed":                 {edit(argo("")+annotated(argoHook+"Skip", "old"), argo("")+old), "hook: Skip is removed"},
		"the setting stays":                     {edit(pruning+held, pruning+held), ""},
		"another setting takes its place":       {edit(pruning+held, pruning+annotated(fluxKey+"ssa: Ignore", "old")), ""},
		"a live base shows them":                {edit(pruning+held, pruning+old, live), ""},
		"so does a dump":                        {edit(pruning+held, pruning+old, observed), ""},
		"an ignore rule is removed":             {edit(ignoring("/spec/image")+old, pruning+old), image},
		"it names another field":                {edit(ignoring("/spec/image")+old, ignoring("/spec/zone")+old), image},
		"it names one more field":               {edit(ignoring("/spec/image")+old, ignoring("/spec/zone, /spec/image")+old), ""},
		"its field replaces no machines":        {edit(ignoring("/metadata/labels")+old, pruning+old), ""},
	}.run(t, doubt)
}

func TestSuspended(t *testing.T) {
	frozen := unit(manifest.Kustomization, "name: u, annotations: {"+fluxKey+"reconcile: disabled}", "path: pools")
	source := file("source.yaml", pipelinetest.Object(model.GroupKind{Group: wellknown.FluxSourceGroup, Kind: "GitRepository"}, "name: fleet", "suspend: true"))
	for name, c := range map[string]struct {
		files string
		want  bool
	}{
		"a running unit":                  {root("") + pruning, false},
		"spec.suspend":                    {flux("suspend: true"), true},
		"spec.suspend is false":           {flux("suspend: false"), false},
		"its source is suspended":         {source + flux("sourceRef: {kind: GitRepository, name: fleet}"), true},
		"its parent skips it":             {root("") + frozen, true},
		"no parent reads that annotation": {frozen, false},
	} {
		t.Run(name, func(t *testing.T) {
			sides, _ := edit(c.files, c.files).decide(t)
			assert.Equal(t, c.want, apply.IsSuspended(named(t, sides.Head, "u")))
		})
	}
}
