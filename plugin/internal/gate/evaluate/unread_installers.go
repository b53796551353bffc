package evaluate

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/gaps"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate/internal/management"
)

// accountForUnreadInstallers finds the ManifestWorks and the like that are pruned although it is unknown what they
// have installed. It also finds those that stay but lose a pool, although the role cannot read them. While such a
// wrapper holds a pool, no sync passes without its approval, so the approvals show which of them held one.
func accountForUnreadInstallers(mgmt management.Cluster, options Options) ([]Change, error) {
	if !options.Limits.Active() {
		return nil, nil
	}
	hasLedger := options.Approvals.Ledger != nil
	if hasLedger && len(options.PrunedUnexamined)+len(options.UnreadWrappers) > 0 {
		if err := options.Approvals.load(&gate.Input{New: mgmt.Written}); err != nil {
			return nil, err
		}
	}

	changes := lists.FilterMap(options.PrunedUnexamined, func(ref model.Reference) (Change, bool) {
		entry := unreadInstallerChange(ref, "the sync may delete it, and with it what it has installed, which is unknown and may include pools")
		entry.needed.request.How = "grant the role the verb get on its kind, or add the object to the dump, if either lacks it"
		return entry, mayHaveInstalledPools(entry.needed.request, options.Approvals)
	})
	if !hasLedger {
		return changes, nil
	}
	return append(changes, lists.FilterMap(options.UnreadWrappers, func(ref model.Reference) (Change, bool) {
		entry := unreadInstallerChange(ref, "it cannot be read from the cluster, and its last approval is for content that this change removes, which may be a pool")
		return entry, hasApprovalOfOtherContent(mgmt, entry.needed.request, options)
	})...), nil
}

// mayHaveInstalledPools reports whether the removal of an object that cannot be read needs an approval. A preflight has
// checked the earlier syncs, so a wrapper without any approval, such as an ordinary Policy, held no pool.
func mayHaveInstalledPools(removal approvalRequest, approvals Approvals) bool {
	kind := removal.Object.GroupKind()
	if approvals.InPreflight && manifest.IsWrapper(kind) {
		return len(approvals.Ledger.Entries(approval.UnitSubject(removal).ID, "")) > 0
	}
	return inventory.IsInstaller(kind)
}

// unreadInstallerChange asks for the approval that git gives to the removal of a unit.
func unreadInstallerChange(ref model.Reference, reason string) Change {
	entry := Change{Type: Object, Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Disposition: Unaccounted, Reason: reason}
	entry.object = inventory.ObjectWithOnlyName(ref)
	entry.needed = &neededApproval{request: approvalRequest{
		Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name, Object: entry.object,
		Message: entry.Title() + ": " + reason, Note: reason, OrReview: true, IsDeletion: true,
		Digest: gaps.RemovalDigest(render.ID{Kind: ref.Kind, Namespace: ref.Namespace, Name: ref.Name}),
	}}
	return entry
}

// hasApprovalOfOtherContent reports whether a wrapper has an approval that is neither for its removal nor for
// its desired manifest. The latter exists without a pool if, for example, an embedded Namespace was removed.
func hasApprovalOfOtherContent(mgmt management.Cluster, removal approvalRequest, options Options) bool {
	subject := approval.UnitSubject(removal)
	upToDate := []string{subject.Entry().Digest}
	if desired := mgmt.Desired.Find(removal.Object.Reference()); desired != nil {
		edit := removal
		edit.Digest = objectReporter{mask: options.Approvals.mask}.digest(mgmt, &objectChange{action: created, new: desired})
		upToDate = append(upToDate, approval.UnitSubject(edit).Entry().Digest)
	}
	return slices.ContainsFunc(options.Approvals.Ledger.Entries(subject.ID, ""), func(e approval.Entry) bool {
		return !slices.Contains(upToDate, e.Digest)
	})
}
