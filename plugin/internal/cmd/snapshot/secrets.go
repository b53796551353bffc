package snapshot

import (
	"regexp"
	"sync"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/snapshot/format"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// secretMatcher returns a predicate for the texts that a snapshot of the manifests replaces by a checksum.
//
// A text that contains an unmistakable secret value is always replaced. A secret that is a plain word
// counts only if it is the whole text. Such a word may also happen to be the name of a class or a
// variable. It is then kept, because replacing it would change which ClusterClass patches apply.
func secretMatcher(objects []*model.Object, secrets *mask.Secrets) func(text string) bool {
	identifiers := sync.OnceValue(func() map[string]bool { return identifiersOf(objects) })
	return func(text string) bool {
		if secrets.Contains(text) {
			return true
		}
		return mask.IsOneOf(secrets, text) && !identifiers()[text]
	}
}

var (
	// identifierField matches the path of a name, a reference, or a schema's enum value.
	identifierField = regexp.MustCompile(`\.(name|namespace|class|kind|type|format|op|variable|(enum|names|required)\[\d+\])$`)
	// templateLiteral matches a quoted string in a template, such as one that a variable is compared
	// with.
	templateLiteral = regexp.MustCompile("\"([^\"]+)\"|`([^`]+)`")
)

// identifiersOf returns the names in the objects, and the string literals in ClusterClass patches.
func identifiersOf(objects []*model.Object) map[string]bool {
	identifiers := map[string]bool{}
	for _, o := range objects {
		format.Scalars(o.Node(), func(path string, n *yaml.Node) {
			if identifierField.MatchString(path) {
				identifiers[n.Value] = true
			}
		})
	}

	for _, o := range objects {
		if o.GroupKind() != model.ClusterClassKind {
			continue
		}
		manifest.VisitScalars(o.Get("spec", "patches"), func(v model.Value) {
			for _, match := range templateLiteral.FindAllStringSubmatch(v.Text(), -1) {
				identifiers[match[1]+match[2]] = true
			}
		})
	}
	return identifiers
}
