package apply_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

const (
	prunes       = "no longer includes the object, and prunes it"
	doesNotPrune = "no longer includes the object, and does not prune it"
	withObjects  = "is removed, which deletes its objects"
	orphans      = "is removed without its objects"
)

func TestAnObjectWithoutAControllerIsRemoved(t *testing.T) {
	actions{
		"between revisions it may be deleted": {edit(old, folders), apply.MayDelete, "no Flux or Argo CD object shows"},
		"with --prune it is deleted":          {edit(old, folders, unowned(apply.Delete)), apply.Delete, "--prune is set"},
		"a partial input only lacks it":       {edit(old, folders, unowned(apply.Absent)), apply.Absent, "no Flux or Argo CD object shows"},
		"--prune does not overrule Flux":      {edit(notPruning+old, notPruning, unowned(apply.Delete)), apply.Keep, doesNotPrune},
	}.run(t)
}

func TestFluxPrunes(t *testing.T) {
	const neverApplied = "may never have reached the cluster"
	frozen := root("") + unit(manifest.Kustomization, "name: u, annotations: {"+fluxKey+"ssa: IfNotPresent}", "path: pools, prune: false")
	removed := func(annotation string) change { return edit(pruning+annotated(annotation, "old"), pruning) }
	actions{
		"with prune":                        {edit(pruning+old, pruning), apply.Delete, "Kustomization default/u " + prunes},
		"by the new definition, if it ends": {edit(pruning+old, notPruning), apply.Keep, doesNotPrune},
		"by the new one, if it starts":      {edit(notPruning+old, pruning), apply.Delete, prunes},
		"perhaps, if prune is not stated":   {edit(flux("")+old, flux("")), apply.MayDelete, "may prune it because spec.prune is not set"},
		"not with prune: disabled":          {removed(fluxKey + "prune: disabled"), apply.Keep, doesNotPrune},
		"whatever the case of that value":   {removed(fluxKey + "prune: Disabled"), apply.Keep, doesNotPrune},
		"not with that as a label":          {edit(pruning+poolWith("labels: {"+fluxKey+"prune: disabled}", ""), pruning), apply.Keep, doesNotPrune},
		"with prune: enabled":               {removed(fluxKey + "prune: enabled"), apply.Delete, prunes},
		"perhaps with reconcile: disabled":  {removed(fluxKey + "reconcile: disabled"), apply.MayDelete, neverApplied},
		"perhaps with ssa: Ignore":          {removed(fluxKey + "ssa: Ignore"), apply.MayDelete, neverApplied},
		"not if the cluster has that":       {edit(pruning+annotated(fluxKey+"ssa: Ignore", "old"), pruning, observed), apply.Keep, doesNotPrune},
		"not if it prunes nothing anyway":   {edit(notPruning+annotated(fluxKey+"ssa: Ignore", "old"), notPruning), apply.Keep, doesNotPrune},
		"perhaps if the opt-out is skipped": {removed(fluxKey + "prune: disabled, " + fluxKey + "ssa: IfNotPresent"), apply.MayDelete, neverApplied},
		"perhaps if prune is a variable":    {edit(flux("prune: '${P}'")+old, flux("prune: '${P}'")), apply.MayDelete, "cannot be read"},
		"perhaps if its spec is skipped":    {edit(frozen+old, frozen), apply.MayDelete, "is not updated from git"},
		"despite ssa: IfNotPresent":         {removed(fluxKey + "ssa: IfNotPresent"), apply.Delete, prunes},
		"despite Helm's resource policy":    {removed(helmKeep), apply.Delete, prunes},
	}.run(t)
}

func TestHelmPrunes(t *testing.T) {
	removed := func(annotation string) change { return edit(release("")+annotated(annotation, "old"), release("")) }
	actions{
		"what the chart no longer has":       {removed(""), apply.Delete, "HelmRelease default/u " + prunes},
		"not with the resource policy keep":  {removed(helmKeep), apply.Keep, doesNotPrune},
		"despite another spelling of that":   {removed("helm.sh/resource-policy: Keep"), apply.Delete, prunes},
		"despite kustomize-controller's key": {removed(fluxKey + "prune: disabled"), apply.Delete, prunes},
	}.run(t)
}

