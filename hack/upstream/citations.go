package main

import (
	"fmt"
	"io/fs"
	"slices"

	"go.yaml.in/yaml/v3"
)

const (
	providerFiles   = "internal/model/provider/data/*.yaml"
	controllerFiles = "internal/model/provider/controllers/*.yaml"
	contractFile    = "internal/model/provider/contract.yaml"
	ownSources      = "hack/upstream/sources.yaml"
)

// citation is a revision of another project on which one of our files relies.
type citation struct {
	Repository string `yaml:"repository"`
	Revision   string `yaml:"revision"`
	// Files are the paths that were read. A reviewed release has none.
	Files []string `yaml:"files"`

	kind    citationKind
	citedIn string
}

type citationKind int

const (
	sourceCode      citationKind = iota // an entry of `sources`
	reviewedRelease                     // the field `reviewed` of a controller
)

// readCitations returns all citations of the project.
func readCitations(project fs.FS) ([]citation, error) {
	sources, err := readSources(project)
	if err != nil {
		return nil, err
	}
	releases, err := readReviewedReleases(project)
	return slices.Concat(sources, releases), err
}

func readSources(project fs.FS) ([]citation, error) {
	files, err := findFiles(project, providerFiles)
	if err != nil {
		return nil, err
	}

	var citations []citation
	for _, file := range append(files, contractFile, ownSources) {
		content, err := readYAML[struct{ Sources []citation }](project, file)
		if err != nil {
			return nil, err
		}
		for _, source := range content.Sources {
			source.kind, source.citedIn = sourceCode, file
			citations = append(citations, source)
		}
	}
	return citations, nil
}

func readReviewedReleases(project fs.FS) ([]citation, error) {
	repositories, err := readYAML[struct{ Controllers map[string]string }](project, ownSources)
	if err != nil {
		return nil, err
	}
	files, err := findFiles(project, controllerFiles)
	if err != nil {
		return nil, err
	}

	var citations []citation
	for _, file := range files {
		controllers, err := readYAML[[]struct{ Name, Reviewed string }](project, file)
		if err != nil {
			return nil, err
		}
		for _, controller := range controllers {
			if controller.Reviewed == "" {
				continue
			}
			repository, known := repositories.Controllers[controller.Name]
			if !known {
				return nil, fmt.Errorf("%s: the repository of the controller %s is unknown; add it to %s", file, controller.Name, ownSources)
			}
			citations = append(citations, citation{Repository: repository, Revision: controller.Reviewed, kind: reviewedRelease, citedIn: file})
		}
	}
	// A provider's controllers are released together.
	return slices.CompactFunc(citations, func(a, b citation) bool { return a.Repository == b.Repository && a.Revision == b.Revision }), nil
}

// findFiles fails without a match, because an empty report would suggest that nothing has changed.
func findFiles(project fs.FS, pattern string) ([]string, error) {
	files, err := fs.Glob(project, pattern)
	if err == nil && len(files) == 0 {
		return nil, fmt.Errorf("no file matches %s; run make upstream at the top of the project", pattern)
	}
	return files, err
}

func readYAML[T any](project fs.FS, file string) (T, error) {
	var content T
	text, err := fs.ReadFile(project, file)
	if err != nil {
		return content, err
	}
	if err := yaml.Unmarshal(text, &content); err != nil {
		return content, fmt.Errorf("%s: %w", file, err)
	}
	return content, nil
}
