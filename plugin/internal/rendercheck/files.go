package rendercheck

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
)

// maxFileSize bounds the size of a file that is not a manifest.
const maxFileSize = 16 << 20

var ignoredFileNames = []string{".git", ".gitignore", ".gitkeep", ".gitattributes", ".DS_Store"}

// AddRender adds the output of one run of a generator to c. name is the file or folder that the generator wrote,
// and docs are the YAML and JSON documents in it, which the caller has read. AddRender reads the other files, such
// as user-data.sh, since their changes need a version bump too.
func (r Reader) AddRender(ctx context.Context, c *render.Case, name string, docs render.Render) error {
	files, searched, err := r.nonManifestFiles(ctx, name, docs)
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}

	// c.Files is either nil, or has one entry for each of c.Renders. So the earlier renders get empty entries
	// when the first one that can have other files is added.
	if searched && c.Files == nil {
		c.Files = make([][]render.File, len(c.Renders))
	}
	if c.Files != nil {
		c.Files = append(c.Files, files)
	}
	c.Renders = append(c.Renders, docs)
	return nil
}

// nonManifestFiles returns the files at name that are not manifests. searched is false if name is
// neither a folder nor such a file.
func (r Reader) nonManifestFiles(ctx context.Context, name string, docs render.Render) (files []render.File, searched bool, err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // stops the git process

	tree, root, err := r.locate(ctx, name)
	if err != nil {
		return nil, false, err
	}

	// The documents were already read, so a name that does not exist is a glob or standard input.
	info, statErr := fs.Stat(tree, root)
	if statErr == nil && info.IsDir() {
		files, err = filesBelow(tree, root)
		return files, true, err
	}

	// A script parses as one YAML string that lacks its comments and line breaks, so read it as text.
	structured := slices.ContainsFunc(docs, func(d render.Document) bool { return !d.Root.IsScalar() })
	isTextFile := statErr == nil && info.Mode().IsRegular() && !structured && !isManifest(name) && !isArchive(name)
	if isTextFile {
		data, err := r.readFile(ctx, name)
		// The name is fixed, so that the renders a.sh and b.sh count as copies of one file.
		return []render.File{{Name: "text", Data: data}}, true, err
	}
	return nil, false, nil
}

// locate returns a file system that holds the render, and the render's path in it.
func (r Reader) locate(ctx context.Context, name string) (fs.FS, string, error) {
	if r.Artifact != nil {
		return r.Artifact, filepath.ToSlash(name), nil
	}
	if r.Revision == "" {
		absolute, err := realpath.Abs(name)
		return os.DirFS(filepath.Dir(absolute)), filepath.Base(absolute), err
	}

	// The working tree may lack the folder that the revision has, so run git in its nearest existing
	// parent.
	dir, rest := filepath.Dir(name), filepath.Base(name)
	for dir != filepath.Dir(dir) {
		if _, err := os.Stat(dir); err == nil {
			break
		}
		rest = filepath.Join(filepath.Base(dir), rest)
		dir = filepath.Dir(dir)
	}
	tree, err := r.chartTree(ctx, dir)
	return tree.files, filepath.ToSlash(filepath.Join(tree.prefix, rest)), err
}

func filesBelow(tree fs.FS, root string) ([]render.File, error) {
	folder, err := fs.Sub(tree, root)
	if err != nil {
		return nil, err
	}

	var files []render.File
	err = fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		skipped := slices.Contains(ignoredFileNames, path.Base(name))
		hidden := slices.ContainsFunc(strings.Split(name, "/"), discover.Hidden)
		switch {
		case err != nil:
			return err
		case skipped && entry.IsDir():
			return fs.SkipDir
		case skipped, entry.IsDir():
			return nil
		case isManifest(name) && !hidden:
			return nil // it was already read as YAML or JSON documents
		}
		files = append(files, readOtherFile(folder, name, entry))
		return nil
	})
	return files, err
}

func readOtherFile(folder fs.FS, name string, entry fs.DirEntry) render.File {
	info, err := entry.Info()
	switch {
	case err != nil:
		return render.File{Name: name, Unread: "it cannot be read"}
	case !info.Mode().IsRegular():
		return render.File{Name: name, Unread: "it is a link or a special file"}
	case isArchive(name):
		return render.File{Name: name, Unread: "only the YAML and JSON files of an archive are read"}
	case info.Size() > maxFileSize:
		return render.File{Name: name, Unread: "it is larger than 16 MiB"}
	}
	data, err := fs.ReadFile(folder, name)
	if err != nil {
		return render.File{Name: name, Unread: "it cannot be read"}
	}
	return render.File{Name: name, Data: data}
}

// isManifest reports whether source.Documents reads a file of this name as documents.
func isManifest(name string) bool {
	return slices.Contains([]string{".yaml", ".yml", ".json", ".jsonl", ".ndjson"}, path.Ext(strings.TrimSuffix(strings.ToLower(name), ".gz")))
}

func isArchive(name string) bool {
	return slices.Contains([]string{".tar", ".tgz", ".zip"}, path.Ext(strings.TrimSuffix(strings.ToLower(name), ".gz")))
}
