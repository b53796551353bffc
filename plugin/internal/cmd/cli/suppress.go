package cli

import (
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// SuppressOptions are the flags about findings that somebody accepted.
type SuppressOptions struct {
	baseline       string
	WriteBaseline  string
	noSuppressions bool
}

func (o *SuppressOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.baseline, "baseline", "", "file of accepted findings; only new findings affect the exit code")
	fs.StringVar(&o.WriteBaseline, "write-baseline", "", "accept all findings of this run by writing them to a file")
	fs.BoolVar(&o.noSuppressions, "no-suppressions", false, "ignore suppressions in annotations, comments and settings")
}

// Suppressions resolves the flags. Settings must have succeeded.
func (o *OutputOptions) Suppressions() suppression.Options {
	return suppression.Options{
		Baseline: o.baseline, WriteBaseline: o.WriteBaseline, BaselineOnly: o.noSuppressions,
		Ignores: o.Loaded.Ignore, Variables: o.Variables, Log: o.ErrOut,
	}
}

// Suppress marks what was accepted, and hides secrets.
func (o *OutputOptions) Suppress(doc report.Document, j suppression.Judged) error {
	if _, err := o.Settings(); err != nil {
		return err
	}
	return o.Suppressions().Apply(doc, j)
}

// Suppressor knows everything that accepts findings of a run.
func (o *OutputOptions) Suppressor(command string, j suppression.Judged) (suppress.Suppressor, error) {
	if _, err := o.Settings(); err != nil {
		return suppress.Suppressor{}, err
	}
	return o.Suppressions().Suppressor(command, j)
}

// SecretsOf finds the secret values of the input.
func (sh *Shared) SecretsOf(snapshots ...*model.Snapshot) *mask.Secrets {
	return suppression.SecretsOf(sh.Variables, snapshots...)
}
