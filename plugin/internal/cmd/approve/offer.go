package approve

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"sigs.k8s.io/kustomize/api/konfig"

	"github.com/rollout-pin/kubectl-rollout-pin/gitops/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/embedded"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// After a block, the CI job runs gitops/ci/offer.sh, which offers the files of approve to the reviewer. The
// reviewer reads the report of check, but the files come from a second evaluation, which may differ:
//
//	check    downloads a chart, and reports that its pool rolls.
//	approve  cannot reach the chart's server, misses the pool, and would approve its deletion.

// addOfferFlags adds the flags that only the shipped jobs use. Repositories keep copies of those jobs, so the
// flags must keep their names and meanings.
func (o *approveOptions) addOfferFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.offerFor, "offer-for", "", "JSON report of check; exit with 1 and print why, unless the approval can be offered below that report")
	fs.BoolVar(&o.printsOfferScript, "print-offer-script", false, "print offer.sh, for a job that has only the plugin's binary")
	o.flags.Expose("compact") // It changes the form of both reports that are compared.
	for _, name := range []string{"offer-for", "print-offer-script", "compact"} {
		fs.Lookup(name).Hidden = true
	}
}

func (o *approveOptions) printOfferScript() error {
	script, err := ci.Files.ReadFile("offer.sh")
	if err != nil {
		return fmt.Errorf("read the script: %w", err)
	}
	_, err = io.WriteString(o.Out, embedded.Text(string(script)))
	return err
}

// runForOffer is Run for --offer-for. It leaves out the findings, which the report above the offer has.
func (o *approveOptions) runForOffer(ctx context.Context) error {
	shown, err := readReportedChange(o.offerFor)
	switch {
	case err != nil:
		return err
	case len(shown.Approve) == 0: // No approval ends this block.
		return nil
	case slices.ContainsFunc(shown.Approve, hasPlaceholder):
		return o.refuseOffer("the approve command has a placeholder for a secret")
	}

	run, err := o.runGate(ctx)
	if err != nil {
		return err
	}
	plan, err := o.plan(run)
	if err != nil {
		return err
	}
	store := o.openStore(ctx, run, plan)
	plan, edits, err := o.editStore(run, plan, store)
	if err != nil {
		return err
	}

	// The entries are made from the verdicts of this run, so equal verdicts mean that the report showed every entry.
	ownReport, err := o.flags.Output.JSONReport(run.report)
	if err != nil {
		return err
	}
	own, err := parseReportedChange([]byte(ownReport))
	switch {
	case err != nil:
		return err
	case !own.hasSameEffects(shown):
		return o.refuseOffer("approve sees another change than this report shows, as it does if a download fails, so run the job again")
	case slices.ContainsFunc(plan.toWrite, func(r approvalRecord) bool { return run.preflights.mayMiss(store, r) }):
		return o.refuseOffer("the Argo CD preflight may not see the approval")
	case slices.ContainsFunc(edits, o.quotesSecret):
		return o.refuseOffer("a file that approve would change seems to contain a secret")
	case slices.ContainsFunc(edits, leavesRepository):
		return o.refuseOffer("an approval would be outside the repository, or behind a link")
	}

	if !o.dryRun {
		if err := o.write(ctx, store, edits, plan.toWrite); err != nil {
			return err
		}
	}
	o.print(plan, store, edits)
	if len(plan.toWrite) > 0 {
		o.warnOfSharedChart(run, store.dir)
		o.warnIfPreflightCannotSee(run, store, plan.toWrite) // Only its note about an assumed Application is left.
	}
	return nil
}

// refuseOffer prints the last line of the output. The script puts it into a comment as it is, so it must have no
// text of the change.
func (o *approveOptions) refuseOffer(why string) error {
	fmt.Fprintln(o.Out, why)
	return cli.ExitError{Code: cli.ExitFindings}
}

// hasPlaceholder reports whether a printed command has a shell.Variable in place of an argument.
func hasPlaceholder(command string) bool { return strings.Contains(command, `:?}"`) }

// quotesSecret reports whether the offer, which repeats each whole file, would reveal a secret. An approval has one
// if a Secret's value is part of a pool's name. A kustomization may have one in the literals of a secretGenerator.
func (o *approveOptions) quotesSecret(e fileEdit) bool {
	text := string(e.data)
	isKustomization := slices.Contains(konfig.RecognizedKustomizationFileNames(), filepath.Base(e.name))
	return o.hideSecrets(text) != text || isKustomization && mask.Report(text) != text
}

// leavesRepository reports whether a commit of the working repository cannot make an edit at its path.
func leavesRepository(e fileEdit) bool {
	working, _ := workdir.RepositoryRoot()
	if root, found := workdir.RepositoryOf(e.name); !found || root != working || !filepath.IsLocal(e.name) {
		return true
	}
	for name := e.name; name != "."; name = filepath.Dir(name) {
		if info, err := os.Lstat(name); err == nil && info.Mode()&os.ModeSymlink != 0 {
			return true
		}
	}
	return false
}
