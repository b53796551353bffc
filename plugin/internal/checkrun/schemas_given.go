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

// This file reads the CRDs that the user gives.

func (a *apiServer) load(ctx context.Context) error {
	if a.loaded {
		return nil
	}
	a.loaded = true
	a.sources = map[*model.Object]crdSource{}

	for _, path := range a.CRDs {
		if err := a.read(ctx, crdSource{origin: "--crds", path: path}); err != nil {
			return err
		}
	}
	return a.readSetting(ctx)
}

// readSetting takes the entries and their files from the base revision: a weaker schema would hide a
// refusal, and another default a rollout. Only without a gate do the change's entries add further kinds.
func (a *apiServer) readSetting(ctx context.Context) error {
	p := a.policy
	inBase := crdPaths(p.base)
	current := crdPaths(p.revisions.Current)

	for _, path := range lists.Distinct(slices.Concat(inBase, current)) {
		from := crdSource{origin: "the setting crds", path: path}
		isNew := !slices.Contains(inBase, path)
		if isNew && !p.takesNewCRDs() {
			continue
		}

		if !isNew && p.baseRef != "" {
			if err := a.read(ctx, from.at(p.baseRef)); err == nil {
				a.readFromBase = append(a.readFromBase, path)
				continue
			}
		}

		// Git may not track the file, or the change may repair it or remove its entry.
		if !slices.Contains(current, path) {
			continue
		}
		if err := a.read(ctx, from); err != nil {
			return err
		}
	}
	return nil
}

func crdPaths(s *config.Loaded) []string { return lists.Map(s.CRDs, s.Path) }

// takesNewCRDs reports whether an entry of the setting crds counts before the base has it.
func (p Policy) takesNewCRDs() bool { return !p.Gates() && p.trust == nil }

// defersCRDs reports whether the change edits the setting crds or its files, and that is not used yet.
func (a *apiServer) defersCRDs(ctx context.Context) bool {
	p := a.policy
	if p.baseRef == "" {
		return false
	}

	inBase := crdPaths(p.base)
	current := crdPaths(p.revisions.Current)
	for _, path := range current {
		if !slices.Contains(inBase, path) && !p.takesNewCRDs() {
			return true
		}
	}
	return slices.ContainsFunc(a.readFromBase, func(path string) bool {
		return !slices.Contains(current, path) || source.Differs(ctx, p.baseRef, path)
	})
}

// crdSource is a file, folder, glob or archive with CRDs.
type crdSource struct {
	// origin is the flag or setting that names it.
	origin, path string
	// revision is "" for the work tree.
	revision string
}

func (s crdSource) at(revision string) crdSource {
	s.revision = revision
	return s
}

func (a *apiServer) read(ctx context.Context, from crdSource) error {
	if from.path == "" || from.path == "-" {
		return fmt.Errorf("%s needs the path of a file or directory", from.origin)
	}

	s, err := source.Load(ctx, source.Options{
		Filenames: []string{from.path}, Revision: from.revision, Recursive: true,
		Kinds: func(gk model.GroupKind) bool { return gk == crd.Kind },
	})
	if err != nil {
		return fmt.Errorf("%s: %w", from.origin, err)
	}

	found := lists.Filter(s.Every(crd.Kind), func(d *model.Object) bool { return crd.Relevant(crd.Defines(d)) })
	if len(found) == 0 {
		return fmt.Errorf("%s %s holds no CRD of Cluster API, its providers or HyperShift: export them with kubectl get crds -o yaml", from.origin, from.path)
	}
	for _, d := range found {
		a.sources[d] = from
	}
	a.given = append(a.given, found...)
	return nil
}
