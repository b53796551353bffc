package apply

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' baselines and approvals store a hash of it.

// These say what a unit that remains does to an object that it no longer renders. The first one is
// completed by one of the others.
var (
	noLongerIncluded = wording.Phrase{
		Key:  "%s no longer delivers it%s",
		Text: "%s no longer includes the object%s",
	}
	andPrunes = wording.New(
		", and prunes it",
		", and prunes it",
	)
	andPruneNotSet = wording.New(
		", and does not say whether it prunes",
		", and may prune it because spec.prune is not set",
	)
	andSyncPolicyMayBeIgnored = wording.New(
		", and argocd-cmd-params-cm does not show that its applicationsSync holds",
		", and may delete it because argocd-cmd-params-cm does not show that Argo CD honours the ApplicationSet's applicationsSync",
	)
	andManualSyncMayPrune = wording.New(
		", and a manual sync may prune it",
		", and a manual sync may prune it",
	)
	optionNeedsNewerArgoCD = wording.Phrase{
		Key:  "; %[1]s=false in an Application needs Argo CD 3.4, which the input does not show: first annotate the object itself with %[2]s: %[1]s=false",
		Text: "; %[1]s=false in an Application needs Argo CD 3.4, which the input does not show: first annotate the object itself with %[2]s: %[1]s=false",
	}
)

// These say why an object that has left the repository is, or may be, deleted.
var (
	unrenderedMayDropObject = wording.Phrase{
		Key:  "%s no longer renders, and may no longer deliver it",
		Text: "%s can no longer be rendered, so it may no longer include the object",
	}
	unrenderedMayDropChild = wording.Phrase{
		Key:  "%s no longer renders, and may no longer define %s",
		Text: "%s can no longer be rendered, so it may no longer define %s",
	}
	destinationChanges = wording.Phrase{
		Key:  "%s has another destination",
		Text: "%s gets another destination, and may delete its objects from the old destination",
	}
	removedWithPruneFlag = wording.New(
		"it is no longer in the input, and --prune is set",
		"the manifest is no longer in the input, and --prune is set, so the object counts as deleted",
	)
	removedWithoutController = wording.New(
		"it is no longer in the input, and no known controller says whether it is pruned",
		"the manifest is no longer in the input, and no Flux or Argo CD object shows whether it will be pruned",
	)
	removedUnitStillPrunes = wording.Phrase{
		Key:  "%s is removed from the repository but stays in the cluster, where it still prunes",
		Text: "%s is removed from the repository but stays in the cluster, where it still prunes",
	}
	removedWithUnknownSettings = wording.Phrase{
		Key:  "%s is removed, and the base lacks its definition, which says whether its objects go with it",
		Text: "%s is removed, and the base lacks its manifest, whose settings decide whether its objects are deleted too",
	}
	removedWithCaveat = wording.Phrase{
		Key:  "%s is removed%s",
		Text: "%s is removed%s",
	}
	mayBeRemovedWithObjects = wording.Phrase{
		Key:  "%s may be removed, which deletes its objects: %s",
		Text: "%s may be removed, which deletes its objects: %s",
	}
	removedWithObjects = wording.Phrase{
		Key:  "%s is removed, which deletes its objects",
		Text: "%s is removed, which deletes its objects",
	}
	deletedUnless = wording.Phrase{
		Key:  "%s, unless %s",
		Text: "%s, unless %s",
	}
	mayBeProtected = wording.New(
		"it opts out: the base has only its name",
		"an annotation protects the object (the base has only the object's name)",
	)
	mayHaveHiddenName = wording.Phrase{
		Key:  "it is the %s whose name is not known",
		Text: "it is the %s whose name is not known",
	}
	mayBeInUnrenderedPart = wording.New(
		"the part that is not rendered has it",
		"the object is in the part that could not be rendered",
	)
	protectionNotApplied = wording.Phrase{
		Key:  "%s skips it because of %s, so its protection may not be applied",
		Text: "%s may delete the object: it skips updates of a manifest with `%s`, so the protection in git may never have reached the cluster",
	}
	protectionUnreadable = wording.Phrase{
		Key:  "%s of %s cannot be read",
		Text: "%s of %s cannot be read, so the object may be pruned",
	}
	settingsMayBeOutdated = wording.Phrase{
		Key:  "%s is not updated, and may still prune",
		Text: "%s is not updated from git, so it may still prune the object",
	}
	maySyncEarly = wording.Phrase{
		Key:  "%s can sync the new files before it gets its new definition, and would then prune it",
		Text: "%s can sync the new files before its own spec is updated, and would then prune the object",
	}
)

