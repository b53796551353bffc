package check

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// admissionRefusals are the objects whose change the API server or an admission webhook would reject.
type admissionRefusals struct {
	clusters int
	// stalled has the Clusters that are not refused, although their pools count as refused: the webhook accepts
	// their new version, and the topology controller cannot carry it out. The key is their OwnerName.
	stalled map[string]model.ObjectRef
	// otherObjects are neither those Clusters nor their refused pools.
	otherObjects []model.ObjectRef
	// all has each refused object, Cluster and pool, and each stalled Cluster.
	all map[model.ObjectRef]bool
}

// admissionRefusals counts each refusal once. The same one may be recorded on a Cluster, on each of its
// pools, and in a finding.
func (d *Check) admissionRefusals(refusedPools []rollout.Rollout) admissionRefusals {
	clusterNames := map[string]bool{}
	counted := map[model.ObjectRef]bool{}
	stalled := map[string]model.ObjectRef{}
	for _, c := range d.Clusters {
		anyOfItsPools := rollout.Rollout{Namespace: c.New.Namespace, Cluster: c.New.Name, Folder: c.Folder}
		cluster := model.ObjectRef{Kind: "Cluster", Namespace: c.New.Namespace, Name: c.New.Name}
		switch {
		case c.isRefusedByAdmission():
			clusterNames[OwnerName(anyOfItsPools)] = true
			counted[cluster] = true
		case c.Refused:
			stalled[OwnerName(anyOfItsPools)] = cluster
		}
	}
	for _, r := range refusedPools {
		if _, isStalled := stalled[OwnerName(r)]; isStalled {
			continue
		}
		clusterNames[OwnerName(r)] = true
		counted[model.ObjectRef{Kind: "Cluster", Namespace: r.Namespace, Name: r.Cluster}] = true
		counted[model.ObjectRef{Kind: r.Kind, Namespace: r.Namespace, Name: r.Name}] = true
	}

	refused := admissionRefusals{clusters: len(clusterNames), stalled: stalled, all: counted}
	for _, f := range d.Findings() {
		if f.Suppressed != nil || !evaluate.IsRefusal(f) {
			continue
		}
		if object := f.Object.Key(); !counted[object] {
			counted[object] = true
			refused.otherObjects = append(refused.otherObjects, object)
		}
	}
	for _, cluster := range stalled {
		counted[cluster] = true
	}
	return refused
}

// String returns the clauses for the verdict, or "" if nothing is refused or stalls.
func (r admissionRefusals) String() string {
	if len(r.stalled) == 0 {
		return r.refusedText()
	}
	return display.JoinNonEmpty("; ", r.refusedText(), "Cluster API cannot carry out the version change of "+display.Count(len(r.stalled), "Cluster"))
}

func (r admissionRefusals) refusedText() string {
	clusters := ""
	if r.clusters > 0 {
		clusters = display.Count(r.clusters, "Cluster")
	}
	objects := display.SomeOf(r.otherObjects, 1, func(o model.ObjectRef) string { return document.About(&o, "") })
	if clusters == "" && objects == "" {
		return ""
	}
	return "the change would be refused for " + display.JoinNonEmpty(" and ", clusters, objects)
}
