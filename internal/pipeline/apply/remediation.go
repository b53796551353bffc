package apply

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// uninstallsOnFailure reports whether helm-controller uninstalls a release whose upgrade fails.
func uninstallsOnFailure(u *target.Unit) bool {
	if !definedBy(u, manifest.HelmRelease) {
		return false
	}
	upgrade := u.Definition.Find("spec", "upgrade")
	remediation := upgrade.Find("remediation")
	if remediation.Find("strategy").Text() != "uninstall" || upgrade.Find("strategy", "name").Text() == "RetryOnFailure" {
		return false
	}
	// Each retry follows a remediation, and a negative number retries for ever.
	retries := remediation.Find("retries")
	hasRetries := retries.Exists() && retries.Text() != "0"
	return hasRetries || manifest.IsTrue(remediation.Find("remediateLastFailure"))
}

// markUninstallRemediation marks the objects that are deleted if a HelmRelease's upgrade fails. If the
// release has an edit that is likely to be refused, their action becomes MayDelete.
func markUninstallRemediation(outcomes []*Outcome) {
	releases := map[*target.Unit][]*Outcome{}
	for _, o := range outcomes {
		if len(o.RenderedInHead) == 0 {
			continue
		}
		if u := o.RenderedInHead[0].Unit; uninstallsOnFailure(u) {
			releases[u] = append(releases[u], o)
		}
	}

	for u, objects := range releases {
		markReleaseObjects(u, objects)
	}
}

func markReleaseObjects(u *target.Unit, objects []*Outcome) {
	uninstall := uninstalledAsRemediation.With(u.String())

	var risk effect
	if i := slices.IndexFunc(objects, (*Outcome).mayBeRefused); i >= 0 {
		risk = effect{MayDelete, ifEditIsRefused.With(objects[i].Kind, objects[i].Name, uninstall)}
	}

	for _, o := range objects {
		if len(o.Old) == 0 || helmKeepsOnUninstall(o.Old[0]) {
			continue
		}
		o.WhyUninstalledIfRefused = helmUpgradeRefused.With(uninstall)
		if o.Action == Update {
			o.WhyDeletedIfRefused = o.WhyUninstalledIfRefused
		}
		o.escalate(risk)
	}
}

// mayBeRefused reports whether an update edits a field that its provider may treat as immutable.
func (o *Outcome) mayBeRefused() bool {
	if o.Action != Update || manifest.Canonical(o.Old[0].Find("spec")) == manifest.Canonical(o.Desired[0].Find("spec")) {
		return false
	}
	kind, described := provider.Lookup(o.Group, o.Kind)
	if !described {
		// The Cluster API contract asks for immutable infrastructure templates.
		return kinds.DescribesMachines(o.GroupKind) && strings.HasSuffix(o.Kind, "MachineTemplate")
	}
	admission := kind.Admit(manifest.ToMap(o.Old[0]), manifest.ToMap(o.Desired[0]))
	return admission.Uncertain || len(admission.Refusals) > 0
}
