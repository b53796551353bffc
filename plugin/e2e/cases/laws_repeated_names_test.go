package cases

import (
	"errors"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// The contexts in this file define the names of a case a second time.

// unusedFolders sort before and after the folders of a case, so that neither the first nor the last
// definition of a name is the right one.
var unusedFolders = []string{"00-bootstrap", "workshop"}

// withOldCopy keeps the base's version of the edited manifests in folders that nothing applies.
func withOldCopy(_ contextTrial, pr pullRequest) (pullRequest, error) {
	copied, err := pr.copyManifests(pr.base, pr.editedPlainFiles(), isDelivered, unusedFolders...)
	return pr.withUnchanged(copied), err
}

// withNewCopy has the head's version in such folders already.
func withNewCopy(_ contextTrial, pr pullRequest) (pullRequest, error) {
	copied, err := pr.copyManifests(pr.head, pr.editedPlainFiles(), isDelivered, unusedFolders...)
	return pr.withUnchanged(copied), err
}

// withUnitCopy keeps the base's Flux and Argo CD objects in a folder that nothing applies.
func withUnitCopy(trial contextTrial, pr pullRequest) (pullRequest, error) {
	copied, err := pr.copyManifests(pr.base, pr.plainFiles(), isDelivering, trial.choose(unusedFolders...))
	return pr.withUnchanged(copied), err
}

// withArchive saves the old version of each edited or removed file in archive/, in the same pull request.
func withArchive(trial contextTrial, pr pullRequest) (pullRequest, error) {
	if !pr.mentions(deliveryObject) {
		return pr, errors.New("without Flux or Argo CD, a file that is saved elsewhere has only moved")
	}
	// For the same reason, the files that somebody applies by hand are not saved.
	applied := lists.Filter(pr.editedPlainFiles(), func(name string) bool {
		return !slices.Contains(trial.original.manualFolders, path.Dir(name))
	})
	saved, err := pr.copyManifests(pr.base, applied, isNoFluxInstance, "archive")
	pr.head = pr.head.with(saved)
	return pr, err
}

// isNoFluxInstance leaves out the kind whose new copy can hide a switch of Helm, as docs/limits/all.md says.
func isNoFluxInstance(m manifestText) bool { return !strings.HasSuffix(m.kind, " FluxInstance") }

func isDelivering(m manifestText) bool { return deliveryObject.MatchString(m.text) }

func isDelivered(m manifestText) bool { return !isDelivering(m) }

// copyManifests returns copies of the wanted manifests of some files of a revision, in each of the new folders.
func (pr pullRequest) copyManifests(from revisionFiles, names []string, wanted func(manifestText) bool, folders ...string) (revisionFiles, error) {
	copied := revisionFiles{}
	for _, name := range names {
		if text := joinManifests(lists.Filter(splitManifests(from[name]), wanted)); text != "" {
			for _, folder := range folders {
				copied[path.Join(folder, strings.ReplaceAll(name, "/", "-"))] = text
			}
		}
	}
	if len(copied) == 0 {
		return nil, errors.New("there is no plain manifest to copy")
	}
	return copied, pr.checkTopIsUnused()
}

// withSibling moves the repository to prod/. Another management cluster has an unchanged copy of the base.
func withSibling(trial contextTrial, pr pullRequest) (pullRequest, error) {
	return pr.besideEnvironment(trial, func(other pullRequest) revisionFiles { return other.base })
}

// withPromotion is like withSibling, but the other management cluster has had the change already.
func withPromotion(trial contextTrial, pr pullRequest) (pullRequest, error) {
	return pr.besideEnvironment(trial, func(other pullRequest) revisionFiles { return other.head })
}

func (pr pullRequest) besideEnvironment(trial contextTrial, revision func(pullRequest) revisionFiles) (pullRequest, error) {
	other, err := pr.movedInto(trial.choose("dev", "staging"))
	if err != nil {
		return pr, err
	}
	files := revision(other)
	maps.DeleteFunc(files, func(name, _ string) bool { return reservedTopPath.MatchString(name) })

	prod, err := pr.movedInto("prod")
	return prod.withUnchanged(files), err
}

// withNeighbour moves the repository to prod/, and puts the base of another case beside it. Many cases use the same names.
func withNeighbour(trial contextTrial, pr pullRequest) (pullRequest, error) {
	if !slices.ContainsFunc(pr.texts(), func(text string) bool { return strings.Contains(text, "apiVersion") }) {
		return pr, errors.New("the change is blocked because the repository has no manifest, and a neighbour would add some")
	}
	// docs/limits/all.md says that a script's values can pass beside pools that are rendered.
	if trial.original.mentions("and no pool was found in the repository") {
		return pr, errors.New("the change is blocked because the repository has no pool, and a neighbour would add some")
	}
	prod, err := pr.movedInto("prod")
	if err != nil {
		return pr, err
	}
	folder := trial.choose("lab", "team")
	for _, found := range shuffledLawCases(trial.t, strconv.Itoa(trial.random.Int())) {
		other := pullRequest{base: readFiles(trial.t, filepath.Join(found.Dir, "before")), flags: inputFlagsOf(found)}
		// The flags and settings of the other case would be lost.
		needsFlags := len(other.flags) > 0 && !slices.Equal(other.flags, []string{"-f", "."})
		if needsFlags || slices.ContainsFunc(other.fileNames(), reservedTopPath.MatchString) {
			continue
		}
		if moved, err := other.movedInto(folder); err == nil {
			asOwnURL := strings.NewReplacer(other.ownURL(), pr.ownURL())
			for name, text := range moved.base {
				moved.base[name] = asOwnURL.Replace(text)
			}
			return prod.withUnchanged(moved.base), nil
		}
	}
	return pr, errors.New("no other case can move into a folder")
}
