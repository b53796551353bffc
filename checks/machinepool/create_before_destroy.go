package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func poolCreateBeforeDestroy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/create-before-destroy", Severity: model.Warning,
			Title: "A launch configuration is replaced while the group uses it",
			Why: "Instance templates and instance configurations are immutable, so a new payload or version replaces them. Without " +
				"create_before_destroy the old one is deleted first, which the cloud rejects while a group uses it. With it, a fixed name collides " +
				"with the old resource.",
			Fix:    "Set create_before_destroy = true and use name_prefix, or no name at all.",
			Source: "schemas and documentation of the providers",
			Fails:  model.Example{Args: lint, Files: ociPool("    create_before_destroy = true\n", "")},
			Passes: model.Example{Args: lint, Files: ociPool()},
		},
		Check: withSink(func(in *Input, out *model.Sink) {
			for _, n := range in.resources() {
				if (n.Kind() == provider.Launch || isGroup(n)) && n.Trust() == flow.Yes {
					in.checkReplacement(n.Address(), out)
				}
			}
		}),
	}
}

// immutable reports a launch resource that new user data replaces.
func immutable(row *provider.Row) bool {
	return slices.ContainsFunc(row.Payloads, func(p provider.Payload) bool {
		return slices.ContainsFunc(row.Replaces, func(e provider.Effect) bool {
			return slices.ContainsFunc(e.Arguments, func(a string) bool {
				return a == "*" || p.Argument == a || strings.HasPrefix(p.Argument, a+".")
			})
		})
	})
}

// checkReplacement looks at what a rotation or an upgrade does to one group or
// launch resource. A group uses only the latter.
func (in *Input) checkReplacement(address string, out *model.Sink) {
	for _, input := range []string{contract.BootstrapData, contract.Version} {
		view := in.flows().Of(input)
		n := view.Node(address)
		t := n.Replacement()
		if view.Of(t, input) != flow.Yes {
			continue
		}
		switch first, heir := view.CreatesFirst(n); {
		case (!first || heir != nil) && n.Kind() == provider.Launch && immutable(n.Row()):
			f := proved(n.RangeOf("lifecycle"), address, t.Steps(), "%s", replacedInUse(address, input, heir))
			if fixedName(view, n, input) {
				out.Report(cure(f, "set create_before_destroy = true, and "+renameAdvice(n, input), nil))
			} else {
				out.Report(cure(f, "set create_before_destroy = true", in.createFirstEdits(n)))
			}
			return
		case first && fixedName(view, n, input):
			named := nameOf(n.Row())
			f := proved(n.RangeOf(named.Argument), address, t.Steps(),
				"a change to var.%s replaces %s, and its fixed name collides with the old resource", input, address)
			out.Report(cure(f, renameAdvice(n, input), nil))
			return
		}
	}
}

func renameAdvice(n *flow.Node, input string) string {
	if named := nameOf(n.Row()); named.Prefix != "" {
		return "use " + named.Prefix + " instead of " + named.Argument + " in " + n.Address()
	}
	return "let the name of " + n.Address() + " change with var." + input
}

// replacedInUse tells what is missing. The runtimes hand create_before_destroy
// down from resources that depend on this one; that holds only as long as those
// keep it.
func replacedInUse(address, input string, heir *flow.Node) string {
	text := "a change to var." + input + " replaces " + address + " while a group uses it, and it has no create_before_destroy"
	if heir != nil {
		return text + " of its own: only the setting inherited from " + heir.Address() + " keeps the old resource until the new one exists"
	}
	return text + ": the old one is deleted first, which the cloud rejects"
}

// nameOf says which argument names a resource, nil for types whose names may be
// the same: a name that cannot be changed is an identity.
func nameOf(row *provider.Row) *provider.Named {
	identity := slices.ContainsFunc(row.Replaces, func(e provider.Effect) bool { return slices.Contains(e.Arguments, "name") })
	if row.Named == nil && identity {
		return &provider.Named{Argument: "name"}
	}
	return row.Named
}

// fixedName reports a name that the replacement keeps.
func fixedName(view *flow.View, n *flow.Node, input string) bool {
	named := nameOf(n.Row())
	if named == nil {
		return false
	}
	return slices.ContainsFunc(n.Settings(named.Argument), func(s flow.Setting) bool { return !s.Unset && view.Of(s.Taint, input) == flow.No })
}

func (in *Input) createFirstEdits(n *flow.Node) []model.Edit {
	file, block := in.editable(n), n.Resource().Lifecycle.Block
	if file == nil || block == nil || block.Body.Attributes["create_before_destroy"] != nil {
		return nil
	}
	return fix.AddArgument(file, block, "create_before_destroy", "true")
}
