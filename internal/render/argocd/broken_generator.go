package argocd

import (
	"errors"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/appset"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// brokenFileGap returns a gap if a typo in a git generator's file certainly makes Argo CD fail too.
func (set *applicationSet) brokenFileGap(err error) (gap render.Gap, isBroken bool) {
	broken, ok := errors.AsType[*appset.FileError](err)
	if !ok || set.worksWithNewerGlobbing {
		return render.Gap{}, false
	}
	if broken.Fault != appset.Unreadable && len(set.clusters) > 0 {
		return render.Gap{}, false // The real cluster Secrets may have the labels that the template lacks here.
	}

	at := model.Position{File: broken.File.Name, Line: broken.Line}
	if source, ok := broken.File.Repository.(generatorSource); ok {
		at.File = source.Show(source.Path(at.File))
	}
	gap = render.BrokenGap(&manifest.Error{Position: at, Problem: broken.Problem})
	gap.Advice.Remedy = model.Advise("repair " + broken.File.Name + ", so that the effect on the existing Applications can be checked")
	if broken.Fault == appset.RepeatsName {
		gap.Err = render.ErrPartlyApplied
	}
	return gap, true
}
