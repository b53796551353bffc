package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/distribution/reference"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/render"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/inspect"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/hooks/install"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
)

// preflightInitOptions are the flags of `preflight init`, which generates a hook: a Job that checks
// each sync of one Kustomization or Application (the target).
type preflightInitOptions struct {
	*cli.Shared
	hook                                  install.Hook
	target                                string
	apiGroups                             []string
	offline, reportOnly, write, overwrite bool
	// cloneUnits caches the result of renderedClone.
	cloneUnits []*render.Unit
}

func newPreflightInitCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{Use: "init", Short: "Generate the Job, RBAC and network policy of a preflight"})
	cmd.AddCommand(newInitFluxCommand(sh), newInitArgoCDCommand(sh))
	return cmd
}

// newCommand builds the part of the command that Flux and Argo CD share. newJobCommand builds the
// command that the Job runs, and parse fills the hook from the controller's own flags.
func (o *preflightInitOptions) newCommand(newJobCommand func(*cli.Shared) *cobra.Command, parse func(job *pflag.FlagSet) error) *cobra.Command {
	cmd := &cobra.Command{
		Long: `Generate a preflight: a Job that checks each sync, and blocks the sync if machines would be replaced
or deleted without an approval. The command prints the manifests and the steps to install them. With
--write, it writes the manifests to files.

The command looks up any value that you do not give as a flag, first in the cluster and then in the
repository. It changes nothing in the cluster.

The Job runs in the namespace of the Kustomization or Application that it checks, unless you pass
--namespace. Any flags after -- are added to the Job's command line, for example "-- --max-machines
10". The Job also gets your settings maxMachines, maxMinorSkew, gateScaleDown, profile,
featureGates and machineKinds as flags, and may read those kinds. It gets a copy of each entry of
the setting ignore that has actions, so repeat the command with --overwrite after you add, edit or
remove such an entry. The command warns of other settings that the Job will lack.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			// This comes first, because the later steps fill looked-up values into the flags' variables.
			o.hook.Command = commandToRegenerate(cmd, args)
			jobCommand := newJobCommand(o.Shared)
			if err := o.completeJob(cmd.Context(), jobCommand, args); err != nil {
				return err
			}
			if err := parse(jobCommand.Flags()); err != nil {
				return err
			}
			if err := o.parseCommonFlags(); err != nil {
				return err
			}
			if err := o.discover(cmd.Context()); err != nil {
				return err
			}
			o.completeFromClone(cmd.Context())
			o.checkApprovalsDir()
			return o.run(jobCommand.Flags())
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.hook.Image, "image", o.Build.Image, "container image that the Job runs\n"+
		"It is required unless this binary is a release that has a published image.")
	flags.StringArrayVar(&o.hook.PullSecrets, "image-pull-secret", nil, "Secret in the Job's namespace with the credentials to pull the image")
	flags.StringArrayVar(&o.apiGroups, "api-group", nil, "additional API group whose objects the Job may get\n"+
		"For example, give the group of your infrastructure provider.")
	flags.IntSliceVar(&o.hook.Ports, "egress-port", nil, "allow the Job to connect to this additional TCP port, such as the port of the API server")
	flags.BoolVar(&o.offline, "offline", false, "assume a default installation instead of reading the cluster")
	flags.StringVar(&o.hook.Dir, "dir", "", "folder for the generated files (default: rollout-pin/NAME)\n"+
		"The path is relative to the root of the repository.")
	flags.BoolVar(&o.write, "write", false, "write the generated files to the folder that --dir names, instead of printing them")
	flags.BoolVar(&o.overwrite, "overwrite", false, "write the generated files, and replace existing files that have different content")
	flags.BoolVar(&o.reportOnly, "report-only", false, "generate a preflight that reports problems but never blocks a sync")
	return cmd
}

// completeJob validates the Job's flags and image now, because a mistake would block every sync.
func (o *preflightInitOptions) completeJob(ctx context.Context, job *cobra.Command, args []string) error {
	job.Flags().String("config", "", "") // This global flag names a file in the pod, which must not be read here.
	if err := job.Flags().Parse(args); err != nil {
		return fmt.Errorf("flags after --: %w", err)
	}
	if rest := job.Flags().Args(); len(rest) > 0 {
		return fmt.Errorf("unexpected argument %q: only flags for the Job may follow --", rest[0])
	}
	if job.Flags().Changed("ignore") { // Otherwise, the Job would allow what CI blocks.
		return errors.New("--ignore cannot follow --: " + permissionAdvice + "; to skip files, give the Job the setting ignorePaths with -- --config PATH")
	}
	if err := job.PreRunE(job, nil); err != nil {
		return fmt.Errorf("flags after --: %w", err)
	}
	o.hook.Args = args

	loaded, err := o.Settings()
	if err != nil {
		return err
	}
	limits, warnings := settingsForJob(loaded, job.Flags(), func() bool { return o.hook.Flux != nil && mayNeedDownloads(o.renderedClone(ctx)) })
	o.hook.Args = append(o.hook.Args, limits...)
	machineKinds := loaded.MachineKinds
	if job.Flags().Changed("machine-kinds") {
		machineKinds, _ = job.Flags().GetStringSlice("machine-kinds") // Both Jobs have that flag.
	}
	if o.hook.MachineKinds, err = parseMachineKinds(machineKinds); err != nil {
		return err
	}
	if o.reportOnly {
		o.hook.Args = append(o.hook.Args, "--report-only")
	}
	if o.hook.Image == "" {
		return errors.New("this build has no published image: run make image IMAGE=REGISTRY/NAME:TAG in your clone of rollout-pin, and pass the reference that it prints as --image")
	}
	if _, err := reference.Parse(o.hook.Image); err != nil {
		return fmt.Errorf("--image %q: name the container image of rollout-pin, as REPOSITORY:TAG", o.hook.Image)
	}
	for _, warning := range warnings {
		fmt.Fprintln(o.ErrOut, warning)
	}
	return nil
}

// plainPath matches a path that needs no quotes in YAML or in a shell.
var plainPath = regexp.MustCompile(`^[\w.][\w./-]*$`)

func defaultHookDir(target string) string { return "rollout-pin/" + target }

func (o *preflightInitOptions) parseCommonFlags() error {
	hook := &o.hook
	hook.Namespace = *o.Config.Namespace
	if err := validateDNSLabel("--namespace", hook.Namespace); err != nil {
		return err
	}
	if err := validateNames("--image-pull-secret", hook.PullSecrets...); err != nil {
		return err
	}
	hook.Providers = map[string][]string{}
	for _, group := range o.apiGroups {
		if !isCustomGroup(group) {
			return fmt.Errorf("--api-group %q: name a provider's group, such as vmware.infrastructure.cluster.x-k8s.io", group)
		}
		hook.Providers[group] = []string{"*"}
	}
	for _, port := range hook.Ports {
		if len(validation.IsValidPortNum(port)) > 0 {
			return fmt.Errorf("--egress-port %d: give a port from 1 to 65535", port)
		}
	}
	dir := path.Clean(filepath.ToSlash(cmp.Or(hook.Dir, defaultHookDir(hook.Target.Name))))
	if dir == "." || !fs.ValidPath(dir) || !plainPath.MatchString(dir) {
		return fmt.Errorf("--dir %q: name a folder below the root of the repository, using letters, digits and . _ - /", hook.Dir)
	}
	hook.Dir = dir
	return nil
}

// isCustomGroup refuses groups without a dot, which are built in. The core group would expose Secrets.
func isCustomGroup(group string) bool {
	return strings.Contains(group, ".") && len(validation.IsDNS1123Subdomain(group)) == 0
}

// validateNames checks object names. It accepts "", which means that the flag was not given.
func validateNames(flag string, names ...string) error {
	for _, name := range names {
		if name != "" && len(validation.IsDNS1123Subdomain(name)) > 0 {
			return fmt.Errorf("%s %q is not a valid name", flag, name)
		}
	}
	return nil
}

// validateDNSLabel is like validateNames, for namespaces and Services, whose names have no dots.
func validateDNSLabel(flag, name string) error {
	if name != "" && len(validation.IsDNS1123Label(name)) > 0 {
		return fmt.Errorf("%s: %q is not a valid name", flag, name)
	}
	return nil
}

// discover completes the hook, from the cluster if there is one.
func (o *preflightInitOptions) discover(ctx context.Context) error {
	var cluster *inspect.Cluster
	var err error
	if !o.offline {
		cluster, err = inspectCluster(ctx, o.Shared)
	}
	switch {
	case errors.Is(err, live.ErrNoCluster):
		fmt.Fprintln(o.ErrOut, "No cluster is configured: assuming a default installation of Flux or Argo CD.")
	case err != nil && o.hook.Flux != nil:
		return fmt.Errorf("%w; to generate the files without the cluster, pass --source", err)
	case err != nil:
		fmt.Fprintf(o.ErrOut, "Warning: assuming a default installation of Argo CD, because the cluster could not be read. (%v)\n", err)
	}
	notes, err := o.hook.Complete(ctx, cluster, func(kind model.GroupKind) ([]*model.Object, error) { return objectsInRepository(ctx, kind) })
	for _, note := range notes {
		fmt.Fprintln(o.ErrOut, display.Clean(note))
	}
	return err
}

// run prints or writes the files. jobFlags are the flags of the command that the Job runs.
func (o *preflightInitOptions) run(jobFlags *pflag.FlagSet) error {
	hook := o.hook
	files, instructions, err := hook.Generate()
	if err != nil {
		return err
	}
	switch {
	case o.overwrite:
		err = o.replaceFiles(files, jobFlags)
	case o.write:
		err = createFiles(files)
	default:
		return install.Print(o.Out, files, instructions)
	}
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(o.Out, "Wrote %s.\n%s", hook.Dir, instructions)
	return err
}
