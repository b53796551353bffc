package approval

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// History finds the entries that git has had. The base alone does not show a pool's highest generation:
//
//	Commit 1  rolls the pool, with generation 1.
//	Commit 2  deletes it, with generation 2.
//	Commit 3  reverts commit 2. That needs no approval, and restores generation 1.
//	Commit 4  reverts commit 3. Its generation 2 is above that of the base, but was used by commit 2.
//
// The zero value is for a run without git, such as a preflight.
type History struct {
	// Entries returns the entries in all versions of some files. It knows a file by its base name, and follows
	// renames. To save time, it may skip the versions in which no value is equal to wanted.
	Entries func(files []string, wanted string) []Entry
	// EndsAtBase is false if the run has no base revision, as with `approve POOL@DIGEST`. The history may then
	// include the change itself, so it numbers new entries but uses none up.
	EndsAtBase bool
}

// pastEntries lists the entries that the history has for the subject of e. It includes at least those with the
// wanted value, which is a subject or a digest.
func (l *Ledger) pastEntries(e Entry, wanted string) []Entry {
	if l.History.Entries == nil {
		return nil
	}
	return lists.Filter(l.History.Entries(l.possibleFiles(e), wanted), e.Overlaps)
}

func (l *Ledger) generationInHistory(e Entry) int {
	return lastGeneration(l.pastEntries(e, e.Subject), e)
}

// possibleFiles lists the files that may have held entries for the subject of e.
func (l *Ledger) possibleFiles(e Entry) []string {
	files := slices.Concat([]string{e.Position.File}, l.current.filesOf(e), l.base.filesOf(e))

	// `approve POOL@DIGEST` knows neither the management cluster nor the Cluster, and so has a file of its own.
	if parts := strings.Split(e.Subject, "/"); len(parts) > 2 {
		object, _ := ObjectOfPrediction(e.Subject)
		files = append(files, ManifestName("", parts[1], cmp.Or(object, parts[2]))+".yaml")
	}
	return lists.SortedUnique(files)
}

// wasUsedBeforeBase reports whether the history has used up an entry whose generation is above the base's.
func (l *Ledger) wasUsedBeforeBase(e Entry) bool {
	if !l.History.EndsAtBase {
		return false
	}
	if len(l.base.find(e.Subject, e.Target)) == 0 {
		return l.isGenerationUsed(e)
	}
	// In a shallow clone, and up to v0.13.0, approve counts on from the base's entry. After a revert, it thus
	// gives a used generation to an approval that is new. Only the digest tells that from a restored one.
	return slices.ContainsFunc(l.pastEntries(e, e.Digest), func(old Entry) bool { return e.IsVersionOf(old) && e.Digest == old.Digest })
}

// isGenerationUsed reports whether the base has, or once had, the generation of e or a higher one.
func (l *Ledger) isGenerationUsed(e Entry) bool {
	return e.Generation <= l.generationInBase(e) || l.History.EndsAtBase && e.Generation <= l.generationInHistory(e)
}
