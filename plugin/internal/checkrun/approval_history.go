package checkrun

import (
	"bytes"
	"cmp"
	"context"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shortcut"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// ApprovalHistory returns the value for Ledger.History. It searches dirs and the folders that hold approvals
// in either revision. A shallow or partial clone has less history, which is not an error.
func (p Policy) ApprovalHistory(ctx context.Context, ledger *approval.Ledger, dirs ...string) approval.History {
	root, inRepository := workdir.RepositoryOf(p.ApprovalsDir())
	if !inRepository || p.baseRef == "" && !p.isApproveCommand {
		return approval.History{}
	}

	// The ledger gets the approvals among the manifests only after they are rendered.
	open := sync.OnceValue(func() *approvalLog {
		log := &approvalLog{
			clone: git.Repository{Dir: root}, ref: cmp.Or(p.baseRef, "HEAD"),
			paths: map[string]bool{}, blobs: map[string]approvalBlob{}, removedByCommit: map[string][]git.FileVersion{},
		}
		for _, dir := range slices.Concat(dirs, []string{p.ApprovalsDir()}) {
			if inside, ok := workdir.PathWithin(root, dir); ok {
				log.paths[path.Clean(inside)] = true
			}
		}
		for _, file := range slices.Concat(ledger.Files(), ledger.BaseFiles()) {
			if inside, ok := workdir.PathWithin(root, log.withoutRevision(file)); ok {
				log.include(inside)
			}
		}
		log.list(ctx)
		return log
	})
	return approval.History{
		EndsAtBase: p.baseRef != "",
		Entries:    func(files []string, wanted string) []approval.Entry { return open().entriesOf(ctx, files, wanted) },
	}
}

// approvalLog reads the past versions of approval files from git. All pools share one list of versions. A
// revert can restore a version of any age, so that list covers the whole history.
type approvalLog struct {
	clone git.Repository
	ref   string

	// paths are the folders to search, and the files that hold approvals under a name of the user's choice.
	paths map[string]bool
	// versionsByName has the versions below those paths, by the base name of their file.
	versionsByName map[string][]git.FileVersion

	blobs           map[string]approvalBlob
	removedByCommit map[string][]git.FileVersion
}

// approvalBlob is one version of a file. Parsing costs far more than reading, so it waits until it is needed.
type approvalBlob struct {
	text    []byte
	entries func() []approval.Entry
}

// mayHaveValue is false only if no YAML value in the blob equals value. YAML can fold a space and double a
// single quote. All other spellings need a backslash, or the zero bytes of UTF-16.
func (b approvalBlob) mayHaveValue(value string) bool {
	mayBeSpelledOtherwise := strings.ContainsAny(value, " '") || bytes.ContainsAny(b.text, "\\\x00")
	return mayBeSpelledOtherwise || bytes.Contains(b.text, []byte(value))
}

// withoutRevision turns a position in the base, such as "main:a.yaml", into a path.
func (l *approvalLog) withoutRevision(file string) string { return strings.TrimPrefix(file, l.ref+":") }

// include adds a file and the approval files beside it to what is listed.
func (l *approvalLog) include(file string) {
	dir := path.Dir(file)
	if !approval.IsFileName(file) {
		l.paths[file] = true
		if path.Base(dir) == "templates" { // A template can output the approval files of its chart.
			dir = path.Dir(dir)
		}
	}
	l.paths[dir] = true
}

func (l *approvalLog) list(ctx context.Context) {
	// This fails in a repository without commits, and in a clone without old trees. Neither has a history.
	versions, _ := l.clone.FileVersions(ctx, l.ref, slices.Sorted(maps.Keys(l.paths)))

	// Git takes twice as long if it has to match a pattern, so the names are compared here.
	l.versionsByName = map[string][]git.FileVersion{}
	for _, version := range versions {
		name := path.Base(version.Path)
		if strings.HasPrefix(name, "approval-") || l.paths[version.Path] {
			l.versionsByName[name] = append(l.versionsByName[name], version)
		}
	}
}

// entriesOf implements History.Entries.
func (l *approvalLog) entriesOf(ctx context.Context, files []string, wanted string) []approval.Entry {
	ids := lists.Distinct(lists.Map(l.versionsOf(ctx, files), func(v git.FileVersion) string { return v.Blob }))
	l.read(ctx, ids)

	var entries []approval.Entry
	for _, id := range ids {
		if blob := l.blobs[id]; !shortcut.Allowed() || blob.mayHaveValue(wanted) {
			entries = append(entries, blob.entries()...)
		}
	}
	return entries
}

// versionsOf lists the versions of the files, including those from before they were moved or renamed.
func (l *approvalLog) versionsOf(ctx context.Context, files []string) []git.FileVersion {
	names := lists.Map(files, func(file string) string { return filepath.Base(l.withoutRevision(file)) })
	var found []git.FileVersion
	for {
		versions := lists.FlatMap(lists.SortedUnique(names), func(name string) []git.FileVersion { return l.versionsByName[name] })
		if len(versions) <= len(found) {
			return found
		}
		found, names = versions, append(names, l.followMoves(ctx, versions)...)
	}
}

// read adds the blobs that have not been read yet.
func (l *approvalLog) read(ctx context.Context, ids []string) {
	unread := lists.Filter(ids, func(id string) bool {
		_, isRead := l.blobs[id]
		return !isRead
	})
	if len(unread) == 0 {
		return
	}
	texts := l.clone.Blobs(ctx, unread)
	for _, id := range unread {
		parse := func() []approval.Entry { return approval.ReadableEntries(texts[id], approvalParser()) }
		l.blobs[id] = approvalBlob{text: texts[id], entries: sync.OnceValue(parse)}
	}
}

// followMoves extends the list to the places from which the files were moved, and returns their names there.
func (l *approvalLog) followMoves(ctx context.Context, versions []git.FileVersion) (oldNames []string) {
	pathsBefore := len(l.paths)
	for _, added := range lists.Filter(versions, func(v git.FileVersion) bool { return v.IsFirst }) {
		removed := l.removedBy(ctx, added.Commit)
		removedApprovals := lists.Filter(removed, func(v git.FileVersion) bool { return approval.IsFileName(v.Path) })
		origins := lists.Filter(removed, func(v git.FileVersion) bool {
			return v.Blob == added.Blob || path.Base(v.Path) == path.Base(added.Path)
		})
		if len(origins) == 0 { // The file may have been renamed and edited.
			origins = removedApprovals
		}

		for _, origin := range origins {
			oldNames = append(oldNames, path.Base(origin.Path))
		}
		// The files of other pools are included now, so that their searches need no further list.
		for _, old := range slices.Concat(origins, removedApprovals) {
			l.include(old.Path)
		}
	}
	if len(l.paths) > pathsBefore {
		l.list(ctx)
	}
	return oldNames
}

func (l *approvalLog) removedBy(ctx context.Context, commit string) []git.FileVersion {
	removed, known := l.removedByCommit[commit]
	if !known {
		removed, _ = l.clone.RemovedFiles(ctx, commit) // A partial clone may lack the trees.
		l.removedByCommit[commit] = removed
	}
	return removed
}
