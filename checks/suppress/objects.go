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

// locatedObject is what a finding is about.
type locatedObject struct {
	// object is nil if the finding has no object, or the input lacks it.
	object *model.Object
	// cluster is the management cluster, which is named after its folder in the repository.
	cluster identity.Cluster
	// folder is what reports and baselines record of the cluster: "prod" for the pool above, and nothing
	// if the name of the object is unique.
	folder string
	// aliases are other folders that a baseline may have recorded for the cluster.
	aliases []string
}

// isIn reports whether the object belongs to the management cluster that a baseline entry names.
func (l locatedObject) isIn(folder string) bool {
	if l.folder != "" {
		return l.folder == folder || slices.Contains(l.aliases, folder)
	}
	// The entry may come from a run that saw several clusters, whereas this one checks only a part of one.
	return l.cluster.Name() == folder || l.cluster.LiesIn(folder)
}

// locate finds the object of a finding. s.Identities has one object of a name for each management
// cluster that has it, whereas a snapshot can return only one.
func (s Suppressor) locate(f *model.Finding) locatedObject {
	if f.Object == nil {
		return locatedObject{}
	}
	switch sameName := s.Identities.Named(f.Object); len(sameName) {
	case 0:
		return s.locateByFile(f)
	case 1:
		return locatedObject{object: s.firstWithName(f.Object), cluster: sameName[0].Cluster}
	default:
		return s.locateAmongClusters(f)
	}
}

// locateByFile is for an object whose management cluster is unknown, because the input is plain files, or
// the object is a part of a deleted Cluster. The directory of its file stands for the cluster.
func (s Suppressor) locateByFile(f *model.Finding) locatedObject {
	found := locatedObject{object: s.firstWithName(f.Object), folder: f.Folder}
	if found.object != nil {
		found.cluster.Path = path.Dir(found.object.Origin.File)
	}
	return found
}

// locateAmongClusters is for a name that several management clusters have. The finding normally says
// which of them it is about. If not, an annotation in dev/ must not suppress a finding in prod/.
func (s Suppressor) locateAmongClusters(f *model.Finding) locatedObject {
	candidates := s.Identities.Candidates(f)
	var found locatedObject
	if len(candidates) == 1 {
		found.cluster = candidates[0].Cluster
		found.folder = found.cluster.Name()
		found.aliases = identity.Aliases(candidates[0])
	}
	// A finding about a deleted pool refers to it without an API version.
	if f.Object.APIVersion == "" { // The finding is about a deleted pool.
		return found // the pool's old annotations do not allow its deletion
	}
	manifests := lists.Map(candidates, s.Identities.Version) // of each, the version whose annotations count
	found.object = firstIfSameMetadata(manifests)
	return found
}

// firstIfSameMetadata returns the first object if it makes no difference which one a finding is about, or else nil.
func firstIfSameMetadata(objects []*model.Object) *model.Object {
	if slices.Contains(objects, nil) {
		return nil
	}
	skipNoField := func(string, model.Value) bool { return false }
	metadata := lists.Map(objects, func(o *model.Object) string { return o.Find("metadata").Canonical(skipNoField) })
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
