package checkrun

import (
	"context"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// folder is a place to search for Terraform modules and RenderPins (stored fingerprints of rendered
// output): a repository, a plain folder or a Flux artifact.
type folder struct {
	head, base folderSide
	// ignored reports whether --ignore matches a path relative to the folder.
	ignored func(name string) bool
}

// folderSide is a folder before (base) or after (head) the change. Without a base, its tree is nil.
type folderSide struct {
	tree *revision.Tree
	// root is the folder as the user would name it.
	root   string
	reader rendercheck.Reader
}

// displayName returns a path in the folder as the user would write it.
func (s folderSide) displayName(inside string) string {
	return workdir.RelativePath(filepath.Join(s.root, inside))
}

func (s folderSide) pin(inside string) rendercheck.PinFile {
	return rendercheck.PinFile{Path: inside, Name: s.displayName(inside), Reader: s.reader}
}

// pins lists the RenderPins of one side.
func (f folder) pins(side folderSide) []rendercheck.PinFile {
	if side.tree == nil {
		return nil
	}
	var out []rendercheck.PinFile
	for _, name := range side.tree.Files(".") {
		if rendercheck.HoldsPin(side.tree, name) && !f.ignored(name) {
			out = append(out, side.pin(name))
		}
	}
	return out
}

// inputs returns the paths that the user named.
func (r reader) inputs() []string {
	if files := r.Input.Files; files.Kustomize != "" {
		return []string{files.Kustomize}
	}
	return r.Input.Files.Filenames
}

// repositories opens the whole git repository of each input, since charts and modules may be outside
// the named folder. Outside git, only the named folder is searched.
func (r reader) repositories(ctx context.Context) ([]folder, error) {
	var out []folder
	var roots []string
	for _, name := range r.inputs() {
		if workdir.IsPipe(name) { // piped input belongs to the repository of the working directory
			name = "."
			if _, inRepository := workdir.RepositoryRoot(); !inRepository {
				continue
			}
		}
		if root, err := source.Repository(ctx, name); err == nil {
			roots = append(roots, root)
		} else if realpath.IsDir(name) {
			out = append(out, r.newFolder(onDisk(name)))
		}
	}

	for _, root := range lists.Distinct(roots) {
		f, err := r.repository(ctx, root)
		if err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}

func (r reader) repository(ctx context.Context, root string) (folder, error) {
	head, err := revision.WorkTree(ctx, root)
	if err != nil {
		return folder{}, err
	}
	f := r.newFolder(folderSide{tree: head, root: root})

	ref := r.Policy.baseRef
	if ref == "" {
		return f, nil
	}
	base, err := revision.Commit(ctx, root, ref)
	if err != nil {
		return folder{}, err
	}
	revision.Diff(base, head) // lets the base read its unchanged files without git
	f.base = folderSide{tree: base, root: root, reader: rendercheck.Reader{Revision: ref}}
	return f, nil
}

// pairWithBaseFolders pairs the named folders with those of --base, in order.
func (r reader) pairWithBaseFolders(bases []string) []folder {
	var out []folder
	for i, name := range lists.Filter(r.inputs(), realpath.IsDir) {
		f := r.newFolder(onDisk(name))
		if i < len(bases) {
			f.base = onDisk(bases[i])
		}
		out = append(out, f)
	}
	return out
}

func (r reader) artifactFolder(files *revision.Tree) folder {
	return r.newFolder(folderSide{tree: files, root: ".", reader: rendercheck.Reader{Artifact: files}})
}

// newFolder returns a folder whose --ignore globs apply relative to its root, and to each input.
func (r reader) newFolder(head folderSide) folder {
	starts := append([]string{head.root}, r.inputs()...)
	ignored := func(name string) bool {
		if len(r.Policy.options.Ignore) == 0 {
			return false // PathWithin would look for links on the way to each file.
		}
		for _, start := range starts {
			if rest, ok := workdir.PathWithin(start, head.displayName(name)); ok && source.Ignored(r.Policy.options.Ignore, rest) {
				return true
			}
		}
		return false
	}
	return folder{head: head, ignored: ignored}
}

func onDisk(dir string) folderSide { return folderSide{tree: revision.Directory(dir), root: dir} }
