package approve

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// approvalRecord is an approval entry, with the namespace and name of the ConfigMap that stores it.
type approvalRecord struct {
	approval.Entry
	// subject is empty for an entry that is made from a digest.
	subject                  approval.Subject
	namespace, configMapName string
	// deliveredDir is a folder that only the pool's Application delivers, or "" if none is known.
	deliveredDir string
	// deliveredBy is that of the neededApproval. Its first item is "" for a pool in a plain folder.
	deliveredBy []string
	// assumedHook takes the place of the default folder if the pool's Application seems to be in another repository.
	assumedHook string
	// staysUnmarked is true if an entry of an earlier release is only moved, and must cover as much as before.
	staysUnmarked bool
	// deletedCluster and pace are those of the neededApproval. They are only printed.
	deletedCluster, pace string
	// namedAfter has the names from which configMapName is made.
	namedAfter string
}

func (r approvalRecord) fileName() string { return r.configMapName + ".yaml" }

// approvalStore edits the repository's approval files in memory. Callers put and drop entries, and then
// write what edits returns.
//
// An entry approves one state of its Subject, usually a pool, in its Target, a management cluster. It
// is "used up" once it is merged: it stays in its file, but does not count as an approval that a later
// change has given.
type approvalStore struct {
	// ledger has the existing approvals, and knows which of them an earlier change has used up.
	ledger *approval.Ledger
	// dir is where new files go. Unless dirIsExplicit is set, a Cluster keeps its existing file.
	dir           string
	dirIsExplicit bool
	files         map[string]*approvalFile
	// filesBySubject and fileByName index the files that existed before this run. fileByName also has the
	// new files in single hooks. It leaves out application folders, since each may have a file of that name.
	filesBySubject map[string]map[string][]*approvalFile // by subject, and then by target
	fileByName     map[string]*approvalFile
	// dropped are the entries that were replaced or removed.
	dropped []approval.Entry
	// written are the pools and units that have got a new entry.
	written map[subjectInTarget]bool
	// updated are the merged entries that got new digests.
	updated       []approval.Entry
	needsApproval map[subjectInTarget]approval.Subject
	now           time.Time
	// isSecretKey selects the keys that the field paths of a new or updated entry must not show.
	isSecretKey func(string) bool
}

type subjectInTarget struct{ subject, target string }

// openApprovalStore reads the ledger's files, the approval files in dir, and extraFiles.
func openApprovalStore(run *gateRun, dir string, extraFiles []string) *approvalStore {
	s := &approvalStore{
		ledger: run.ledger, now: run.Now, dir: workdir.RelativePath(cmp.Or(dir, run.Policy.ApprovalsDir())), dirIsExplicit: dir != "",
		files: map[string]*approvalFile{}, filesBySubject: map[string]map[string][]*approvalFile{}, fileByName: map[string]*approvalFile{},
		written: map[subjectInTarget]bool{},
	}
	s.needsApproval = neededSubjects(run.managementClusters)
	for _, p := range run.predictions {
		s.needsApproval[subjectInTarget{p.Subject().ID, p.Subject().Target}] = p.Subject()
	}

	inDir, _ := filepath.Glob(filepath.Join(s.dir, "approval-*.yaml")) // An invalid pattern matches nothing.
	for _, name := range slices.Concat(run.ledger.Files(), inDir, extraFiles) {
		if _, seen := s.files[workdir.RelativePath(name)]; seen {
			continue
		}
		// Skip approvals in rendered output or among other manifests: they cannot be rewritten.
		if f, err := s.open(workdir.RelativePath(name)); err == nil && f.exists {
			s.index(filepath.Base(name), f)
		}
	}
	return s
}

func (s *approvalStore) index(baseName string, f *approvalFile) {
	if !isApplicationDir(f.dir) {
		s.fileByName[baseName] = f
	}
	for _, e := range f.entries {
		if s.filesBySubject[e.Subject] == nil {
			s.filesBySubject[e.Subject] = map[string][]*approvalFile{}
		}
		byTarget := s.filesBySubject[e.Subject]
		byTarget[e.Target] = append(byTarget[e.Target], f)
	}
}

// filesOf lists the files whose entries may be about a subject. An empty target matches all others.
func (s *approvalStore) filesOf(subject, target string) []*approvalFile {
	byTarget := s.filesBySubject[subject]
	targets := []string{target, ""}
	if target == "" {
		targets = slices.Sorted(maps.Keys(byTarget))
	}
	return lists.Distinct(lists.FlatMap(targets, func(t string) []*approvalFile { return byTarget[t] }))
}

// acceptsApprovalsIn reports whether the setting approvalsDir, if there is one, includes dir.
func acceptsApprovalsIn(policy checkrun.Policy, dir string) bool {
	required := policy.OnlyApprovalsDir()
	return required == "" || isInside(required, dir)
}

