// Package version is the `version` command.
package version

import (
	"cmp"
	"context"
	"fmt"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/catalog"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
)

type versionInfo struct {
	Version   string `json:"version"`
	Commit    string `json:"commit"`
	Date      string `json:"date"`
	GoVersion string `json:"goVersion"`
	Platform  string `json:"platform"`
	Rules     int    `json:"rules"`
	// Repository and Image are the origin of the binary, if known.
	Repository string `json:"repository,omitempty"`
	Image      string `json:"image,omitempty"`
	// ClusterAPI is the version of the Cluster API code that predicts rollouts.
	ClusterAPI string `json:"clusterAPI"`
	// Contracts are the upstream contracts that the rules were written against.
	Contracts contracts `json:"contracts"`
}

type contracts struct {
	ClusterAPI          []string `json:"clusterAPI"`
	CAPTF               string   `json:"captf"`
	OperatorGenerations []string `json:"operatorGenerations"`
}

type versionOptions struct {
	*cli.Shared
	output string
}

// NewCommand builds `version`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	o := &versionOptions{Shared: sh}
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Print the version of the plugin",
		Args:  cli.NoArgs(""),
		RunE:  cli.ValidateAndRun(o),
	}
	cli.AddOutputFlag(cmd.Flags(), &o.output, "", "json", "yaml")
	return cmd
}

// AddFlag adds --version to the root command, as an alias of `version`.
func AddFlag(root *cobra.Command, sh *cli.Shared) {
	asked := root.Flags().Bool("version", false, "print the version of the plugin")
	runRoot := root.RunE
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if *asked && len(args) == 0 {
			return (&versionOptions{Shared: sh}).Run(cmd.Context())
		}
		return runRoot(cmd, args)
	}
}

// Validate checks the flags.
func (o *versionOptions) Validate() error {
	if o.output == "" {
		return nil
	}
	return o.ChooseOutput(&o.output, "json")
}

// Run prints the version.
func (o *versionOptions) Run(context.Context) error {
	info := readVersion(o.Build)
	if o.output == "json" {
		return o.JSON(info)
	}
	_, err := fmt.Fprintf(o.Out, "rollout-pin %s, built with Cluster API %s\n", info.versionWithCommit(), info.ClusterAPI)
	return err
}

const shortCommitLength = 8

// versionWithCommit includes the commit, because all builds between two releases have the same version.
func (v versionInfo) versionWithCommit() string {
	if v.Commit == "" {
		return v.Version
	}
	return v.Version + " (commit " + v.Commit[:min(len(v.Commit), shortCommitLength)] + ")"
}

func readVersion(b cli.Build) versionInfo {
	return versionInfo{
		Version: b.Version, Commit: cmp.Or(b.Commit, project.ModuleCommit()), Date: b.Date, Repository: b.Repository, Image: b.Image,
		GoVersion: runtime.Version(), Platform: runtime.GOOS + "/" + runtime.GOARCH,
		Rules: len(catalog.Rules()), ClusterAPI: rollout.ClusterAPI,
		Contracts: contracts{
			ClusterAPI: []string{"v1beta1", "v1beta2"}, CAPTF: contract.V1Alpha1().Version, OperatorGenerations: []string{"A", "C"},
		},
	}
}
