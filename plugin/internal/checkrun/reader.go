package checkrun

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"sync"

	poolmanifest "github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/predict"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/chart"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/settings"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Input says what is read, and how it is rendered.
type Input struct {
	// Files names the new side. The run chooses the kinds, and the policy the ignored paths.
	Files        source.Options
	Placeholders settings.Placeholders
	// Values and Lookup name the files of --values and --lookup.
	Values, Lookup []string
	Capabilities   render.Capabilities
	// Sources are local copies of repositories, as URL=PATH.
	Sources []string

	FetchStrict, Prune, ChangedOnly bool
	// Version and Commit identify this program in the cache of renders.
	Version, Commit string
}

// Reads selects the kinds that can matter to `check`. The reader also keeps objects of
// any kind that embed a pool.
func Reads(gk model.GroupKind) bool {
	switch role := kinds.RoleOf(gk); {
	case role == kinds.Product, role == kinds.NodeManager, gk == live.InputProviderKind:
		return true
	case kinds.IsHost(gk), capacity.Counts(gk), kinds.InProductGroup(gk), manifest.IsNamespace(gk), manifest.MakesSecret(gk):
		return true
	case manifest.DefinesUnit(gk), gk == manifest.XRD, rollout.Misplaced(gk), install.Reads(gk):
		return true
	}
	return topology.Needs(gk) || poolmanifest.Reads(gk) || predict.Reads(gk) || rollout.Reads(gk)
}

// PoolKind selects what the rules about MachinePools judge without a pool.
func PoolKind(gk model.GroupKind) bool {
	return poolmanifest.Reads(gk) && gk.Kind != "Cluster" && gk.Kind != "ClusterClass"
}

// reader describes the sides of a request to the pipeline.
type reader struct {
	*Request
	// linked are the kinds that pools, Clusters and unrendered units refer to, which a first reading has found.
	linked []kinds.Link
	// piped is true if there can be no second reading.
	piped bool
	// everyKind is true in the reading for --checks. stdin is kept for that reading.
	everyKind bool
	stdin     []byte
	// everyUnit is true in a reading that leaves out no unchanged unit.
	everyUnit bool
	// offline forbids downloads, also with --fetch.
	offline bool
	// baseHosts are the hosts that the base uses, which a change may use too.
	baseHosts *sync.Map
}

func newReader(req *Request) reader {
	r := reader{Request: req, baseHosts: new(sync.Map)}
	if _, inMemory := req.Source.(Items); !inMemory {
		r.piped = slices.ContainsFunc(r.filenames(), isPipe)
	}
	return r
}

// filenames are those of both sides.
func (r reader) filenames() []string {
	if files, ok := r.Source.(Files); ok {
		return slices.Concat(r.Input.Files.Filenames, files.Base)
	}
	return r.Input.Files.Filenames
}

// keepingStdin reads standard input into memory, if --checks or a selector may read it again.
func (r reader) keepingStdin() (reader, error) {
	readsAgain := r.runsOtherChecks() || len(r.Selectors) > 0
	if !readsAgain || !slices.Contains(r.filenames(), "-") {
		return r, nil
	}

	var err error
	if r.stdin, err = workdir.ReadMost(r.Input.Files.Stdin, maxPipedBytes); err != nil {
		return r, fmt.Errorf("read standard input: %w", err)
	}
	return r, nil
}

// canReadAgain is false if a side comes from a pipe that was not kept.
func (r reader) canReadAgain() bool {
	for _, name := range lists.Filter(r.filenames(), isPipe) {
		if name != "-" || r.stdin == nil {
			return false
		}
	}
	return true
}

// machineKinds are the kinds that the settings or a reference make machine-related.
func (r reader) machineKinds() []kinds.Link { return slices.Concat(r.Policy.machineKinds, r.linked) }

// reads selects the kinds that can matter to this run.
func (r reader) reads(gk model.GroupKind) bool {
	switch {
	case r.everyKind, kinds.LooksLikePart(gk):
		return true
	case r.piped && kinds.MayBePart(gk):
		return true
	}
	return Reads(gk) || kinds.AnyHasKind(r.machineKinds(), gk)
}

// files are the options to read the input with.
func (r reader) files() source.Options {
	files := r.Input.Files
	files.Ignore = r.Policy.options.Ignore
	files.Kinds = r.reads
	files.Follow = true
	if r.stdin != nil {
		files.Stdin = bytes.NewReader(r.stdin)
	}
	return files
}

