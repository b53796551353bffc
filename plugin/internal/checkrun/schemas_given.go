package checkrun

import (
	"context"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/crd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Users give the CRDs of their cluster with --crds, or with the setting crds in .rollout-pin.yaml. A pull
// request can edit that file, so the policy has two versions of it: that of the base revision, and the current one.

// crdsSetting names the setting in errors.
const crdsSetting = "the setting crds"

func (a *apiServer) loadCRDs(ctx context.Context) error {
	if a.loaded {
		return nil
	}
	a.loaded = true
	a.sources = map[*model.Object]crdSource{}

	for _, path := range a.CRDs {
		if err := a.readCRDs(ctx, crdSource{origin: "--crds", path: path}); err != nil {
			return err
		}
	}
	return a.readSetting(ctx)
}

// readSetting reads the files of the setting crds. It prefers the base revision, because a pull request could
// otherwise hide a refusal or a rollout by editing a schema.
func (a *apiServer) readSetting(ctx context.Context) error {
	p := a.policy
	inBase := crdPaths(p.base)
	current := crdPaths(p.revisions.Current)

	for _, path := range lists.Distinct(slices.Concat(inBase, current)) {
		var useWorkTree bool
		switch {
		case !slices.Contains(inBase, path): // the change adds the entry
			useWorkTree = p.appliesNewCRDs()
		case a.tryBaseRevision(ctx, path):
			a.readFromBase = append(a.readFromBase, path)
		default: // there is no base revision, git does not track the file, or the change repairs it
			useWorkTree = slices.Contains(current, path)
		}

		if useWorkTree {
			if err := a.readCRDs(ctx, crdSource{origin: crdsSetting, path: path}); err != nil {
				return err
			}
		}
	}
	return nil
}

// tryBaseRevision loads the CRDs that the base revision has at path, and reports whether there were any.
func (a *apiServer) tryBaseRevision(ctx context.Context, path string) bool {
	ref := a.policy.baseRef
	return ref != "" && a.readCRDs(ctx, crdSource{origin: crdsSetting, path: path, revision: ref}) == nil
}

func crdPaths(s *config.Loaded) []string { return lists.Map(s.CRDs, s.Path) }

// appliesNewCRDs reports whether a new entry of the setting crds applies before it is merged. It does only if
// rollouts are limited neither now nor by the settings of the base revision.
func (p Policy) appliesNewCRDs() bool {
	watchesForLoosenedSettings := p.baseTrust != nil
	return !p.IsGated() && !watchesForLoosenedSettings
}

// defersCRDs reports whether the change has edits of the setting crds or its files that apply only
// after the merge.
func (a *apiServer) defersCRDs(ctx context.Context) bool {
	p := a.policy
	if p.baseRef == "" {
		return false
	}

	inBase := crdPaths(p.base)
	current := crdPaths(p.revisions.Current)
	for _, path := range current {
		if !slices.Contains(inBase, path) && !p.appliesNewCRDs() {
			return true
		}
	}
	return slices.ContainsFunc(a.readFromBase, func(path string) bool {
		isRemovedFromSetting := !slices.Contains(current, path)
		return isRemovedFromSetting || source.Differs(ctx, p.baseRef, path)
	})
}

// crdSource is a file, folder, glob or archive with CRDs.
type crdSource struct {
	// origin is the flag or setting that names it.
	origin, path string
	// revision is "" for the work tree.
	revision string
}

// read returns the CRDs that can affect machines. It is an error if there are none.
func (s crdSource) read(ctx context.Context) ([]*model.Object, error) {
	if s.path == "" || s.path == "-" {
		return nil, fmt.Errorf("%s needs the path of a file or directory", s.origin)
	}

	all, err := source.Load(ctx, source.Options{
		Filenames: []string{s.path}, Revision: s.revision, Recursive: true,
		Kinds: func(gk model.GroupKind) bool { return gk == model.CRDKind },
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", s.origin, err)
	}

	found := lists.Filter(all.Every(model.CRDKind), func(d *model.Object) bool { return crd.AffectsMachines(crd.DefinedKind(d)) })
	if len(found) == 0 {
		return nil, fmt.Errorf("%s %s contains no CRD of Cluster API, its providers or HyperShift: export them with kubectl get crds -o yaml", s.origin, s.path)
	}
	return found, nil
}

func (a *apiServer) readCRDs(ctx context.Context, from crdSource) error {
	found, err := from.read(ctx)
	if err != nil {
		return err
	}

	for _, d := range found {
		a.sources[d] = from
	}
	a.userCRDs = append(a.userCRDs, found...)
	return nil
}
