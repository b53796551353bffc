package revision

import (
	"cmp"
	"context"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
)

var gitModes = map[string]fs.FileMode{"120000": fs.ModeSymlink, "160000": Submodule}

// Commit returns the tree of a revision of the repository at dir. It can be read until ctx ends.
func Commit(ctx context.Context, dir, ref string) (*Tree, error) {
	files, err := listCommit(&blobReader{ctx: ctx, dir: dir, requiredRef: ref}, ref, "")
	if err != nil {
		return nil, cmp.Or(ctx.Err(), git.Repository{Dir: dir}.UnreadableError(ctx, ref))
	}
	return files.tree(), nil
}

// OptionalCommit is like Commit, but returns nil if the repository lacks the revision, and ignores
// RequireContent.
func OptionalCommit(ctx context.Context, dir, ref string) *Tree {
	files, err := listCommit(&blobReader{ctx: ctx, dir: dir}, ref, "")
	if err != nil {
		return nil
	}
	return files.tree()
}

func listCommit(objects *blobReader, ref, prefix string) (listing, error) {
	out, err := git.Run(objects.ctx, objects.dir, "ls-tree", "-r", "-z", "--full-tree", "--end-of-options", ref)
	files := make(listing, 0, strings.Count(out, "\x00"))
	read := objects.read
	for record := range records(out) {
		// A record is "MODE TYPE ID\tNAME".
		head, name, _ := strings.Cut(record, "\t")
		mode := gitModes[head[:strings.IndexByte(head, ' ')]]
		id := head[strings.LastIndexByte(head, ' ')+1:]
		if mode == Submodule && isCheckedOutSubmodule(objects.dir, name) {
			if inside, err := listCommit(objects.submodule(name), id, prefix+name+"/"); err == nil {
				files = append(files, inside...)
				continue
			}
		}
		files = append(files, listedFile{path: prefix + name, mode: mode, id: id, read: read})
	}
	return files, err
}

// WorkTree returns the tree that committing everything in the work tree at top would give. Files that
// git ignores are left out, except below the paths in include.
func WorkTree(ctx context.Context, top string, include ...string) (*Tree, error) {
	x := fileIndex{}
	if err := x.addWorkTree(ctx, top, ""); err != nil {
		return nil, err
	}
	disk := Directory(top)
	for _, name := range include {
		if e, err := disk.find(name, 0); err == nil {
			e.walk(func(e *entry) {
				if _, tracked := x[e.path]; !tracked {
					x.add(e.path, e.mode, "", e.read)
				}
			})
		}
	}
	return x.tree(), nil
}

// addWorkTree takes ids from git's index where it can, so unchanged files are not read.
func (x fileIndex) addWorkTree(ctx context.Context, top, prefix string) error {
	dir := filepath.Join(top, prefix)
	out, err := git.Run(ctx, dir, "ls-files", "-z", "-v", "--stage", "--modified", "--others", "--exclude-standard")
	disk := &workTreeReader{ctx: ctx, dir: dir, prefix: prefix, readFromDisk: diskReader(top)}
	readFromGit := (&blobReader{ctx: ctx, dir: dir}).read

	// The status is '?' for untracked, 'H' for tracked, and 'S' for outside a sparse checkout.
	// A modified file appears a second time, with another status.
	for record := range records(out) {
		status := record[0]
		name := strings.TrimSuffix(record[2:], "/")
		var mode fs.FileMode
		var id string
		if status != '?' {
			var head string
			head, name, _ = strings.Cut(name, "\t")
			fields := strings.Fields(head) // The fields are mode, id and stage.
			mode = gitModes[fields[0]]
			id = fields[1]
		}
		if status == 'H' && mode != Submodule {
			x.add(prefix+name, mode, id, disk.readUnchanged)
			continue
		}

		delete(x, prefix+name)
		switch info, statErr := os.Lstat(filepath.Join(dir, name)); {
		case isCheckedOutSubmodule(dir, name):
			err = cmp.Or(err, x.addWorkTree(ctx, top, prefix+name+"/"))
		case mode == Submodule, status == 'S' && statErr != nil:
			x.add(prefix+name, mode, id, readFromGit)
		case statErr == nil && info.Mode().Type()&^fs.ModeSymlink == 0:
			x.add(prefix+name, info.Mode().Type(), "", disk.readEdited)
		}
	}
	return err
}

func isCheckedOutSubmodule(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name, ".git"))
	return err == nil
}

func records(out string) iter.Seq[string] {
	if out == "" {
		return slices.Values([]string(nil))
	}
	return strings.SplitSeq(strings.TrimSuffix(out, "\x00"), "\x00")
}
