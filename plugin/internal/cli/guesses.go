package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// guess is what people type who know other tools, and what to do here instead.
type guess struct {
	// command is a path below the root: empty for the root itself, or anyCommand.
	command string
	// typed are words and flags, separated by spaces.
	typed string
	// advice has PLUGIN for the name of the program, and MANUAL/ before a page.
	advice string
}

const anyCommand = "*"

const (
	whereApprovalsAre = "approvals are files in rollout-approvals/, or the folder of the setting approvalsDir"
	aboutSettings     = "settings are in .rollout-pin.yaml, which 'PLUGIN init --write' creates and 'PLUGIN config print' validates: see MANUAL/settings.md"
	aboutSuppressions = "suppress a rule with the setting ignore in .rollout-pin.yaml, or today's findings with --write-baseline"
)

// guesses are tried in order, before any similar name.
var guesses = []guess{
	{"", "get describe status why history events top pools nodepools np md health logs diagnose debug inspect troubleshoot", "did you mean 'PLUGIN explain'?"},
	{"", "list ls", "did you mean 'PLUGIN explain -A'?"},
	{"", "watch", "did you mean 'PLUGIN explain --watch'?"},
	{"", "demo example examples", "did you mean 'PLUGIN explain --demo'?"},
	{"", "diff apply plan validate verify test gate scan preview compare upgrade", "did you mean 'PLUGIN check'?"},
	{"", "drain", "to forecast drains, run 'PLUGIN check --workload CLUSTER=context:NAME'"},
	{"", "setup replay install ci", "did you mean 'PLUGIN init'?"},
	{"", "doctor", "did you mean 'PLUGIN preflight doctor'? For the health of pools, run 'PLUGIN explain -A'"},
	{"", "argocd argo flux hook", "did you mean 'PLUGIN preflight init'?"},
	{"", "pin unpin hold", "to hold a pool at its version or release it, edit its Cluster and run 'PLUGIN check' (MANUAL/guides/hold-a-pool.md); " +
		"to pin rendered output, run 'PLUGIN render-version pin'"},
	{"", "pause resume undo rollback restart scale", "the plugin changes no cluster: edit the manifest, and run 'PLUGIN check' to see the effect"},
	{"", "settings configuration", aboutSettings},
	{"", "approvals revoke", whereApprovalsAre + ": 'PLUGIN approve' writes them"},
	{"", "ignore suppress suppressions baseline", aboutSuppressions},
	{"", "exit-codes exit-code exit", "exit codes are 0 (pass), 1 (findings), 2 (the command failed) and 3 (incomplete): see MANUAL/scripting.md"},
	{"", "formats output", "choose a format with -o: see MANUAL/scripting.md"},

	{"config", "view show list get", "did you mean 'PLUGIN config print'?"},
	{"config", "init create set unset edit validate check lint", aboutSettings},
	{"preflight", "install setup generate create", "did you mean 'PLUGIN preflight init'?"},
	{"preflight", "check status verify test", "did you mean 'PLUGIN preflight doctor'?"},
	{"render-version", "bump update set", "raise the version where the RenderPin's versionFrom points, then run 'PLUGIN render-version pin'"},
	{"render-version", "verify status validate", "did you mean 'PLUGIN render-version check'?"},
	{"rules", "show describe get", "did you mean 'PLUGIN rules explain'?"},
	{"rules", "search find", "did you mean 'PLUGIN rules list'?"},
	{"rules", "disable ignore suppress", aboutSuppressions},
	{"admission", "install init generate", "did you mean 'PLUGIN admission print'?"},

	{"approve", "list ls show status --list", whereApprovalsAre + ": read them there"},
	{"approve", "revoke remove delete --revoke --remove --delete", whereApprovalsAre + ": delete one to revoke it"},
	{"approve", "-m --message --comment", "use --reason"},
	{"approve", "--expires --expiry --ttl", "use --until"},
	{"approve", "--all", "without a POOL, everything that the change rolls is approved"},
	{"approve", "-y --yes", "it asks no questions"},
	{"init", "--dry-run", "it writes nothing without --write"},
	{"init", "--force --overwrite", "to have a file written anew, remove it and run 'PLUGIN init --write'"},
	{"version", "--short", "use -o json"},
	{"explain", "--pool --nodepool", "name the pool as an argument: 'PLUGIN explain POOL'"},
	{"explain", "--stuck", "use --health Stuck"},
	{"explain", "--unhealthy --degraded --failed", "use --health Stuck,Degraded"},
	{"explain", "--status", "use --health"},
	{"explain", "--follow", "use --watch"},
	{"wait", "--for", "it always waits until the pools are healthy and have the change"},
	{"wait", "--verbose", "for the details of a pool, run 'PLUGIN explain POOL'"},
	{"check", "--sarif", "use -o sarif"},
	{"check", "--head-ref --head --to", "the new side is the work tree: check that revision out, and name the old one with --base-ref"},

	{anyCommand, "--against --from --since --old --before", "use --base or --base-ref"},
	{anyCommand, "--from --path --dir --input --new --after", "use --filename"},
	{anyCommand, "--chunk-size", "lists are always paginated"},
	{anyCommand, "--debug", "use -v=2"},
	{anyCommand, "--demo", "only 'PLUGIN explain --demo' has a built-in sample; for the others, run 'make demo' in the plugin's repository"},
	{anyCommand, "--disable --skip --ignore-rule --suppress", aboutSuppressions},
	{anyCommand, "--dry-run", "this command does not change the cluster"},
	{anyCommand, "--exclude", "use --ignore"},
	{anyCommand, "--exit-code", "findings already set the exit code, see --fail-on"},
	{anyCommand, "--format", "use --output"},
	{anyCommand, "--json", "use -o json"},
	{anyCommand, "--no-color", "use --color never"},
	{anyCommand, "--output-file", "use --report FORMAT=FILE"},
	{anyCommand, "-q --quiet", "redirect the output to /dev/null and use the exit code"},
	{anyCommand, "--ref --branch", "use --base-ref"},
	{anyCommand, "--severity", "use --fail-on"},
	{anyCommand, "--show-managed-fields", "reports do not include managed fields"},
	{anyCommand, "--strict --fail-on-warning", "use --fail-on warning"},
	{anyCommand, "--template", "use -o go-template=TEMPLATE"},
	{anyCommand, "--timeout", "use --request-timeout"},
	{anyCommand, "--values", "use 'check --values' for charts, or --set-from for variables such as ${NAME}"},
	{anyCommand, "--verbose --details --wide", "use -o wide"},
	{anyCommand, "--workload-kubeconfig --workload-context", "use --workload"},
	{anyCommand, "--yaml", "use -o yaml"},
}

// Advice answers a word or flag that a command does not know.
func Advice(cmd *cobra.Command, typed string) (advice string, known bool) {
	program := cmd.Root().CommandPath()
	path := strings.TrimSpace(strings.TrimPrefix(cmd.CommandPath(), program))

	for _, g := range guesses {
		if g.command != path && g.command != anyCommand {
			continue
		}
		if slices.Contains(strings.Fields(g.typed), typed) && g.fits(cmd) {
			return strings.NewReplacer("PLUGIN", program, "MANUAL/", project.FileURL("docs/")).Replace(g.advice), true
		}
	}
	return "", false
}

// fits is false for advice to use a flag that the command lacks too.
func (g guess) fits(cmd *cobra.Command) bool {
	if rest, found := strings.CutPrefix(g.advice, "use --"); found {
		return cmd.Flag(strings.Fields(rest)[0]) != nil
	}
	if format, found := strings.CutPrefix(g.advice, "use -o "); found {
		output := cmd.Flag("output")
		if output == nil {
			return false
		}
		needsOffer := format == "wide" || format == "yaml"
		return !needsOffer || slices.Contains(Offered(output), format)
	}
	return true
}
