package onboard

import (
	"errors"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/sourceignore"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// hideFromFlux creates or extends .sourceignore if that is needed.
func hideFromFlux(root *os.Root, units []*render.Unit, files []File) (written bool, err error) {
	existing, readErr := root.ReadFile(sourceignore.IgnoreFile)
	rules := ignoreRules(units, files, string(existing))
	switch {
	case rules == "":
		return false, nil
	case errors.Is(readErr, fs.ErrNotExist):
		return true, createFile(root, File{Path: sourceignore.IgnoreFile, text: rules})
	case readErr != nil:
		return false, unwrapPathError(readErr)
	}

	f, err := root.OpenFile(sourceignore.IgnoreFile, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return false, unwrapPathError(err)
	}
	if _, err := f.WriteString(rules); err != nil {
		return false, errors.Join(err, f.Truncate(int64(len(existing))), f.Close())
	}
	return true, f.Close()
}

// A Flux Kustomization that applies the root of a repository reads every YAML file as a manifest,
// and fails on any other. So the files that init writes must be listed in .sourceignore.

// fluxDefaults are the ignore patterns that Flux applies only if a source has none of its own.
var fluxDefaults = strings.Split(sourceignore.ExcludeExt+","+sourceignore.ExcludeCI+","+sourceignore.ExcludeExtra, ",")

// omittedByDefault is a file that fluxDefaults exclude, so it shows whether they are in effect.
const omittedByDefault = ".flux.yaml"

// ignoreRules returns the text to add to .sourceignore, or "" if no Kustomization would read the files.
//
// The first pattern switches off Flux's defaults, after which Flux would also read files such as CI
// workflows. So if a Kustomization has relied on the defaults, the text spells them out.
func ignoreRules(kustomizations []*render.Unit, files []File, existing string) string {
	var patterns []string
	reliesOnDefaults := false
	// savedCRDs need not exist yet: init advises the user to create it.
	for _, f := range slices.Concat(files, []File{{Path: savedCRDs}}) {
		for _, k := range kustomizations {
			if k.WouldPickUp(f.Path) {
				patterns = append(patterns, "/"+f.Path)
				reliesOnDefaults = reliesOnDefaults || !k.WouldPickUp(omittedByDefault)
			}
		}
	}
	if len(patterns) == 0 {
		return ""
	}

	text := "# Flux must not apply these files of kubectl rollout-pin.\n" + strings.Join(lists.Distinct(patterns), "\n") + "\n"
	hasPatterns := len(sourceignore.ReadPatterns(strings.NewReader(existing), nil)) > 0
	if reliesOnDefaults && !hasPatterns {
		text += "\n# Flux's default patterns, which any other pattern switches off.\n" + strings.Join(fluxDefaults, "\n") + "\n"
	}
	if existing != "" {
		text = "\n" + text
	}
	return text
}

const hiddenFromFluxNote = "Flux applies the root folder of this repository and would fail on the new files, so init added them to .sourceignore. Commit .sourceignore with the new files. " +
	"A Flux preflight Job then cannot read the settings file, so pass the settings to that Job as flags."
