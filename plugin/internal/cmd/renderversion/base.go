package renderversion

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/rendercheck"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// previousOutput is the rendered output, with its version, that --base or --base-ref names.
type previousOutput struct {
	// side is nil if there is nothing to compare with.
	side *render.Side
	// whyIncomplete is set if the output at --base-ref could not be read. side then has at most the
	// digests from the pin file of that revision.
	whyIncomplete string
}

// readBase reads the previous output for `render-version check`. The digests in the current pin file,
// renderpin.yaml, show whether the output has changed. Only the previous output shows which fields did.
func (o *renderCheckOptions) readBase(ctx context.Context, currentPin *render.Pin) (previousOutput, error) {
	switch {
	case o.baseRef != "":
		return o.readBaseRevision(ctx, currentPin)
	case len(o.bases) == 0 || o.bases[0] == "none":
		return previousOutput{}, nil
	}
	side, err := o.readBaseCheckout(ctx, currentPin)
	return previousOutput{side: side}, err
}

// readBaseCheckout reads the output in another checkout. --base names its pin file, or the folder. That
// folder lacks the file if the change adds it, and the current pin file then says what to render there.
func (o *renderCheckOptions) readBaseCheckout(ctx context.Context, currentPin *render.Pin) (*render.Side, error) {
	file := o.paths.pinFile(o.bases[0], workTree)
	info, err := os.Stat(file.Name)
	isFolder := err == nil && info.IsDir()
	if isFolder {
		file.Name = filepath.Join(file.Name, filepath.Base(o.pinFile))
	}

	basePin, err := file.Reader.Pin(ctx, file.Name)
	baseHasNoPin := isFolder && errors.Is(err, fs.ErrNotExist)
	if err != nil && !baseHasNoPin {
		return nil, err
	}

	base := rendercheck.ReadBase(ctx, o.currentPinFile(), currentPin, file, basePin)
	canCompare := base.Side != nil
	switch {
	case baseHasNoPin && !canCompare:
		return nil, cmp.Or(base.Unavailable, err)
	case base.Unavailable != nil:
		// The user named this checkout for its output, so do not settle for its stored digests. Reading
		// the output directly gives the error to show.
		return file.Reader.PinnedSide(ctx, file.Name, basePin)
	}
	return base.Side, nil
}

// readBaseRevision reads the output at a git revision. Generated output is often not committed, so its
// absence is no error: the digests in the pin file of that revision then stand in for it.
func (o *renderCheckOptions) readBaseRevision(ctx context.Context, currentPin *render.Pin) (previousOutput, error) {
	file, basePin, err := o.pinAtBaseRevision(ctx)
	if err != nil {
		return previousOutput{}, err
	}

	base := rendercheck.ReadBase(ctx, o.currentPinFile(), currentPin, file, basePin)
	hasNoStoredDigests := basePin != nil && basePin.Pinned == nil
	if hasNoStoredDigests && base.Damaged() {
		// A file or the version is unreadable, and nothing can stand in. Read it directly, to report why.
		side, err := file.Reader.PinnedSide(ctx, file.Name, basePin)
		return previousOutput{side: side}, err
	}
	return previousOutput{side: base.Side, whyIncomplete: o.whyIncomplete(base)}, ctx.Err()
}

// pinAtBaseRevision reads the pin file at --base-ref. The pin is nil if that revision has none.
func (o *renderCheckOptions) pinAtBaseRevision(ctx context.Context) (rendercheck.PinFile, *render.Pin, error) {
	ref, err := source.MergeBase(ctx, o.pinFile, o.baseRef)
	if err != nil {
		return rendercheck.PinFile{}, nil, fmt.Errorf("--base-ref: %w", err)
	}
	file := o.paths.pinFile(o.pinFile, ref)
	pin, err := file.Reader.Pin(ctx, file.Name)
	if errors.Is(err, source.ErrAbsent) {
		return file, nil, nil
	}
	return file, pin, err
}

// checkBaseExists finds a mistyped --base or --base-ref without rendering anything.
func (o *renderCheckOptions) checkBaseExists(ctx context.Context) (err error) {
	switch {
	case o.baseRef != "":
		_, _, err = o.pinAtBaseRevision(ctx)
	case len(o.bases) > 0 && o.bases[0] != "none" && workdir.IsMissing(o.bases[0]):
		_, err = o.paths.reader(workTree).Pin(ctx, o.bases[0])
	}
	return err
}

func (o *renderCheckOptions) whyIncomplete(base rendercheck.Base) string {
	canCompare := base.Side != nil
	if base.Unavailable == nil {
		if canCompare {
			return ""
		}
		return o.baseRef + " has no " + o.pinFile + ": the output is compared only with the current pin file"
	}

	unavailable := fmt.Sprintf("the output at %s is unavailable (%v)", o.baseRef, base.Unavailable)
	if canCompare {
		return unavailable + ", so the output is compared with that revision's pin file, which cannot show the changed paths"
	}
	return unavailable + " and was not pinned"
}

func (o *renderCheckOptions) currentPinFile() rendercheck.PinFile {
	return o.paths.pinFile(o.pinFile, workTree)
}

func (o *renderPathOptions) pinFile(name, revision string) rendercheck.PinFile {
	return rendercheck.PinFile{Name: name, Reader: o.reader(revision)}
}

// workTree takes the place of a git revision, to read the files on disk.
const workTree = ""
