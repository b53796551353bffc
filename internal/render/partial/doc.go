// Package partial evaluates the templates of a Helm chart whose inputs are partly unknown.
//
// An unknown value has a stand-in, a concrete value that is used in the output, and an id, which is
// a digest of how the value is computed. Both sides of a branch on such a value are evaluated. So if
// a field has the same ids in two revisions, its real value is the same in both, whatever the
// unknown inputs are.
//
// # Values
//
// Besides the values of text/template, the evaluator has these:
//
//	*unknown   {{ .secret }}                   an id, a stand-in, and the causes of its being unknown
//	*choice    {{ ternary "a" "b" .flag }}     one of two values, depending on an unknown condition
//	Text       {{ include "labels" . }}        output that has unknown values or branches in it
//	missing    an entry that a map lacks
//
// Ordinary maps and lists may contain them. A map that may have further entries keeps one unknown
// value for all of those under unknownEntriesKey.
//
// # Stages
//
//  1. Evaluator.Execute walks the template. It evaluates each side of an unknown condition, undoes
//     that side's assignments, and joins them into choices (branch.go). The side that the stand-ins
//     select is called taken, and the other untaken.
//  2. The output is a Text that has both sides. A cursor splits it into YAML documents, and finds the
//     field of each line (cursor.go).
//  3. Each field gets digests of its lines and of the ids that they depend on (document_draft.go).
//
// Users' approvals store those digests, so the labels that go into ids must not change.
//
// # Lookups
//
// These sources answer Helm's lookup:
//
//   - "--lookup FILE", or the setting lookup: calls for its objects and for lists of their kinds. A
//     list also shows which names do not exist.
//   - "--base live", or a preflight: every call that RBAC allows.
//   - Objects that the repository delivers to the same cluster: calls for one object by name, without
//     status or server-set metadata.
//
// # Limits
//
// Removing a release is unknown if its hidden values may add a pool.
//
//   - If a values file that cannot be read may name another template in "{{ include .Values.helper . }}",
//     only the templates that visible values name are evaluated.
package partial
