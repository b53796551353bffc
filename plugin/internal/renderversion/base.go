package renderversion

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/helm"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

var errNotCommitted = errors.New("not committed")

// readBase returns the base, or nil if there is none. If the base revision's output is
// unavailable, its pin stands for it, and gap says why.
func (o *renderCheckOptions) readBase(ctx context.Context) (base *render.Side, gap string, err error) {
	if o.baseRef != "" {
		return o.readBaseRevision(ctx)
	}
	if len(o.bases) == 0 || o.bases[0] == "none" {
		return nil, "", nil
	}
	name, reader := o.bases[0], o.paths.reader("")
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		name = filepath.Join(name, filepath.Base(o.pinFile))
	}
	pin, err := reader.pin(ctx, name)
	if err == nil {
		base, err = reader.pinnedSide(ctx, name, pin)
	}
	return base, "", err
}

func (o *renderCheckOptions) readBaseRevision(ctx context.Context) (base *render.Side, gap string, err error) {
	ref, err := source.MergeBase(ctx, o.pinFile, o.baseRef)
	if err != nil {
		return nil, "", fmt.Errorf("--base-ref: %w", err)
	}
	reader := o.paths.reader(ref)
	pin, err := reader.pin(ctx, o.pinFile)
	if errors.Is(err, source.ErrAbsent) {
		return nil, o.baseRef + " has no " + o.pinFile + ": the output is compared with the pin alone", nil
	}
	if err != nil {
		return nil, "", err
	}
	base, err = reader.pinnedSide(ctx, o.pinFile, pin)
	if err == nil && pin.Spec.Chart == nil {
		err = checkCommitted(base, pin.Pinned)
	}
	if !errors.Is(err, helm.ErrChart) && !errors.Is(err, errNotCommitted) && !errors.Is(err, source.ErrAbsent) && !errors.Is(err, helm.ErrNotVendored) {
		return base, "", err
	}
	gap = fmt.Sprintf("the output at %s is unavailable (%v)", o.baseRef, err)
	if pin.Pinned == nil {
		return nil, gap + " and was not pinned", nil
	}
	return pin.Pinned.Side(), gap + ", so its pin is compared, which cannot show the changed paths", nil
}

// checkCommitted detects a folder of renders of which git ignores some, such as the Secrets.
func checkCommitted(base *render.Side, pinned *render.Pinned) error {
	if pinned == nil || base.Version.Text() != pinned.Side().Version.Text() {
		return nil
	}
	covered := (&render.Comparison{Head: base}).HeadAgainst(pinned.Side())
	for _, output := range covered.Outputs {
		if len(output.Documents) < len(pinned.Documents[output.Case]) {
			return fmt.Errorf("case %s: some pinned documents are %w", output.Case, errNotCommitted)
		}
	}
	return nil
}
