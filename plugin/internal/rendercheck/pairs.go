package rendercheck

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Pairs is render.Objects, and also covers the objects that move to another API version.
// Their fields cannot be compared, but their render versions can.
func Pairs(base, head render.Output, key render.VersionKey) (pairs []*render.Comparison, missed model.Result) {
	pairs = render.Objects(base, head, key)

	earlier := map[model.ObjectRef]render.Content{}
	for _, doc := range base.Documents {
		if doc.Object != nil {
			earlier[inAnyVersion(*doc.Object)] = doc
		}
	}
	for _, c := range pairs {
		if c.Object != nil {
			delete(earlier, inAnyVersion(*c.Object))
		}
	}

	for _, now := range head.Documents {
		if now.Object == nil {
			continue
		}
		before, found := earlier[inAnyVersion(*now.Object)]
		if !found || before.Object.APIVersion == now.Object.APIVersion {
			continue
		}

		c := &render.Comparison{Base: versionAlone(before, key), Head: versionAlone(now, key), Object: now.Object, Where: now.Position}
		hadVersion := c.Base.VersionErr == nil
		raised := c.Verdict() == render.NeedlessBump // as any bump is without output
		switch {
		case c.Verdict() == render.VersionLowered:
			pairs = append(pairs, c)
		case hadVersion && !raised:
			missed.Merge(NotCompared(now.Object,
				"the render version is not raised, and the fields of "+now.Object.APIVersion+" are not compared with those of "+before.Object.APIVersion,
				"raise the version if the output changes"))
		}
	}
	return pairs, missed
}

func inAnyVersion(o model.ObjectRef) model.ObjectRef {
	o.APIVersion = model.GroupOf(o.APIVersion)
	return o
}

func versionAlone(doc render.Content, key render.VersionKey) *render.Side {
	version, err := key.Of(doc)
	return render.NewSide(version, err, nil)
}
