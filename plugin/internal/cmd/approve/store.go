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
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// approvalRecord is an approval entry, with the namespace and name of the ConfigMap that stores it.
type approvalRecord struct {
	approval.Entry
	namespace, configMapName string
	// deliveredDir is a folder that only the pool's Application delivers, or "" if none is known.
	deliveredDir string
}

func (r approvalRecord) fileName() string { return r.configMapName + ".yaml" }

// approvalFile is a file that holds one approval ConfigMap and nothing else.
type approvalFile struct {
	dir      string
	manifest []byte
	entries  []approval.Entry
	exists   bool
	// edited is true once an entry was added or dropped.
	edited bool
}

// approvalStore edits approval files in memory. A subject is the pool or unit that an entry approves,
// and a target is the management cluster that has it.
type approvalStore struct {
	// ledger has the existing approvals, and knows which of them an earlier change has used up.
	ledger *approval.Ledger
	// dir is where new files go. Unless dirIsExplicit is set, a Cluster keeps its existing file.
	dir           string
	dirIsExplicit bool
	files         map[string]*approvalFile
	// filesBySubject and fileByName index the files that existed before this run. fileByName leaves
	// out the application folders, each of which may have a file of the same name.
	filesBySubject map[string][]*approvalFile
	fileByName     map[string]*approvalFile
	// dropped are the entries that were replaced or removed.
	dropped       []approval.Entry
	needsApproval map[subjectInTarget]bool
}

type subjectInTarget struct{ subject, target string }

// openApprovalStore reads the ledger's files, the approval files in dir, and extraFiles.
func openApprovalStore(run *gateRun, dir string, extraFiles []string) (*approvalStore, error) {
	s := &approvalStore{
		ledger: run.ledger, dir: workdir.RelativePath(cmp.Or(dir, run.Policy.ApprovalsDir())), dirIsExplicit: dir != "",
		files: map[string]*approvalFile{}, filesBySubject: map[string][]*approvalFile{}, fileByName: map[string]*approvalFile{},
	}
	if !acceptsApprovalsIn(run, s.dir) {
		return nil, fmt.Errorf("--dir %s: the setting approvalsDir accepts approvals only in %s", dir, run.Policy.OnlyApprovalsDir())
	}
	s.needsApproval = neededSubjects(run.targets)

	inDir, _ := filepath.Glob(filepath.Join(s.dir, "approval-*.yaml")) // An invalid pattern matches nothing.
	for _, name := range slices.Concat(run.ledger.Files(), inDir, extraFiles) {
		if _, seen := s.files[workdir.RelativePath(name)]; seen {
			continue
		}
		// Skip approvals in rendered output or among other manifests: they cannot be rewritten.
		if f, err := s.open(workdir.RelativePath(name)); err == nil && f.exists {
			if !isApplicationDir(f.dir) {
				s.fileByName[filepath.Base(name)] = f
			}
			for _, e := range f.entries {
				s.filesBySubject[e.Subject] = append(s.filesBySubject[e.Subject], f)
			}
		}
	}
	return s, nil
}

// acceptsApprovalsIn reports whether the setting approvalsDir, if there is one, includes dir.
func acceptsApprovalsIn(run *gateRun, dir string) bool {
	required := run.Policy.OnlyApprovalsDir()
	return required == "" || isInside(required, dir)
}

func neededSubjects(targets []*approval.Matcher) map[subjectInTarget]bool {
	out := map[subjectInTarget]bool{}
	for _, target := range targets {
		for _, r := range lists.Filter(target.Change.Rollouts, gate.NeedsApproval) {
			out[subjectInTarget{target.PoolSubject(r).ID, target.Change.Target}] = true
		}
		for _, u := range target.Change.Units {
			out[subjectInTarget{approval.UnitSubject(u).ID, u.Target}] = true
		}
	}
	return out
}

// replacedBy returns a predicate for the entries that r replaces. It spares the entry of a pool of the
// same name in another target, if this change needs that approval too.
func (s *approvalStore) replacedBy(r approvalRecord) func(approval.Entry) bool {
	return func(e approval.Entry) bool {
		isForOtherTarget := e.Target != r.Target && s.needsApproval[subjectInTarget{e.Subject, e.Target}]
		return r.Overlaps(e) && !isForOtherTarget
	}
}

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

func (f *approvalFile) read(name string) (err error) {
	if f.manifest, err = workdir.ReadWorkTree(name); err != nil {
		return err
	}
	docs, err := source.ParseDocuments(name, f.manifest, source.Limits{})
	if err != nil {
		return err
	}
	if len(docs) == 1 {
		if o := model.ObjectOf(docs[0].Value, model.Origin{File: name}); approval.IsManifest(o) {
			f.exists = true
			f.entries, err = approval.Decode(o)
			return err
		}
	}
	return fmt.Errorf("%s holds something other than one approval ConfigMap: move that file, or choose another folder with --dir", name)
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

func (s *approvalStore) findReplaced(r approvalRecord) (approval.Entry, bool) {
	for _, f := range s.filesBySubject[r.Subject] {
		if i := slices.IndexFunc(f.entries, s.replacedBy(r)); i >= 0 {
			return f.entries[i], true
		}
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
	case existing != nil:
		return existing.dir
	}
	return s.dir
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
	f, err := s.open(filepath.Join(s.dirFor(r), r.fileName()))
	if err != nil {
		return err
	}
	if f.manifest == nil {
		f.manifest = approval.NewManifest(cmp.Or(r.namespace, "default"), r.configMapName)
	}
	// Two files must not define the same ConfigMap. The chart renames those of an application folder.
	old := s.fileByName[r.fileName()]
	if old != nil && old != f && !isApplicationDir(f.dir) {
		f.entries = append(f.entries, old.entries...)
		old.entries = nil
		old.edited = true
	}
	// Renew numbers the new entry above those that it replaces, so that it does not count as used up.
	replaced := s.ledger.Entries(r.Subject, r.Target)
	for _, holder := range append(withoutOtherApplications(s.filesBySubject[r.Subject], f), f) {
		replaced = append(replaced, s.drop(holder, s.replacedBy(r))...)
	}
	f.entries = append(f.entries, s.ledger.Renew(r.Entry, replaced))
	f.edited = true
	return nil
}

// dropObsolete removes the entries whose digest no longer matches their pool. To avoid merge conflicts,
// an entry that an earlier change has used up stays if its file needs no other edit. The exception is a
// deletion without digests of manifests (Sources), which would also allow deleting a recreated pool.
func (s *approvalStore) dropObsolete(targets []*approval.Matcher) {
	for _, target := range targets {
		for _, r := range target.Change.Rollouts {
			subject := target.PoolSubject(r)
			for _, f := range s.filesBySubject[subject.ID] {
				s.drop(f, func(e approval.Entry) bool {
					coversRecreatedPool := e.Action == approval.Delete && len(e.Sources) == 0
					mayDrop := f.edited || !s.ledger.IsUsedUp(e) || coversRecreatedPool
					isForPool := e.Subject == subject.ID && e.Target == subject.Target
					// An entry without an action has a hook's digest, which only that hook can verify.
					return mayDrop && isForPool && e.Action != "" && approval.IsObsolete(e, subject)
				})
			}
		}
	}
}

// edits returns the changes to approval files, and to the kustomizations that list them.
func (s *approvalStore) edits() ([]fileEdit, error) {
	var edits []fileEdit
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		f := s.files[name]
		switch {
		case !f.edited:
		case len(f.entries) == 0:
			edits = append(edits, fileEdit{name: name}) // An edit without content deletes the file.
		default:
			data, err := approval.Encode(f.manifest, f.entries)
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
