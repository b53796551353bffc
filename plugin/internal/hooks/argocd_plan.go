package hooks

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/inventory"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/argocd"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// Plan returns the objects as Argo CD will apply them, and the Application's inventory.
func (s *Sync) Plan(ctx context.Context, read Reader, parse manifest.Parser) (*Plan, error) {
	definitions := parse("application.json", s.Application, firstLine).Objects
	if len(definitions) != 1 {
		return nil, errors.New("the Argo CD API returned an invalid Application")
	}
	app := definitions[0]
	objects, unusedSecrets, err := s.parseManifests(app, parse)
	if err != nil {
		return nil, err
	}

	// Argo CD has done the rendering, so the objects only need to be attributed to their Application.
	rendered := render.Plain(objects)
	rendered.ID = unitID(app)
	rendered.Definition = &render.Object{Object: app}
	rendered.ChangeDigest = manifest.Hash(s.Manifests...)
	plan := &Plan{units: []*render.Unit{rendered}, unusedSecrets: unusedSecrets}

	// Pruning a child Application may delete everything in its inventory, and runs none of its hooks. So
	// those inventories are read too. A child that stays is checked by its own PreSync hook.
	desired := plan.Desired()
	plan.NotEvaluated = slices.Concat(maskedSSHKeyNotes(slices.Concat(objects, unusedSecrets)), nestedReleaseNotes(desired, appliesOtherObjects))
	isPrunedChild := func(ref model.Reference) bool { return isApplicationOrSet(ref) && desired.Find(ref) == nil }
	plan.owners, err = readInventoryOwners(ctx, read, app, isPrunedChild)
	return plan, err
}

// parseManifests parses the sync's manifests and fills in the destination namespace. Of duplicates, it
// keeps the last. Secrets that no Cluster API object names are returned separately, to keep them out of
// the comparison.
func (s *Sync) parseManifests(app *model.Object, parse manifest.Parser) (objects, unusedSecrets []*model.Object, err error) {
	last := map[model.Reference]*model.Object{}
	for i, text := range s.Manifests {
		file := parse(fmt.Sprintf("manifest-%d.json", i+1), withoutSecretValues(text), firstLine)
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
		return o.GroupKind() == manifest.Secret && !inventory.ClusterAPIMentions(objects, o.Name)
	}
	return slices.DeleteFunc(slices.Clone(objects), isUnusedSecret), lists.Filter(objects, isUnusedSecret), nil
}

// firstLine is the line number that the parser gives to the start of a text.
const firstLine = 1
