// Package citest runs GitHub workflows and GitLab jobs on this machine, as far as the CI
// templates need. Its tests run those templates, and the pre-commit hooks, against a
// release that is served on loopback.
package citest
