package cli

import (
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/suppress"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/suppression"
)

// SuppressOptions holds the flags that suppress accepted findings.
type SuppressOptions struct {
	baseline       string
	WriteBaseline  string
	noSuppressions bool
}

func (o *SuppressOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.baseline, "baseline", "", "file of accepted findings, which do not affect the exit code")
	fs.StringVar(&o.WriteBaseline, "write-baseline", "", "accept all findings of this run by writing them to this baseline file")
	fs.BoolVar(&o.noSuppressions, "no-suppressions", false, "report findings even if an annotation, a comment or the settings file suppresses them")
}

// Suppressions returns the suppression options of the flags and settings. Settings must have succeeded.
func (o *OutputOptions) Suppressions() suppression.Options {
	return suppression.Options{
		Baseline: o.baseline, WriteBaseline: o.WriteBaseline, BaselineOnly: o.noSuppressions,
		Ignores: o.Loaded.Ignore, Variables: o.Variables, Log: o.ErrOut,
	}
}

// Suppress marks the suppressed findings of doc, and masks secrets.
func (o *OutputOptions) Suppress(doc document.Document, inputs suppression.RunInputs) error {
	if _, err := o.Settings(); err != nil {
		return err
	}
	return o.Suppressions().Apply(doc, inputs)
}

// Suppressor returns the suppressor for a run of command.
func (o *OutputOptions) Suppressor(command string, inputs suppression.RunInputs) (suppress.Suppressor, error) {
	if _, err := o.Settings(); err != nil {
		return suppress.Suppressor{}, err
	}
	return o.Suppressions().Suppressor(command, inputs)
}

// SecretsOf returns the secret values in the snapshots and variables.
func (sh *Shared) SecretsOf(snapshots ...*model.Snapshot) *mask.Secrets {
	return suppression.SecretsOf(sh.Variables, snapshots...)
}
