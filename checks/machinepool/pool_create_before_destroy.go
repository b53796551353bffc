package machinepool

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/fix"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/flow"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

func poolCreateBeforeDestroy() Rule {
	return Rule{
		Meta: model.Meta{
			ID: "pool/create-before-destroy", Severity: model.Warning,
			Title: "A launch template or scaling group is replaced in a way that the cloud rejects",
			Why: "The Cluster API Terraform provider (CAPTF) applies the module whenever the join token in the bootstrap data or the Kubernetes " +
				"version changes. Some resources, such as Google Cloud instance templates and OCI instance configurations, cannot be updated, so " +
				"Terraform replaces them. Without create_before_destroy, Terraform deletes the old resource first, which the cloud rejects while " +
				"a scaling group uses it. With create_before_destroy and a fixed name, the new resource collides with the old one. In both cases " +
				"the apply fails.",
			Fix: "Set create_before_destroy = true in the lifecycle block of the resource. Also give each replacement a different name: use " +
				"name_prefix instead of name, or omit the name if the resource allows that.",
			Source: "schemas and documentation of the providers",
			Fails:  model.Example{Args: lintArgs, Files: ociPool("    create_before_destroy = true\n", "")},
			Passes: model.Example{Args: lintArgs, Files: ociPool()},
		},
		Check: requirePoolResource(func(in *Input, out *model.Sink) {
			for _, n := range in.managedResources() {
				// Our facts about a type count only if they were verified for the module's provider.
				isTemplateOrGroup := n.Kind() == provider.Launch || isScalingGroup(n)
				if isTemplateOrGroup && isVerifiedType(n) {
					in.checkReplacement(n.Address(), out)
				}
			}
		}),
	}
}

// checkReplacement reports a group or launch template that a new token or version replaces in a way
// that fails: while it is in use, or under the same name.
func (in *Input) checkReplacement(address string, out *model.Sink) {
	for _, input := range []string{contract.BootstrapData, contract.Version} {
		view := in.flowOf(input) // It shows what in the module depends on the input.
		n := view.Node(address)
		replacement := n.Replacement()
		if !certainlyDependsOn(view, replacement, input) {
			continue // A change of this input is not known to replace the resource.
		}
		// Terraform extends create_before_destroy from a resource to everything that it depends on.
		createsFirst, inheritedFrom := view.CreatesFirst(n)
		lacksOwnSetting := !createsFirst || inheritedFrom != nil
		isImmutableTemplate := n.Kind() == provider.Launch && isReplacedByUserData(typeFacts(n))
		switch {
		case isImmutableTemplate && lacksOwnSetting:
			f := newFindingWithProof(n.RangeOf("lifecycle"), address, replacement.Steps(), "%s", replacedInUseMessage(address, input, inheritedFrom))
			if hasFixedName(view, n, input) { // An automatic fix would only cause the name collision below.
				out.Report(withAdvice(f, "set create_before_destroy = true, and "+renameAdvice(n, input)))
			} else {
				out.Report(withFix(f, "set create_before_destroy = true in the lifecycle block of "+address, in.createFirstEdits(n)))
			}
			return
		case createsFirst && hasFixedName(view, n, input):
			nameArgument := uniqueNameArgument(typeFacts(n))
			f := newFindingWithProof(n.RangeOf(nameArgument.Argument), address, replacement.Steps(),
				"a change to var.%s replaces %s, and the new resource is created with the same name while the old one still exists, so the apply fails", input, address)
			out.Report(withAdvice(f, renameAdvice(n, input)))
			return
		}
	}
}

// isReplacedByUserData reports whether resources of a type cannot update their user data in place.
func isReplacedByUserData(facts *provider.Row) bool {
	for _, immutable := range immutableArguments(facts) {
		for _, userData := range facts.Payloads {
			if immutable == anyArgument || userData.Argument == immutable || strings.HasPrefix(userData.Argument, immutable+".") {
				return true
			}
		}
	}
	return false
}

// immutableArguments returns the arguments whose change replaces a resource of this type.
func immutableArguments(facts *provider.Row) []string {
	return lists.FlatMap(facts.Replaces, func(e provider.Effect) []string { return e.Arguments })
}

func renameAdvice(n *flow.Node, input string) string {
	if named := uniqueNameArgument(typeFacts(n)); named.Prefix != "" {
		return "use " + named.Prefix + " instead of " + named.Argument + " in " + n.Address()
	}
	return "make the name of " + n.Address() + " depend on var." + input
}

// replacedInUseMessage also covers a resource that only inherits create_before_destroy from a dependent
// resource, which may lose that setting.
func replacedInUseMessage(address, input string, inheritedFrom *flow.Node) string {
	text := "a change to var." + input + " replaces " + address + " while a scaling group uses it, and the resource does not set create_before_destroy"
	if inheritedFrom != nil {
		return text + " itself. The replacement works only as long as the resource inherits that setting from " + inheritedFrom.Address()
	}
	return text + ". Terraform therefore tries to delete the old resource first, which the cloud rejects"
}

// uniqueNameArgument returns the argument that names a resource, or nil if names need not be unique. A
// name whose change forces a replacement is assumed to be unique.
func uniqueNameArgument(facts *provider.Row) *provider.Named {
	if facts.Named == nil && slices.Contains(immutableArguments(facts), "name") {
		return &provider.Named{Argument: "name"}
	}
	return facts.Named
}

// hasFixedName reports whether the resource's name stays the same when the input changes.
func hasFixedName(view *flow.View, n *flow.Node, input string) bool {
	named := uniqueNameArgument(typeFacts(n))
	if named == nil {
		return false
	}
	return slices.ContainsFunc(n.Settings(named.Argument), func(name flow.Setting) bool {
		isSet := !name.Unset
		return isSet && !mayDependOn(view, name.Taint, input)
	})
}

func (in *Input) createFirstEdits(n *flow.Node) []model.Edit {
	file, block := in.editableFile(n), n.Resource().Lifecycle.Block
	if file == nil || block == nil || block.Body.Attributes["create_before_destroy"] != nil {
		return nil
	}
	return fix.AddArgument(file, block, "create_before_destroy", "true")
}
