package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/coverage"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// InputOptions holds the flags that name the objects to read.
type InputOptions struct {
	*Shared
	Filenames    []string
	Kustomize    string
	Recursive    bool
	Ignore       []string
	Now          string // The text of --now.
	Placeholders settings.Placeholders
	Clock        time.Time // Now as parsed by Complete, or the current time.

	SelectionOptions
}

// AddFlags adds the flags that name the input.
func (o *InputOptions) AddFlags(fs *pflag.FlagSet) {
	fs.StringArrayVarP(&o.Filenames, "filename", "f", nil, "file, directory, glob or archive to read, or - for standard input")
	fs.StringVarP(&o.Kustomize, "kustomize", "k", "", "build and read this kustomization directory")
	fs.BoolVarP(&o.Recursive, "recursive", "R", true, "read directories recursively")
	fs.StringArrayVar(&o.Ignore, "ignore", nil, "skip the paths in a directory that match this glob")
	fs.StringVar(&o.Now, "now", "", NowUsage+"\nFor objects saved from a cluster, give the time at which they were saved.")
}

// AddVariableFlags adds the flags that give values to variables such as ${NAME}.
func (o *InputOptions) AddVariableFlags(fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.Placeholders.Set, "set", nil, "value for a ${NAME} placeholder in the manifests, as NAME=VALUE")
	fs.StringArrayVar(&o.Placeholders.SetFrom, "set-from", nil, "file with values for ${NAME} placeholders\n"+
		"It can hold NAME=VALUE lines, a ConfigMap, a Secret or a Flux Kustomization.")
}

// Complete validates the flags, adds the ignored paths of the settings, and sets Clock.
func (o *InputOptions) Complete() error {
	if o.Kustomize != "" && len(o.Filenames) > 0 {
		return errors.New("--filename and --kustomize cannot be used together: pipe the rendered stream to -f - instead")
	}
	if err := o.completePaths(); err != nil {
		return err
	}

	loaded, err := o.Settings()
	if err != nil {
		return err
	}
	o.Ignore = append(o.Ignore, loaded.IgnorePaths...)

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

// completePaths normalizes the paths as kubectl and kustomize do. It splits a comma-separated
// --filename, and replaces a kustomization file with its folder.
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

	info, err := os.Stat(o.Kustomize)
	isFile := err == nil && info.Mode().IsRegular()
	if isFile && strings.HasPrefix(strings.ToLower(filepath.Base(o.Kustomize)), "kustomization") {
		o.Kustomize = filepath.Dir(o.Kustomize)
	}
	return nil
}

// FromFiles reports whether the input is files rather than the live cluster.
func (o *InputOptions) FromFiles() bool { return len(o.Filenames) > 0 || o.Kustomize != "" }

// FileOptions returns the options for reading the input. The caller sets Kinds and Tolerant.
func (o *InputOptions) FileOptions() source.Options {
	return source.Options{
		Filenames: o.Filenames, Kustomize: o.Kustomize, Recursive: o.Recursive,
		Ignore: o.Ignore, Namespace: o.Namespace(), Stdin: o.In, Variables: o.Variables,
	}
}

// Namespace returns the namespace for objects that have none.
func (o *InputOptions) Namespace() string {
	if o.Config.Namespace != nil && *o.Config.Namespace != "" {
		return *o.Config.Namespace
	}
	return "default"
}

// ReadVariables fills o.Variables from the settings, --set and --set-from.
func (o *InputOptions) ReadVariables() error {
	s, err := o.Settings()
	if err != nil {
		return err
	}
	o.Variables, err = o.Placeholders.Values(s)
	return err
}

// WarnOfSkippedInputs prints a warning for each input that yielded no object. It is for commands that
// have no report to list them in.
func (o *InputOptions) WarnOfSkippedInputs(skipped coverage.Inputs) {
	for _, note := range skipped.Notes() {
		fmt.Fprintln(o.ErrOut, display.Clean("warning: "+note.Because+"; "+note.How))
	}
}
