// Package chart plans and renders Helm releases for Flux, Argo CD and kustomize, and charts that
// nothing in the repository installs.
//
// Each release is a unit, and is handled in two phases. Planning records its inputs in a render.Recipe,
// whose digests tell whether it differs between two revisions. Rendering runs the recipe's steps.
//
// The real release often has inputs that are unknown here: encrypted or missing values, the results of
// `lookup`, and the capabilities of the cluster. Package helm renders with stand-ins for them. Then:
//
//   - A field that depends on one gets a render.Opaque, whose digests are compared between revisions.
//   - An object that may exist, but was not rendered, becomes a render.Gap. So does a chart that fails.
//   - The bounds of a gap list what it can contain at most, so that an add-on need not stop the gate.
//
// An add-on with hidden values is spared that work, unless a pool may use its objects; see add_on.go.
//
// Users' approvals store several of these digests, so their formulas must not change.
package chart
