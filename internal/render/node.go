package render

import (
	"cmp"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// node is a unit in a Graph. Other packages see it as a Unit.
//
// A discovered unit is a chart, kustomization or manifest that was found among the files. A defined
// unit comes from a Flux or Argo CD object in the output of its parent.
type node struct {
	// Job has the unit's inputs and, once it is rendered, its output. It is nil until the unit is planned.
	*Job
	id ID
	// destination names the cluster that gets the objects. It is "" for the controller's own.
	destination string

	// candidate is the file of a discovered unit.
	candidate discover.Candidate
	// discoveredRoot is the discovered unit at which the chain of parents ends. It may be the node itself.
	discoveredRoot *node

	// These are nil for a discovered unit. topUnit is the first defined unit below discoveredRoot.
	definition      *Object
	parent, topUnit *node
	sources         *remoteSources

	// missingFolder is a folder that the definition names and the revision lacks.
	missingFolder string
	// partialSource is true if the real source has more files, as with spec.include of a GitRepository.
	partialSource bool
	// lastGoodBuild, if set, is the unit in an earlier commit, whose output replaces a failed build.
	lastGoodBuild *node
	// offline is true for a unit that is only examined, and so downloads nothing.
	offline bool
	// helm3 is true if its charts are rendered as Helm 3 would.
	helm3 bool
	// findInState replaces the lookup of objects in a unit whose inputs are from two revisions; see intermediate_states.go.
	findInState func(model.Reference) []providedObject
}

// isSelfOrAncestor reports whether a definition in n's output is that of n or of a unit above it. A
// unit that redefines its own source counts as new, since the controller will follow it too.
func (n *node) isSelfOrAncestor(id ID, o *Object) bool {
	source := func(o *Object) string {
		spec := o.Find("spec")
		return manifest.Canonical(cmp.Or(spec.Find("path"), spec.Find("source"), spec.Find("sources"), spec))
	}
	for up := n; up.definition != nil; up = up.parent {
		if up.id == id && source(up.definition) == source(o) {
			return true
		}
	}
	return false
}

func (n *node) objects() []*Object {
	if n.lastGoodBuild != nil {
		return n.lastGoodBuild.objects()
	}
	if n.output == nil {
		return nil
	}
	return n.output.Objects
}

func (n *node) isDiscovered() bool { return n.definition == nil }

func (n *node) isDefined() bool { return n.definition != nil }

func (n *node) isTopUnit() bool { return n.topUnit == n }

func (n *node) isPlanned() bool { return n.Job != nil }

func (n *node) isRendered() bool { return n.output != nil }

// rootFile is the manifest, kustomization or Chart.yaml from which the unit descends.
func (n *node) rootFile() string { return n.discoveredRoot.candidate.File }

// hasGap is false for a unit that is not rendered yet.
func (n *node) hasGap(matches func(Gap) bool) bool {
	return n.isRendered() && slices.ContainsFunc(n.output.Gaps, matches)
}

// outputNode returns the node that has the unit's output: n, or its last successful build.
func (n *node) outputNode() *node {
	if n != nil && n.lastGoodBuild != nil {
		return n.lastGoodBuild
	}
	return n
}