// These say why an object is deleted along with its Namespace, its CRD or its unit.
var (
	containerRemoved = wording.Phrase{
		Key:  "%s is removed: %s",
		Text: "%s is removed because %s",
	}
	mayBeInRemovedNamespace = wording.Phrase{
		Key:  "its namespace is unknown, and %s %s is removed: %s",
		Text: "its namespace is unknown and may be the %s %s, which is removed because %s",
	}
	itsProject = wording.New(
		"its Project",
		"its namespace (an OpenShift Project)",
	)
	itsContainer = wording.Phrase{
		Key:  "its %s",
		Text: "its %s",
	}
	deletedWithUnit = wording.Phrase{
		Key:  "it is deleted with %s: %s",
		Text: "it is deleted with %s, which in turn is deleted because %s",
	}
	targetNamespaceRemoved = wording.Phrase{
		Key:  "%s %s is removed",
		Text: "%s %s is removed",
	}
)

// These say why an object is deleted although the repository still has it.
var (
	becomesHook = wording.Phrase{
		Key:  "it becomes a Helm hook, so the upgrade of %s removes it from the release",
		Text: "it becomes a Helm hook, so the upgrade of %s removes it from the release",
	}
	deletedBeforeAdoption = wording.Phrase{
		Key:  "%s; that races with its adoption by %s",
		Text: "%s; this can happen before the object is taken over by %s",
	}
	releaseRenamed = wording.Phrase{
		Key:  "%s has another release name or namespace, so it is uninstalled first",
		Text: "%s has another release name or namespace, so it is uninstalled first",
	}
	chartRenamed = wording.Phrase{
		Key:  "%s has a chart of another name, so it is uninstalled first",
		Text: "%s has a chart of another name, so it is uninstalled first",
	}
	leavesBundle = wording.Phrase{
		Key:  "it leaves the Rancher Fleet bundle %s, whose Helm release may delete it",
		Text: "the change removes the object from the Rancher Fleet bundle %s, so the bundle's Helm release may delete the object",
	}
	uninstalledAsRemediation = wording.Phrase{
		Key:  "%s is uninstalled, because its remediation strategy is uninstall",
		Text: "%s is uninstalled, because its remediation strategy is uninstall",
	}
	ifEditIsRefused = wording.Phrase{
		Key:  "if the edit of %s %s is refused, %s",
		Text: "if the edit of %s %s is refused, %s",
	}
	helmUpgradeRefused = wording.Phrase{
		Key:  "the upgrade is refused, so %s",
		Text: "the cluster refuses the Helm upgrade, so %s",
	}
	recreatedByForce = wording.Phrase{
		Key:  "the update is refused, so %s deletes and recreates it under force",
		Text: "the update is refused, so %s deletes and recreates the object, because the force option is on",
	}
	recreatedAsHelmHook = wording.New(
		"it is a Helm hook, which every upgrade deletes and creates again",
		"it is a Helm hook, which every upgrade deletes and creates again",
	)
	recreatedAsArgoCDHook = wording.New(
		"it is an Argo CD hook, which every sync deletes and creates again",
		"it is an Argo CD hook, which every sync deletes and creates again",
	)
	recreatedByReplace = wording.Phrase{
		Key:  "%s deletes and recreates it, because of Force=true and Replace=true",
		Text: "%s deletes and recreates it, because of Force=true and Replace=true",
	}
)

// These say why the manifests do not show whether an object changes.
var (
	updatesNoLongerSkipped = wording.Phrase{
		Key:  "%s is removed, so earlier edits are applied now",
		Text: "%s is removed, so earlier edits are applied now",
	}
	fieldNoLongerIgnored = wording.Phrase{
		Key:  "%s is no longer ignored, so earlier edits of it are applied now",
		Text: "%s is no longer ignored, so earlier edits of it are applied now",
	}
	opaqueFieldMayChange = wording.Phrase{
		Key:  "%s %s, and may have changed",
		Text: "%s %s, and may have changed",
	}
	opaqueReplicasMayBeDropped = wording.Phrase{
		Key:  "%s %s, and may be dropped, which can delete machines",
		Text: "%s %s, and may be dropped, which can delete machines",
	}
	onlyHelm4Changes = wording.Phrase{
		Key:  "Helm 4 would change %s, and Helm 3 would not",
		Text: "Helm 4 would change %s, and Helm 3 would not",
	}
	mayExistAlready = wording.Phrase{
		Key:  "it may exist already: %s could not be rendered in the base",
		Text: "it may exist already: %s could not be rendered in the base",
	}
	componentUnavailable = wording.Phrase{
		Key:  "a component of %s is not available",
		Text: "a component of %s is not available",
	}
)