func TestArgoCDPrunes(t *testing.T) {
	const automated, manual = "automated: {prune: true}", "a manual sync may prune it"
	removed := func(policy, annotation string) change {
		return edit(argoSync(policy)+annotated(annotation, "old"), argoSync(policy))
	}
	actions{
		"with automated pruning":                {removed(automated, ""), apply.Delete, "Application default/u " + prunes},
		"by the new definition":                 {edit(argoSync("")+old, argoSync(automated)), apply.Delete, prunes},
		"not with automated sync alone":         {removed("automated: {}", ""), apply.Keep, doesNotPrune},
		"perhaps, with manual sync":             {removed("", ""), apply.MayDelete, manual},
		"perhaps, if automation is disabled":    {removed("automated: {prune: true, enabled: false}", ""), apply.MayDelete, manual},
		"if automation is enabled explicitly":   {removed("automated: {prune: true, enabled: true}", ""), apply.Delete, prunes},
		"perhaps, with Prune=confirm":           {removed(automated, syncOptions+"Prune=confirm"), apply.MayDelete, manual},
		"not with Prune=false on the object":    {removed(automated, syncOptions+"Prune=false"), apply.Keep, doesNotPrune},
		"not with that among other options":     {removed(automated, syncOptions+"'Validate=false, Prune=false'"), apply.Keep, doesNotPrune},
		"perhaps with that on the Application":  {removed(automated+", syncOptions: [Prune=false]", ""), apply.MayDelete, "needs Argo CD 3.4"},
		"not even by hand with Prune=false":     {removed("", syncOptions+"Prune=false"), apply.Keep, doesNotPrune},
		"by the object's option if both differ": {removed(automated+", syncOptions: [Prune=confirm]", syncOptions+"Prune=false"), apply.Keep, doesNotPrune},
		"despite Delete=false":                  {removed(automated, syncOptions+"Delete=false"), apply.Delete, prunes},
		"despite Helm's resource policy":        {removed(automated, helmKeep), apply.Delete, prunes},
		"perhaps, in its previous destination": {
			edit(argo("destination: {name: east}")+old, argo("destination: {name: west}")), apply.MayDelete, "gets another destination",
		},
	}.run(t)
}

func TestAnApplicationLeavesItsSet(t *testing.T) {
	honored := inHead("set", func(u *target.Unit) { u.OwnPolicy = true })
	leaves := func(policy string, facts ...fact) change {
		spec := "syncPolicy: {" + policy + "}"
		return edit(appSet(spec)+old, appSetOf("", spec)+old, facts...)
	}
	actions{
		"it is deleted with its objects":      {leaves(""), apply.Delete, withObjects},
		"also under create-delete":            {leaves("applicationsSync: create-delete", honored), apply.Delete, withObjects},
		"create-only keeps it":                {leaves("applicationsSync: create-only", honored), apply.Keep, "stays in the cluster"},
		"create-update keeps it":              {leaves("applicationsSync: create-update", honored), apply.Keep, "stays in the cluster"},
		"the controller may override the set": {leaves("applicationsSync: create-only"), apply.MayDelete, "argocd-cmd-params-cm does not show"},
		"the set preserves resources":         {leaves("preserveResourcesOnDeletion: true"), apply.Keep, orphans},
		"the whole set is removed":            {edit(appSet("")+old, old), apply.Delete, withObjects},
	}.run(t)
}

