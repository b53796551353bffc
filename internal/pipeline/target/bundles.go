package target

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/discover"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/revision"
)

// findBundles sets Bundle, for each unit without a definition, to the nearest Rancher Fleet bundle above it.
func findBundles(units []*Unit) {
	names := map[string]string{}
	for _, u := range units {
		for _, b := range u.Bundles {
			// The name in a fleet.yaml wins over the path in a GitRepo.
			if names[b.Folder] == "" || u.Kind == string(discover.Fleet) {
				names[b.Folder] = b.Name
			}
		}
	}
	if len(names) == 0 {
		return
	}
	for _, u := range units {
		if u.Definition != nil {
			continue
		}
		for dir := range revision.Ancestors(u.File) {
			if u.Bundle = names[dir]; u.Bundle != "" {
				break
			}
		}
	}
}
