// Package checkrun evaluates a change between two sides: the base, and the head that replaces it.
// Every gate (a check that fails on an unapproved rollout) calls Run, so that all give the same answer.
// A Policy says what passes, and a Source where both sides come from.
//
// To follow a change, such as a deleted folder, to its verdict, read in this order:
//
//  1. Revisions.compare has package pipeline render both sides.
//  2. pipeline/target pairs their objects within each management cluster.
//  3. pipeline/apply decides what Flux or Argo CD does with each, such as deleting it.
//  4. gate/evaluate gives each pool its verdict (deletions: internal/delivered), and applies the limits.
//  5. report/internal/check words the verdict line.
//
// # Reading the input
//
// Package gate/evaluate explains the terms unit, gap, scope and verdict.
//
// A fleet is large, so the first read keeps only the kinds that can affect machines, and with
// --changed-only it skips unchanged units. The input is read again only to answer a question:
//
//   - A pool refers to a kind that was dropped (source.go).
//   - A selector matches nothing, or there is no verdict, which may be the user's mistake (whole_input.go).
//   - --checks needs every kind (checks_contents.go).
//
// # Where approvals are
//
// The default folder is at the top of the repository that holds the input. For a pipe, a file outside
// of git, or inputs from several repositories, that is the repository of the working directory. An
// unreadable approval ends a gate with exit code 2.
//
// "approve -f ../fleet" writes to the approvalsDir of that repository, where its gate looks, and "check
// -f ../fleet" reads that folder too. The repository's other settings are not used, and a warning says
// so. --dir, --config, or an approvalsDir in the settings of the working directory, takes precedence.
//
// With --dir, approve moves a Cluster's existing file there. It adds a new file to the nearest
// kustomization in or above its folder. A kustomization above is not edited for the default folder, or
// if it omits the other manifests of a folder in between.
//
// # Settings that weaken the gate
//
// If the base's settings are invalid, their valid entries still count, even in a file that does not
// parse. An invalid value that the change adds is refused, also if it would apply only after the merge.
//
// # Further checks
//
// The groups of --checks read the input a second time, with every kind. Their answer is the same with
// --changed-only: an unchanged module can fail, and lint and explain render every unit.
//
// RenderPins and Terraform modules are searched in the input's git repository, except in ignored paths.
// Outside git, or if --base names a folder, only the named folders are searched.
//
// With --base-ref, a change cannot remove its own check. If it removes:
//
//   - a version annotation: It fails if the object changes too.
//   - a RenderPin, or points it at another chart: The base's pin is used, with any values files that go
//     too. It fails if the output changes, or can no longer be read, without a bump. A chart that also
//     leaves its folder counts as deleted.
//   - an entry of modules: The module is linted while it exists. If either side names no modules, all
//     are searched.
//
// # The setting crds
//
// It is read from the base. If the change:
//
//   - edits or deletes a file, or removes an entry: The base's CRDs apply until the merge. So merge new
//     CRDs before the manifests that need them. An entry that is left without CRDs is refused.
//   - adds an entry: Under a gate, it applies after the merge. Otherwise it applies at once, to the
//     kinds that the base's CRDs lack.
//   - keeps an entry that the base cannot read, such as a file that CI writes: The file is read from
//     the work tree. If it has no CRDs there either, the exit code is 2.
package checkrun
