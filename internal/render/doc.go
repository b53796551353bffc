// Package render produces the objects that Flux, Argo CD, kustomize and Helm would apply
// for a revision, unit by unit, and records what each unit read.
//
// This package has the Graph of units and the Recipe of a unit. The packages flux, argocd, chart
// and kustomization fill recipes in, and package units says which of them plans what.
//
// # Terms
//
//   - A unit is rendered and applied as a whole. A gap is a part that could not be rendered.
//   - A definition is the Flux or Argo CD object of a unit. A discovered unit has none: it is a chart,
//     kustomization or manifest that discovery found among the files.
//   - A top unit is defined in a discovered unit, and no other definition delivers it.
//   - The real tool is what delivers a unit in production: Flux, Argo CD, kustomize or Helm.
//
// # From a definition to objects
//
//  1. A planner fills in a [Recipe]: it records the inputs, and adds the steps that will render them.
//  2. [Recipe.Seal] makes a [Job], which has the unit's [Digests].
//  3. [Job.Render] runs the steps if the unit is needed. They give an [Output] of objects and gaps.
//  4. [Graph.Units] presents the result to other packages as a [Unit].
//
// A unit is planned before it is built. Its recipe lists the inputs. Units with equal inputs are built once
// for both revisions. For the changes that internal/pipeline/changed_only.go lists, --changed-only builds
// only those that it needs. Kustomize sees only the planned files, so no input can go unrecorded.
//
// # Files
//
//	graph.go, node.go, unit*.go, export.go      the units of a revision, and how other packages see them
//	planner.go, recipe.go, job.go, output*.go   the four steps above
//	source*.go, own_urls.go, roots*.go          which repository and folder a definition reads
//	lookup.go, object_index.go, catalog.go      the objects that a definition refers to
//	digests.go, approvals.go, owned*.go         what identifies a unit's inputs
//	gap*.go, unbuilt*.go, restore.go            what could not be rendered, and the last build that worked
//	unrelated*.go, shows_pools.go               what --unrelated excuses
//	helm3.go, tool_versions.go                  the version of Helm that delivers a unit
//
// README.md describes the design decisions, and what is rendered for each kind of unit.
package render
