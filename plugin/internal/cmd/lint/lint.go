// Package lint is the `lint` command.
package lint

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	lintreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/lint"
)

// Options are the flags of `lint`.
type Options struct {
	cli.InputOptions
	cli.OutputOptions

	Dirs           []string
	plans          []string
	role           string
	contract       string
	Runtime        string
	runtimeGiven   bool
	Recursive      bool
	strict         bool
	allowWarnings  []string
	showUnknown    bool
	compatibleJSON bool
	fix            bool
	diff           bool
}

const lintExample = `  # check the module in the current folder, and fail on warnings too
  %[1]s lint --strict

  # check every module below a folder, and write a SARIF report
  %[1]s lint modules --recursive --report sarif=lint.sarif

  # check a module and the Kubernetes manifests that use it
  %[1]s lint modules/aws-pool -f clusters/

  # replace CAPTF's linter tfcapi-lint, with the same flags and JSON format
  %[1]s lint module modules/aws-pool --role machinepool --json --allow-warning pool/version-suffix

  # does a new join token roll the pool? Compare two Terraform plans
  %[1]s lint modules/aws-pool --plan base.json --plan rotated.json

  # preview the automatic fixes, then apply them
  %[1]s lint . --fix --diff
  %[1]s lint . --fix`

// NewCommand builds `lint`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &Options{InputOptions: cli.InputOptions{Shared: sh}, OutputOptions: cli.OutputOptions{Shared: sh, Command: "lint"}}
	cmd := &cobra.Command{
		Use:   "lint [DIR|FILE]...",
		Short: "Check a Terraform or OpenTofu module for a MachinePool, and find unintended rollouts",
		Long: `Check Terraform and OpenTofu modules that implement a MachinePool for the Cluster API Terraform
provider (CAPTF). lint checks that a module has the variables and outputs that CAPTF's module
contract requires. It also follows each variable to the cloud's scaling group, to find out whether
changing the variable replaces instances. Findings show the path from the variable to the scaling
group.

Without arguments, lint checks the current folder. If you name a file, lint checks the module that
contains the file. As in tfcapi-lint, the word "module" may come before the folder.

lint reports a problem as an error only if it can prove the problem. Use --show-unknown to list the
checks that lint could not evaluate. lint does not run Terraform, and downloads nothing.`,
		Example: fmt.Sprintf(lintExample, "kubectl rollout-pin"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := errors.Join(o.Complete(args), o.Validate()); err != nil {
				return err
			}
			return o.Run(cmd.Context())
		},
	}
	o.addFlags(cmd.Flags())
	return cmd
}

func (o *Options) addFlags(fs *pflag.FlagSet) {
	o.OutputOptions.AddFlags(fs)
	fs.StringArrayVarP(&o.Filenames, "filename", "f", nil, "manifests of MachinePools to check\n"+
		"Give a file, directory, glob or archive, or - for standard input.")
	fs.StringVarP(&o.Kustomize, "kustomize", "k", "", "build this kustomization directory, and check the resulting manifests")
	fs.StringArrayVar(&o.Ignore, "ignore", nil, "skip the paths in a directory that match this glob")
	o.AddVariableFlags(fs)
	fs.StringVar(&o.Now, "now", "", cli.NowUsage)
	fs.StringVar(&o.role, "role", "machinepool", "role that the modules have in CAPTF's module contract; only machinepool is supported")
	fs.StringVar(&o.contract, "contract", contract.V1Alpha1().Version, "version of CAPTF's module contract to check against")
	fs.StringVar(&o.Runtime, "runtime", string(module.Terraform), "read the files of a module as this tool would: terraform or opentofu")
	fs.BoolVar(&o.Recursive, "recursive", false, "check every module in or below the given directories\n"+
		"Folders named testdata are skipped, and modules that another module calls are not checked on their own.")
	fs.StringArrayVar(&o.plans, "plan", nil, "Terraform plan to check, from terraform show -json\n"+
		"With two plans, lint reports the changes that only the second plan makes.")
	fs.BoolVar(&o.strict, "strict", false, "exit with 1 on warnings as well as errors")
	fs.StringSliceVar(&o.allowWarnings, "allow-warning", nil, "report the warnings of these rules as info\n"+
		"This also applies to the errors of pool/bootstrap-mismatch, output/provider-id-mismatch, output/provider-id-format and output/members-mismatch, "+
		"and to that of pool/members-filtered about the output "+contract.ProviderIDList+".")
	fs.BoolVar(&o.showUnknown, "show-unknown", false, "list the rules that could not be evaluated")
	fs.BoolVar(&o.compatibleJSON, "json", false, "print JSON in the format of CAPTF's linter tfcapi-lint; works for one module only")
	fs.BoolVar(&o.fix, "fix", false, "edit the module's files to fix the findings that have an automatic fix\n"+
		"A missing output may get only a placeholder.")
	fs.BoolVar(&o.diff, "diff", false, "with --fix, print the fixes as a diff instead of editing the files")
	cli.SetCompletions(fs, "role", o.role)
	cli.SetCompletions(fs, "contract", o.contract)
	cli.SetCompletions(fs, "runtime", string(module.Terraform), string(module.OpenTofu))
}