func TestAUnitIsRemoved(t *testing.T) {
	removed := func(definition, annotation string) change {
		return edit(definition+annotated(annotation, "old"), folders)
	}
	instance := unit(manifest.FluxInstance, "name: flux", "sync: {kind: GitRepository, url: 'https://git.example.com/fleet', ref: refs/heads/main, path: pools}")
	actions{
		"a Kustomization that prunes":           {removed(pruning, ""), apply.Delete, withObjects},
		"the same, while the file remains":      {edit(pruning+old, old), apply.Delete, withObjects},
		"one that does not prune":               {removed(notPruning, ""), apply.Keep, orphans},
		"one that mirrors prune: false":         {removed(flux("prune: false, deletionPolicy: MirrorPrune"), ""), apply.Keep, orphans},
		"one with the policy Orphan":            {removed(flux("prune: true, deletionPolicy: Orphan"), ""), apply.Keep, orphans},
		"one with the policy Delete":            {removed(flux("prune: false, deletionPolicy: Delete"), ""), apply.Delete, withObjects},
		"one that waits for termination":        {removed(flux("prune: false, deletionPolicy: WaitForTermination"), ""), apply.Delete, withObjects},
		"one that is suspended":                 {removed(flux("prune: true, suspend: true"), ""), apply.Keep, orphans},
		"one whose object disables pruning":     {removed(pruning, fluxKey+"prune: disabled"), apply.Keep, orphans},
		"a HelmRelease":                         {removed(release(""), ""), apply.Delete, withObjects},
		"a suspended HelmRelease":               {removed(release("suspend: true"), ""), apply.Keep, orphans},
		"a HelmRelease whose object is kept":    {removed(release(""), helmKeep), apply.Keep, orphans},
		"the same, in any case and with spaces": {removed(release(""), "helm.sh/resource-policy: ' Keep '"), apply.Keep, orphans},
		"an Application with the finalizer":     {removed(argoWith(finalizer, ""), ""), apply.Delete, withObjects},
		"an Application without it":             {removed(argo(""), ""), apply.Keep, orphans},
		"an Application with another finalizer": {removed(argoWith("finalizers: [example.com/backup]", ""), ""), apply.Keep, orphans},
		"an Application with background deletion": {
			removed(argoWith("finalizers: [resources-finalizer.argocd.argoproj.io/background]", ""), ""), apply.Delete, withObjects,
		},
		"an Application whose object has Delete=false": {removed(argoWith(finalizer, ""), syncOptions+"Delete=false"), apply.Keep, orphans},
		"an Application whose object has Prune=false":  {removed(argoWith(finalizer, ""), syncOptions+"Prune=false"), apply.Delete, withObjects},
		"an Application whose object Helm would keep":  {removed(argoWith(finalizer, ""), helmKeep), apply.Keep, orphans},
		"a FluxInstance stops its controllers first":   {removed(instance, ""), apply.Keep, "FluxInstance default/flux " + orphans},
	}.run(t)
}

func TestTheOwnerDecidesWhetherARemovedUnitIsDeleted(t *testing.T) {
	const layout = "units/u.yaml"
	below := func(spec, child string, facts ...fact) change {
		return edit(root(spec)+child+old, root(spec), facts...)
	}
	sharedFile := edit(pruning+old, unit(manifest.ConfigMap, "name: settings", ""))
	with := func(c change, facts ...fact) change { return edit(c.before, c.after, facts...) }
	actions{
		"the parent prunes it":          {below("prune: true", pruning), apply.Delete, withObjects},
		"the parent is removed as well": {edit(root("prune: true")+pruning+old, folders), apply.Delete, withObjects},
		"the parent does not prune it":  {below("prune: false", pruning), apply.Keep, "stays in the cluster: Kustomization default/root"},
		"the parent may prune it":       {below("", pruning), apply.MayDelete, "may be removed, which deletes its objects: Kustomization default/root"},
		"it stays, and loses its files": {below("prune: false", pruning, inputsChanged), apply.MayDelete, "where it still prunes"},
		"it stays, and does not prune":  {below("prune: false", notPruning, inputsChanged), apply.Keep, "stays in the cluster"},
		"it goes, and loses its files":  {below("prune: true", pruning, inputsChanged), apply.Delete, withObjects},
		"the input may be partial":      {edit(pruning+old, folders, unowned(apply.Absent)), apply.MayDelete, withObjects},
		"its file keeps other objects":  {sharedFile, apply.Delete, withObjects},
		"its file no longer renders":    {with(sharedFile, inHead(layout, missingPart)), apply.MayDelete, withObjects},
		"its file was perhaps never applied": {
			with(sharedFile, inBase(layout, func(u *target.Unit) { u.NotApplied = true })), apply.MayDelete, withObjects,
		},
	}.run(t)
}

