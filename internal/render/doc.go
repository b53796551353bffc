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
// README.md describes the design decisions, and what is rendered for each kind of unit.
package render