// Complete resolves arguments and flags.
func (o *Options) Complete(args []string) error {
	o.runtimeGiven = o.Flags.Changed("runtime")
	args, err := withoutCommandWord(args)
	if err != nil {
		return err
	}
	o.Dirs = lists.Distinct(lists.Map(args, moduleFolder))
	if len(args) == 0 && !o.FromFiles() && len(o.plans) == 0 {
		o.Dirs = []string{"."}
	}
	o.InputOptions.Recursive = true // --recursive is about modules. Manifests are always read recursively.
	return errors.Join(o.InputOptions.Complete(), o.ReadVariables())
}

// withoutCommandWord accepts `lint module DIR`, so that a CI job of tfcapi-lint needs only the new program's name.
// A folder with the name of a command is still a folder.
func withoutCommandWord(args []string) ([]string, error) {
	if len(args) < 2 {
		return args, nil
	}
	if info, err := os.Stat(args[0]); err == nil && info.IsDir() {
		return args, nil
	}
	switch args[0] {
	case "module":
		return args[1:], nil
	case "image", "schema":
		return nil, fmt.Errorf("there is no folder %[1]s, and lint checks only the source of a pool module; run tfcapi-lint %[1]s instead", args[0])
	}
	return args, nil
}

// moduleFolder returns the folder of a Terraform file, and any other argument unchanged.
func moduleFolder(argument string) string {
	info, err := os.Stat(argument)
	if err != nil || info.IsDir() || !module.IsModuleFile(filepath.Base(argument)) {
		return argument
	}
	return filepath.Dir(argument)
}

// Validate checks that the flags fit together.
func (o *Options) Validate() error {
	known := contract.V1Alpha1()
	switch {
	case o.role != known.Role:
		return fmt.Errorf("--role %q: only modules of the role %s are checked; use tfcapi-lint for the other roles", o.role, known.Role)
	case o.contract != known.Version:
		return fmt.Errorf("--contract %q: the only version is %s", o.contract, known.Version)
	case o.Runtime != string(module.Terraform) && o.Runtime != string(module.OpenTofu):
		return fmt.Errorf("--runtime %q: use terraform or opentofu", o.Runtime)
	case o.strict && o.Flags.Changed("fail-on") && o.FailOn != "warning" && o.FailOn != "info":
		return fmt.Errorf("--strict and --fail-on %s contradict each other", o.FailOn)
	}
	return errors.Join(o.validateJSONFlag(), o.validateFix(), o.validatePlans(), o.OutputOptions.Validate())
}

// validateJSONFlag checks --json, and selects the output format of tfcapi-lint.
func (o *Options) validateJSONFlag() error {
	switch {
	case !o.compatibleJSON:
		return nil
	case len(o.Dirs) != 1 || o.Recursive || o.FromFiles():
		return errors.New("--json supports one module directory, without --recursive or --filename; use -o json for more")
	case o.Flags.Changed("output"):
		return errors.New("--json and --output cannot be used together")
	}
	o.Format = lintreport.CompatibleLint
	return nil
}

func (o *Options) validateFix() error {
	switch {
	case o.diff && !o.fix:
		return errors.New("--diff requires --fix")
	case o.diff && (o.compatibleJSON || o.Flags.Changed("output") && o.Format != "table"):
		return errors.New("--diff cannot be combined with an output format (JSON reports include the fixes as edits)")
	case o.fix && len(o.Dirs) == 0:
		return errors.New("--fix requires at least one module directory")
	}
	return nil
}
