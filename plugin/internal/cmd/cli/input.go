package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// InputOptions are the flags that say where objects come from.
type InputOptions struct {
	*Shared
	Filenames    []string
	Kustomize    string
	Recursive    bool
	Ignore       []string
	Now          string
	Placeholders settings.Placeholders
	Clock        time.Time

	SelectionOptions
}

// AddFlags adds the flags that name the input.
func (o *InputOptions) AddFlags(fs *pflag.FlagSet) {
	fs.StringArrayVarP(&o.Filenames, "filename", "f", nil, "file, directory, glob, archive or - (stdin) to read; repeatable")
	fs.StringVarP(&o.Kustomize, "kustomize", "k", "", "kustomization directory to render and read")
	fs.BoolVarP(&o.Recursive, "recursive", "R", true, "read directories recursively")
	fs.StringArrayVar(&o.Ignore, "ignore", nil, "glob of paths to skip within a directory; repeatable")
	fs.StringVar(&o.Now, "now", "", "time used for ages and expiry, RFC 3339 (default: the current time; for a dump give its time)")
}

// AddVariableFlags adds the flags with the values of placeholders.
func (o *InputOptions) AddVariableFlags(fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.Placeholders.Set, "set", nil, "value of a placeholder such as ${NAME}, as NAME=VALUE; repeatable")
	fs.StringArrayVar(&o.Placeholders.SetFrom, "set-from", nil, "file of placeholder values: NAME=VALUE lines, a ConfigMap, a Secret or a Flux Kustomization; repeatable")
}

// Complete resolves the clock and checks that the flags fit together.
func (o *InputOptions) Complete() error {
	if o.Kustomize != "" && len(o.Filenames) > 0 {
		return errors.New("--filename and --kustomize cannot be used together: pipe the rendered stream to -f - instead")
	}
	if err := o.completePaths(); err != nil {
		return err
	}
	current, err := o.Settings()
	if err != nil {
		return err
	}
	o.Ignore = append(o.Ignore, current.IgnorePaths...)
	o.Clock = time.Now().UTC()
	if o.Now == "" {
		return nil
	}
	t, err := time.Parse(time.RFC3339, o.Now)
	if err != nil {
		return fmt.Errorf("--now %q is not an RFC 3339 time such as 2026-09-20T10:30:00Z", o.Now)
	}
	o.Clock = t.UTC()
	return nil
}

// completePaths takes paths as kubectl and kustomize do: several with commas between
// them, and the file of a kustomization for its folder.
func (o *InputOptions) completePaths() error {
	var names []string
	for _, name := range o.Filenames {
		if strings.Contains(name, "://") {
			return fmt.Errorf("--filename %s: URLs are not supported: pipe it to -f -, for example from curl -fsSL", name)
		}
		if _, err := os.Stat(name); err != nil && !strings.ContainsAny(name, "{[") {
			names = append(names, strings.Split(name, ",")...)
		} else {
			names = append(names, name)
		}
	}
	o.Filenames = names
	if info, err := os.Stat(o.Kustomize); err == nil && info.Mode().IsRegular() && strings.HasPrefix(strings.ToLower(filepath.Base(o.Kustomize)), "kustomization") {
		o.Kustomize = filepath.Dir(o.Kustomize)
	}
	return nil
}

// FromFiles reports whether the input is files rather than the live cluster.
func (o *InputOptions) FromFiles() bool { return len(o.Filenames) > 0 || o.Kustomize != "" }

// FileOptions are the options to read this input with; callers set Kinds and
// Tolerant.
func (o *InputOptions) FileOptions() source.Options {
	return source.Options{
		Filenames: o.Filenames, Kustomize: o.Kustomize, Recursive: o.Recursive,
		Ignore: o.Ignore, Namespace: o.Namespace(), Stdin: o.In, Variables: o.Variables,
	}
}

// Namespace is the one that objects without a namespace belong to.
func (o *InputOptions) Namespace() string {
	if o.Config.Namespace != nil && *o.Config.Namespace != "" {
		return *o.Config.Namespace
	}
	return "default"
}

// ReadVariables collects the values of placeholders.
func (o *InputOptions) ReadVariables() error {
	s, err := o.Settings()
	if err != nil {
		return err
	}
	o.Variables, err = o.Placeholders.Values(s)
	return err
}

// WarnOfLost names the inputs that gave no object, for a command whose output has no place for them.
func (o *InputOptions) WarnOfLost(lost coverage.Inputs) {
	for _, note := range lost.Notes() {
		fmt.Fprintln(o.ErrOut, report.Clean("warning: "+note.Because+"; "+note.How))
	}
}
