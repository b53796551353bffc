// Package settings reads the settings file and the values of variables at a git revision.
//
// Nothing that is invalid in the base revision (the one that a change is compared with) is an error,
// because no change could then repair it. It is skipped with a warning, and the valid rest applies.
package settings
