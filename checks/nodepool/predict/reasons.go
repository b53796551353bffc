package predict

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"

// Each reason in this file has a key, followed by the text that reports show. The text can be reworded.
// The key must never change, because users' baselines store a hash of it.

// These name an edit, or complete a sentence that names one.
var (
	inObject = wording.Phrase{
		Key:  "%s %s: ",
		Text: "%s %s: ",
	}
	fieldHasUnknownEffect = wording.Phrase{
		Key:  "%s changes, with unknown effect on nodes",
		Text: "%s changes, with unknown effect on nodes",
	}
	annotationChanged = wording.Phrase{
		Key:  "%s %s: annotation %s changes",
		Text: "%s %s: annotation %s changes",
	}
	hasUnknownEffect = wording.Phrase{
		Key:  "%s, with unknown effect on nodes",
		Text: "%s, with unknown effect on nodes",
	}
	alsoChangesTemplate = wording.Phrase{
		Key:  "%s, so the machine template does",
		Text: "%s, and so does the machine template",
	}
	whichChangesTemplate = wording.New(
		", and with it the machine template",
		", which changes the machine template",
	)
	blockChangesTemplate = wording.Phrase{
		Key:  "%s changes, and with it the machine template",
		Text: "%s changes, which changes the machine template",
	}
	olderOperatorMayRoll = wording.Phrase{
		Key:  "%s changes, which an operator before v%s may hash into the machine template",
		Text: "%s changes, which a HyperShift operator before v%s may treat as a change of the machine template",
	}
	defaultStreamUnknown = wording.New(
		", and whether that is the default of the release is not known",
		", and the default OS stream of the release could not be determined",
	)
	changesBootImage = wording.Phrase{
		Key:  ", which changes the boot image: the nodes run %s",
		Text: ", which changes the boot image: the nodes run %s",
	}
	sizeDropped = wording.New(
		"neither spec.replicas nor spec.autoScaling is set any more, which scales the pool to zero",
		"neither spec.replicas nor spec.autoScaling is set any more, which scales the pool to zero; to keep its machines, set one of them again",
	)
)

// These are about the ConfigMaps of spec.config and spec.tuningConfig.
var (
	configMapNotInBase = wording.Phrase{
		Key:  "%s: ConfigMap %s is not in the base, so whether its content changes is not known",
		Text: "%s: ConfigMap %s is not in the base, so whether its content changes is unknown",
	}
	configMapEncrypted = wording.Phrase{
		Key:  "%s: ConfigMap %s is encrypted, so its content cannot be compared",
		Text: "%s: ConfigMap %s is encrypted, so its content cannot be compared",
	}
	configMapEdited = wording.Phrase{
		Key:  "%s: the content of ConfigMap %s changes",
		Text: "%s: the content of ConfigMap %s changes",
	}
	tuningUnreadable = wording.New(
		"; add the ConfigMaps to the input to see whether kernel arguments change",
		"; add the ConfigMaps to the input to see whether kernel arguments change",
	)
	mayChangeKernelArguments = wording.New(
		", which may change kernel arguments",
		", which may change kernel arguments",
	)
)

