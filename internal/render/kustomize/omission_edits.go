package kustomize

import (
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// PartEdits says what the kustomizations above an omitted part, such as a remote base that was not
// downloaded, may do to it:
//
//	resources: [https://git.example.com/a/b?ref=v1]
//	patches:
//	- path: version.yaml
//	  target: {kind: MachineDeployment}
//
// The output lacks the objects of the base, so a change of version.yaml does not show there. It shows in
// the Digest of these edits.
type PartEdits struct {
	// Edits are the patches, replacements and the like that may involve an object of the part.
	Edits []Edit
	// AppliedLocally are the objects outside of the part that a patch without a selector was applied to.
	AppliedLocally []kinds.Link
}

// Digest changes with anything that may change the effect of the edits on the part.
func (e PartEdits) Digest() string {
	var parts []string
	for _, edit := range e.Edits {
		parts = append(parts, edit.Text, edit.digest, manifest.Canonical(edit.selector), strconv.FormatBool(edit.LeftOut))
	}
	return manifest.Hash(parts...)
}

// addPartEdits records in a result the edits of each omitted part, by the position of that part.
func (p *Plan) addPartEdits(out *Result) {
	if len(p.Omitted) == 0 {
		return
	}
	if out.Edits == nil {
		out.Edits = map[model.Position]PartEdits{}
	}

	local := p.localObjects(out)
	anyReplacementLeftOut := slices.ContainsFunc(p.editEntries(), (*editEntry).leavesOutReplacement)
	for _, o := range p.Omitted {
		edits := out.Edits[o.Position]
		for _, entry := range p.editEntries() {
			if entry.layer.reaches(o) {
				edits.add(entry, o, local, anyReplacementLeftOut)
			}
		}
		out.Edits[o.Position] = edits
	}
}

// add records what an entry, such as an item of patches, may do to the omitted part o. Each YAML document of a
// patch is a fragment. If kustomize failed on a fragment, the build was repeated with that one left out.
// local has the kinds and names of the objects that were built.
func (e *PartEdits) add(entry *editEntry, o Omission, local map[kinds.Link]bool, anyReplacementLeftOut bool) {
	for _, fragment := range entry.fragments {
		for _, edit := range fragment.edits {
			edit.LeftOut = fragment.leftOut
			edit.OutputNames = o.outputNames(edit.Target.Name)
			switch {
			case edit.LeftOut: // kustomize found no target or source, so it may be in the omitted part
				e.Edits = append(e.Edits, edit)
			case !edit.HasSelector(): // it has a single target, which kustomize found
				e.AppliedLocally = append(e.AppliedLocally, edit.Target)
			case !local[edit.kindAndName()]: // its selector does not name a local object
				e.Edits = append(e.Edits, edit)
			case edit.isReplacement && anyReplacementLeftOut:
				// Replacements can form a chain: the left-out one would copy a value from the part to a local
				// object, and this one may pass it on.
				e.Edits = append(e.Edits, edit)
			}
		}
	}
}

func (entry *editEntry) leavesOutReplacement() bool {
	for _, fragment := range entry.fragments {
		if fragment.leftOut && len(fragment.edits) > 0 && fragment.edits[0].isReplacement {
			return true
		}
	}
	return false
}

// outputNames lists the names that an object of the part may have after all prefixes and suffixes. An
// edit may use any name that the object has on its way up: with `namePrefix: x-`, an edit of "a" is
// about "x-a" or "a" in the output. An empty name stands for any, and replaces a pattern.
func (o Omission) outputNames(name string) []string {
	if name == "" {
		return []string{""}
	}

	names := []string{name}
	for l := o.layer; l != nil; l = l.parent {
		for i := range names {
			names[i] = l.field("namePrefix").Text() + names[i] + l.field("nameSuffix").Text()
		}
		names = lists.Distinct(append(names, name)) // The name may already include this layer's prefix and suffix.
	}
	return lists.Map(names, plainOrEmpty)
}

// localObjects returns the set of objects in the resource files and in the output. Each is entered with and
// without its kind, because a selector may give only a name.
func (p *Plan) localObjects(built *Result) map[kinds.Link]bool {
	all := Result{Objects: slices.Clip(built.Objects), Skipped: slices.Clip(built.Skipped)}
	for _, name := range p.resources {
		all.add(p.store.File(p.tree, name))
	}

	local := map[kinds.Link]bool{}
	for _, ref := range all.references() {
		if ref.Name != "" {
			local[kinds.Link{Name: ref.Name}] = true
			local[kinds.Link{Kind: ref.Kind, Name: ref.Name}] = true
		}
	}
	return local
}
