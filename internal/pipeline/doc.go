// Package pipeline runs the stages that turn the input of a check into objects to
// evaluate: revision, discover, render, target and apply.
//
// A change has two sides: the base is the current state, and the head the proposed one. Each side
// consists of units, which are rendered and applied as a whole: a Flux Kustomization, a HelmRelease, an
// Argo CD Application, or a chart, folder or file that none of those applies. The Flux or Argo CD object
// is the unit's definition. A unit is pending until it is rendered, and a part of it that cannot be
// rendered, such as a remote chart, is a gap.
//
// Package target assigns each unit to a target, which is the management cluster that it seems to be for.
// Package apply gives each object an outcome, such as Update or Delete. This package then groups the
// targets that may be one cluster into a scope, which the rules evaluate at once.
//
// # Repairs
//
// A repair is a change that makes a broken unit build again, for example by correcting invalid YAML or
// restoring a file. The cluster still has the unit's last successful build, so the repair is compared with
// that commit instead of the base. The unit's children kept syncing, and are compared with the base.
//
// README.md describes values files, omitted fields, and unchanged remote sources.
package pipeline
