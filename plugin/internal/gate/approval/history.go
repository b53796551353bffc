package approval

import (
	"cmp"
	"iter"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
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
	// Versions yields the entries in each version of some files, newest first. It knows a file by its base
	// name, and follows renames.
	Versions func(files []string) iter.Seq[[]Entry]
	// EndsAtBase is false if the run has no base revision, as with `approve POOL@DIGEST`. The history may then
	// include the change itself, so it numbers new entries but uses none up.
	EndsAtBase bool
}

// conclusiveRises ends the search of the history, so that its cost does not grow over the years.
//
// The approve command numbers an entry above all earlier ones, so nothing older can have a higher generation.
// A revert of a revert raises the generation too, and so does an approve that has not seen the history. The
// search is therefore exact unless a generation fell by more than this number, and then rose this many times
// in a row by those means alone.
const conclusiveRises = 8

// pastEntries lists the entries for the subject of e that the history has, as far as they can decide its
// highest generation.
func (l *Ledger) pastEntries(e Entry) []Entry {
	if l.History.Versions == nil {
		return nil
	}

	var past []Entry
	var newer, risesInARow int
	for version := range l.History.Versions(l.possibleFiles(e)) {
		generation := lastGeneration(version, e)
		switch {
		case generation == 0:
			continue
		case generation < newer:
			risesInARow++
		case generation > newer:
			risesInARow = 0
		}
		past, newer = append(past, lists.Filter(version, e.Overlaps)...), generation
		if risesInARow == conclusiveRises && shortcut.Allowed() {
			break
		}
	}
	return past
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
	if !l.isGenerationUsed(e) {
		return false
	}
	if len(l.base.find(e.Subject, e.Target)) == 0 {
		return true
	}
	// In a shallow clone, and up to v0.13.0, approve counts on from the base's entry. After a revert, it thus
	// gives a used generation to an approval that is new. Only the whole history tells that from a restored one.
	for version := range l.History.Versions(l.possibleFiles(e)) {
		if slices.ContainsFunc(version, func(old Entry) bool { return e.IsVersionOf(old) && e.Digest == old.Digest }) {
			return true
		}
	}
	return false
}

// isGenerationUsed reports whether the base has, or once had, the generation of e or a higher one.
func (l *Ledger) isGenerationUsed(e Entry) bool {
	return e.Generation <= l.generationInBase(e) || l.History.EndsAtBase && e.Generation <= lastGeneration(l.pastEntries(e), e)
}