func neededSubjects(managementClusters []*approval.Matcher) map[subjectInTarget]approval.Subject {
	out := map[subjectInTarget]approval.Subject{}
	for _, management := range managementClusters {
		for _, r := range lists.Filter(management.Change.Rollouts, gate.NeedsApproval) {
			pool := management.PoolSubject(r)
			out[subjectInTarget{pool.ID, pool.Target}] = pool
		}
		for _, u := range management.Change.Units { // such as a HelmRelease that could not be rendered
			unit := approval.UnitSubject(u)
			out[subjectInTarget{unit.ID, unit.Target}] = unit
		}
	}
	return out
}

// replacedBy returns a predicate for the entries that r replaces. It spares the entry of a pool of the
// same name in another target, if this change needs that approval too. It also spares a merged rollout
// from a scale-down and the reverse, so that both commits pass together.
func (s *approvalStore) replacedBy(r approvalRecord) func(approval.Entry) bool {
	return func(e approval.Entry) bool {
		needed, isNeeded := s.needsApproval[subjectInTarget{e.Subject, e.Target}]
		switch {
		case !r.Overlaps(e), s.servesOtherTarget(e, r):
			return false
		case !isNeeded:
			return true
		case e.Target != r.Target:
			return false
		}
		stays := needed.Complements(e) && !e.Expired(s.now) && s.ledger.IsUsedUp(e)
		return !stays
	}
}

// servesOtherTarget reports whether another management cluster than that of r may still need an entry.
func (s *approvalStore) servesOtherTarget(e approval.Entry, r approvalRecord) bool {
	// `approve POOL@DIGEST` compares no change, and does not know which cluster's pool is meant.
	if len(s.needsApproval) == 0 { // The run compares no change.
		return e.Target != "" && !e.Expired(s.now)
	}
	return slices.ContainsFunc(s.ledger.NeededIn(e), func(target string) bool {
		return target != r.Target && !s.written[subjectInTarget{e.Subject, target}]
	})
}

// open returns the file at a path, which is empty if it does not exist yet. It reads each file once.
func (s *approvalStore) open(name string) (*approvalFile, error) {
	if f := s.files[name]; f != nil {
		return f, nil
	}
	f := &approvalFile{dir: filepath.Dir(name)}
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		if err := f.read(name); err != nil {
			return nil, err
		}
	}
	s.files[name] = f
	return f, nil
}

func (s *approvalStore) drop(f *approvalFile, obsolete func(approval.Entry) bool) []approval.Entry {
	dropped := lists.Filter(f.entries, obsolete)
	f.entries = slices.DeleteFunc(f.entries, obsolete)
	f.edited = f.edited || len(dropped) > 0
	s.dropped = append(s.dropped, dropped...)
	return dropped
}

func (s *approvalStore) dropExpired(now time.Time) {
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		s.drop(s.files[name], func(e approval.Entry) bool { return e.Expired(now) })
	}
}

func (s *approvalStore) entriesReplacedBy(r approvalRecord) []approval.Entry {
	return lists.FlatMap(s.filesOf(r.Subject, r.Target), func(f *approvalFile) []approval.Entry { return lists.Filter(f.entries, s.replacedBy(r)) })
}

func (s *approvalStore) findReplaced(r approvalRecord) (approval.Entry, bool) {
	if replaced := s.entriesReplacedBy(r); len(replaced) > 0 {
		return replaced[0], true
	}
	return approval.Entry{}, false
}

// dirFor returns the folder that gets an entry.
func (s *approvalStore) dirFor(r approvalRecord) string {
	existing := s.fileByName[r.fileName()]
	switch {
	case s.dirIsExplicit:
		return s.dir
	case r.deliveredDir != "":
		return r.deliveredDir
	case existing != nil && existing.dir != s.dir:
		return existing.dir
	}
	return cmp.Or(r.assumedHook, s.dir)
}

// withoutOtherApplications leaves out the files in the folders of other Applications than that of f.
// An edit of those would make these Applications sync, and could take an approval from them.
func withoutOtherApplications(files []*approvalFile, f *approvalFile) []*approvalFile {
	return lists.Filter(files, func(other *approvalFile) bool {
		return !areDirsOfDifferentApplications(other.dir, f.dir)
	})
}

// put adds an entry in place of those that it replaces.
func (s *approvalStore) put(r approvalRecord) error {
	r.Entry = r.WithoutSecretKeys(s.isSecretKey)
	dir := s.dirFor(r)
	if other := s.fileByName[r.fileName()]; other != nil && areHooksOfDifferentApplications(other.dir, dir) {
		// Two Applications apply pools of this Cluster, and must not own the same ConfigMap.
		r.configMapName = approval.ManifestName(r.configMapName, "for", gatedByHookIn(dir))
	}
	f, err := s.open(filepath.Join(dir, r.fileName()))
	if err != nil {
		return err
	}
	if f.manifest == nil {
		f.namespace = cmp.Or(r.namespace, fallbackNamespace)
		f.manifest = approval.NewManifest(f.namespace, r.configMapName)
	}
	s.mergeFileOfSameName(r.fileName(), f)
	if gatedByHookIn(dir) != "" { // A later entry of this run may belong to another Application.
		s.fileByName[r.fileName()] = f
	}

	// Renew numbers the new entry above those that it replaces, so that it does not count as used up.
	replaced := s.ledger.Entries(r.Subject, r.Target)
	for _, holder := range append(withoutOtherApplications(s.filesOf(r.Subject, r.Target), f), f) {
		replaced = append(replaced, s.drop(holder, s.replacedBy(r))...)
	}
	r.Position.File = r.fileName()
	entry := s.ledger.Renew(r.Entry, replaced)
	if r.staysUnmarked {
		entry = entry.WithoutMarker()
	}
	f.entries = append(f.entries, entry)
	s.written[subjectInTarget{r.Subject, r.Target}] = true
	f.edited = true
	return nil
}

