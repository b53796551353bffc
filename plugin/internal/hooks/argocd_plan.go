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

// Plan returns the objects as Argo CD will apply them, and the Application's inventory.
func (s *Sync) Plan(ctx context.Context, read Reader, parse manifest.Parser) (*Plan, error) {
	definitions := parse("application.json", s.Application, 1).Objects
	if len(definitions) != 1 {
		return nil, errors.New("the Argo CD API returned an invalid Application")
	}
	app := definitions[0]
	objects, unusedSecrets, err := s.parseManifests(app, parse)
	if err != nil {
		return nil, err
	}

	unit := render.Plain(objects)
	unit.ID = unitID(app)
	unit.Definition = &render.Object{Object: app}
	unit.ChangeDigest = manifest.Hash(s.Manifests...)
	plan := &Plan{units: []*render.Unit{unit}, unusedSecrets: unusedSecrets}

	// Follow only the child Applications that this sync prunes. The others sync behind their own
	// hooks, but no hook runs for a pruned child.
	desired := plan.Desired()
	plan.owners, err = readOwners(ctx, read, app, func(ref model.Reference) bool {
		return (ref.GroupKind == manifest.Application || ref.GroupKind == manifest.ApplicationSet) && !contains(desired, ref)
	})
	return plan, err
}

// parseManifests parses the sync's manifests and fills in the destination namespace. Of duplicates, it
// keeps the last. Secrets that no machine may read are returned separately.
func (s *Sync) parseManifests(app *model.Object, parse manifest.Parser) (objects, unusedSecrets []*model.Object, err error) {
	last := map[model.Reference]*model.Object{}
	for i, text := range s.Manifests {
		file := parse(fmt.Sprintf("manifest-%d.json", i+1), withoutSecretValues(text), 1)
		if file.Err != nil {
			return nil, nil, file.Err
		}
		for _, o := range file.Objects {
			o.Namespace = cmp.Or(o.Namespace, app.Get("spec", "destination", "namespace").Text(), "default")
			o.Origin.Unit = unitID(app).Key()
			objects = append(objects, o)
			last[o.Reference()] = o
		}
	}
	objects = slices.DeleteFunc(objects, func(o *model.Object) bool {
		return last[o.Reference()] != o || argocd.SyncRoleOf(o) == argocd.SyncIgnores
	})

	isUnusedSecret := func(o *model.Object) bool {
		return o.GroupKind() == manifest.Secret && !machinesMayRead(objects, o.Name)
	}
	return slices.DeleteFunc(slices.Clone(objects), isUnusedSecret), lists.Filter(objects, isUnusedSecret), nil
}
