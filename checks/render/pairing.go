package render

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// This file matches the documents of two outputs with each other. Fingerprints do not use it:
// they identify a document without metadata by its position, and stored pins depend on that.

// pair is a document on both sides. One of them is nil if it was added or removed.
type pair struct{ base, head *Content }

// pairDocuments matches objects by identity, and other documents by kind and top-level name.
func pairDocuments(base, head []Content) []pair {
	var pairs []pair
	walkPairs(byKindAndName(base), byKindAndName(head), Content.key, func(b, h *Content) { pairs = append(pairs, pair{b, h}) })
	return pairs
}

// byKindAndName returns the documents with those that lack metadata, as in Talos, identified by kind
// and name instead of position. Documents with the same kind and name keep their order.
func byKindAndName(documents []Content) []Content {
	documents = slices.Clone(documents)
	seen := map[string]int{}
	for i := range documents {
		doc := &documents[i]
		if doc.Object != nil || doc.isFile {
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
	i, found := slices.BinarySearchFunc(c.Entries, path, func(e Entry, path string) int { return strings.Compare(e.Path, path) })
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
	pairs = pairRenamed(pairs, func(name string) string {
		hashes := nameHash.FindAllStringIndex(name, -1)
		if len(hashes) == 0 {
			return name
		}
		last := hashes[len(hashes)-1]
		return name[:last[0]] + name[last[1]:]
	})
	return pairRenamed(pairs, func(name string) string { return nameHash.ReplaceAllString(name, "") })
}

// pairRenamed joins a removed and an added object whose names have the same stem, unless there are
// further candidates.
func pairRenamed(pairs []pair, stem func(name string) string) []pair {
	unpaired := map[string][]*pair{}
	for i, p := range pairs {
		if doc := cmp.Or(p.base, p.head); doc.Object != nil && (p.base == nil || p.head == nil) {
			key := strings.Join([]string{doc.Object.APIVersion, doc.Object.Kind, doc.Object.Namespace, stem(doc.Object.Name)}, "/")
			unpaired[key] = append(unpaired[key], &pairs[i])
		}
	}

	for _, candidates := range unpaired {
		if len(candidates) != 2 {
			continue
		}
		first, second := candidates[0], candidates[1]
		if (first.base == nil) != (second.base == nil) {
			*first = pair{cmp.Or(first.base, second.base), cmp.Or(first.head, second.head)}
			*second = pair{} // deleted below
		}
	}
	return slices.DeleteFunc(pairs, func(p pair) bool { return p == pair{} })
}

// maxShift bounds how far from its expected position a document is looked for in a pin.
const maxShift = 20

// realign keeps an inserted or removed document from making those after it look changed. pinned (from
// the stored pin) and head (from the new output) map labels such as "#3" to digests. It returns both
// maps without the documents that only moved, and with the same label for both versions of a changed
// document.
func realign(pinned, head map[string]string, documents []Content) (map[string]string, map[string]string) {
	unmatched := maps.Clone(pinned)
	after := maps.Clone(head)

	// Drop the documents that the pin has at a nearby position, and track how far positions have shifted.
	var changedDocuments []Content
	shift := 0
	for _, doc := range lists.Filter(documents, func(doc Content) bool { return doc.Object == nil && !doc.isFile }) {
		index, _ := strconv.Atoi(strings.TrimPrefix(doc.Label, "#"))
		if pinnedIndex, found := findPinned(unmatched, doc, index+shift); found {
			shift = pinnedIndex - index
			delete(unmatched, positionLabel(pinnedIndex))
			delete(after, doc.Label)
			continue
		}
		doc.identity = positionLabel(index + shift)
		changedDocuments = append(changedDocuments, doc)
	}

	// Give each changed document a readable label, and pair it with the pin's digest at its expected
	// position.
	before := map[string]string{}
	for _, doc := range changedDocuments {
		label := cmp.Or(doc.kindAndName(), doc.Label)
		if _, taken := after[label]; taken {
			label = doc.Label
		}
		delete(after, doc.Label)
		after[label] = head[doc.Label]
		if digest, ok := unmatched[doc.identity]; ok {
			before[label] = digest
			delete(unmatched, doc.identity)
		}
	}
	maps.Copy(before, unmatched)
	return before, after
}

// findPinned returns the position at which the pin has the same content.
func findPinned(pinned map[string]string, doc Content, expected int) (int, bool) {
	for distance := range maxShift {
		for _, index := range slices.Compact([]int{expected - distance, expected + distance}) {
			if want, ok := pinned[positionLabel(index)]; ok {
				digest := sha256.New()
				doc.identity = positionIdentity(index)
				doc.writeCanonical(digest)
				if formatDigest(digest) == want {
					return index, true
				}
			}
		}
	}
	return 0, false
}

func positionLabel(index int) string    { return "#" + strconv.Itoa(index) }
func positionIdentity(index int) string { return fmt.Sprintf("#%08d", index) }
