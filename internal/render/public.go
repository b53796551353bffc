package render

import (
	"maps"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
)

// PublicContent is all of the object but its metadata and status, without the values of
// Secrets and of secret variables.
func (o *Object) PublicContent() string {
	if o.GroupKind() == manifest.Secret {
		return strings.Join(slices.Sorted(maps.Keys(manifest.Data(o.Object))), ",")
	}
	return o.public(o.Value, "metadata", "status")
}
