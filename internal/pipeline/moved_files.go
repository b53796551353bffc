package pipeline

import (
	"path"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// CopiesOfRemovedFiles lists for each removed file the new files that it may have become without an edit. They have
// its content, and neither path has a better match, which is one with a longer common end:
//
//	shop/values-test.yaml  size: small   ->   charts/shop/values-test.yaml  size: small
//	shop/values-prod.yaml  size: small   ->   charts/shop/values-prod.yaml  size: large
//
// Here the new values-test.yaml is no copy of values-prod.yaml, whose edit it would otherwise hide. Nor is
// envs/north/values.yaml a copy of envs/south.yaml if envs/north.yaml, which shares more words with it, is removed too.
func (c *Change) CopiesOfRemovedFiles() map[string][]string {
	var removed []string
	endsRemovedPath := map[string]bool{}
	for name, f := range c.Files {
		if f.InBase() && !f.InHead() {
			removed = append(removed, name)
			for suffix := name; suffix != ""; _, suffix, _ = strings.Cut(suffix, "/") {
				endsRemovedPath[suffix] = true
			}
		}
	}

	type origin struct{ contentID, suffix string }
	added, endsNewPath := map[origin][]string{}, map[string]bool{}
	for name, f := range c.Files {
		if !f.InBase() {
			key := origin{f.head.Tree.ID(f.name), longestSuffix(name, endsRemovedPath)}
			added[key] = append(added[key], name)
			endsNewPath[key.suffix] = true
		}
	}

	byWord := indexByWord(removed)
	copies := map[string][]string{}
	for _, name := range removed {
		f := c.Files[name]
		sameContent := added[origin{f.base.Tree.ID(f.name), longestSuffix(name, endsNewPath)}]
		copies[name] = lists.Filter(sameContent, func(newName string) bool { return !byWord.hasBetterMatch(newName, name) })
	}
	return copies
}

// longestSuffix returns the longest suffix of a path that is in a set, or "".
func longestSuffix(name string, set map[string]bool) string {
	for name != "" && !set[name] {
		_, name, _ = strings.Cut(name, "/")
	}
	return name
}

// pathsByWord lists for each word the paths that have it.
type pathsByWord map[string][]string

func indexByWord(paths []string) pathsByWord {
	index := pathsByWord{}
	for _, name := range paths {
		for _, word := range wordsOf(name) {
			index[word] = append(index[word], name)
		}
	}
	return index
}

// hasBetterMatch reports whether one of the paths shares more words with newName than oldName does. Such a path has a
// word that oldName lacks, so the others need not be tried.
func (index pathsByWord) hasBetterMatch(newName, oldName string) bool {
	newWords, oldWords := wordsOf(newName), wordsOf(oldName)
	countShared := func(words []string) int {
		return len(lists.Filter(words, func(word string) bool { return slices.Contains(newWords, word) }))
	}
	isBetter := func(name string) bool { return countShared(wordsOf(name)) > countShared(oldWords) }
	return slices.ContainsFunc(newWords, func(word string) bool {
		return !slices.Contains(oldWords, word) && slices.ContainsFunc(index[word], isBetter)
	})
}

func wordsOf(name string) []string {
	isSeparator := func(r rune) bool { return strings.ContainsRune("/-_.", r) }
	return lists.Distinct(strings.FieldsFunc(strings.TrimSuffix(name, path.Ext(name)), isSeparator))
}