func (r reader) mode() pipeline.Mode {
	return pipeline.Mode{
		Prune: r.Input.Prune, ChangedOnly: r.changedOnly(),
		OnlySelected: !r.Affected, Strict: r.Input.Files.Kustomize != "", Named: r.names,
	}
}

// changedOnly ignores the flag for --checks, whose answer must not depend on it. Only a changed
// object can lack a bump, but a module in any unit can fail.
func (r reader) changedOnly() bool {
	if r.everyUnit {
		return false
	}
	if r.everyKind {
		return !r.runs(LintGroup) && !r.runs(ExplainGroup)
	}
	return r.Input.ChangedOnly
}

// names reports whether the command line names a file itself, not a directory above it.
func (r reader) names(file string) bool {
	return slices.ContainsFunc(r.Input.Files.Filenames, func(name string) bool { return name == "-" || filepath.Clean(name) == filepath.Clean(file) })
}

// inputAt describes files with the values, lookups and releases of a revision, "" for the work tree.
func (r reader) inputAt(ctx context.Context, files source.Options, ref string) (in pipeline.Input, err error) {
	_, in = files.Pipeline()
	if in.Values, err = valuesAt(ctx, ref, r.Input.Values); err != nil {
		return in, err
	}
	if in.Lookup, err = r.lookupAt(ctx, ref); err != nil {
		return in, err
	}
	in.Releases, err = releasesAt(ctx, r.Policy.revisions, ref)
	return in, err
}

// revisionInput describes the input as a base revision has it, with its own variables.
func (r reader) revisionInput(ctx context.Context, ref string) (in pipeline.Input, err error) {
	files := r.files()
	if files.Variables, err = r.variablesAt(ctx, ref); err != nil {
		return in, err
	}
	in, err = r.inputAt(ctx, files, ref)
	in.NoteURL = r.trustURL
	return in, err
}

func (r reader) variablesAt(ctx context.Context, ref string) (*source.Variables, error) {
	return r.Input.Placeholders.ValuesAt(ctx, r.Policy.revisions, ref, r.Input.Files.Variables)
}

// lookupAt reads the --lookup files of a revision, "" for the work tree. A change cannot
// name files of its own, so the setting is the base revision's.
func (r reader) lookupAt(ctx context.Context, ref string) ([]render.File, error) {
	base := r.Policy.base
	files, err := filesAt(ctx, ref, "--lookup", r.Input.Lookup)
	if err != nil {
		return nil, err
	}
	for _, name := range lists.Map(base.Lookup, base.Path) {
		more, err := filesAt(ctx, ref, "the setting lookup", []string{name})
		if r.Policy.baseRef != "" && errors.Is(err, fs.ErrNotExist) {
			continue // the change may remove the file with the setting
		} else if err != nil {
			return nil, err
		}
		files = append(files, more...)
	}
	for i := range files {
		// A change that repairs a file must be able to pass.
		if err := decodeLookup(&files[i]); err != nil && ref == "" {
			return nil, err
		}
	}
	return files, nil
}

// valuesAt converts UTF-16. Other files stay as they were saved, since their bytes enter the digest of a unit.
func valuesAt(ctx context.Context, ref string, names []string) ([]render.File, error) {
	files, err := filesAt(ctx, ref, "--values", names)
	if err != nil {
		return nil, err
	}

	for i, f := range files {
		if !inputfile.IsUTF16(f.Text) {
			continue
		}
		if files[i].Text, err = inputfile.Text(f.Name, f.Text); err != nil {
			return nil, fmt.Errorf("--values: %w", err)
		}
	}
	return files, nil
}

// decodeLookup leaves a dump that is valid as it was saved, since its bytes enter the digest of a unit.
func decodeLookup(f *render.File) error {
	if chart.CheckLookup(*f) == nil {
		return nil
	}
	text, err := inputfile.Text(f.Name, f.Text)
	if err != nil {
		return err
	}
	f.Text = text
	return chart.CheckLookup(*f)
}

// filesAt reads files of a revision, "" for the work tree. A file that git does not track holds
// for both sides.
func filesAt(ctx context.Context, ref, flag string, names []string) ([]render.File, error) {
	var files []render.File
	for _, name := range names {
		text, err := source.ReadFile(ctx, ref, name)
		if ref != "" && err != nil {
			if err = nil; !source.Tracked(ctx, name) {
				text, err = workdir.ReadNow(name)
			}
		}
		if err == nil && ref == "" {
			_, err = inputfile.Text(name, text) // the bytes stay, since they enter the digest of a unit
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", flag, err)
		}
		files = append(files, render.File{Name: filepath.ToSlash(filepath.Clean(name)), Text: text})
	}
	return files, nil
}
