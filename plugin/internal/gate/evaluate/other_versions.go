package evaluate

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/ownership"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// kubectl saves an object as v1beta2, even if its manifest is v1beta1. Only the cluster can convert every kind, so
// a comparison with such a dump is inexact. This file keeps that from passing an edit, and says how to avoid it.

func isStoredInOtherVersion(old, changed *model.Object) bool {
	return ownership.IsFromCluster(old) && old.APIVersion != changed.APIVersion && kinds.IsMachineAPIGroup(old.Group())
}

// droppedRenamedFields returns the fields that the manifest removes, and that the stored object has under other names.
func droppedRenamedFields(stored, changed *model.Object) []field {
	return lists.FilterMap(ownership.Dropped(stored, changed), func(path []string) (field, bool) {
		return field{path: path, new: changed.Get(path...)}, !slices.Contains(path, "*") && !stored.Find(path...).Present()
	})
}

// mayHideRefusal reports whether the provider would refuse an edit that the base's API version hides.
func (c *objectChange) mayHideRefusal() bool {
	if !c.isAcceptedUpdate() || !isStoredInOtherVersion(c.old, c.new) {
		return false
	}
	description, isDescribed := provider.Lookup(c.new.Group(), c.new.Kind)
	editsSpec := slices.ContainsFunc(c.fields, func(f field) bool { return f.path[0] == "spec" })
	if !isDescribed || !editsSpec || !description.NeedsConversion(manifest.ToMap(c.old), manifest.ToMap(c.new)) {
		return false
	}
	// The provider has accepted the last applied spec, and nobody can have edited an immutable field since.
	applied := ownership.LastAppliedSpec(c.old, c.new.APIVersion)
	return !applied.Exists() || !crd.Equal(applied, cmp.Or(c.written, c.new).Find("spec"))
}

// otherVersionNotes names the kinds that were compared across API versions. For a dump that is common, so it is said
// only about the namespaces in which the gate blocks something.
func otherVersionNotes(mgmtResults []mgmtResult, findings []model.Finding) []string {
	hasError := map[string]bool{}
	for _, f := range findings {
		if f.Severity == model.Error && f.Suppressed == nil && f.Object != nil {
			hasError[f.Object.Namespace] = true
		}
	}

	var notes []string
	for _, evaluated := range mgmtResults {
		mgmt := evaluated.mgmt
		resources := lists.SortedUnique(lists.FilterMap(mgmt.Desired.All(), func(o *model.Object) (string, bool) {
			isRelevant := mgmt.Change.Live || hasError[o.Namespace]
			if !isRelevant || !isStoredInOtherVersion(mgmt.Base.Find(o.Reference()), o) {
				return "", false
			}
			return o.Kind + "." + o.Version() + "." + o.Group(), true
		}))
		switch {
		case len(resources) == 0:
		case mgmt.Change.Live:
			notes = append(notes, "The cluster did not return "+lists.JoinAtMost(resources, 3)+", so another API version was compared, and "+
				"a renamed field can look like an edit. Check that the cluster serves that version, and that its conversion webhook is running.")
		default:
			notes = append(notes, "The base has objects in another API version than their manifests, so a renamed field can look like an edit. "+
				"Replace those objects with the output of `"+shell.Command("kubectl get %s -A -o yaml --show-managed-fields", strings.Join(resources, ","))+"`.")
		}
	}
	return notes
}
