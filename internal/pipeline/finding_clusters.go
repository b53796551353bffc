package pipeline

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apply"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/target"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// AssignFindings sets the management cluster of the findings that lack one. The scopes are those from which
// the findings may come. If several report an object of the name, the finding's Folder must name one.
func AssignFindings(findings []*model.Finding, scopes ...*Scope) {
	// The key has no API group, because a finding about a deleted pool has none.
	type objectName struct{ kind, namespace, name string }
	unassigned := map[objectName][]*model.Finding{}
	for _, f := range findings {
		if f.Object != nil && f.ManagementCluster == "" {
			name := objectName{f.Object.Kind, f.Object.Namespace, f.Object.Name}
			unassigned[name] = append(unassigned[name], f)
		}
	}
	if len(unassigned) == 0 {
		return
	}

	type place struct{ folder, cluster string }
	places := map[objectName][]place{}
	for _, s := range scopes {
		for _, o := range s.orderedOutcomes {
			name := objectName{o.Kind, o.Namespace, o.Name}
			if len(unassigned[name]) > 0 && (len(scopes) == 1 || s.isInReport(o)) {
				places[name] = append(places[name], place{s.Folder, s.change.ClusterName(o)})
			}
		}
	}

	for name, all := range places {
		all = lists.Distinct(all)
		for _, f := range unassigned[name] {
			if own := lists.Filter(all, func(p place) bool { return len(all) == 1 || p.folder == f.Folder }); len(own) == 1 {
				f.ManagementCluster = own[0].cluster
			}
		}
	}
}

// ClusterName returns the name that Identities gives to the management cluster of an object. It is empty
// if the outcome is nil, or stands for the objects of several clusters.
func (c *Change) ClusterName(o *apply.Outcome) string {
	if o == nil || isMerged(o) {
		return ""
	}
	rendered, units := o.RenderedInHead, c.Units.Head
	if len(rendered) == 0 {
		rendered, units = o.RenderedInBase, c.Units.Base
	}
	if len(rendered) == 0 {
		return ""
	}

	if !manifest.IsUnit(rendered[0].Object.Object) {
		return ClusterOfOutput(rendered[0].Unit).Name()
	}

	// One outcome can have the HelmReleases of several clusters: see definitionsWithSameNames.
	names := lists.Distinct(lists.Map(rendered, func(definition target.DeliveredObject) string {
		isDefined := func(u *target.Unit) bool {
			return u.Definition != nil && u.Definition.Object == definition.Object.Object
		}
		if i := slices.IndexFunc(units, isDefined); i >= 0 {
			return ClusterOfDefinition(units[i]).Name()
		}
		return ClusterOfOutput(definition.Unit).Name()
	}))
	if len(names) > 1 {
		return ""
	}
	return names[0]
}
