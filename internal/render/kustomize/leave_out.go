package kustomize

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// leaveOutFailedEdit handles a build that failed because a patch or another edit found no target:
//
//	resources: [https://git.example.com/a/b?ref=v1, pool.yaml]
//	patches: [{path: patch.yaml}]
//
// If the remote base was omitted, the target of patch.yaml may be in it. The patch is then removed from the
// plan, so that another attempt can still build pool.yaml. The result says whether anything was removed.
//
// Only the error of kustomize decides what is left out, so an edit that it can apply is always applied.
func (p *Plan) leaveOutFailedEdit(err error) bool {
	failed := p.layersNamedBy(err)
	if len(failed) == 0 || !p.mayLackObjects(failed[0]) {
		return false
	}
	if len(failed) > 1 && failed[0].isComponent() {
		return false // the edit may have a target in another place that includes the Component
	}

	found := false
	noOutput := new(Result) // The build has failed, so only the resource files show objects.
	local := p.localObjects(noOutput)
	for _, entry := range p.editEntries() {
		if slices.Contains(failed, entry.layer) && entry.markFailedFragments(err, local) {
			p.rewrite(entry)
			found = true
		}
	}
	return found
}

// accumulatedPath matches a folder on the way to the kustomization that failed.
var accumulatedPath = regexp.MustCompile(`recursed accumulation of path '([^']*)'`)

// layersNamedBy returns the kustomization that failed, once for each place that includes it.
func (p *Plan) layersNamedBy(err error) []*layer {
	folders := accumulatedPath.FindAllStringSubmatch(err.Error(), -1)
	if len(folders) == 0 {
		return []*layer{p.root}
	}

	innermost := folders[len(folders)-1][1]
	return lists.Filter(p.layers, func(l *layer) bool { return path.Join("/", path.Dir(l.file)) == innermost })
}

// mayLackObjects reports whether an omitted entry may have objects that the edits of l can reach.
func (p *Plan) mayLackObjects(l *layer) bool {
	return slices.ContainsFunc(p.Omitted, func(o Omission) bool { return o.hidesObjects() && l.reaches(o) })
}

func (o Omission) hidesObjects() bool {
	switch {
	case slices.Contains(o.layer.suppliedItems, o.item):
		return false // The caller has downloaded or rendered it after all.
	case o.Missing:
		return false // A file that does not exist is the user's mistake, and has no objects.
	case o.Wrapped != nil:
		return false // It is a PolicyGenerator, which only wraps files that we have read.
	}
	return true
}

// reaches reports whether the edits of l apply to the objects of an omitted part.
func (l *layer) reaches(o Omission) bool {
	for l.isComponent() && l.parent != nil {
		l = l.parent // a Component edits the resources of the kustomization that includes it
	}
	for above := o.layer; above != nil; above = above.parent {
		if above == l {
			return true
		}
	}
	return false
}

func (l *layer) isComponent() bool { return l.field("kind").Text() == types.ComponentKind }

// markFailedFragments marks the fragments that err is about as left out, and reports whether there are any.
// An entry, such as an item of patches, has a fragment for each of its YAML documents or replacements. local has
// the kinds and names of the objects in the files.
func (entry *editEntry) markFailedFragments(err error, local map[kinds.Link]bool) bool {
	// If a patch names a local object and still fails, it probably has the wrong namespace or API version.
	// That is a real error, so the patch stays in the build.
	namesLocalObject := func(edit Edit) bool { return !edit.HasSelector() && local[edit.kindAndName()] }

	found := false
	for _, fragment := range entry.fragments {
		canFail := !fragment.leftOut && fragment.missingInputError != nil // the pattern of kustomize's error for it
		if !canFail || slices.ContainsFunc(fragment.edits, namesLocalObject) {
			continue
		}
		if fragment.missingInputError.MatchString(err.Error()) {
			fragment.leftOut = true
			found = true
		}
	}
	return found
}

// rewrite makes kustomize see an entry without the fragments that are left out.
func (p *Plan) rewrite(entry *editEntry) {
	l := entry.layer
	remaining := lists.FilterMap(entry.fragments, func(fragment *editFragment) (string, bool) { return fragment.text, !fragment.leftOut })
	text := strings.Join(remaining, entry.separator)

	switch {
	case len(remaining) == 0:
		l.removedEntries = append(l.removedEntries, entry.item)
	case entry.ref == entry.item.Get("patch"): // an inline patch
		l.replace(entry.ref, text)
	default: // a path, which now leads to a file with the remaining text
		l.replace(entry.ref, p.addFile(l, []byte(text)))
	}
}
