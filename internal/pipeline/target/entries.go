package target

import (
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// collectEntries matches the objects of the base with those of the head. An Entry has both versions of one
// object in one target, which is the management cluster that its folder and destination suggest.
//
// An object that the head has in the same target is simply updated. If a pool leaves the folder eu and
// appears in us, it has usually moved, and gets one entry too. But if those folders each have their own Flux,
// it is deleted from one cluster and created in another.
//
// A unit is Undelivered in a revision that has its files but does not apply them, as in the head of a
// change that takes a folder out of `resources`.
func (c *Comparison) collectEntries() {
	index := &entryIndex{
		byKey:         make(map[entryKey]*Entry, len(c.Head)),
		byKindAndName: make(map[model.Reference][]*Entry, len(c.Head)),
		targetsInHead: map[Key]bool{},
	}
	for object := range objectsOf(DeliveredUnits(c.Head)) {
		e := index.entryFor(object)
		e.RenderedInHead = append(e.RenderedInHead, object)
		index.targetsInHead[e.Target] = true
	}

	// Match the objects that stay in their target first, so that none is mistaken for one that moved.
	var unmatched []DeliveredObject
	for object := range objectsOf(c.Base) {
		if wasNeverApplied(object) {
			continue
		}
		if e := index.byKey[object.key()]; e != nil && !object.Unit.Undelivered {
			e.RenderedInBase = append(e.RenderedInBase, object)
		} else {
			unmatched = append(unmatched, object)
		}
	}
	for _, object := range unmatched {
		index.addMovedOrRemoved(object, c.lasting)
	}

	for object := range objectsOf(lists.Filter(c.Head, func(u *Unit) bool { return u.Undelivered })) {
		index.addUndelivered(object)
	}
	for _, e := range index.all {
		e.dropUnselectedCopies()
		e.setAsideAbandonedFile()
		e.dropSavedCopies()
	}
	c.Entries = index.all
}

type entryKey struct {
	model.Reference
	target Key
}

func (o DeliveredObject) key() entryKey { return entryKey{o.Reference(), o.Unit.Target} }

// entryIndex collects the entries, one for each object name in each target (management cluster).
type entryIndex struct {
	all   []*Entry
	byKey map[entryKey]*Entry
	// byKindAndName ignores targets and namespaces.
	byKindAndName map[model.Reference][]*Entry
	// targetsInHead has the targets that get any object after the change.
	targetsInHead map[Key]bool
}

func (index *entryIndex) entryFor(object DeliveredObject) *Entry {
	key := object.key()
	if e := index.byKey[key]; e != nil {
		return e
	}

	e := &Entry{Reference: key.Reference, Target: key.target}
	index.all = append(index.all, e)
	index.byKey[key] = e
	index.byKindAndName[kindAndName(object)] = append(index.byKindAndName[kindAndName(object)], e)
	return e
}

// addMovedOrRemoved adds an object of the base that its target lacks in the head. It has moved if exactly one
// new object can be its successor. Otherwise it gets an entry that only the base renders.
func (index *entryIndex) addMovedOrRemoved(base DeliveredObject, lasting lastingFolders) {
	successors := lists.Filter(index.byKindAndName[kindAndName(base)], func(e *Entry) bool {
		isNew := len(e.RenderedInBase) == 0
		if !isNew || !isSuccessor(e.RenderedInHead[0], base) {
			return false
		}
		return lacksPlace(base) || lasting.isMove(base, e.RenderedInHead[0]) || !e.isNodeConfig()
	})
	// Many clusters have a Namespace of one name, so another folder's new one does not show that this cluster keeps it.
	from := base.Unit.Target
	mayBePruned := manifest.IsNamespace(base.GroupKind()) && !hasController(base) && from.Folder != "" && index.targetsInHead[from]
	switch {
	case len(successors) == 1 && (!mayBePruned || hasController(successors[0].RenderedInHead[0])):
		successors[0].RenderedInBase = []DeliveredObject{inNamespace(base, successors[0].Namespace)}
	case base.Unit.Undelivered:
		// Nothing applied the object, so it cannot be removed.
	default:
		e := index.entryFor(base)
		e.RenderedInBase = append(e.RenderedInBase, base)
	}
}

// inNamespace returns a copy with the namespace that, for example, a new targetNamespace gives the object.
func inNamespace(object DeliveredObject, namespace string) DeliveredObject {
	moved := *object.Object.Object
	moved.Namespace = namespace
	return DeliveredObject{Object: &render.Object{Object: &moved, Opaque: object.Opaque}, Unit: object.Unit}
}

// addUndelivered notes a manifest that is still in git, but that nothing applies any more.
func (index *entryIndex) addUndelivered(object DeliveredObject) {
	for _, e := range index.byKindAndName[kindAndName(object)] {
		if e.Namespace == object.Namespace {
			e.UndeliveredManifest = object.Object
		}
	}
}

func kindAndName(object DeliveredObject) model.Reference {
	return model.Reference{GroupKind: object.GroupKind(), Name: object.Name}
}

// isSuccessor reports whether an object that is new in its target is the base's object, moved.
func isSuccessor(head, base DeliveredObject) bool {
	if base.Unit.Undelivered {
		return mayHaveBeenAppliedByHand(base, head.Namespace)
	}
	return head.Namespace == base.Namespace && mayStayInCluster(head, base)
}

// mayHaveBeenAppliedByHand reports whether a manifest that a controller takes over may already exist in
// a namespace. A chart or a file with variables cannot have been applied as it is.
func mayHaveBeenAppliedByHand(object DeliveredObject, namespace string) bool {
	if object.Unit.Kind == string(discover.Chart) || len(object.Placeholders) > 0 {
		return false
	}
	return object.Namespace == namespace || !object.Find("metadata", "namespace").Exists()
}

// mayStayInCluster reports whether an object's old and new targets may really be one cluster.
func mayStayInCluster(head, base DeliveredObject) bool {
	sameDestination := head.Unit.Destination == base.Unit.Destination // Argo CD's destination, or Flux's kubeConfig
	switch {
	case !hasController(base):
		return hasController(head) || sameDestination // a plain file may have been applied to any cluster
	case base.Unit.isBelowFlux():
		return false // a folder with its own Flux installation is certainly a cluster of its own
	}
	return hasController(head) && sameDestination
}

// hasController reports whether a Flux or Argo CD object applies the object. Otherwise it is in a plain file.
func hasController(object DeliveredObject) bool { return object.Unit.IsControllerManaged() }

// dropUnselectedCopies ignores the plain files outside of --filename that repeat a selected object. If only
// the head selects the object, such a file in the base remains as its old version.
func (e *Entry) dropUnselectedCopies() {
	isSelected := func(object DeliveredObject) bool { return object.Unit.Selected }
	isUnselectedFile := func(object DeliveredObject) bool { return !hasController(object) && !isSelected(object) }

	selectedInBase := slices.ContainsFunc(e.RenderedInBase, isSelected)
	if selectedInBase {
		e.RenderedInBase = slices.DeleteFunc(e.RenderedInBase, isUnselectedFile)
	}
	if selectedInBase || slices.ContainsFunc(e.RenderedInHead, isSelected) {
		e.RenderedInHead = slices.DeleteFunc(e.RenderedInHead, isUnselectedFile)
	}
}

// setAsideAbandonedFile treats an object as removed if its file moves out of its controller's reach, as from
// pools/ to attic/. The controller may prune it, although git still has it.
func (e *Entry) setAsideAbandonedFile() {
	isOnlyInPlainFiles := len(e.RenderedInHead) > 0 && !slices.ContainsFunc(e.RenderedInHead, hasController)
	if isOnlyInPlainFiles && slices.ContainsFunc(e.RenderedInBase, hasController) {
		e.UndeliveredManifest = e.RenderedInHead[0].Object
		e.RenderedInHead = nil
	}
}

// dropSavedCopies removes from the head the definition in a new plain file that only saves what a controller applied,
// as archive/pool.yaml does beside an edited pool. Applying it by hand would leave the object as it is.
func (e *Entry) dropSavedCopies() {
	// The stored approvals of other managers' objects cover their saved copies, so those must stay.
	if len(e.RenderedInHead) < 2 || !describesMachines(e) || e.kinds().IsOfOtherManager(e.GroupKind) || !slices.ContainsFunc(e.RenderedInHead, hasController) {
		return
	}
	e.RenderedInHead = slices.DeleteFunc(e.RenderedInHead, func(head DeliveredObject) bool {
		isSaved := func(base DeliveredObject) bool {
			return hasController(base) && manifest.Equal(base.Object.Object, head.Object.Object)
		}
		return !hasController(head) && head.Unit.OtherSide == nil && slices.ContainsFunc(e.RenderedInBase, isSaved)
	})
}
