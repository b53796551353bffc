// Package auto starts gctune. Import it for that side effect, from a main package only.
//
// It needs nothing but gctune and the standard library, so it is initialized before the
// Kubernetes packages, whose initialization would otherwise trigger several collections.
package auto

import "github.com/rollout-pin/kubectl-rollout-pin/internal/util/gctune"

func init() { gctune.Start() }