func TestAnIncompleteSideMakesADeletionUncertain(t *testing.T) {
	unseen := func(gk model.GroupKind, namespace, name string) fact {
		return func(_ *testing.T, _ *target.Comparison, options *apply.Options) {
			options.KnownOnlyByName = map[model.Reference]bool{{GroupKind: gk, Namespace: namespace, Name: name}: true}
		}
	}
	unseenPool, unseenUnit := unseen(pipelinetest.Pool, "team", "a"), unseen(manifest.Kustomization, "default", "u")
	listed := inHead("u", hasGap(render.Gap{Bounds: render.Bounds{Extent: render.OnlyListed}}))
	excluded := inHead("u", hasGap(render.Gap{Bounds: render.Bounds{Extent: render.OnlyListed}, Excluded: true}))
	actions{
		"the unit no longer renders":          {edit(notPruning+old, notPruning, inHead("u", missingPart)), apply.MayDelete, "can no longer be rendered"},
		"it lacked the same part before":      {edit(pruning+old, pruning, inHead("u", missingPart), inBase("u", missingPart)), apply.Delete, prunes},
		"a cluster has no gaps to compare":    {edit(notPruning+old, notPruning, inHead("u", missingPart), observed), apply.Keep, doesNotPrune},
		"a cluster, and a complete unit":      {edit(pruning+old, pruning, observed), apply.Delete, prunes},
		"a cluster, and a removed unit":       {edit(pruning+old, folders, observed), apply.Delete, withObjects},
		"a cluster, and an unrendered add-on": {edit(pruning+old, pruning, observed, listed), apply.MayDelete, "unless the object is in the part that could not be rendered"},
		"the same without pruning":            {edit(notPruning+old, notPruning, observed, listed), apply.Keep, doesNotPrune},
		"the same with an unrelated add-on":   {edit(pruning+old, pruning, observed, excluded), apply.Delete, prunes},
		"both revisions lack that add-on": {
			edit(pruning+old, pruning, listed, inBase("u", hasGap(render.Gap{Bounds: render.Bounds{Extent: render.OnlyListed}}))), apply.Delete, prunes,
		},

		"only the object's name is known":     {edit(pruning+old, pruning, unseenPool), apply.MayDelete, "the base has only the object's name"},
		"that is enough if nothing is pruned": {edit(notPruning+old, notPruning, unseenPool), apply.Keep, doesNotPrune},
		"only the unit's name is known":       {edit(notPruning+old, folders, unseenUnit), apply.MayDelete, "the base lacks its manifest"},
		"but the object opts out for Flux":    {edit(notPruning+annotated(fluxKey+"prune: disabled", "old"), folders, unseenUnit), apply.Keep, orphans},
		"but the object opts out for Helm": {
			edit(release("")+annotated(helmKeep, "old"), folders, unseen(manifest.HelmRelease, "default", "u")), apply.Keep, orphans,
		},
	}.run(t)
}

func TestAnObjectOfTheClusterMayHaveAHiddenName(t *testing.T) {
	const perhaps = "unless it is the MachineDeployment whose name is not known"
	other := delivered(pipelinetest.Pool, "name: b, namespace: team", "")
	variable := func(field string, use model.Use) fact {
		return inHead("u", func(u *target.Unit) { u.Objects[0].Placeholders = []model.Placeholder{{Field: field, Use: use}} })
	}
	encrypted := func(field string) fact { return inHead("u", hides(render.Opaque{Field: field})) }
	replaced := func(facts ...fact) change { return edit(pruning+old, pruning+other, facts...) }
	actions{
		"a name has a variable without a value": {replaced(observed, variable("metadata.name", model.Unsubstituted)), apply.MayDelete, perhaps},
		"a namespace has one":                   {replaced(observed, variable("metadata.namespace", model.ReplacedByName)), apply.MayDelete, perhaps},
		"a name is encrypted":                   {replaced(observed, encrypted("metadata.name")), apply.MayDelete, perhaps},
		"the variable has a value":              {replaced(observed, variable("metadata.name", model.ValueGiven)), apply.Delete, prunes},
		"the variable is in another field":      {replaced(observed, variable("spec.image", model.Unsubstituted)), apply.Delete, prunes},
		"another field is encrypted":            {replaced(observed, encrypted("spec.image")), apply.Delete, prunes},
		"the name is that of another kind":      {edit(pruning+old, pruning+addOn, observed, encrypted("metadata.name")), apply.Delete, prunes},
		"a revision hides the same names":       {replaced(encrypted("metadata.name")), apply.Delete, prunes},
		"nothing is pruned anyway":              {edit(notPruning+old, notPruning+other, observed, encrypted("metadata.name")), apply.Keep, doesNotPrune},
	}.run(t)
}

func TestTheStricterOfTwoDefinitionsDecides(t *testing.T) {
	const early = "can sync the new files before its own spec is updated"
	dropped := inBase("u", func(u *target.Unit) {
		u.DroppedByOldDefinition = map[model.Reference]bool{u.Objects[0].Reference(): true}
	})
	actions{
		"only the old one prunes":                {edit(pruning+old, notPruning, dropped), apply.MayDelete, early},
		"both prune":                             {edit(pruning+old, pruning, dropped), apply.Delete, prunes},
		"neither prunes":                         {edit(notPruning+old, notPruning, dropped), apply.Keep, doesNotPrune},
		"the old one is synced by hand":          {edit(argoSync("")+old, argoSync("automated: {}"), dropped), apply.MayDelete, early},
		"nobody syncs a removed one by hand":     {edit(argoSync("")+old, folders, dropped), apply.Keep, orphans},
		"both may prune":                         {edit(argoSync("")+old, argoSync(""), dropped), apply.MayDelete, "a manual sync may prune it"},
		"only the new one delivers it":           {edit(pruning+old, pruning+old, dropped), apply.MayDelete, early},
		"the same, but the old one never prunes": {edit(notPruning+old, pruning+old, dropped), apply.Unchanged, ""},
	}.run(t)
}

