// Package doctor checks that an installed preflight can run, and that no change can bypass it. A
// preflight is a Job that Flux or Argo CD runs before it applies a revision, and its target is
// the Kustomization or Application that waits for it.
//
// The package talks only to the API server, and changes nothing.
//
// The report has a section for each preflight. A check adds the problems and warnings that it finds to
// that section. It returns an error only if it cannot tell, which the report shows as "not checked".
package doctor
