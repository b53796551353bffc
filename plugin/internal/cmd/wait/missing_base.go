package wait

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// missingBaseError refuses --filename without --base-ref. The files alone do not show whether a sync is still to come:
// an edit that is not applied yet looks like a value that a webhook has rewritten, and a pool that a commit deletes
// looks like one that the input omits.
func (o *changeOptions) missingBaseError(flags *pflag.FlagSet) error {
	if slices.ContainsFunc(o.Input.Filenames, workdir.IsPipe) { // A pipe has no revisions, so the advice names the repository.
		o.Input.Filenames = []string{"."}
	}
	if err := o.Complete(); err != nil { // It loads the variables, whose values the advice must hide.
		return err
	}

	waitFlags := givenFlags(flags, "timeout", "interval", "keep-waiting", "output")
	forChange := slices.Concat(o.ComparisonArgs(), givenFlags(flags, "fetch-public"), waitFlags, []string{"--base-ref", shell.Variable("", "PREVIOUS")})
	forPools := slices.Concat(givenFlags(flags, "namespace", "kubeconfig", "context", "user"), waitFlags)
	if !flags.Changed("namespace") { // The manifests may name any namespace.
		forPools = append(forPools, "--all-namespaces")
	}
	return fmt.Errorf("--filename and --kustomize need --base-ref, because the files alone do not show whether the cluster has your change\n"+
		"After a merge, set PREVIOUS to the commit from before the change, and run:\n  %s\n"+
		"After kubectl apply or helm upgrade, wait for the pools themselves. To select fewer, add names such as cluster/shop:\n  %s",
		waitCommand(forChange), waitCommand(forPools))
}

// givenFlags repeats, quoted for a shell, those of the named flags that are on the command line.
func givenFlags(flags *pflag.FlagSet, names ...string) []string {
	return lists.Map(lists.Filter(names, flags.Changed), func(name string) string {
		return shell.Quote("--" + name + "=" + flags.Lookup(name).Value.String())
	})
}

func waitCommand(quotedArgs []string) string {
	return strings.Join(append([]string{"kubectl rollout-pin wait"}, quotedArgs...), " ")
}
