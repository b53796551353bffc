package suppress

import (
	"path"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/identity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file finds the object whose labels, annotations and baseline entries decide about a finding. If
// dev/ and prod/ both have a pool shop/web, that must be the pool of the finding's own folder.

// located is what a finding is about.
type located struct {
	// object is nil if the finding has no object, or the input lacks it.
	object  *model.Object
	cluster identity.Cluster
	// folder is the name of the cluster if the object's name occurs in several, and otherwise empty.
	folder string
}

// isIn reports whether the object belongs to the management cluster that a baseline entry names.
func (l located) isIn(folder string) bool {
	if l.folder != "" {
		return l.folder == folder
	}
	return l.cluster.Name() == folder || l.cluster.LiesIn(folder)
}

func (s Suppressor) locate(f *model.Finding) located {
	if f.Object == nil {
		return located{}
	}

	switch named := s.Identities.Named(f.Object); len(named) {
	case 0: // The input is plain files, or the finding is about a part of a deleted Cluster.
		found := located{object: s.firstWithName(f.Object), folder: f.Folder}
		if found.object != nil {
			found.cluster.Path = path.Dir(found.object.Origin.File)
		}
		return found
	case 1:
		return located{object: s.firstWithName(f.Object), cluster: named[0].Cluster}
	}

	candidates := s.Identities.Candidates(f)
	var found located
	if len(candidates) == 1 {
		found.cluster = candidates[0].Cluster
		found.folder = found.cluster.Name()
	}
	// A finding about a deleted pool has no API version. The pool's old annotations do not allow its deletion.
	if f.Object.APIVersion != "" {
		found.object = ifSameMetadata(lists.Map(candidates, s.Identities.Version))
	}
	return found
}

// ifSameMetadata returns the first object if it makes no difference which one a finding is about, or else nil.
func ifSameMetadata(objects []*model.Object) *model.Object {
	if slices.Contains(objects, nil) {
		return nil
	}
	metadata := lists.Map(objects, func(o *model.Object) string {
		return o.Find("metadata").Canonical(func(string, model.Value) bool { return false })
	})
	if len(lists.Distinct(metadata)) > 1 {
		return nil
	}
	return objects[0]
}

// firstWithName searches the snapshots, whatever the management cluster. The reference may be nil.
func (s Suppressor) firstWithName(ref *model.ObjectRef) *model.Object {
	if ref == nil {
		return nil
	}
	for _, snapshot := range s.Snapshots {
		if snapshot == nil {
			continue
		}
		if o, ok := snapshot.Get(ref.Reference().GroupKind, ref.Namespace, ref.Name); ok {
			return o
		}
	}
	return nil
}

// coveredObjects lists the objects that the report is about, in all management clusters.
func (s Suppressor) coveredObjects() []located {
	var all []located
	if len(s.Snapshots) > 0 && s.Snapshots[0] != nil {
		for _, o := range s.Snapshots[0].All() {
			if len(s.Identities.Named(o.Ref())) == 0 {
				all = append(all, located{object: o})
			}
		}
	}
	for _, sameName := range s.Identities.ByName() {
		for _, o := range lists.Filter(sameName, func(o identity.Object) bool { return o.Reported && o.New != nil }) {
			found := located{object: o.New, cluster: o.Cluster}
			if len(sameName) > 1 {
				found.folder = o.Cluster.Name()
			}
			all = append(all, found)
		}
	}
	return lists.Filter(all, func(l located) bool { return s.Covers == nil || s.Covers(l.object) })
}
