package render

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// A unit is rendered with the nearest definition of each object that it looks up. That may be only a guess:
//
//	shop/release.yaml    a HelmRelease that takes its values from the ConfigMap sizes
//	shop/sample.yaml     the ConfigMap sizes, which is the nearest
//	config/sizes.yaml    the ConfigMap sizes, which somebody really applies
//
// The candidates for a name are all definitions that the input does not rule out. CandidateFinder finds the edits of
// candidates that the rendered output does not show, and this file renders the unit with such a candidate instead.

// CandidateEdit is a change of one definition of an object that a unit may read, and is not rendered with.
type CandidateEdit struct {
	// Name is the ConfigMap, Secret or Flux source.
	Name model.Reference

	base, head *node
	lookedUp   model.Reference
	// before is empty if a candidate is added beside several that differ. after is empty if the unit's own
	// definition is removed, and another one has taken its place.
	before, after providedObject
}

// IsRemoval reports whether the unit loses the definition that it read, and is rendered with another in its place.
func (e CandidateEdit) IsRemoval() bool { return e.after.Object == nil }

// RemovedObject returns the definition that a removal takes away, and reports whether a unit of the base delivered it.
func (e CandidateEdit) RemovedObject(from *Unit) (*model.Object, bool) {
	return e.before.Object.Object, from.node == e.before.provider
}

// File returns the file that has the edited or removed definition.
func (e CandidateEdit) File() string {
	if e.IsRemoval() {
		return e.base.Graph.positionFile(e.before.Origin.File)
	}
	return e.head.Graph.positionFile(e.after.Origin.File)
}

// Digest returns a digest of the edit. It does not cover the values of a Secret.
func (e CandidateEdit) Digest() string {
	parts := []string{e.Name.Kind, e.Name.Name}
	for _, p := range []providedObject{e.before, e.after} {
		if p.Object != nil {
			parts = append(parts, p.PublicContent(), p.Public(p.Find("metadata", "labels")), p.Public(p.Find("metadata", "annotations"), model.LastApplied))
		}
	}
	return manifest.Hash(parts...)
}

// CanRender reports whether UseCandidates can show the edit. That needs the old definition, and each name of a
// unit can be replaced only once.
func (e CandidateEdit) CanRender() bool {
	_, isReplaced := e.head.Graph.chosen[e.choiceIn(e.head)]
	return e.before.Object != nil && !isReplaced
}

func (e CandidateEdit) choiceIn(n *node) choice { return choice{placeOf(n), e.lookedUp, e.Name} }

// UseCandidates makes the units read the edited candidates in both revisions, instead of the nearest definitions.
func UseCandidates(edits []CandidateEdit) error {
	var graphs []*Graph
	choose := func(n *node, key choice, p providedObject) {
		n.Graph.chosen[key] = n.Graph.contentOf(p)
		graphs = append(graphs, n.Graph)
	}
	for _, e := range edits {
		choose(e.base, e.choiceIn(e.base), e.before)
		choose(e.head, e.choiceIn(e.head), e.after)
	}
	for _, g := range lists.Distinct(graphs) {
		if err := g.expandUntilStable(); err != nil {
			return err
		}
	}
	return nil
}

// place identifies a unit across revisions, and when its parent is rendered again.
type place struct {
	id                    ID
	rootFile, destination string
}

func placeOf(n *node) place { return place{n.id, n.rootFile(), n.destination} }

// choice is one name that a unit reads. It differs from lookedUp only for a cluster Secret.
type choice struct {
	reader         place
	lookedUp, name model.Reference
}
