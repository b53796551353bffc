package checkflags

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// Complete resolves the flags, and takes from the settings each value whose flag was not given.
func (f *Flags) Complete() error {
	if f.Base.Ref != "" && !f.Input.FromFiles() {
		root, _ := workdir.RepositoryRoot() // Outside a repository, reading the base fails later.
		f.Input.Filenames = []string{root}
	}
	if err := errors.Join(f.Input.Complete(), f.Input.ReadVariables(), f.completeBase(), f.validateCheckGroups()); err != nil {
		return err
	}

	var err error
	if f.options, err = f.Options().WithSettings(f.Input.Loaded); err != nil {
		return err
	}
	f.isSelected, err = f.selectionPredicate()
	return err
}

func (f *Flags) validateCheckGroups() error {
	if f.allFlags.Changed("checks") && len(f.checkGroups) == 0 {
		return errors.New("--checks is empty: name groups, such as render,lint")
	}
	for _, group := range f.checkGroups {
		if !slices.Contains(checkrun.GroupNames, group) {
			return fmt.Errorf("--checks %q: use %s", group, strings.Join(checkrun.GroupNames, ", "))
		}
	}
	return nil
}

// completeBase takes the base from the settings if no flag names one.
func (f *Flags) completeBase() error {
	s, err := f.Input.Settings()
	if err != nil {
		return err
	}
	given := f.allFlags.Changed("base") || f.allFlags.Changed("base-ref")
	if given || s.Base == nil {
		return nil
	}

	if len(s.Base.Objects) > 0 {
		return fmt.Errorf("%s: the setting base.objects works only in the KRM function (fn): use base.files instead", s.File)
	}
	for _, file := range s.Base.Files {
		f.Base.Bases = append(f.Base.Bases, checkrun.BaseFileArgument(s.Path(file)))
	}
	return nil
}

// selectionPredicate combines the namespace and the selectors that choose the clusters to report.
func (f *Flags) selectionPredicate() (func(*model.Object) bool, error) {
	namespace := f.Input.SelectedNamespace()
	matches, err := f.Input.Matcher()
	return func(obj *model.Object) bool {
		return (namespace == "" || obj.Namespace == namespace) && (matches == nil || matches(obj))
	}, err
}

// Validate checks the ranges of the flags, and that they fit together.
func (f *Flags) Validate() error {
	if f.maxMinorSkew < 0 {
		return fmt.Errorf("--max-minor-skew %d: give 0 or more", f.maxMinorSkew)
	}
	if f.maxMachines < 0 {
		return fmt.Errorf("--max-machines %d: give 0 or more", f.maxMachines)
	}
	if f.renderInput.Prune && f.Base.Kind() == cli.BaseLive {
		return errors.New("--prune needs --base FILE or --base-ref: a live cluster also has objects from other sources, which would all count as deleted; leave out --prune to compare with the cluster, and check deletions in a second run with --prune and the old manifests")
	}
	if !f.Input.FromFiles() {
		return errors.New("nothing to compare: use --base-ref origin/main for the changes of this repository, or name manifests with --filename or --kustomize")
	}
	return errors.Join(f.Base.Validate(&f.Input), f.Output.Validate(), f.validateSchemas())
}

func (f *Flags) validateSchemas() error {
	switch {
	case f.schemas.ServerDryRun && f.Base.Kind() != cli.BaseLive:
		return errors.New("--server-dry-run needs the cluster as the base: use --base live")
	case slices.Contains(f.schemas.CRDs, "-"), slices.Contains(f.schemas.CRDs, ""):
		return errors.New("--crds needs the path of a file or directory")
	}
	return nil
}
