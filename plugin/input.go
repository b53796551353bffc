package plugin

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// inputOptions are the flags that say where objects come from.
type inputOptions struct {
	*shared
	filenames []string
	kustomize string
	recursive bool
	ignore    []string
	now       string
	set       []string
	setFrom   []string
	clock     time.Time

	selectionOptions
	// machineKinds are the in-house kinds of the setting. LinkedKinds are those that
	// unrendered units refer to, which are known only after a first reading.
	machineKinds, linkedKinds []kinds.Link
}

func (o *inputOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringArrayVarP(&o.filenames, "filename", "f", nil, "file, directory, glob, archive or - (stdin) to read; repeatable")
	fs.StringVarP(&o.kustomize, "kustomize", "k", "", "kustomization directory to render and read")
	fs.BoolVarP(&o.recursive, "recursive", "R", true, "read directories recursively")
	fs.StringArrayVar(&o.ignore, "ignore", nil, "glob of paths to skip within a directory; repeatable")
	fs.StringVar(&o.now, "now", "", "time used for ages and expiry, RFC 3339 (default: the current time; for a dump give its time)")
}

// addVariableFlags adds the flags with the values of placeholders.
func (o *inputOptions) addVariableFlags(fs *pflag.FlagSet) {
	fs.StringArrayVar(&o.set, "set", nil, "value of a placeholder such as ${NAME}, as NAME=VALUE; repeatable")
	fs.StringArrayVar(&o.setFrom, "set-from", nil, "file of placeholder values: NAME=VALUE lines, a ConfigMap, a Secret or a Flux Kustomization; repeatable")
}

// complete resolves the clock and checks that the flags fit together.
func (o *inputOptions) complete() error {
	if o.kustomize != "" && len(o.filenames) > 0 {
		return errors.New("--filename and --kustomize cannot be used together: pipe the rendered stream to -f - instead")
	}
	if err := o.completePaths(); err != nil {
		return err
	}
	settings, err := o.settings()
	if err != nil {
		return err
	}
	o.ignore = append(o.ignore, settings.IgnorePaths...)
	o.clock = time.Now().UTC()
	if o.now == "" {
		return nil
	}
	t, err := time.Parse(time.RFC3339, o.now)
	if err != nil {
		return fmt.Errorf("--now %q is not an RFC 3339 time such as 2026-09-20T10:30:00Z", o.now)
	}
	o.clock = t.UTC()
	return nil
}

// completePaths takes paths as kubectl and kustomize do: several with commas between
// them, and the file of a kustomization for its folder.
func (o *inputOptions) completePaths() error {
	var names []string
	for _, name := range o.filenames {
		if strings.Contains(name, "://") {
			return fmt.Errorf("--filename %s: URLs are not supported: pipe it to -f -, for example from curl -fsSL", name)
		}
		if _, err := os.Stat(name); err != nil && !strings.ContainsAny(name, "{[") {
			names = append(names, strings.Split(name, ",")...)
		} else {
			names = append(names, name)
		}
	}
	o.filenames = names
	if info, err := os.Stat(o.kustomize); err == nil && info.Mode().IsRegular() && strings.HasPrefix(strings.ToLower(filepath.Base(o.kustomize)), "kustomization") {
		o.kustomize = filepath.Dir(o.kustomize)
	}
	return nil
}

// fromFiles reports whether the input is files rather than the live cluster.
func (o *inputOptions) fromFiles() bool { return len(o.filenames) > 0 || o.kustomize != "" }

// fileOptions are the options to read this input with; callers set Kinds and
// Tolerant.
func (o *inputOptions) fileOptions() source.Options {
	return source.Options{
		Filenames: o.filenames, Kustomize: o.kustomize, Recursive: o.recursive,
		Ignore: o.ignore, Namespace: o.namespace(), Stdin: o.In, Variables: o.variables,
	}
}

// namespace is the one that objects without a namespace belong to.
func (o *inputOptions) namespace() string {
	if o.config.Namespace != nil && *o.config.Namespace != "" {
		return *o.config.Namespace
	}
	return "default"
}
