package checkrun

import (
	"cmp"
	"context"
	"iter"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/git"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

const (
	// firstCommitLimit is how many commits are listed at first. Most searches end among those.
	firstCommitLimit = 512
	// versionsPerRead is how many versions of a file one git process reads.
	versionsPerRead = 16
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
			clone: git.Repository{Dir: root}, ref: cmp.Or(p.baseRef, "HEAD"), maxCommits: firstCommitLimit,
			pathspecs: map[string]bool{}, entriesByBlob: map[string][]approval.Entry{}, removedByCommit: map[string][]git.FileVersion{},
		}
		for _, dir := range slices.Concat(dirs, []string{p.ApprovalsDir()}) {
			if inside, ok := workdir.PathWithin(root, dir); ok {
				log.pathspecs[approvalsBelow(inside)] = true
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
		Versions:   func(files []string) iter.Seq[[]approval.Entry] { return open().versionsOf(ctx, files) },
	}
}

// approvalLog reads the past versions of approval files from git. All pools share one list of versions, and a
// version is read only when a pool's search reaches it.
type approvalLog struct {
	clone git.Repository
	ref   string

	// pathspecs and maxCommits say what to list. Both grow when a search needs more.
	pathspecs  map[string]bool
	maxCommits int

	// listed has the newest version first. indexesByName finds its items by the base name of their file.
	listed        []git.FileVersion
	indexesByName map[string][]int
	isComplete    bool

	entriesByBlob   map[string][]approval.Entry
	removedByCommit map[string][]git.FileVersion
}

var escapeGlob = strings.NewReplacer(`\`, `\\`, "[", `\[`, "*", `\*`, "?", `\?`)

func approvalsBelow(dir string) string {
	return ":(glob)" + path.Join(escapeGlob.Replace(dir), "**/approval-*.yaml")
}

// withoutRevision turns a position in the base, such as "main:a.yaml", into a path.
func (l *approvalLog) withoutRevision(file string) string { return strings.TrimPrefix(file, l.ref+":") }

// include adds a file and the approval files beside it to what is listed.
func (l *approvalLog) include(file string) {
	dir := path.Dir(file)
	if !approval.IsFileName(file) {
		l.pathspecs[":(literal)"+file] = true
		if path.Base(dir) == "templates" { // A template can output the approval files of its chart.
			dir = path.Dir(dir)
		}
	}
	l.pathspecs[approvalsBelow(dir)] = true
}

func (l *approvalLog) list(ctx context.Context) {
	// This fails in a repository without commits, and in a clone without old trees. Neither has a history.
	l.listed, l.isComplete, _ = l.clone.FileVersions(ctx, l.ref, slices.Sorted(maps.Keys(l.pathspecs)), l.maxCommits)
	l.indexesByName = map[string][]int{}
	for i, version := range l.listed {
		name := path.Base(version.Path)
		l.indexesByName[name] = append(l.indexesByName[name], i)
	}
}

// versionsOf implements History.Versions.
func (l *approvalLog) versionsOf(ctx context.Context, files []string) iter.Seq[[]approval.Entry] {
	return func(yield func([]approval.Entry) bool) {
		names := lists.Map(files, func(file string) string { return filepath.Base(l.withoutRevision(file)) })
		seen := map[git.FileVersion]bool{}
		for {
			unseen := lists.Filter(l.listedWithNames(names), func(v git.FileVersion) bool { return !seen[v] })
			for batch := range slices.Chunk(unseen, versionsPerRead) {
				l.read(ctx, batch)
				for _, version := range batch {
					seen[version] = true
					if !yield(l.entriesByBlob[version.Blob]) {
						return
					}
				}
			}

			switch {
			case len(unseen) > 0:
				names = append(names, l.followMoves(ctx, unseen)...)
			case l.isComplete:
				return
			default:
				l.maxCommits *= 4
				l.list(ctx)
			}
		}
	}
}

func (l *approvalLog) listedWithNames(names []string) []git.FileVersion {
	indexes := lists.FlatMap(names, func(name string) []int { return l.indexesByName[name] })
	return lists.Map(lists.SortedUnique(indexes), func(i int) git.FileVersion { return l.listed[i] })
}

// read adds the versions to entriesByBlob.
func (l *approvalLog) read(ctx context.Context, versions []git.FileVersion) {
	unread := lists.FilterMap(versions, func(v git.FileVersion) (string, bool) {
		_, isRead := l.entriesByBlob[v.Blob]
		return v.Blob, !isRead
	})
	if len(unread) == 0 {
		return
	}
	texts, parse := l.clone.Blobs(ctx, unread), approvalParser()
	for _, blob := range unread {
		l.entriesByBlob[blob] = approval.ReadableEntries(texts[blob], parse)
	}
}

// followMoves extends the list to the places from which the files were moved, and returns their names there.
func (l *approvalLog) followMoves(ctx context.Context, versions []git.FileVersion) (oldNames []string) {
	pathspecsBefore := len(l.pathspecs)
	for _, added := range lists.Filter(versions, func(v git.FileVersion) bool { return v.IsFirst }) {
		removed := l.removedBy(ctx, added.Commit)
		removedApprovals := lists.Filter(removed, func(v git.FileVersion) bool { return approval.IsFileName(v.Path) })
		origins := lists.Filter(removed, func(v git.FileVersion) bool {
			return v.Blob == added.Blob || path.Base(v.Path) == path.Base(added.Path)
		})
		if mayBeRenamedAndEdited := len(origins) == 0; mayBeRenamedAndEdited {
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
	if len(l.pathspecs) > pathspecsBefore {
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
