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

// secretTexts recognizes the copies of secrets, as reports do. A secret that is a plain word may
// also be a term of the manifests. That stays: a checksum in its place would select other patches.
func secretTexts(objects []*model.Object, secrets *mask.Secrets) func(text string) bool {
	terms := sync.OnceValue(func() map[string]bool { return termsOf(objects) })
	return func(text string) bool {
		if secrets.Contains(text) {
			return true
		}
		return mask.IsOneOf(secrets, text) && !terms()[text]
	}
}

var (
	// termField ends the path of a name, a reference, or a choice that a schema offers.
	termField = regexp.MustCompile(`\.(name|namespace|class|kind|type|format|op|variable|(enum|names|required)\[\d+\])$`)
	// literal is a text in a template, such as the one that a condition compares a variable with.
	literal = regexp.MustCompile("\"([^\"]+)\"|`([^`]+)`")
)

func termsOf(objects []*model.Object) map[string]bool {
	terms := map[string]bool{}
	for _, o := range objects {
		format.Scalars(o.Node(), func(path string, n *yaml.Node) {
			if termField.MatchString(path) {
				terms[n.Value] = true
			}
		})
	}

	for _, o := range objects {
		if o.GroupKind() != manifest.ClusterClass {
			continue
		}
		manifest.Leaves(o.Get("spec", "patches"), func(v model.Value) {
			for _, match := range literal.FindAllStringSubmatch(v.Text(), -1) {
				terms[match[1]+match[2]] = true
			}
		})
	}
	return terms
}
