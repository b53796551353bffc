package doctor

import (
	"context"

	"github.com/hashicorp/go-version"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
)

// oldestArgoCD is the first version that keeps the sources with which a sync started. Before it, each
// wave of a sync renders the Application's current spec.
var oldestArgoCD = version.Must(version.NewVersion("3.2"))

// checkVersion warns of an Argo CD that is too old. An unknown version does not change the exit code,
// because many installations name their images only by digest.
func (a *argoChecker) checkVersion(ctx context.Context) error {
	var pods []inspect.Pod
	controller, err := a.cluster.Controller(ctx, a.argoNamespace())
	if controller != nil {
		pods = append(pods, *controller)
	}
	if a.localServer != nil {
		pods = append(pods, a.localServer.Pods...)
	}

	for _, pod := range pods {
		running := pod.ArgoCDVersion()
		if running == nil {
			continue
		}
		if running.Core().LessThan(oldestArgoCD) {
			a.addWarning("Argo CD "+running.Core().String()+" applies an edit of the Application's sources without a check, if the edit is made during a sync, after the Job has passed",
				"upgrade Argo CD to "+oldestArgoCD.Original()+" or later")
		}
		return nil
	}

	reason := "no image tag or label in this cluster shows the version"
	if err != nil {
		reason = err.Error()
	}
	a.passWithCaveat("the version of Argo CD could not be read, so make sure that it is " + oldestArgoCD.Original() + " or later (" + reason + ")")
	return nil
}
