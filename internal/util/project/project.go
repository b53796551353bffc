// Package project says where this build of the plugin comes from.
package project

import "cmp"

// Repository is the URL of the git repository that was built, without credentials. The
// linker sets it; it is empty if that is unknown or local.
var Repository string

// Homepage is where the documentation is: in the repository, or else at the module path.
func Homepage() string {
	return cmp.Or(Repository, "https://github.com/rollout-pin/kubectl-rollout-pin")
}
