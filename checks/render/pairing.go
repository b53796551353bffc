package render

import (
	"cmp"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file matches the documents of two outputs with each other. Fingerprints do not use it:
// they identify a document without metadata by its position, and stored pins depend on that.

// pair is a document on both sides. One of them is nil if it was added or removed.
type pair struct{ base, head *Content }

// pairDocuments matches objects by identity, and other documents by kind and top-level name.
func pairDocuments(base, head []Content) []pair {
	base, head = surplusLast(base, head), surplusLast(head, base)
	var pairs []pair
	walkPairs(byKindAndName(base), byKindAndName(head), Content.key, func(b, h *Content) { pairs = append(pairs, pair{b, h}) })
	return pairs
}

// surplusLast reorders documents without metadata if the other side has fewer of their kind and name. Those
// whose file has no such document there go last, and so stay unpaired. Otherwise, emptying controlplane.yaml
// would look like an edit of that file, and the removal of worker.yaml.
func surplusLast(documents, others []Content) []Content {
	type location struct{ kindAndName, file string }
	surplus, inOthers := map[string]int{}, map[location]bool{}
	for _, doc := range lists.Filter(documents, Content.isUnnamed) {
		surplus[doc.kindAndName()]++
	}
	for _, doc := range lists.Filter(others, Content.isUnnamed) {
		surplus[doc.kindAndName()]--
		inOthers[location{doc.kindAndName(), filepath.Base(doc.File)}] = true
	}
	return matchingFirst(documents, func(doc Content) bool {
		return !doc.isUnnamed() || surplus[doc.kindAndName()] <= 0 || inOthers[location{doc.kindAndName(), filepath.Base(doc.File)}]
	})
}

// byKindAndName returns the documents with those that lack metadata, as in Talos, identified by kind
// and name instead of position. Documents with the same kind and name keep their order.
func byKindAndName(documents []Content) []Content {
	documents = slices.Clone(documents)
	seen := map[string]int{}
	for i := range documents {
		doc := &documents[i]
		if !doc.isUnnamed() {
			continue
		}
		name := doc.kindAndName()
		seen[name]++
		doc.identity = fmt.Sprintf("#%s#%08d", name, seen[name])
		doc.Label = cmp.Or(name, doc.Label)
		if name != "" && seen[name] > 1 {
			doc.Label += "#" + strconv.Itoa(seen[name])
		}
	}
	slices.SortFunc(documents, func(a, b Content) int { return cmp.Compare(a.identity, b.identity) })
	return documents
}

func (c Content) kindAndName() string {
	kind := c.visibleValue("/kind")
	name := cmp.Or(c.visibleValue("/name"), c.visibleValue("/metadata/name"))
	if kind == "" || name == "" {
		return kind
	}
	return kind + "/" + name
}

func (c Content) visibleValue(path string) string {
	i, found := c.indexOf(path)
	if !found || mustHide(&c.Entries[i]) {
		return ""
	}
	return c.Entries[i].Value
}

// nameHash matches a part of a name that is hexadecimal, or from the alphabet without
// vowels that Kubernetes and kustomize use for suffixes.
var nameHash = regexp.MustCompile(`[-.]([0-9a-f]{5,}|[0-9bcdfghjklmnpqrstvwxz]{5,})\b`)

// pairHashedNames joins a removed and an added object whose names differ only in a hash.
// The last hash is tried alone first, since a cluster's name can look like one too.
func pairHashedNames(pairs []pair) []pair {
	byStem := func(stem func(name string) string) func(model.ObjectRef) model.ObjectRef {
		return func(o model.ObjectRef) model.ObjectRef {
			o.Name = stem(o.Name)
			return o
		}
	}
	return pairSimilar(pairSimilar(pairs, byStem(withoutLastHash)), byStem(withoutHashes))
}

// pairAPIVersions joins a removed and an added object that are one object in two versions of its API group. Its name
// may end in another hash, since a chart hashes the converted content.
func pairAPIVersions(pairs []pair) []pair {
	withoutVersion := func(o model.ObjectRef) model.ObjectRef {
		o.APIVersion = model.GroupOf(o.APIVersion)
		return o
	}
	return pairSimilar(pairSimilar(pairs, withoutVersion), func(o model.ObjectRef) model.ObjectRef {
		o.Name = withoutLastHash(o.Name)
		return withoutVersion(o)
	})
}

func withoutLastHash(name string) string {
	hashes := nameHash.FindAllStringIndex(name, -1)
	if len(hashes) == 0 {
		return name
	}
	last := hashes[len(hashes)-1]
	return name[:last[0]] + name[last[1]:]
}

func withoutHashes(name string) string { return nameHash.ReplaceAllString(name, "") }

// pairSimilar joins a removed and an added object that have the same key, unless there are further candidates.
func pairSimilar(pairs []pair, keyOf func(model.ObjectRef) model.ObjectRef) []pair {
	unpaired := map[model.ObjectRef][]*pair{}
	for i, p := range pairs {
		if doc := cmp.Or(p.base, p.head); doc.Object != nil && (p.base == nil || p.head == nil) {
			key := keyOf(*doc.Object)
			unpaired[key] = append(unpaired[key], &pairs[i])
		}
	}

	for _, candidates := range unpaired {
		if len(candidates) != 2 {
			continue
		}
		first, second := candidates[0], candidates[1]
		oneAddedOneRemoved := (first.base == nil) != (second.base == nil)
		if oneAddedOneRemoved {
			*first = pair{cmp.Or(first.base, second.base), cmp.Or(first.head, second.head)}
			*second = pair{} // deleted below
		}
	}
	return slices.DeleteFunc(pairs, func(p pair) bool { return p == pair{} })
}
