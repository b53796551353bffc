package render

import (
	"errors"
	"slices"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// A download has no submodules, whereas Argo CD checks them out. If two tags of a source differ only in a
// submodule with pools, both would render alike. So each submodule that a unit needs becomes a gap of it.
// The submodules of the revision that is being checked are units of their own instead.

var errMissingSubmodule = errors.New("the submodule is not available")

// missingSubmodules records which submodules of one source a unit needs.
type missingSubmodules struct {
	tree *revision.Tree
	// isOwn is true for a tag or commit of the repository that is being checked.
	isOwn bool
	// inFolder lie in a folder that is applied as a whole.
	inFolder []string
	// referenced is the set of those that a path leads into, such as a resource of a kustomization.
	referenced sync.Map
}

func (r *Recipe) watchSubmodules(s *Source) {
	if s.IsRenderedRevision() || len(s.Tree.Submodules()) == 0 {
		return
	}
	missing := &missingSubmodules{tree: s.Tree, isOwn: s.Own}
	s.Tree = s.Tree.WatchSubmodules(func(name string) { missing.referenced.Store(name, true) })
	s.submodules = missing
	r.submodules = append(r.submodules, missing)
}

func (s *Source) noteSubmodulesIn(dir string) {
	if s.submodules == nil {
		return
	}
	for _, name := range s.Tree.Submodules() {
		if revision.Within(name, dir) && s.Tree.ID(name) != "" { // An ignored submodule has no ID.
			s.submodules.inFolder = append(s.submodules.inFolder, name)
		}
	}
}

// addSubmoduleGaps must be called after all other inputs are recorded.
func (r *Recipe) addSubmoduleGaps() {
	for _, missing := range r.submodules {
		for _, name := range missing.tree.Submodules() {
			_, isReferenced := missing.referenced.Load(name)
			if !isReferenced && !slices.Contains(missing.inFolder, name) {
				continue
			}

			commit := missing.tree.ID(name)
			gap := submoduleGap(name)
			gap.Digests.Inputs = manifest.Hash(name, commit, r.inputs.digests().Change)
			if !isReferenced && len(r.charts) == 0 {
				// No other file of the source patches the submodule, so a new tag with the same commit passes.
				gap.Digests.Effect = manifest.Hash(name, commit, r.settingsDigest())
			}
			if missing.isOwn {
				r.ownSubmoduleCommits = append(r.ownSubmoduleCommits, commit)
			}
			r.node.partialSource = true
			r.RecordPossibleInput(commit)
			r.AddGap(gap)
		}
	}
}

func submoduleGap(name string) Gap {
	gap := NewGap(
		"the submodule "+name+" of its source is not available",
		"clone that source with --recurse-submodules, and give the clone with --source",
	)
	gap.Err = errMissingSubmodule
	gap.Advice.MayBeUnrelated = true
	return gap
}

// settingsDigest covers the unit's spec and variables, but not the revision of its source.
func (r *Recipe) settingsDigest() string {
	isRevision := func(key string, _ model.Value) bool { return key == "targetRevision" }
	parts := []string{r.Definition().Find("spec").Canonical(isRevision, FluxSchedulingFields...)}
	for _, l := range r.lookups {
		if !isConfigMapOrSecret(l.ref) {
			continue
		}
		for _, found := range l.found {
			parts = append(parts, manifest.Canonical(found.Value, "metadata"))
		}
	}
	return manifest.Hash(parts...)
}
