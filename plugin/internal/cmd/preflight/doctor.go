package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/spf13/cobra"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/realpath"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/config"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/checkrun"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/doctor"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
)

// preflightDoctorOptions are the flags of `preflight doctor`.
type preflightDoctorOptions struct {
	*cli.Shared
	kustomization, application, output string
	filenames                          []string

	target model.Reference
}

func newPreflightDoctorCommand(sh *cli.Shared) *cobra.Command {
	o := &preflightDoctorOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "doctor [--kustomization NAMESPACE/NAME | --application NAME]",
		Short: "Check that the installed preflights can run, and find ways to bypass them",
		Long: `Check that the installed preflight Jobs can run, and list the ways in which machines can change
without passing a preflight. doctor checks each Job, and its RBAC, Secrets, certificate and network
policies. It also compares the Job's copy of the permissions with the setting ignore, so run it in
your repository. It changes nothing in the cluster.

Without --kustomization or --application, doctor checks all preflights. It then also reports a
problem for each Kustomization, HelmRelease or Application that applies clusters or pools but has no
preflight.

doctor exits with 1 if it finds a problem. It exits with 3 if it finds no problem but could not run
all of its checks. Warnings do not change the exit code.`,
		Example: `  kubectl rollout-pin preflight doctor
  kubectl rollout-pin preflight doctor --kustomization flux-system/clusters`,
		Args: cli.NoArgs(""),
		RunE: cli.ValidateAndRun(o),
	}
	flags := cmd.Flags()
	flags.StringVar(&o.kustomization, "kustomization", "", "check only the preflight of this Kustomization, as [NAMESPACE/]NAME")
	flags.StringVar(&o.application, "application", "", "check only this Application or ApplicationSet, as [NAMESPACE/]NAME\n"+
		"A * in NAME matches several Applications.")
	flags.StringArrayVarP(&o.filenames, "filename", "f", nil, "manifest of a preflight Job that is not in the cluster yet\n"+
		"The default is rollout-pin/NAME/hook/job.yaml, where NAME is the Kustomization or Application.")
	cli.AddOutputFlag(flags, &o.output, "", "json", "yaml")
	return cmd
}

// Validate parses the name into o.target.
func (o *preflightDoctorOptions) Validate() error {
	flag := "--kustomization"
	switch {
	case o.kustomization != "" && o.application != "":
		return errors.New("pass --kustomization or --application, not both")
	case o.application != "":
		flag = "--application"
		o.target.GroupKind = manifest.Application
	default:
		o.target = hooks.KustomizationRef("", "")
	}
	if value := cmp.Or(o.kustomization, o.application); value != "" {
		var name types.NamespacedName
		var err error
		if o.application != "" {
			name, err = parsePattern(flag, value)
		} else {
			name, err = parseName(flag, value, "")
		}
		if err != nil {
			return err
		}
		o.target.Namespace, o.target.Name = name.Namespace, name.Name
	}
	if o.output == "" {
		return nil
	}
	return o.ChooseOutput(&o.output, "json")
}

// Run examines the cluster.
func (o *preflightDoctorOptions) Run(ctx context.Context) error {
	if _, err := o.Settings(); err != nil {
		return err
	}
	jobs, err := o.readJobs()
	if err != nil {
		return err
	}
	cluster, err := inspectCluster(ctx, o.Shared)
	if errors.Is(err, live.ErrNoCluster) {
		return errors.New("no cluster is configured: set KUBECONFIG or --kubeconfig")
	} else if err != nil {
		return err
	}
	result, err := doctor.Examine(ctx, cluster, doctor.Options{
		Target: o.target, Namespace: *o.Config.Namespace, Jobs: jobs, ApprovalsDir: approvalsDir(o.Shared), Settings: o.knownSettings(),
	})
	if err != nil {
		return err
	}
	if o.output == "json" {
		err = o.JSON(result)
	} else {
		err = result.Write(o.Out, func(text string) string { return display.Sanitize(display.Clean(text)) })
	}
	switch {
	case err != nil:
		return err
	case result.Count(doctor.Problem) > 0:
		return cli.ExitError{Code: cli.ExitFindings}
	case result.Count(doctor.NotChecked) > 0:
		return cli.ExitError{Code: cli.ExitIncomplete}
	}
	return nil
}

// knownSettings returns nil if doctor runs outside a repository, and has no settings file. Inside one, a missing
// file means that nothing is set.
func (o *preflightDoctorOptions) knownSettings() *config.Settings {
	if o.Loaded.File != "" {
		return &o.Loaded.Settings
	}
	if dir, err := realpath.Resolve("."); err == nil {
		if _, inRepository := realpath.WorkTreeOf(dir); inRepository {
			return new(config.Settings)
		}
	}
	return nil
}

// readJobs reads the Jobs of --filename or, for a named target, of its generated file. Without a name
// it reads no file, because a repository may hold the hooks of several clusters.
func (o *preflightDoctorOptions) readJobs() ([]batchv1.Job, error) {
	names := o.filenames
	generated := filepath.Join(defaultHookDir(install.HookName(o.target.Name)), "hook", "job.yaml")
	if len(names) == 0 && o.target.Name != "" {
		if _, err := os.Stat(generated); err == nil {
			names = []string{generated}
		}
	}
	var jobs []batchv1.Job
	for _, name := range names {
		text, err := workdir.ReadText(name)
		if err != nil {
			return nil, err
		}
		inFile := doctor.LeadingJobs(text)
		if !slices.ContainsFunc(inFile, doctor.IsPreflight) {
			return nil, fmt.Errorf("%s is not the manifest of a preflight Job: name the hook/job.yaml that preflight init wrote", name)
		}
		if o.application == "" && slices.ContainsFunc(inFile, install.IsShared) {
			return nil, fmt.Errorf("several Applications share the hook %s: name their ApplicationSet or pattern with --application", name)
		}
		jobs = append(jobs, inFile...)
	}
	return jobs, nil
}

func inspectCluster(ctx context.Context, sh *cli.Shared) (*inspect.Cluster, error) {
	cluster, err := live.Open(sh.Config)
	if err != nil {
		return nil, err
	}
	return inspect.Connect(ctx, sh.Config, cluster)
}

// approvalsDir returns the folder of approvals in the repository. The settings must be loaded.
func approvalsDir(sh *cli.Shared) string {
	return cmp.Or(sh.Loaded.ApprovalsDir, checkrun.DefaultApprovalsDir)
}
