package rendercheck

import (
	"context"
	"errors"
	"path/filepath"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

var errNotCommitted = errors.New("not committed")

// AgainstPin compares a side with the pin in a file.
func AgainstPin(name string, pin *render.Pin, head *render.Side) *render.Comparison {
	return &render.Comparison{
		Head: head, Pinned: pin.Pinned, HasPin: true, Chart: pin.Spec.Chart != nil, Where: pin.Place(),
		PinCommand: shell.Command("`kubectl rollout-pin render-version pin -c %s`", name),
	}
}

func isAny(err error, targets ...error) bool {
	return slices.ContainsFunc(targets, func(target error) bool { return errors.Is(err, target) })
}

// PinFile is a file with a RenderPin, on one side of a change.
type PinFile struct {
	// Path is the same on both sides of the change. Name is the file's name for Reader.
	Path, Name string
	Reader     Reader
}

func (f PinFile) readBeside(ctx context.Context, name string) ([]byte, error) {
	return f.Reader.readFile(ctx, filepath.Join(filepath.Dir(f.Name), name))
}

// loadedPin is a pin with its file.
type loadedPin struct {
	PinFile
	*render.Pin
}