// These are about the HostedCluster and the objects that it refers to.
var (
	clusterNotInBase = wording.Phrase{
		Key:  "HostedCluster %s is not in the base, so what changes in it is not known",
		Text: "HostedCluster %s is not in the base, so what changes in it is unknown",
	}
	noProxyListChanges = wording.Phrase{
		Key:  "HostedCluster %s: its networks or region change, and with them the no-proxy list of the nodes",
		Text: "HostedCluster %s: its networks or region change, and with them the no-proxy list of the nodes",
	}
	sshKeyNotInBase = wording.Phrase{
		Key:  "HostedCluster %s: the content of Secret %s is not in the base, so whether the SSH key changes is not known",
		Text: "HostedCluster %s: the content of Secret %s is not in the base, so whether the SSH key changes is unknown",
	}
	sshKeyChanges = wording.Phrase{
		Key:  "HostedCluster %s: the SSH key in Secret %s changes",
		Text: "HostedCluster %s: the SSH key in Secret %s changes",
	}
	defaultWrittenOut = wording.Phrase{
		Key:  ", which keeps the value but counts as an edit%s",
		Text: ", which keeps the value, but counts as an edit for a HyperShift operator from v0.1.87%s",
	}
	deploysPostponedChange = wording.New(
		", and deploys a postponed change",
		", and so rolls out a change that the operator has postponed",
	)
	mayDeployPostponedChange = wording.New(
		", and may deploy a postponed change",
		", and so rolls out any change that the operator has postponed",
	)
	kubeVirtNetworkChanges = wording.New(
		"the MachineConfig for IPv6 without the default network is added or removed",
		"the edit adds or removes the MachineConfig that KubeVirt nodes get if they have IPv6 and no default network",
	)
	kubeVirtNetworkMayChange = wording.New(
		"the MachineConfig for IPv6 without the default network may be added or removed",
		"the edit may add or remove the MachineConfig that newer HyperShift operators give to KubeVirt nodes if they have IPv6 and no default network",
	)
	appliesSince423 = wording.New(
		", which counts from release 4.23 on, and the pool's release is not known",
		", which affects nodes of release 4.23 or later, and the pool's release is unknown",
	)
)

// These are about the release, and about the images that the operator adds to the ignition payload.
var (
	versionChanges = wording.Phrase{
		Key:  "spec.release.image: version %s becomes %s",
		Text: "spec.release.image: version %s -> %s",
	}
	versionMayChange = wording.New(
		"spec.release.image changes, and whether that is another version is not known",
		"spec.release.image changes, and the input does not show whether the OpenShift version changes too",
	)
	otherImageOfVersion = wording.Phrase{
		Key:  "spec.release.image becomes another image of version %s, which rolls nodes if its HAProxy image differs",
		Text: "spec.release.image becomes another image of version %s, which rolls nodes if its HAProxy image differs",
	}
	awaitsClusterUpgrade = wording.Phrase{
		Key:  "%s: the pool gets it if the HostedCluster completes its upgrade",
		Text: "%s: the pool gets this release only if the HostedCluster completes its upgrade",
	}
	refusalEnds = wording.Phrase{
		Key:  "%s, but the change lets the HyperShift operator accept this release",
		Text: "%s, but the change lets the HyperShift operator accept this release",
	}
	onDeleteEnds = wording.New(
		"the strategy is no longer OnDelete, so any outdated machines are replaced",
		"the strategy is no longer OnDelete, so any outdated machines are replaced",
	)
	proxyImageChanges = wording.Phrase{
		Key:  "annotation %s changes",
		Text: "annotation %s changes",
	}
	sharedIngressChanges = wording.Phrase{
		Key:  "HostedCluster %s joins or leaves the shared ingress, which changes the HAProxy image",
		Text: "HostedCluster %s joins or leaves the shared ingress, which changes the HAProxy image",
	}
	releaseReachesPayload = wording.Phrase{
		Key:  "the release of HostedCluster %s changes, whose control plane operator image is in the payload behind an HTTPS proxy",
		Text: "the release of HostedCluster %s changes, and behind an HTTPS proxy the nodes' ignition payload names an image of that release",
	}
	operatorRollsOnPayload = wording.Phrase{
		Key:  "%s: this operator rolls nodes on any payload change",
		Text: "%s; this version of the HyperShift operator rolls nodes whenever their ignition payload changes",
	}
	rolloutHashMayBeStale = wording.Phrase{
		Key:  "%s: the pool's rollout baseline may be left over from an earlier operator, so whether this one defers that is not known",
		Text: "%s; the HyperShift operator may roll nodes now or wait for the next rollout, because the pool's rollout hash may have been recorded by an earlier operator version",
	}
	operatorMayDefer = wording.Phrase{
		Key:  "%s: whether the operator rolls nodes on that or defers it is not known",
		Text: "%s; depending on its version, the HyperShift operator rolls nodes now or waits for the next rollout",
	}
)

