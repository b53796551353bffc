package cli

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// commandAdvice answers subcommands or flags that users know from other tools, but that one of our
// commands does not have.
type commandAdvice struct {
	// command is the command's path without the program name, or "" for the root.
	command string
	// typed lists the unknown words and flags, separated by spaces.
	typed string
	// advice is the answer. PLUGIN stands for the program name, and MANUAL/ for the URL of the docs.
	advice string
}

// flagAdvice answers an unknown flag of any command.
type flagAdvice struct {
	// typed and advice are as in commandAdvice.
	typed, advice string
	// needsFlag, if set, limits the advice to commands that have this flag.
	needsFlag string
	// needsFormat, if set, is a value that needsFlag must accept.
	needsFormat string
}

const (
	approvalsAdvice    = "approvals are files in rollout-approvals/, or in the folder that the setting approvalsDir names"
	settingsAdvice     = "settings are in .rollout-pin.yaml, which 'PLUGIN init --write' creates and 'PLUGIN config print' validates: see MANUAL/settings.md"
	suppressionsAdvice = "to suppress a rule, use the setting ignore in .rollout-pin.yaml; to accept all current findings, use --write-baseline"
)

// adviceByCommand is searched in order, before similar names are suggested.
var adviceByCommand = []commandAdvice{
	{"", "get describe status why history events top pools nodepools np md health logs diagnose debug inspect troubleshoot", "did you mean 'PLUGIN explain'?"},
	{"", "list ls", "did you mean 'PLUGIN explain -A'?"},
	{"", "watch", "did you mean 'PLUGIN explain --watch'?"},
	{"", "demo example examples", "did you mean 'PLUGIN explain --demo'?"},
	{"", "diff apply plan validate verify test gate scan preview compare upgrade", "did you mean 'PLUGIN check'?"},
	{"", "drain", "to predict whether nodes will drain, run 'PLUGIN check --workload CLUSTER=context:NAME'"},
	{"", "setup replay install ci", "did you mean 'PLUGIN init'?"},
	{"", "doctor", "did you mean 'PLUGIN preflight doctor'? For the health of pools, run 'PLUGIN explain -A'"},
	{"", "argocd argo flux hook", "did you mean 'PLUGIN preflight init'?"},
	{"", "pin unpin", "to pin or unpin the Kubernetes version of a worker pool, edit the pool's Cluster and run 'PLUGIN check' (MANUAL/guides/pin-a-worker-version.md); " +
		"to record the rendered output of a chart, run 'PLUGIN render-version pin'"},
	{"", "hold", "to keep a pool on its Kubernetes version while you upgrade its Cluster, edit the Cluster and run 'PLUGIN check' (MANUAL/guides/hold-a-pool.md)"},
	{"", "pause resume undo rollback restart scale", "the plugin changes no cluster: edit the manifest, and run 'PLUGIN check' to see the effect"},
	{"", "settings configuration", settingsAdvice},
	{"", "approvals revoke", approvalsAdvice + ": 'PLUGIN approve' writes them"},
	{"", "ignore suppress suppressions baseline", suppressionsAdvice},
	{"", "exit-codes exit-code exit", "exit codes are 0 (pass), 1 (findings), 2 (the command failed) and 3 (incomplete): see MANUAL/scripting.md"},
	{"", "formats output", "choose a format with -o: see MANUAL/scripting.md"},

	{"config", "view show list get", "did you mean 'PLUGIN config print'?"},
	{"config", "init create set unset edit validate check lint", settingsAdvice},
	{"preflight", "install setup generate create", "did you mean 'PLUGIN preflight init'?"},
	{"preflight", "check status verify test", "did you mean 'PLUGIN preflight doctor'?"},
	{"render-version", "bump update set", "raise the version in the place that versionFrom in renderpin.yaml names, such as Chart.yaml, then run 'PLUGIN render-version pin'"},
	{"render-version", "verify status validate", "did you mean 'PLUGIN render-version check'?"},
	{"rules", "show describe get", "did you mean 'PLUGIN rules explain'?"},
	{"rules", "search find", "did you mean 'PLUGIN rules list'?"},
	{"rules", "disable ignore suppress", suppressionsAdvice},
	{"admission", "install init generate", "did you mean 'PLUGIN admission print'?"},

	{"approve", "list ls show status --list", approvalsAdvice + ": to see the approvals, read those files"},
	{"approve", "revoke remove delete --revoke --remove --delete", approvalsAdvice + ": to revoke one, delete only its entry, because the file may have other approvals"},
	{"approve", "-m --message --comment", "use --reason"},
	{"approve", "--expires --expiry --ttl", "use --until"},
	{"approve", "--all", "if you name no pool, approve covers every pool whose machines the change replaces or deletes"},
	{"approve", "-y --yes", "approve never asks for confirmation"},
	{"init", "--dry-run", "init writes nothing without --write"},
	{"init", "--force --overwrite", "init never overwrites a file: move the file aside, run 'PLUGIN init --write', and copy your own edits back"},
	{"version", "--short", "use -o json"},
	{"explain", "--pool --nodepool", "name the pool as an argument: 'PLUGIN explain POOL'"},
	{"explain", "--stuck", "use --health Stuck"},
	{"explain", "--unhealthy --degraded --failed", "use --health Stuck,Degraded"},
	{"explain", "--status", "use --health"},
	{"explain", "--follow", "use --watch"},
	{"wait", "--for", "wait has only one condition: the pools have received the change and are healthy"},
	{"wait", "--verbose", "for the details of a pool, run 'PLUGIN explain POOL'"},
	{"check", "--sarif", "use -o sarif"},
	{"check", "--head-ref --head --to", "check reads the new state from the work tree: check out the new revision, and name the old revision with --base-ref"},
}

