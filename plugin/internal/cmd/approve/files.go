package approve

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// fileEdit is the new content of a file; nil removes the file.
type fileEdit struct {
	name string
	data []byte
}

func (e fileEdit) String() string {
	if e.data == nil {
		return e.name + " (removed)"
	}
	return e.name
}

func (e fileEdit) apply() error {
	if e.data == nil {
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
