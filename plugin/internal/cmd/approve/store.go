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

// approvalRecord is an entry with the ConfigMap that it goes to.
type approvalRecord struct {
	approval.Entry
	namespace, manifest string
}

// approvalFile is a file that holds one approval ConfigMap and nothing else.
type approvalFile struct {
	manifest []byte
	entries  []approval.Entry
	exists   bool
	// edited is true once an entry was added or dropped.
	edited bool
}

// approvalStore edits approval files in memory.
type approvalStore struct {
	ledger *approval.Ledger
	// dir is where new files go. Unless the user chose it, a Cluster keeps its file.
	dir    string
	chosen bool
	files  map[string]*approvalFile
	// bySubject and byName find the files that were there before.
	bySubject map[string][]*approvalFile
	byName    map[string]string
	// dropped are the entries that were replaced or removed.
	dropped []approval.Entry
	// needed are the pools and units for which the change needs an approval.
	needed map[subjectInTarget]bool
}

// subjectInTarget tells apart pools of one name.
type subjectInTarget struct{ subject, target string }

// openApprovalStore reads the files of the ledger, those in dir, and the others that are named.
func openApprovalStore(j *judged, dir string, others []string) (*approvalStore, error) {
	s := &approvalStore{
		ledger: j.ledger, dir: workdir.RelativePath(cmp.Or(dir, j.Policy.ApprovalsDir())), chosen: dir != "",
		files: map[string]*approvalFile{}, bySubject: map[string][]*approvalFile{}, byName: map[string]string{},
	}
	only := j.Policy.OnlyApprovalsDir()
	if inside, err := filepath.Rel(workdir.RelativePath(only), s.dir); only != "" && (err != nil || !filepath.IsLocal(inside)) {
		return nil, fmt.Errorf("--dir %s: the setting approvalsDir accepts approvals only in %s", dir, only)
	}
	s.needed = neededSubjects(j.targets)

	beside, _ := filepath.Glob(filepath.Join(s.dir, "approval-*.yaml")) // a name that is no valid glob finds none
	for _, name := range slices.Concat(j.ledger.Files(), beside, others) {
		if _, seen := s.files[workdir.RelativePath(name)]; seen {
			continue
		}
		// Approvals inside rendered output or among other manifests are not ours to rewrite.
		if f, err := s.open(workdir.RelativePath(name)); err == nil && f.exists {
			s.byName[filepath.Base(name)] = workdir.RelativePath(name)
			for _, e := range f.entries {
				s.bySubject[e.Subject] = append(s.bySubject[e.Subject], f)
			}
		}
	}
	return s, nil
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

// replacedBy selects the entries that give way to a record. An entry without a target may be for
// any, but it is also that of a pool outside of all environments, which may have namesakes in
// some. Their approvals must not replace each other.
func (s *approvalStore) replacedBy(r approvalRecord) func(approval.Entry) bool {
	return func(e approval.Entry) bool {
		isOfNamesake := e.Target != r.Target && s.needed[subjectInTarget{e.Subject, e.Target}]
		return r.Overlaps(e) && !isOfNamesake
	}
}

func (s *approvalStore) open(name string) (*approvalFile, error) {
	if f := s.files[name]; f != nil {
		return f, nil
	}
	f := &approvalFile{}
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		if err := f.read(name); err != nil {
			return nil, err
		}
	}
	s.files[name] = f
	return f, nil
}

func (f *approvalFile) read(name string) (err error) {
	if f.manifest, err = workdir.ReadNow(name); err != nil {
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
	return fmt.Errorf("%s holds something other than one approval ConfigMap: move it, or use --dir", name)
}

// drop removes entries from a file and returns them.
func (s *approvalStore) drop(f *approvalFile, obsolete func(approval.Entry) bool) []approval.Entry {
	dropped := lists.Filter(f.entries, obsolete)
	f.entries = slices.DeleteFunc(f.entries, obsolete)
	f.edited = f.edited || len(dropped) > 0
	s.dropped = append(s.dropped, dropped...)
	return dropped
}

// dropExpired removes the entries whose window has closed.
func (s *approvalStore) dropExpired(now time.Time) {
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		s.drop(s.files[name], func(e approval.Entry) bool { return e.Expired(now) })
	}
}

// stored finds the entry that a record would replace.
func (s *approvalStore) stored(r approvalRecord) (approval.Entry, bool) {
	for _, f := range s.bySubject[r.Subject] {
		if i := slices.IndexFunc(f.entries, s.replacedBy(r)); i >= 0 {
			return f.entries[i], true
		}
	}
	return approval.Entry{}, false
}

// put adds an entry in place of those that it replaces.
func (s *approvalStore) put(r approvalRecord) error {
	name := filepath.Join(s.dir, r.manifest+".yaml")
	previous := s.byName[r.manifest+".yaml"]
	if !s.chosen {
		name = cmp.Or(previous, name)
	}
	f, err := s.open(name)
	if err != nil {
		return err
	}
	if f.manifest == nil {
		f.manifest = approval.NewManifest(cmp.Or(r.namespace, "default"), r.manifest)
	}
	if old := s.files[previous]; old != nil && old != f { // two files must not define one ConfigMap
		f.entries, old.entries, old.edited = append(f.entries, old.entries...), nil, true
	}
	replaced := s.ledger.Entries(r.Subject, r.Target)
	for _, holder := range append(s.bySubject[r.Subject], f) {
		replaced = append(replaced, s.drop(holder, s.replacedBy(r))...)
	}
	f.entries, f.edited = append(f.entries, s.ledger.Renew(r.Entry, replaced)), true
	return nil
}

// dropObsolete removes entries that no longer describe their pool. Files that this branch
// has no other reason to edit stay as they are, so that branches do not conflict, unless
// they would allow deleting a pool that exists again.
func (s *approvalStore) dropObsolete(targets []*approval.Matcher) {
	for _, target := range targets {
		for _, r := range target.Change.Rollouts {
			subject := target.PoolSubject(r)
			for _, f := range s.bySubject[subject.ID] {
				s.drop(f, func(e approval.Entry) bool {
					ours := f.edited || !s.ledger.Spent(e) || e.Action == approval.Delete && len(e.Sources) == 0
					// An entry without an action has a hook's digest, which only that hook can verify.
					return ours && e.Subject == subject.ID && e.Target == subject.Target && e.Action != "" && subject.Mismatch(e, false) != ""
				})
			}
		}
	}
}

// edits lists the changes to files, with those to the kustomizations beside them.
func (s *approvalStore) edits() ([]fileEdit, error) {
	var edits []fileEdit
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		f := s.files[name]
		switch {
		case !f.edited:
		case len(f.entries) == 0:
			edits = append(edits, fileEdit{name: name})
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