// commonFlagAdvice is searched in order, after adviceByCommand.
var commonFlagAdvice = []flagAdvice{
	{typed: "--against --from --since --old --before", advice: "use --base or --base-ref", needsFlag: "base"},
	{typed: "--from --path --dir --input --new --after", advice: "use --filename", needsFlag: "filename"},
	{typed: "--chunk-size", advice: "lists are always paginated"},
	{typed: "--debug", advice: "use -v=2"},
	{typed: "--demo", advice: "only 'PLUGIN explain --demo' has a built-in sample; to try the other commands, run 'make demo' in the plugin's repository"},
	{typed: "--disable --skip --ignore-rule --suppress", advice: suppressionsAdvice},
	{typed: "--dry-run", advice: "this command does not change the cluster"},
	{typed: "--exclude", advice: "use --ignore", needsFlag: "ignore"},
	{typed: "--exit-code", advice: "findings already set the exit code, see --fail-on"},
	{typed: "--format", advice: "use --output", needsFlag: "output"},
	{typed: "--json", advice: "use -o json", needsFlag: "output"},
	{typed: "--no-color", advice: "use --color never", needsFlag: "color"},
	{typed: "--output-file", advice: "use --report FORMAT=FILE", needsFlag: "report"},
	{typed: "-q --quiet", advice: "redirect the output to /dev/null and use the exit code"},
	{typed: "--ref --branch", advice: "use --base-ref", needsFlag: "base-ref"},
	{typed: "--severity", advice: "use --fail-on", needsFlag: "fail-on"},
	{typed: "--show-managed-fields", advice: "reports do not include managed fields"},
	{typed: "--strict --fail-on-warning", advice: "use --fail-on warning", needsFlag: "fail-on"},
	{typed: "--template", advice: "use -o go-template=TEMPLATE", needsFlag: "output"},
	{typed: "--timeout", advice: "use --request-timeout", needsFlag: "request-timeout"},
	{typed: "--values", advice: "use 'check --values' for charts, or --set-from for variables such as ${NAME}"},
	{typed: "--verbose --details --wide", advice: "use -o wide", needsFlag: "output", needsFormat: "wide"},
	{typed: "--workload-kubeconfig --workload-context", advice: "use --workload", needsFlag: "workload"},
	{typed: "--yaml", advice: "use -o yaml", needsFlag: "output", needsFormat: "yaml"},
}

// Advice returns what to do instead of typing a word or flag that cmd does not have.
func Advice(cmd *cobra.Command, typed string) (advice string, known bool) {
	program := cmd.Root().CommandPath()
	path := strings.TrimSpace(strings.TrimPrefix(cmd.CommandPath(), program))
	placeholders := strings.NewReplacer("PLUGIN", program, "MANUAL/", project.FileURL("docs/"))

	for _, entry := range adviceByCommand {
		if entry.command == path && slices.Contains(strings.Fields(entry.typed), typed) {
			return placeholders.Replace(entry.advice), true
		}
	}
	for _, entry := range commonFlagAdvice {
		if slices.Contains(strings.Fields(entry.typed), typed) && entry.appliesTo(cmd) {
			return placeholders.Replace(entry.advice), true
		}
	}
	return "", false
}

// appliesTo reports whether cmd has the flag and the format that the advice recommends.
func (entry flagAdvice) appliesTo(cmd *cobra.Command) bool {
	if entry.needsFlag == "" {
		return true
	}

	flag := cmd.Flag(entry.needsFlag)
	if flag == nil || flag.Hidden {
		return false
	}
	return entry.needsFormat == "" || slices.Contains(Completions(flag), entry.needsFormat)
}
