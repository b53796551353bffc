package suppress

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// coveredObjects lists the objects that the report is about, in all management clusters.
func (s Suppressor) coveredObjects() []locatedObject {
	var all []locatedObject
	if len(s.Snapshots) > 0 && s.Snapshots[0] != nil {
		for _, o := range s.Snapshots[0].All() {
			if len(s.Identities.Named(o.Ref())) == 0 {
				all = append(all, locatedObject{object: o})
			}
		}
	}
	for _, sameName := range s.Identities.ByName() {
		for _, o := range lists.Filter(sameName, func(o identity.Object) bool { return o.Reported && o.New != nil }) {
			found := locatedObject{object: o.New, cluster: o.Cluster}
			if len(sameName) > 1 {
				found.folder = o.Cluster.Name()
			}
			all = append(all, found)
		}
	}
	return lists.Filter(all, func(l locatedObject) bool { return s.Covers == nil || s.Covers(l.object) })
}
