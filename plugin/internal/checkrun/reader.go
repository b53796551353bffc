package checkrun

import (
	"bytes"
	"context"
	"fmt"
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
	// Files names the proposed manifests. Its Kinds and Ignore are overwritten.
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

// ReadsKind reports whether any rule of `check` reads a kind. Product kinds are those of tools such as
// Rancher that generate Cluster API objects, and NodeManager kinds those of tools such as Karpenter.
func ReadsKind(gk model.GroupKind) bool {
	switch role := kinds.RoleOf(gk); {
	case role == kinds.Product, role == kinds.NodeManager, gk == live.InputProviderKind:
		return true
	case kinds.IsHost(gk), capacity.IsCountedKind(gk), kinds.InProductGroup(gk), manifest.IsNamespace(gk), manifest.MakesSecret(gk):
		return true
	case manifest.DefinesUnit(gk), gk == manifest.XRD, rollout.Misplaced(gk), install.IsInstallerKind(gk):
		return true
	}
	return topology.Needs(gk) || poolmanifest.Reads(gk) || predict.Reads(gk) || rollout.Reads(gk)
}

// IsMachinePoolKind reports whether the MachinePool rules can check a kind by itself.
func IsMachinePoolKind(gk model.GroupKind) bool {
	return poolmanifest.Reads(gk) && gk.Kind != "Cluster" && gk.Kind != "ClusterClass"
}

// reader turns a request into inputs for package pipeline, for both sides of the change. A run may read
// its input several times, each with a copy of the reader.
type reader struct {
	*Request
	// referencedKinds are further kinds to read, because the first read found references to them.
	referencedKinds []kinds.Link
	hasPipe         bool
	// readsEveryKind is true in the read for --checks. stdin buffers standard input for that read.
	readsEveryKind bool
	stdin          []byte
	// rendersEveryUnit overrides --changed-only. A unit is what is rendered as a whole, such as a
	// Kustomization.
	rendersEveryUnit bool
	// offline forbids downloads, also with --fetch.
	offline bool
	// baseHosts are the hosts from which the base downloads. The change may use them too.
	baseHosts *sync.Map
}

func newReader(req *Request) reader {
	r := reader{Request: req, baseHosts: new(sync.Map)}
	if _, inMemory := req.Source.(Items); !inMemory {
		r.hasPipe = slices.ContainsFunc(r.filenames(), isPipe)
	}
	return r
}

// filenames returns the paths of both sides.
func (r reader) filenames() []string {
	if files, ok := r.Source.(Files); ok {
		return slices.Concat(r.Input.Files.Filenames, files.Base)
	}
	return r.Input.Files.Filenames
}

// withBufferedStdin reads standard input into memory, if --checks or a selector may read it again.
func (r reader) withBufferedStdin() (reader, error) {
	readsAgain := r.runsExtraChecks() || len(r.Selectors) > 0
	if !readsAgain || !slices.Contains(r.filenames(), "-") {
		return r, nil
	}

	var err error
	if r.stdin, err = workdir.ReadAtMost(r.Input.Files.Stdin, maxPipedBytes); err != nil {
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

// machineKinds returns the extra kinds that can affect machines, by the settings or by a reference.
func (r reader) machineKinds() []kinds.Link {
	return slices.Concat(r.Policy.machineKinds, r.referencedKinds)
}

func (r reader) readsKind(gk model.GroupKind) bool {
	switch {
	case r.readsEveryKind, kinds.LooksLikePart(gk): // a part is a template or configuration of machines
		return true
	case r.hasPipe && kinds.MayBePart(gk): // a pipe cannot be read again if a pool refers to it
		return true
	}
	return ReadsKind(gk) || kinds.AnyHasKind(r.machineKinds(), gk)
}

func (r reader) sourceOptions() source.Options {
	files := r.Input.Files
	files.Ignore = r.Policy.options.Ignore
	files.Kinds = r.readsKind
	files.Follow = true
	if r.stdin != nil {
		files.Stdin = bytes.NewReader(r.stdin)
	}
	return files
}

func (r reader) mode() pipeline.Mode {
	return pipeline.Mode{
		Prune: r.Input.Prune, ChangedOnly: r.changedOnly(),
		OnlySelected: !r.Affected, Strict: r.Input.Files.Kustomize != "", IsNamedFile: r.isNamedFile,
	}
}

// changedOnly reports whether unchanged units are skipped. The read for --checks ignores
// --changed-only: the render group needs only the changed units, but lint and explain need all.
func (r reader) changedOnly() bool {
	if r.rendersEveryUnit {
		return false
	}
	if r.readsEveryKind {
		return !r.runsGroup(LintGroup) && !r.runsGroup(ExplainGroup)
	}
	return r.Input.ChangedOnly
}

// isNamedFile reports whether the command line names a file itself, not a directory above it.
func (r reader) isNamedFile(file string) bool {
	return slices.ContainsFunc(r.Input.Files.Filenames, func(name string) bool { return name == "-" || filepath.Clean(name) == filepath.Clean(file) })
}

// inputAt returns the pipeline input for files. It adds the Helm values, lookup files and configured
// Helm releases as they are in the git revision ref ("" for the work tree).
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

// revisionInput returns the pipeline input for a base revision, with that revision's variables.
func (r reader) revisionInput(ctx context.Context, ref string) (in pipeline.Input, err error) {
	files := r.sourceOptions()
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

// valuesAt reads the --values files of a revision. It converts UTF-16 files to UTF-8, and leaves others
// byte for byte, since stored approvals contain digests of those bytes.
func valuesAt(ctx context.Context, ref string, names []string) ([]render.File, error) {
	files, err := filesAt(ctx, ref, "--values", names)
	if err != nil {
		return nil, err
	}

	for i, f := range files {
		if !inputfile.IsUTF16(f.Text) {
			continue
		}
		// A damaged file of the base stays as it is, so that a change which repairs it can pass.
		text, err := inputfile.Text(f.Name, f.Text)
		if err == nil {
			files[i].Text = text
		} else if ref == "" {
			return nil, fmt.Errorf("--values: %w", err)
		}
	}
	return files, nil
}

// filesAt reads files at a revision ("" for the work tree). flag names them in errors.
func filesAt(ctx context.Context, ref, flag string, names []string) ([]render.File, error) {
	var files []render.File
	for _, name := range names {
		text, err := fileAt(ctx, ref, name)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", flag, err)
		}
		files = append(files, render.File{Name: filepath.ToSlash(filepath.Clean(name)), Text: text})
	}
	return files, nil
}

func fileAt(ctx context.Context, ref, name string) ([]byte, error) {
	text, err := source.ReadFile(ctx, ref, name)
	inWorkTree := ref == ""
	switch {
	case inWorkTree && err == nil:
		_, err = inputfile.Text(name, text) // only validates: the bytes are part of a unit's digest
		return text, err
	case inWorkTree, err == nil:
		return text, err
	case source.Tracked(ctx, name):
		return text, nil // The change adds the file, so it counts as empty in the base.
	}
	return workdir.ReadWorkTree(name) // An untracked file is the same for both sides.
}
