package settings

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Placeholders holds --set and --set-from, which give values to variables such as ${NAME}.
type Placeholders struct {
	Set, SetFrom []string
	// workTreeFiles has the files that were read, because a pipe such as <(sops -d prod.env) is empty the second time.
	workTreeFiles map[string][]byte
}

// Values returns the variables of the work tree. It keeps the content of their files for ValuesAt.
func (p *Placeholders) Values(current *config.Loaded) (*source.Variables, error) {
	out := source.NewVariables()
	p.workTreeFiles = map[string][]byte{}
	return out, p.fill(out, current, func(name string) error {
		data, err := workdir.ReadWorkTree(name)
		if err != nil {
			return err
		}
		p.workTreeFiles[name] = data
		return out.Read(name, data)
	})
}

// ValuesAt returns the variables at a git revision. A change may edit only the value of ${NAME}, which
// shows only if the old manifests are rendered with the old value. The result shares the list of secrets
// to mask with current, the variables of the work tree.
func (p *Placeholders) ValuesAt(ctx context.Context, revisions *Revisions, ref string, current *source.Variables) (*source.Variables, error) {
	s, err := revisions.InputAt(ctx, ref)
	if err != nil {
		return nil, err
	}

	out := current.Other()
	return out, p.fill(out, s, func(name string) error {
		// A change that repairs the file, or stops naming it, must be able to pass.
		if err := p.addCommittedFile(ctx, out, ref, name); err != nil {
			revisions.WarnOfSkipped("what is invalid in a file of variables", err)
		}
		return nil
	})
}

// assignment matches a line NAME=VALUE, also with the blanks around "=" that make a file invalid.
var assignment = regexp.MustCompile(`(?m)^[ \t]*(?:export )?(\w+)[ \t]*=[ \t]*(.*)`)

// addCommittedFile adds the values that a file has at a revision. An untracked file is read from the work
// tree, so it applies to both revisions. Despite an error, the valid lines of a file are added.
func (p *Placeholders) addCommittedFile(ctx context.Context, v *source.Variables, ref, name string) error {
	// If the change adds the file, data stays empty, since the revision had none of its values.
	data, err := source.ReadFile(ctx, ref, name)
	if err != nil && !source.Tracked(ctx, name) {
		if kept, isKept := p.workTreeFiles[name]; isKept {
			data = kept
		} else if data, err = workdir.ReadWorkTree(name); err != nil {
			return err
		}
	}

	err = v.Read(name, data)
	if err == nil {
		return nil
	}
	for _, match := range assignment.FindAllSubmatch(data, -1) {
		line := fmt.Appendf(nil, "%s=%s", match[1], match[2])
		_ = v.Read(name, line) // The error about the whole file is reported.
	}
	return err
}

// fill adds the values of the settings and the flags to v. Flags override settings, and single values
// override files.
func (p *Placeholders) fill(v *source.Variables, s *config.Loaded, addFile func(name string) error) error {
	for _, name := range s.SetFrom {
		if err := addFile(s.Path(name)); err != nil {
			return fmt.Errorf("setFrom: %w", err)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.Set)) {
		if err := v.Set(name + "=" + s.Set[name]); err != nil {
			return &config.Error{Position: s.Positions["set."+name], Problem: "set: " + err.Error()}
		}
	}
	for _, name := range p.SetFrom {
		if strings.Contains(name, "=") && !workdir.IsRegularFile(name) { // The value may be a secret.
			return errors.New("--set-from: no such file; to give NAME=VALUE, use --set")
		}
		if err := addFile(name); err != nil {
			return fmt.Errorf("--set-from: %w", err)
		}
	}
	for _, pair := range p.Set {
		if err := v.Set(pair); err != nil {
			return fmt.Errorf("--set: %w", err)
		}
	}
	return nil
}
