package approve

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// fileEdit is the new content of a file; nil removes the file.
type fileEdit struct {
	name string
	data []byte
}

func (e fileEdit) removesFile() bool { return e.data == nil }

func (e fileEdit) String() string {
	if e.removesFile() {
		return e.name + " (removed)"
	}
	return e.name
}

func (e fileEdit) apply() error {
	if e.removesFile() {
		return os.Remove(e.name)
	}
	if err := os.MkdirAll(filepath.Dir(e.name), 0o755); err != nil {
		return err
	}
	return workdir.WriteFile(e.name, e.data)
}

// applyFileEdits applies the edits. If one fails, it undoes the earlier ones.
func applyFileEdits(edits []fileEdit) error {
	var undo []fileEdit
	for _, e := range edits {
		before, err := os.ReadFile(e.name)
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			err = e.apply()
		}
		if err != nil {
			return errors.Join(err, errors.Join(lists.Map(undo, fileEdit.apply)...))
		}
		undo = append(undo, fileEdit{e.name, before})
	}
	return nil
}

// approvalFile is a file that holds one approval ConfigMap and nothing else.
type approvalFile struct {
	dir      string
	manifest []byte
	entries  []approval.Entry
	exists   bool
	// edited is true once an entry was added or dropped.
	edited bool
	// hasRepeats is true for a file that v0.13.0 has let grow. Writing it again shrinks it.
	hasRepeats bool
	// namespace is that of the ConfigMap. losesNamespace is true if the change deletes it.
	namespace      string
	losesNamespace bool
}

// encode returns the new content of the file.
func (f *approvalFile) encode() ([]byte, error) {
	if f.losesNamespace {
		return approval.EncodeInNamespace(f.manifest, f.entries, fallbackNamespace)
	}
	return approval.Encode(f.manifest, f.entries)
}

func (f *approvalFile) read(name string) (err error) {
	if f.manifest, err = workdir.ReadWorkTree(name); err != nil {
		return err
	}
	docs, err := source.ParseDocuments(name, f.manifest)
	if err != nil {
		return err
	}
	if len(docs) == 1 {
		if o := model.ObjectOf(docs[0].Value, model.Origin{File: name}); approval.IsManifest(o) {
			f.exists, f.hasRepeats, f.namespace = true, approval.HasRepeats(o), o.Namespace
			f.entries, err = approval.Decode(o)
			return err
		}
	}
	return fmt.Errorf("%s holds something other than one approval ConfigMap: move that file, or choose another folder with --dir", name)
}
