package checkrun

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// checkSettingsEdits refuses a change that makes the settings invalid. Some settings are read from the
// base revision, so nothing else uses the change's values, and they would fail only after the merge.
func (p Policy) checkSettingsEdits(ctx context.Context) error {
	if p.base == p.editedSettings() {
		return nil // there is no earlier version of the settings
	}

	if err := p.revisions.CheckAddedValues(ctx, p.baseRef); err != nil {
		return err
	}
	if err := p.checkAddedLookupFiles(ctx); err != nil {
		return err
	}
	if err := p.checkEditedCRDs(ctx); err != nil {
		return err
	}
	return p.checkNewApprovalsDir(ctx)
}

// editedSettings returns the settings file after the change. p.base is the same file before it.
func (p Policy) editedSettings() *config.Loaded { return p.revisions.Current }

// checkAddedLookupFiles validates the new entries of the setting lookup, which answer Helm's lookup function.
func (p Policy) checkAddedLookupFiles(ctx context.Context) error {
	inBase := lookupPaths(p.base)
	for _, name := range lookupPaths(p.editedSettings()) {
		if slices.Contains(inBase, name) {
			continue
		}

		// A missing file is accepted, as it will be after the merge, since CI may generate it.
		_, err := readLookupFile(ctx, workTreeRef, lookupSetting, name, pipedFiles{})
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

func (p Policy) checkEditedCRDs(ctx context.Context) error {
	inBase := crdPaths(p.base)
	edited := lists.Filter(crdPaths(p.editedSettings()), func(path string) bool {
		return !slices.Contains(inBase, path) || source.Differs(ctx, p.baseRef, path)
	})
	for _, path := range edited {
		if _, err := (crdSource{origin: crdsSetting, path: path}).read(ctx); err != nil {
			return err
		}
	}
	return nil
}

// checkNewApprovalsDir loads the approvals of the new folder into a throwaway ledger, to see that they are valid.
func (p Policy) checkNewApprovalsDir(ctx context.Context) error {
	if p.currentApprovalsDir() == "" || !p.changesApprovalsDir() {
		return nil
	}
	if err := p.addFolder(ctx, approval.NewLedger(), p.currentApprovalsDir()); err != nil {
		return fmt.Errorf("the setting approvalsDir: %w", err)
	}
	return nil
}

func (p Policy) currentApprovalsDir() string {
	current := p.editedSettings()
	return current.Path(current.ApprovalsDir)
}

// changesApprovalsDir reports whether the change replaces or removes the base's setting approvalsDir.
func (p Policy) changesApprovalsDir() bool {
	return p.base.ApprovalsDir != "" && p.base.Path(p.base.ApprovalsDir) != p.currentApprovalsDir()
}

// withoutWarningsThatBlockRepair lets a change repair the settings. Suppose that the setting crds names a
// file that does not exist. Removing the entry gets the warning "the change relaxes the setting crds", so
// with --fail-on warning it could never be merged. Such a warning is only logged.
func (p Policy) withoutWarningsThatBlockRepair(ctx context.Context, warnings []model.Finding) []model.Finding {
	var kept []model.Finding
	for _, warning := range warnings {
		failsRun := document.Context{FailOn: p.options.FailOn}.Fails(&warning)
		if failsRun && p.isRepaired(ctx, warning.Subject) {
			fmt.Fprintf(p.revisions.Log, "warning: the change repairs the setting %s, so review its new value\n", warning.Subject)
			continue
		}
		kept = append(kept, warning)
	}
	return kept
}

// isRepaired reports whether the base has an unusable value of a setting that the change relaxes.
func (p Policy) isRepaired(ctx context.Context, setting string) bool {
	if setting == "crds" {
		// Its entries are paths, so only reading them shows whether the removed ones were broken.
		return !p.dropsUsableCRDs(ctx)
	}
	wasInvalidInBase := p.revisions.IsSkippedAt(ctx, p.baseRef, setting)
	return wasInvalidInBase
}

// dropsUsableCRDs reports whether the change removes an entry of the setting crds that has CRDs, in the
// base or in a file that git does not track.
func (p Policy) dropsUsableCRDs(ctx context.Context) bool {
	current := crdPaths(p.editedSettings())
	for _, path := range crdPaths(p.base) {
		if slices.Contains(current, path) {
			continue
		}
		for _, revision := range []string{p.baseRef, workTreeRef} {
			if _, err := (crdSource{origin: crdsSetting, path: path, revision: revision}).read(ctx); err == nil {
				return true
			}
		}
	}
	return false
}
