package hooks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Plan returns the objects as Argo CD will apply them.
func (s *Sync) Plan(ctx context.Context, read Reader, parse manifest.Parser) (*Plan, error) {
	definitions := parse("application.json", s.Application, 1).Objects
	if len(definitions) != 1 {
		return nil, errors.New("the Argo CD API returned an invalid Application")
	}
	app := definitions[0]
	objects, withheld, err := s.objects(app, parse)
	if err != nil {
		return nil, err
	}
	unit := render.Plain(objects)
	unit.ID, unit.Definition = unitID(app), &render.Object{Object: app}
	unit.Digest = manifest.Hash(s.Manifests...)
	plan := &Plan{units: []*render.Unit{unit}, withheld: withheld}
	// A child Application syncs behind its own hook, but no hook runs when it is pruned.
	desired := plan.Desired()
	plan.owners, err = readOwners(ctx, read, app, func(ref model.Reference) bool {
		return (ref.GroupKind == manifest.Application || ref.GroupKind == manifest.ApplicationSet) && !contains(desired, ref)
	})
	return plan, err
}

// objects fills in the destination namespace and keeps the last of duplicates.
func (s *Sync) objects(app *model.Object, parse manifest.Parser) (objects, withheld []*model.Object, err error) {
	last := map[model.Reference]*model.Object{}
	for i, text := range s.Manifests {
		file := parse(fmt.Sprintf("manifest-%d.json", i+1), withoutSecretValues(text), 1)
		if file.Err != nil {
			return nil, nil, file.Err
		}
		for _, o := range file.Objects {
			o.Namespace = cmp.Or(o.Namespace, app.Get("spec", "destination", "namespace").Text(), "default")
			o.Origin.Unit = unitID(app).Key()
			objects, last[o.Reference()] = append(objects, o), o
		}
	}
	objects = slices.DeleteFunc(objects, func(o *model.Object) bool {
		return last[o.Reference()] != o || argocd.SyncRoleOf(o) == argocd.SyncIgnores
	})

	// The keys of a Secret matter where machines read them.
	unread := func(o *model.Object) bool {
		return o.GroupKind() == manifest.Secret && !machinesMayRead(objects, o.Name)
	}
	return slices.DeleteFunc(slices.Clone(objects), unread), lists.Filter(objects, unread), nil
}
