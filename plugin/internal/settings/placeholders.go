package settings

import (
	"context"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Placeholders holds --set and --set-from, which give values to variables such as ${NAME}.
type Placeholders struct {
	Set, SetFrom []string
}

// Values returns the variables of the work tree.
func (p Placeholders) Values(current *config.Loaded) (*source.Variables, error) {
	out := source.NewVariables()
	return out, p.fill(out, current, workdir.ReadWorkTree)
}

// ValuesAt returns the variables at a git revision, because a change may edit only a values file. An
// untracked file is read from the work tree, so it applies to both revisions. The result shares its
// list of secrets with current, the variables of the work tree.
func (p Placeholders) ValuesAt(ctx context.Context, revisions *Revisions, ref string, current *source.Variables) (*source.Variables, error) {
	s, err := revisions.InputAt(ctx, ref)
	if err != nil {
		return nil, err
	}
	out := current.Other()
	return out, p.fill(out, s, func(name string) ([]byte, error) {
		data, err := source.ReadFile(ctx, ref, name)
		if err != nil && !source.Tracked(ctx, name) {
			return workdir.ReadWorkTree(name)
		}
		return data, nil
	})
}

// fill adds the values of the settings and the flags to v. Flags override settings, and single values
// override files.
func (p Placeholders) fill(v *source.Variables, s *config.Loaded, read func(name string) ([]byte, error)) error {
	addFile := func(origin, name string) error {
		data, err := read(name)
		if err == nil {
			err = v.Read(name, data)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", origin, err)
		}
		return nil
	}

	for _, name := range s.SetFrom {
		if err := addFile("setFrom", s.Path(name)); err != nil {
			return err
		}
	}
	for name, value := range s.Set {
		if err := v.Set(name + "=" + value); err != nil {
			return fmt.Errorf("set: %w", err)
		}
	}
	for _, name := range p.SetFrom {
		if err := addFile("--set-from", name); err != nil {
			return err
		}
	}
	for _, pair := range p.Set {
		if err := v.Set(pair); err != nil {
			return fmt.Errorf("--set %w", err)
		}
	}
	return nil
}