// These are about a pool that only the base or only the manifests have.
var (
	poolMayExist = wording.New(
		"whether the pool exists is not known: the base has no NodePool of its HostedCluster",
		"the pool may be new or may already exist, because the base has no NodePool of the same HostedCluster",
	)
	refusalAccepted = wording.Phrase{
		Key:  "the refusal of %s %s is accepted",
		Text: "it is unknown what a cluster does if it takes the change of %s %s instead of refusing it",
	}
)

// No verdict gives these reasons, but files of earlier releases may store the hashes of their keys.
//
//nolint:unused // TestReasonKeys reads the keys from the source.
var (
	poolRemoved = wording.New(
		"it is no longer in the input: if pruning is enabled, its machines are deleted",
		"it is no longer in the input: if pruning is enabled, its machines are deleted",
	)
	trustBundleEdited = wording.Phrase{
		Key:  "the content of ConfigMap %s changes, and the operator hashes it",
		Text: "the content of ConfigMap %s changes, and the operator hashes it",
	}
	clusterRemoved = wording.Phrase{
		Key:  "HostedCluster %s is no longer in the input: if pruning is enabled, the machines of its pools are deleted",
		Text: "HostedCluster %s is no longer in the input: if pruning is enabled, the machines of its pools are deleted",
	}
)

// These are about earlier edits that reach the nodes when a pause ends or an error is repaired.
var (
	pauseEnds = wording.New(
		"the pause ends",
		"the pause ends",
	)
	pauseEndsAt = wording.Phrase{
		Key:  "the pause ends at %s",
		Text: "the pause ends at %s",
	}
	pendingChangeRolls = wording.Phrase{
		Key:  "%s, and the pending change reaches the nodes",
		Text: "%s, and the pending change reaches the nodes",
	}
	conditionShowsPending = wording.Phrase{
		Key:  "%s, and condition %s says that a change is pending",
		Text: "%s, and condition %s says that a change is pending",
	}
	changeMayBePending = wording.Phrase{
		Key:  "%s, and whether a change is pending is not known: the base has no status",
		Text: "%s, and the base has no status that shows whether an earlier change is waiting to roll out",
	}
	clusterPauseEnds = wording.Phrase{
		Key:  "the pause of HostedCluster %s ends",
		Text: "the pause of HostedCluster %s ends",
	}
	reconcilesAgain = wording.New(
		"the operator reconciles the pool again",
		"the operator reconciles the pool again",
	)
	configMayBeUndeployed = wording.Phrase{
		Key:  "%s, and whether its configuration is still the deployed one is not known",
		Text: "%s, and the base does not show whether the nodes already have the pool's configuration",
	}
	mayBeTakenAsRolledOut = wording.New(
		"; the upgraded operator may take it as rolled out",
		"; the edit may be lost, because the upgraded HyperShift operator takes the configuration that it finds when the pool continues as rolled out: "+
			"first let the pool continue, and make the edit once the NodePool has the annotation nodePoolCurrentRolloutConfig",
	)
	mayOnlyRestore = wording.New(
		"; nothing rolls if the result is what the operator last applied",
		"; nothing rolls if this edit only restores what the HyperShift operator last applied",
	)
	templateDiffers = wording.Phrase{
		Key:  "%s differs from the deployed machine template",
		Text: "%s differs from the deployed machine template",
	}
	templateMayDiffer = wording.Phrase{
		Key:  "whether %s differs from the deployed machine template is not known",
		Text: "whether %s differs from the deployed machine template is unknown",
	}
	editedWhileStopped = wording.New(
		"the NodePool was edited while it was not reconciled, and whether that changed its machine template is not known",
		"the NodePool was edited while it was not reconciled, and whether that changed its machine template is unknown",
	)
	templateUnreadable = wording.Phrase{
		Key:  "whether an edit of the machine template is pending is not known: %s %s could not be read; gitops/rbac/check.yaml grants that",
		Text: "an edit of the machine template may be pending, but %s %s could not be read (the role in gitops/rbac/check.yaml allows reading it)",
	}
	workloadUnreadable = wording.New(
		"whether an edit of the machine template is pending is not known: the pool's MachineDeployment or MachineSet could not be read",
		"an edit of the machine template may be pending, but the pool's MachineDeployment or MachineSet could not be read",
	)
)
