package cli

import (
	"context"
	"fmt"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// ReadVariables collects the values of placeholders.
func (o *InputOptions) ReadVariables() error {
	s, err := o.Settings()
	if err != nil {
		return err
	}
	o.Variables = source.NewVariables()
	return o.fill(o.Variables, s, ReadNow)
}

// VariablesAt are the values as a git revision has them: a new version may come from a
// file of values alone. What is in no revision counts for both sides.
func (o *InputOptions) VariablesAt(ctx context.Context, ref string) (*source.Variables, error) {
	s, err := o.InputSettingsAt(ctx, ref)
	if err != nil {
		return nil, err
	}
	out := o.Variables.Other()
	return out, o.fill(out, s, func(name string) ([]byte, error) {
		data, err := source.ReadFile(ctx, ref, name)
		if err != nil && !source.Tracked(ctx, name) {
			return ReadNow(name)
		}
		return data, nil
	})
}

// fill takes the values of settings and flags: flags win, and single values win over
// files.
func (o *InputOptions) fill(v *source.Variables, s *config.Loaded, read func(name string) ([]byte, error)) error {
	file := func(flag, name string) error {
		data, err := read(name)
		if err == nil {
			err = v.Read(name, data)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", flag, err)
		}
		return nil
	}
	for _, name := range s.SetFrom {
		if err := file("setFrom", s.Path(name)); err != nil {
			return err
		}
	}
	for name, value := range s.Set {
		if err := v.Set(name + "=" + value); err != nil {
			return fmt.Errorf("set: %w", err)
		}
	}
	for _, name := range o.setFrom {
		if err := file("--set-from", name); err != nil {
			return err
		}
	}
	for _, pair := range o.set {
		if err := v.Set(pair); err != nil {
			return fmt.Errorf("--set %w", err)
		}
	}
	return nil
}
