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

// addWorkTree adds the files of the repository at top, or of its submodule at prefix. It takes ids from git's
// index where it can, so unchanged files are not read.
func (x fileIndex) addWorkTree(ctx context.Context, top, prefix string) error {
	dir := filepath.Join(top, prefix)
	out, err := git.Run(ctx, dir, "ls-files", "-z", "-v", "--stage", "--modified", "--others", "--exclude-standard")
	disk := &workTreeReader{ctx: ctx, dir: dir, prefix: prefix, readFromDisk: diskReader(top)}
	readFromGit := (&blobReader{ctx: ctx, dir: dir}).read

	for record := range records(out) {
		file := parseIndexRecord(record)
		name := prefix + file.name
		if file.status == statusTracked && file.mode != Submodule {
			x.add(name, file.mode, file.id, disk.readUnchanged)
			continue
		}

		// A modified or deleted file is listed twice, first as tracked. The second record replaces the first.
		delete(x, name)
		info, statErr := os.Lstat(filepath.Join(dir, file.name))
		isOnDisk := statErr == nil
		switch {
		case isCheckedOutSubmodule(dir, file.name):
			err = cmp.Or(err, x.addWorkTree(ctx, top, name+"/"))
		case file.mode == Submodule, file.status == statusOutsideSparseCheckout && !isOnDisk:
			x.add(name, file.mode, file.id, readFromGit)
		case isOnDisk && (info.Mode().IsRegular() || info.Mode().Type() == fs.ModeSymlink):
			x.add(name, info.Mode().Type(), "", disk.readEdited)
		}
	}
	return err
}

// These are status tags of `git ls-files -v`.
const (
	statusTracked               = 'H'
	statusUntracked             = '?'
	statusOutsideSparseCheckout = 'S'
)

type indexRecord struct {
	status   byte
	mode     fs.FileMode
	id, name string
}

// parseIndexRecord parses "STATUS MODE ID STAGE\tNAME", or "? NAME" for an untracked file.
func parseIndexRecord(record string) indexRecord {
	status, rest := record[0], strings.TrimSuffix(record[2:], "/")
	if status == statusUntracked {
		return indexRecord{status: status, name: rest}
	}
	head, name, _ := strings.Cut(rest, "\t")
	fields := strings.Fields(head)
	return indexRecord{status: status, mode: gitModes[fields[0]], id: fields[1], name: name}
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
