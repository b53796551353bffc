// Package apiserver applies a change as the API server does: it merges each manifest with
// its stored object, fills in defaults and validates the result.
//
// # What each source of schemas checks
//
//   - A CRD: Defaults, OpenAPI validation, list keys and CEL rules, including transition rules and
//     ratcheting, through the API server's own libraries. A new field that it lacks is a refusal where
//     Flux or Argo CD uses server-side apply, and else a warning.
//   - Built-in table, Cluster API v1.14.2 and kubeadm: Defaults, required fields, enums, patterns,
//     numeric ranges and CEL rules. For v1beta2, also limits on size and the keys of lists.
//   - Built-in table, NodePool: Defaults, required fields, enums, patterns, numeric ranges, types,
//     immutable fields and rules between fields.
//   - Built-in table, HostedCluster: Defaults, types, required fields and immutable fields.
//
// A v1beta2 object whose references still have apiVersion instead of apiGroup is refused. Repairing
// such a manifest rolls nothing by itself, but it also applies any edits that were refused with it.
// Only "--base live" shows those.
//
// # Omitted fields
//
// A removed field gets its default again. What happens to an omitted field depends on the base:
//
//   - Git revision or manifests: is removed.
//   - Live or dumped object with a last-applied annotation or managedFields: is removed if an earlier
//     apply set it, and stays if a controller or "kubectl edit" did. Flux also removes what kubectl
//     set. If the record is of another API version that names fields differently, a field stays only if
//     another manager owns it.
//   - Live or dumped object with neither: counts as removed from the spec, but never causes a schema
//     error. HyperShift annotations stay.
//
// # Dry runs
//
//   - Missing permission, or a webhook is unreachable: Exit code 2.
//   - The namespace or kind does not exist yet; the manifest is encrypted; a placeholder is rejected:
//     notEvaluated with id server-dry-run; the offline checks apply.
//   - A Cluster and its ClusterClass both change, and one is rejected: The same, because the server
//     sees each without the other.
package apiserver
