// Package citest runs the scripts of the CI templates, and the pre-commit hooks, against
// a release that is served on loopback.
package citest
