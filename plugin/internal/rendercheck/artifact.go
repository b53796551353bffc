package rendercheck

import (
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Flux and Argo CD deliver a repository as an artifact. Archives and JSON Lines inside one are not
// read.
var errNotPlain = errors.New("only plain YAML and JSON files of an artifact are read")

func (r Reader) readFile(ctx context.Context, name string) ([]byte, error) {
	if r.Artifact != nil {
		return r.Artifact.ReadFile(filepath.ToSlash(name))
	}
	return source.ReadFile(ctx, r.Revision, name)
}

// documents reads the documents of a file, folder or glob.
func (r Reader) documents(ctx context.Context, name string) ([]source.Document, error) {
	if r.Artifact == nil {
		return source.Documents(ctx, source.Options{Filenames: []string{name}, Recursive: true, Revision: r.Revision, Stdin: r.Stdin})
	}

	var out []source.Document
	for _, file := range artifactFilesFor(r.Artifact, filepath.ToSlash(name)) {
		if isArchive(file) || slices.Contains([]string{".gz", ".jsonl", ".ndjson"}, strings.ToLower(path.Ext(file))) {
			return nil, fmt.Errorf("%s: %w", file, errNotPlain)
		}
		text, err := r.Artifact.ReadFile(file)
		if err != nil {
			return nil, err
		}
		docs, err := source.ParseDocuments(file, text)
		if err != nil {
			return nil, err
		}
		out = append(out, docs...)
	}
	return out, nil
}

// artifactFilesFor returns the files that source.Documents would read for name, in the same order.
func artifactFilesFor(tree *revision.Tree, name string) []string {
	matches, _ := doublestar.Glob(tree, name, doublestar.WithNoHidden()) // a bad pattern matches nothing
	if tree.Exists(name) || len(matches) == 0 {
		matches = []string{name}
	}

	var files []string
	for _, match := range matches {
		if !tree.IsDir(match) {
			files = append(files, match)
			continue
		}
		for _, file := range tree.Files(match) {
			steps := strings.Split(strings.TrimPrefix(file, match+"/"), "/")
			holdsDocuments := isManifest(file) || isArchive(file)
			if holdsDocuments && !slices.ContainsFunc(steps, discover.Hidden) {
				files = append(files, file)
			}
		}
	}
	return lists.SortedUnique(files)
}
