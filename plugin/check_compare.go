package plugin

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/lists"
	poolmanifest "github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/topology/nodepools"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/controller/install"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/evaluate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// checkReads selects the kinds that can matter to `check`. The reader also keeps objects of
// any kind that embed a pool.
func checkReads(gk checks.GroupKind) bool {
	switch role := kinds.RoleOf(gk); {
	case role == kinds.Product, role == kinds.NodeManager, gk == inputProviderKind:
		return true
	case manifest.DefinesUnit(gk), rollout.Misplaced(gk), install.Reads(gk):
		return true
	}
	return topology.Needs(gk) || poolmanifest.Reads(gk) || nodepools.Reads(gk) || rollout.Reads(gk)
}

// inputProviderKind is named by a ResourceSet without its group.
var inputProviderKind = checks.GroupKind{Group: "fluxcd.controlplane.io", Kind: "ResourceSetInputProvider"}

func (o *checkOptions) reads(gk checks.GroupKind) bool {
	return checkReads(gk) || o.hasMachineKind(gk)
}

func (o *checkOptions) checkFiles() source.Options {
	files := o.fileOptions()
	files.Kinds, files.Follow = o.reads, true
	return files
}

// findMachineKinds joins the setting of both sides, so that a change cannot take a kind out.
func (o *checkOptions) findMachineKinds(ctx context.Context) error {
	o.machineKinds = nil
	for _, ref := range lists.Distinct([]string{"", o.ref}) {
		settings, err := o.inputOptions.settingsAt(ctx, ref)
		if err != nil {
			return err
		}
		o.machineKinds = append(o.machineKinds, lists.Map(settings.MachineKinds, kinds.ParseKind)...)
	}
	return nil
}

// compareLinked compares again if an unrendered unit defines or refers to a kind that the
// first reading dropped. A pipe cannot be read twice, which is then missing evidence.
func (o *checkOptions) compareLinked(ctx context.Context, files source.Options) (*pipeline.Change, []checks.Problem, error) {
	change, err := o.compare(ctx, files)
	if err != nil || !change.HasBase() {
		return change, nil, err
	}
	unread := evaluate.UnreadKinds(change, o.reads)
	if len(unread) == 0 {
		return change, nil, nil
	}
	if slices.ContainsFunc(slices.Concat(o.filenames, o.bases), isPipe) {
		names := lists.Map(unread, func(l kinds.Link) string { return strings.TrimPrefix(l.Kind+"."+l.Group, ".") })
		return change, []checks.Problem{{
			Evidence: "input", Message: "a unit that is not rendered depends on objects of " + lists.Few(names, defaultLimit) + ", which were not read from the pipe",
			How: "name these kinds in the setting machineKinds, or pass files",
		}}, nil
	}
	o.linkedKinds = unread
	change, err = o.compare(ctx, o.checkFiles())
	return change, nil, err
}

func isPipe(name string) bool {
	info, err := os.Stat(name)
	return name == "-" || err == nil && info.Mode()&os.ModeNamedPipe != 0
}

// compare renders the input and its base, and applies one to the other.
func (o *checkOptions) compare(ctx context.Context, files source.Options) (*pipeline.Change, error) {
	options, err := o.pipelineOptions(ctx)
	if err != nil {
		return nil, err
	}
	head, base, err := o.inputs(ctx, files)
	if err != nil {
		return nil, err
	}
	mode := pipeline.Mode{
		Live: o.kind() == baseLive, Prune: o.repository.prune, ChangedOnly: o.repository.changedOnly,
		OnlySelected: !o.affected, Strict: o.kustomize != "", Named: o.names,
	}
	if o.kind() == baseRef {
		revisions, err := pipeline.LoadRevisions(ctx, options, head, base, o.ref)
		if err != nil {
			return nil, err
		}
		o.approvals.desired, o.approvals.base = revisions.Head.Approvals(), revisions.Base.Approvals()
		return revisions.Compare(mode)
	}
	// Files of the base come first: their URLs decide which hosts the input may contact.
	before, baseErr := o.baseFiles(ctx, options, base)
	now, err := pipeline.Load(ctx, options, head)
	if err = cmp.Or(err, baseErr); err != nil {
		return nil, err
	}
	if o.approvals.desired = now.Approvals(); mode.Live {
		before = new(pipeline.Side)
		if before.Plain, err = o.loadLive(ctx, &o.inputOptions, now.Snapshot()); err != nil {
			return nil, err
		}
	}
	change, err := pipeline.Compare(now, before, mode)
	if err == nil && o.kind() == baseFiles && o.limits.Active() {
		err = change.CompareSkipped(ctx, options, head, base)
	}
	return change, err
}

// inputs describes both sides. A revision has its own variables and values files.
func (o *checkOptions) inputs(ctx context.Context, files source.Options) (head, base pipeline.Input, err error) {
	_, head = files.Pipeline()
	if head.Values, err = o.repository.valuesAt(ctx, ""); err != nil {
		return head, base, err
	}
	if head.Lookup, err = o.lookupAt(ctx, ""); err != nil {
		return head, base, err
	}
	if o.kind() != baseRef {
		files.Filenames, files.Kustomize = o.bases, ""
		// The units around such a base are those of the input, with the change in them.
		files.Follow = !pipeline.SameRepository(slices.Concat(o.bases, o.filenames)...)
	} else if files.Variables, err = o.variablesAt(ctx, o.ref); err != nil {
		return head, base, err
	}
	_, base = files.Pipeline()
	base.NoteURL = o.repository.noteBaseURL
	if base.Lookup, err = o.lookupAt(ctx, o.ref); err != nil {
		return head, base, err
	}
	base.Values, err = o.repository.valuesAt(ctx, o.ref)
	return head, base, err
}

// baseFiles reads what --base names, if that is files.
func (o *checkOptions) baseFiles(ctx context.Context, options pipeline.Options, in pipeline.Input) (*pipeline.Side, error) {
	if o.kind() != baseFiles {
		return nil, nil
	}
	side, err := pipeline.Load(ctx, options, in)
	if err != nil {
		return nil, o.suggestRef(ctx, err)
	}
	if s := side.Snapshot(); s.Objects() == 0 && len(s.Problems()) == 0 {
		return nil, fmt.Errorf("--base %s holds nothing that the rules compare with: name the current state, or use --base none if nothing exists yet", strings.Join(o.bases, " "))
	}
	return side, nil
}

// names reports whether the command line names a file itself, not a directory above it.
func (o *checkOptions) names(file string) bool {
	return slices.ContainsFunc(o.filenames, func(name string) bool { return name == "-" || filepath.Clean(name) == filepath.Clean(file) })
}
