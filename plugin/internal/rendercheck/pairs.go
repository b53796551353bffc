package rendercheck

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Pairs matches the objects before (base) and after (head) a change, so that the rules can check that each
// changed object has a higher render version.
//
// It adds to render.Objects the objects that move to another API version, as from v1beta1 to v1beta2. Their
// fields cannot be compared. A lowered render version is still an error, and one that is not raised gets a note.
func Pairs(base, head render.Output, key render.VersionKey) (pairs []*render.Comparison, notCompared model.Result) {
	pairs = render.Objects(base, head, key)

	unpairedBase := map[model.ObjectRef]render.Content{}
	for _, doc := range base.Documents {
		if doc.Object != nil {
			unpairedBase[withoutAPIVersion(*doc.Object)] = doc
		}
	}
	for _, c := range pairs {
		if c.Object != nil {
			delete(unpairedBase, withoutAPIVersion(*c.Object))
		}
	}

	for _, now := range head.Documents {
		if now.Object == nil {
			continue
		}
		before, found := unpairedBase[withoutAPIVersion(*now.Object)]
		if !found || before.Object.APIVersion == now.Object.APIVersion {
			continue
		}

		c := &render.Comparison{Base: sideWithVersionOnly(before, key), Head: sideWithVersionOnly(now, key), Object: now.Object, Where: now.Position}
		hadVersion := c.Base.VersionErr == nil
		raised := c.Verdict() == render.NeedlessBump // without output, every bump has this verdict
		switch {
		case c.Verdict() == render.VersionLowered:
			pairs = append(pairs, c)
		case hadVersion && !raised:
			notCompared.Merge(NotCompared(now.Object,
				"the render version is not raised, and the fields of "+now.Object.APIVersion+" are not compared with those of "+before.Object.APIVersion,
				"raise the version if the output changes"))
		}
	}
	return pairs, notCompared
}

func withoutAPIVersion(o model.ObjectRef) model.ObjectRef {
	o.APIVersion = model.GroupOf(o.APIVersion)
	return o
}

func sideWithVersionOnly(doc render.Content, key render.VersionKey) *render.Side {
	version, err := key.Of(doc)
	return render.NewSide(version, err, nil)
}
