// Package flow is a taint analysis of a Terraform module. It determines what a
// change of an input does: which arguments change, which resources are updated in
// place or replaced, and whether the instances of a scaling group roll.
//
// For example, a change of var.s updates this template in place:
//
//	resource "aws_launch_template" "mutable" {
//	  name_prefix = "x"
//	  user_data   = var.s
//	}
//
// The expression shows that user_data depends on s. The facts about the type add that an update changes
// latest_version, but not id or default_version. So s reaches a group that reads latest_version, and not
// one that reads only the other two.
//
// An [Analysis] hands out a [View] for each choice of tracked and known inputs. A view has a [Node] for
// each resource. The method taintsOf interprets an expression, but returns a [Value], which holds a [Taint]
// for each part in place of data. Where the data matters, as in a condition, a module.Scope computes it:
// fixedInputsScope knows only the inputs of the mode, and userDefaultsScope also assumes the defaults of
// user variables.
//
// The terms of the package are:
//
//   - source: an input whose changes are tracked;
//   - taint: the sources that a value depends on, each with no, maybe or yes;
//   - dependency path: the chain of references from a source to a value;
//   - member: an instance of a scaling group;
//   - payload: the bootstrap data;
//   - user variable: an input that is not part of the contract;
//   - mode: a set of inputs with known values, such as autoscaling enabled;
//   - case: an assumed outcome for each condition that the known inputs do not decide;
//   - table, row: the facts about resource types in package provider.
//
// Taints are tracked per field and element, through locals, module calls, templates,
// functions, splats, dynamic blocks, and the branches that the given inputs allow.
// An object keeps its fields through for, lookup and merge if it has at most 100
// known keys. In a reference cycle, a value may depend on everything it refers to.
//
// Resources pass taints on through the attributes that an update or a replacement changes.
//
// Preconditions, validations, checks, descriptions, provisioners and outputs of
// the root module pass nothing on.
//
// Yes always has a dependency path. Anything that involves an unknown resource type or
// function, a remote module or an unverified fact is at most Maybe. So is a result
// that only some changes affect, such as a comparison or a length, unless sample
// values of the source decide it.
//
// For the node pools of EKS, GKE and AKS, the rules that use this package differ:
//
//   - The service joins the nodes, so the module need not use bootstrap_data.
//   - node_labels may go into the pool's own labels argument.
//   - It is enough that a new minor version rolls the pool, because EKS takes no patch version.
package flow
