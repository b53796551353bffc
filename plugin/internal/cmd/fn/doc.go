// Package fn is the `fn` command, a KRM function that runs the checks of the other commands.
//
// kustomize or kpt passes a ResourceList. Its items are the objects to check, and its functionConfig has
// the settings. The setting spec.base gives the base: the previous state to compare the items with.
//
// A run reads the list (input.go), and works out what kustomize will finally print (build.go). It then
// runs the groups of checks that spec.checks selects (check.go, render.go, explain.go and lint.go). The
// outcome is written twice: as results in the ResourceList (results.go), and as text on standard error
// (text.go), because kustomize shows no results.
package fn
