package explainrun

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// errNotFound marks an error about names that match no pool.
var errNotFound = errors.New("not found")

// checkNamedPools fails if a name matches no pool, and suggests what the user may have meant.
func checkNamedPools(req *Request, sc scope, search namespaceSearch) error {
	if len(sc.unmatchedNames) == 0 {
		return nil
	}

	name := sc.unmatchedNames[0]
	namespace := sc.query.namespace
	if deployments := namedDeployments(sc.snapshot, namespace, name); len(deployments) > 0 {
		// The name is that of a MachineDeployment of HyperShift, which is explained only through its NodePool.
		return errors.New(missingNodePoolMessage(deployments[0]))
	}

	namespaceHint := otherNamespacesOf(name, sc, search) // "it is in ...", or empty
	isInOtherNamespace := namespaceHint != ""

	var where string
	switch {
	case req.readsCluster() && namespace != "":
		where = "in namespace " + namespace + " of the cluster"
	case req.readsCluster():
		where = "in the cluster"
	case namespace != "" && isInOtherNamespace:
		where = "in namespace " + namespace + " of the input"
	default:
		where = "in the input, which has " + poolCount(sc.totalPools)
	}

	nodes := similarNodes(sc.snapshot, poolname.Part{Kind: poolname.Node, Name: name.Text})
	var suggestion string
	switch similar, hasSimilar := sc.similarPoolName(name.Name); {
	case isInOtherNamespace:
		suggestion = ": " + namespaceHint
	case len(nodes) > 0:
		suggestion = ": " + suggestNodes(nodes)
	case hasSimilar:
		suggestion = ": did you mean " + similar + "?"
	case search.provesNoPools():
		suggestion = ", which has no pools: " + live.ManagementClusterHint
	case req.readsCluster() && name.Kind == "" && strings.Contains(name.Name, "."): // No Machines were read to compare with.
		suggestion = ": if that is a Node, write node/" + name.Name
	}
	return fmt.Errorf("%w%s", notFound(sc.unmatchedNames, where+suggestion), refusalHint(sc.snapshot))
}

// similarPoolName searches the pools that were read but not selected.
func (sc scope) similarPoolName(mistyped string) (string, bool) {
	var names []string
	for o := range sc.excluded {
		names = append(names, o.Name)
	}
	return model.ClosestWord(mistyped, lists.SortedUnique(names))
}

// notFound returns an error in kubectl's style for names that match no pool.
func notFound(names []poolname.Ref, where string) error {
	texts := make([]string, len(names))
	for i, n := range names {
		switch n.Kind {
		case "":
			texts[i] = fmt.Sprintf("pool %q", n.Text)
		default:
			texts[i] = fmt.Sprintf("%s %q", n.Kind, n.Name)
		}
	}
	return fmt.Errorf("%s %w %s", strings.Join(texts, ", "), errNotFound, where)
}

// checkNamedMachinesAndSecrets fails if a named Machine, Node or Secret is missing, a Node is ambiguous, a
// Machine has no pool, or both Secrets and pools are named.
func checkNamedMachinesAndSecrets(req *Request, sc scope) error {
	if len(sc.machinesAndSecrets.missing) > 0 {
		return partNotFound(req, sc.snapshot, sc.machinesAndSecrets.missing[0])
	}
	if err := checkNodesAreUnique(sc.machinesAndSecrets.found); err != nil {
		return err
	}

	var secretArgs []string // the command's arguments that name Secrets
	for _, part := range sc.machinesAndSecrets.found {
		if part.Kind == poolname.Secret {
			secretArgs = append(secretArgs, part.Words...)
		} else if part.pool == nil {
			return errors.New(machineWithoutPool(sc.snapshot, part.object))
		}
	}

	namesPoolsToo := slices.ContainsFunc(sc.query.names, func(n poolname.Ref) bool { return !slices.Contains(secretArgs, n.Text) })
	if len(secretArgs) > 0 && namesPoolsToo {
		return errors.New("name either Secrets or pools, but not both: explain prints a different report for each")
	}
	return nil
}

func machineWithoutPool(s *model.Snapshot, machine *model.Object) string {
	if _, hosted := nodepool.Owner(machine); hosted {
		return missingNodePoolMessage(machine)
	}
	if root := standaloneRoot(s, machine); root != nil {
		return fmt.Sprintf("Machine %s/%s belongs to no pool, so it cannot be explained: %s", machine.Namespace, machine.Name, standaloneAdvice(root))
	}
	return fmt.Sprintf("Machine %s/%s belongs to no pool in the input: add its MachineDeployment, MachinePool or control plane", machine.Namespace, machine.Name)
}

func missingNodePoolMessage(owned *model.Object) string {
	owner, _ := nodepool.Owner(owned)
	namespace, _, _ := strings.Cut(owner, "/")
	return fmt.Sprintf("%s %s/%s belongs to NodePool %s, which is not in the input: add it with ", owned.Kind, owned.Namespace, owned.Name, owner) +
		shell.Command("kubectl get nodepools,hostedclusters -n %s -o yaml", namespace) + model.ContextFlag(owned)
}

// withSuggestion improves an error that says that there is no such pool, or no cluster at all. It returns
// any other error as it is.
func withSuggestion(req *Request, names []poolname.Ref, err error) error {
	if !errors.Is(err, live.ErrNoCluster) && !errors.Is(err, errNotFound) {
		return err
	}
	return cmp.Or(checkNamesArePools(req, names), err)
}

// checkNamesArePools fails if an argument is a file, rule, state or field instead of a pool.
func checkNamesArePools(req *Request, names []poolname.Ref) error {
	for _, n := range names {
		if _, statErr := os.Stat(n.Text); statErr == nil && !req.readsFiles() {
			return fmt.Errorf("%s is a file, not a pool: did you mean %s?", n.Text, shell.Command("--filename %s", n.Text))
		}
		if _, ok := catalog.Lookup(n.Text); ok {
			return fmt.Errorf("%s is a rule, not a pool: did you mean 'rules explain %s'?", n.Text, n.Text)
		}
		if d, ok := secretstate.Describe(n.Text); ok && string(d.State) == n.Text {
			return fmt.Errorf("%s is a state, not a pool: did you mean 'rules explain %s', or --state %s?", n.Text, n.Text, n.Text)
		}
		if _, field, _ := strings.Cut(n.Text, "."); isField(field) {
			return fmt.Errorf("%s is not a pool: for API field documentation, run '%s'", n.Text, shell.Command("kubectl explain %s", n.Text))
		}
	}
	return nil
}

// isField reports whether a path leads into an object, as in `kubectl explain`.
func isField(text string) bool {
	first, _, _ := strings.Cut(text, ".")
	return slices.Contains([]string{"metadata", "spec", "status"}, first)
}
