package install

import (
	"strings"
	"sync"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/words"
)

// IsInstallerKind reports whether a kind exists to install controllers, so that all its objects are
// worth reading. Deployments and Jobs are too many for that, and are filtered with MentionsController.
func IsInstallerKind(gk model.GroupKind) bool {
	return gk.Group == operatorGroup || gk == turtlesProviderKind || gk == subscriptionKind || gk == model.ClusterctlProviderKind
}

// MentionsController reports whether the text of a Deployment or Job has the label, name or image of a known
// controller.
func MentionsController(text []byte) bool { return words.In(controllerWords(), text) }

// MayInstallController reports whether a text names a controller, or the API of an operator that installs one.
func MayInstallController(text string) bool {
	return words.In(controllerWords(), text) || words.In(operatorGroups, text)
}

var operatorGroups = words.New(operatorGroup, turtlesProviderKind.Group, subscriptionKind.Group, model.ClusterctlProviderKind.Group)

// controllerWords are the labels, names and images of controllers.
var controllerWords = sync.OnceValue(func() *words.Set {
	patterns := []string{wellknown.ProviderLabel}
	for _, c := range provider.Controllers() {
		namespace, name, _ := strings.Cut(c.Deployment, "/")
		if !isUniqueName(name) {
			name = namespace
		}
		patterns = append(append(patterns, name), c.Images...)
	}
	var literalPrefixes []string
	for _, pattern := range patterns {
		if word, _, _ := strings.Cut(pattern, "*"); word != "" {
			literalPrefixes = append(literalPrefixes, word)
		}
	}
	return words.New(literalPrefixes...)
})
