// Package kustomize builds kustomizations in two steps. Load follows the references and
// finds every input without running kustomize. Build runs kustomize on those files alone,
// so a build cannot depend on anything that was not recorded, and opens no connection.
//
// Load omits the entries that kustomize would have to download or run, such as remote bases,
// helmCharts and plugins. Between the two steps, the caller may download or render an omitted part
// and supply it to the plan. Kustomize then reads rewritten kustomizations, in which each such entry is
// either removed or replaced by a made-up local file.
//
// A layer is one use of a kustomization file in a build: the root, a base or a component.
package kustomize
