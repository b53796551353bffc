package suppress

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// coveredObjects yields the objects that the report is about, in all management clusters. It builds no
// list, because a must-gather has hundreds of thousands.
func (s Suppressor) coveredObjects(yield func(locatedObject) bool) {
	if len(s.Snapshots) > 0 && s.Snapshots[0] != nil {
		for _, o := range s.Snapshots[0].All() {
			if !s.covers(o) || len(s.Identities.Named(o.Ref())) > 0 { // An object with an identity follows below.
				continue
			}
			if !yield(locatedObject{object: o}) {
				return
			}
		}
	}

	for _, sameName := range s.Identities.ByName() {
		for _, o := range sameName {
			if !o.Reported || o.New == nil || !s.covers(o.New) {
				continue
			}

			found := locatedObject{object: o.New, cluster: o.Cluster}
			if len(sameName) > 1 {
				found.folder = o.Cluster.Name()
			}
			if !yield(found) {
				return
			}
		}
	}
}

func (s Suppressor) covers(o *model.Object) bool { return s.Covers == nil || s.Covers(o) }