func TestAnotherUnitAdoptsAnObject(t *testing.T) {
	const race = "this can happen before the object is taken over by Kustomization default/v"
	adopter := secondFlux("prune: true")
	elsewhere := func(spec string) string {
		return file("other/README.md") + unit(manifest.Kustomization, "name: u", "path: other, "+spec)
	}
	unpaired := inBase("u", func(u *target.Unit) { u.OtherSide.OtherSide, u.OtherSide = nil, nil })
	actions{
		"from a removed unit that prunes":        {edit(pruning+old, adopter+old), apply.MayDelete, race},
		"from a removed unit that does not":      {edit(notPruning+old, adopter+old), apply.Unchanged, ""},
		"with an edit":                           {edit(notPruning+old, adopter+edited), apply.Update, ""},
		"from a remaining unit that prunes":      {edit(pruning+old, elsewhere("prune: true")+adopter+old), apply.MayDelete, race},
		"from a remaining unit that may prune":   {edit(flux("")+old, elsewhere("")+adopter+old), apply.MayDelete, race},
		"from a remaining unit that does not":    {edit(notPruning+old, elsewhere("prune: false")+adopter+old), apply.Unchanged, ""},
		"from no controller":                     {edit(old, adopter+old), apply.Unchanged, ""},
		"from a unit that nothing delivered":     {edit(pruning+old, adopter+old, inBase("u", func(u *target.Unit) { u.Undelivered = true })), apply.Unchanged, ""},
		"a unit does not race with its own name": {edit(pruning+old, pruning+old, unpaired), apply.Unchanged, ""},
	}.run(t)
}

func TestHelmControllerReinstallsARelease(t *testing.T) {
	const identity, chart = "has another release name or namespace", "has a chart of another name"
	becomes := func(after string, facts ...fact) change { return edit(release("")+old, after+old, facts...) }
	kept := annotated(helmKeep, "old")
	unread := func(u *target.Unit) { u.Chart = "" }
	actions{
		"with another release name":         {becomes(release("releaseName: other")), apply.Recreate, identity},
		"with another target namespace":     {becomes(release("releaseName: u, targetNamespace: other")), apply.Recreate, identity},
		"with another storage namespace":    {becomes(release("storageNamespace: other")), apply.Recreate, identity},
		"not if the defaults are written":   {becomes(release("releaseName: u, targetNamespace: default, storageNamespace: default")), apply.Unchanged, ""},
		"but spares an object that is kept": {edit(release("")+kept, release("releaseName: other")+kept), apply.Unchanged, ""},
		"with another chart name":           {becomes(releaseOf("other", "")), apply.Recreate, chart},
		"not with InPlaceUpdate":            {becomes(releaseOf("other", "upgrade: {chartNameChangeStrategy: InPlaceUpdate}")), apply.Unchanged, ""},
		"not if the old name is unknown":    {becomes(release(""), inBase("u", unread)), apply.Unchanged, ""},
		"not if the new name is unknown":    {becomes(release(""), inHead("u", unread)), apply.Unchanged, ""},
		"a Kustomization has no release":    {edit(pruning+old, flux("prune: true, targetNamespace: team")+old), apply.Unchanged, ""},
	}.run(t)
}

func TestAnObjectBecomesAHelmHook(t *testing.T) {
	const hook = "helm.sh/hook: post-install"
	actions{
		"the upgrade removes it":       {edit(release("")+old, release("")+annotated(hook, "old")), apply.Delete, "it becomes a Helm hook"},
		"unless it is kept":            {edit(release("")+annotated(helmKeep, "old"), release("")+annotated(hook, "old")), apply.Update, ""},
		"it was a hook already":        {edit(release("")+annotated(hook, "old"), release("")+annotated(hook, "new")), apply.Update, ""},
		"a Kustomization has no hooks": {edit(pruning+old, pruning+annotated(hook, "old")), apply.Update, ""},
	}.run(t)
}
