// Package flow answers what a change of an input does to a module: which
// arguments change, which resources are updated in place or replaced, and
// whether the members of a scaling group roll.
//
// The model has values and resources. A value carries, for each source (an
// input), whether a change of the source changes it: no, maybe or yes. Objects
// and lists keep that per field and element. Locals, module calls, templates,
// functions, conditionals, splats and dynamic blocks are followed; conditions
// that the given inputs decide are followed on one branch only.
//
// A resource turns changed arguments into changed attributes. Edges are
//
//   - expression: an argument follows what its expression reads;
//   - update: attributes that the table lists change with an update in place;
//   - replacement: every computed attribute changes when an argument that
//     replaces the resource changes, or a replace_triggered_by;
//   - ignored: an argument under ignore_changes keeps its value until the
//     resource is replaced;
//   - write-only: such an argument counts only together with its version;
//   - read back: a data source that looks at a resource of the module repeats it;
//   - resolved version: "$Latest" follows the template's newest version where the
//     cloud stores the number;
//   - depends_on of a data source: it is read again, after the apply, when
//     something that it depends on changes.
//
// References may form a circle, through modules that are not read for example. A
// value that is asked for while it is worked out may follow everything behind it.
//
// Preconditions, validations, checks, descriptions, provisioners and outputs of
// the root module are no edges.
//
// "Yes" is a proof with a path; everything that rests on an unknown resource
// type, an unknown function, a remote module or an unverified fact is at most
// "maybe". A function result that follows its argument only sometimes (a
// comparison, a length) is "maybe" too, until evaluating it with two concrete
// values of the source decides.
//
// The fields of a settings object are followed one by one through for, lookup and merge, if its keys
// are known and at most 100.
//
// For the node pools of EKS, GKE and AKS, the rules that use the flow differ in three ways:
//
//   - The service joins the nodes, so the module need not use bootstrap_data.
//   - node_labels may go into the pool's own labels argument.
//   - It is enough that a new minor version rolls the pool, because EKS takes no patch version.
//
// This package is kept for compatibility. New programs should use package plugin.
package flow
