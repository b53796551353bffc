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

// Fingerprints identify a document without metadata by its position, and stored pins
// depend on that. This file finds better matches for reports only.

// pair is a document on both sides. One of them is nil if it was added or removed.
type pair struct{ base, head *Content }

// pairDocuments matches objects by identity, and other documents by kind and top-level name.
func pairDocuments(base, head []Content) []pair {
	var pairs []pair
	walkPairs(byKindAndName(base), byKindAndName(head), Content.key, func(b, h *Content) { pairs = append(pairs, pair{b, h}) })
	return pairs
}

// byKindAndName relabels documents such as those of Talos. Documents that have the same
// kind and name, or none, keep their order.
func byKindAndName(documents []Content) []Content {
	documents = slices.Clone(documents)
	seen := map[string]int{}
	for i := range documents {
		doc := &documents[i]
		if doc.Object != nil || doc.file {
			continue
		}
		name := doc.kindAndName()
		seen[name]++
		doc.identity, doc.Label = fmt.Sprintf("#%s#%08d", name, seen[name]), cmp.Or(name, doc.Label)
		if name != "" && seen[name] > 1 {
			doc.Label += "#" + strconv.Itoa(seen[name])
		}
	}
	slices.SortFunc(documents, func(a, b Content) int { return cmp.Compare(a.identity, b.identity) })
	return documents
}

func (c Content) kindAndName() string {
	kind, name := c.visibleValue("/kind"), cmp.Or(c.visibleValue("/name"), c.visibleValue("/metadata/name"))
	if kind == "" || name == "" {
		return kind
	}
	return kind + "/" + name
}

func (c Content) visibleValue(path string) string {
	i, found := slices.BinarySearchFunc(c.Entries, path, func(e Entry, path string) int { return strings.Compare(e.Path, path) })
	if !found || hidden(&c.Entries[i]) {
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

// pairRenamed leaves objects alone if there is more than one way to pair them.
func pairRenamed(pairs []pair, stem func(name string) string) []pair {
	unpaired := map[string][]*pair{}
	for i, p := range pairs {
		if doc := cmp.Or(p.base, p.head); doc.Object != nil && (p.base == nil || p.head == nil) {
			key := strings.Join([]string{doc.Object.APIVersion, doc.Object.Kind, doc.Object.Namespace, stem(doc.Object.Name)}, "/")
			unpaired[key] = append(unpaired[key], &pairs[i])
		}
	}
	for _, same := range unpaired {
		if len(same) == 2 && (same[0].base == nil) != (same[1].base == nil) {
			*same[0], *same[1] = pair{cmp.Or(same[0].base, same[1].base), cmp.Or(same[0].head, same[1].head)}, pair{}
		}
	}
	return slices.DeleteFunc(pairs, func(p pair) bool { return p == pair{} })
}

// maxShift bounds how far from its expected position a document is looked for in a pin.
const maxShift = 20

// realign relabels the digests of a pin and of the head, so that an inserted or removed
// document does not make those after it look changed.
func realign(pinned, head map[string]string, documents []Content) (map[string]string, map[string]string) {
	unmatched, after := maps.Clone(pinned), maps.Clone(head)
	var changed []Content
	shift := 0
	for _, doc := range lists.Filter(documents, func(doc Content) bool { return doc.Object == nil && !doc.file }) {
		index, _ := strconv.Atoi(strings.TrimPrefix(doc.Label, "#"))
		if was, found := findPinned(unmatched, doc, index+shift); found {
			shift = was - index
			delete(unmatched, positionLabel(was))
			delete(after, doc.Label)
			continue
		}
		doc.identity = positionLabel(index + shift)
		changed = append(changed, doc)
	}
	before := map[string]string{}
	for _, doc := range changed {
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
				if doc.canonical(digest); sum(digest) == want {
					return index, true
				}
			}
		}
	}
	return 0, false
}

func positionLabel(index int) string    { return "#" + strconv.Itoa(index) }
func positionIdentity(index int) string { return fmt.Sprintf("#%08d", index) }
