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
	// Functions are the functions and methods that decide, by their file. CRDs are folders with
	// CustomResourceDefinitions. A reviewed release has neither.
	Functions map[string][]string `yaml:"functions"`
	CRDs      []string            `yaml:"crds"`

	// describedKinds are the kinds whose CRDs matter.
	describedKinds []string
	kind           citationKind
	citedIn        string
}

type citationKind int

const (
	sourceCode      citationKind = iota // an entry of sources.yaml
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

// providerFile is the part of a provider's description that says what must be watched.
type providerFile struct {
	Sources []struct{ Repository string }
	Kinds   []struct{ Kind string }
}

// readSources reads sources.yaml. It fails if that lacks a repository on which a provider's description is based.
func readSources(project fs.FS) ([]citation, error) {
	own, err := readYAML[struct {
		Sources   []citation
		Unwatched map[string]string
	}](project, ownSources)
	if err != nil {
		return nil, err
	}
	files, err := findFiles(project, providerFiles)
	if err != nil {
		return nil, err
	}

	var kinds []string
	for _, file := range append(files, contractFile) {
		description, err := readYAML[providerFile](project, file)
		if err != nil {
			return nil, err
		}
		for _, described := range description.Kinds {
			kinds = append(kinds, described.Kind)
		}
		for _, source := range description.Sources {
			isWatched := slices.ContainsFunc(own.Sources, func(cited citation) bool { return cited.Repository == source.Repository })
			if !isWatched && own.Unwatched[source.Repository] == "" {
				return nil, fmt.Errorf("%s is based on %s; add the functions that decide to %s", file, source.Repository, ownSources)
			}
		}
	}

	for i := range own.Sources {
		own.Sources[i].kind, own.Sources[i].citedIn, own.Sources[i].describedKinds = sourceCode, ownSources, kinds
	}
	return own.Sources, nil
}

func readReviewedReleases(project fs.FS) ([]citation, error) {
	files, err := findFiles(project, controllerFiles)
	if err != nil {
		return nil, err
	}

	var citations []citation
	for _, file := range files {
		controllers, err := readYAML[[]struct{ Name, Repository, Reviewed string }](project, file)
		if err != nil {
			return nil, err
		}
		for _, controller := range controllers {
			if controller.Reviewed == "" {
				continue
			}
			if controller.Repository == "" {
				return nil, fmt.Errorf("%s: the controller %s has no repository; add the one that was reviewed", file, controller.Name)
			}
			citations = append(citations, citation{Repository: controller.Repository, Revision: controller.Reviewed, kind: reviewedRelease, citedIn: file})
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