// mergeFileOfSameName moves the entries of a file of the same name in another folder into f, because
// both files would define the same ConfigMap. The folder of an Application needs no such move: the chart
// that delivers it renames its ConfigMaps.
func (s *approvalStore) mergeFileOfSameName(baseName string, f *approvalFile) {
	old := s.fileByName[baseName]
	if old == nil || old == f || isApplicationDir(f.dir) {
		return
	}
	f.entries = append(f.entries, old.entries...)
	old.entries = nil
	old.edited = true
}

// fallbackNamespace gets the approvals of a pool whose own namespace may not outlast the change.
const fallbackNamespace = "default"

// leaveDeletedNamespaces moves the ConfigMaps out of the Namespaces that the change deletes. Flux or Argo CD
// could no longer apply them, and every sync would fail.
func (s *approvalStore) leaveDeletedNamespaces(managementClusters []*approval.Matcher) {
	for _, management := range managementClusters {
		deleted := map[string]bool{}
		for _, o := range management.Change.Removed {
			if o.GroupKind() == manifest.Namespace {
				deleted[o.Name] = true
			}
		}
		isForThisCluster := func(e approval.Entry) bool { return e.Target == "" || e.Target == management.Change.Target }
		for _, f := range s.files {
			if deleted[f.namespace] && slices.ContainsFunc(f.entries, isForThisCluster) {
				f.losesNamespace = true
			}
		}
	}
}

// updateDigests keeps the merged approvals valid that the change would void without touching their machines.
func (s *approvalStore) updateDigests(managementClusters []*approval.Matcher) {
	for _, management := range managementClusters {
		for _, u := range management.Updates(func(approval.Entry) bool { return true }) {
			isOld := func(e approval.Entry) bool { return e.Target == u.Old.Target && e.IsVersionOf(u.Old) }
			for _, f := range s.filesOf(u.Old.Subject, u.Old.Target) {
				if i := slices.IndexFunc(f.entries, isOld); i >= 0 {
					f.entries[i], f.edited = u.New.WithoutSecretKeys(s.isSecretKey), true
					s.updated = append(s.updated, u.New)
				}
			}
		}
	}
}

// dropObsolete removes the entries that approve another state of their pool than the one after the change.
func (s *approvalStore) dropObsolete(managementClusters []*approval.Matcher) {
	for _, management := range managementClusters {
		for _, r := range management.Change.Rollouts {
			pool := management.PoolSubject(r)
			for _, f := range s.filesOf(pool.ID, pool.Target) {
				s.drop(f, func(e approval.Entry) bool {
					return isEntryOf(pool, e) && s.isWorthDropping(f, e) && s.isObsolete(e, pool)
				})
			}
		}
	}
}

// isWorthDropping reports whether an obsolete entry should leave its file. A used-up entry is normally
// harmless, so it does not justify an edit that could cause a merge conflict.
func (s *approvalStore) isWorthDropping(f *approvalFile, e approval.Entry) bool {
	if f.edited || !s.ledger.IsUsedUp(e) {
		return true
	}
	// A deletion that is not tied to the pool's manifests would also allow deleting a recreated pool.
	isTiedToManifests := e.HasInputs()
	return e.Action == approval.Delete && !isTiedToManifests
}

func isEntryOf(pool approval.Subject, e approval.Entry) bool {
	return e.Subject == pool.ID && e.Target == pool.Target
}

func (s *approvalStore) isObsolete(e approval.Entry, pool approval.Subject) bool {
	// `approve POOL@DIGEST` records no action. Only the preflight Job that printed the digest can verify it.
	hasDigestOfJob := e.Action == ""
	return !hasDigestOfJob && len(s.ledger.NeededIn(e)) == 0 && approval.IsObsolete(e, pool)
}

// edits returns the changes to approval files, and to the kustomizations that list them.
func (s *approvalStore) edits() ([]fileEdit, error) {
	var edits []fileEdit
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		f := s.files[name]
		switch {
		case !f.edited && !f.hasRepeats && !f.losesNamespace:
		case len(f.entries) == 0:
			edits = append(edits, fileEdit{name: name}) // An edit without content deletes the file.
		default:
			data, err := f.encode()
			if err != nil {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			if !bytes.Equal(data, f.manifest) {
				edits = append(edits, fileEdit{name, data})
			}
		}
	}
	listings, err := kustomizationEdits(edits)
	return append(edits, listings...), err
}
