package render

import "github.com/rollout-pin/kubectl-rollout-pin/internal/model"

// AdviceForMissingFile says what to do about a file that a kustomization lists and the revision lacks. A file that git
// ignores is often a secret, so it must not be committed.
func (g *Graph) AdviceForMissingFile(name string) model.Advice {
	if g.GitIgnores(name) {
		return model.Advise("git ignores that file, so deliver its objects in another way, and then remove its entry from the kustomization")
	}
	return model.Advise("commit that file, or remove its entry from the kustomization")
}
