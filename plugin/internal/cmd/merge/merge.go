// Package merge is the `report` command. Its subcommand merges the reports of shards.
package merge

import (
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/display"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/ci"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
	mergereport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/merge"
)

const maxReportBytes = 256 << 20

type reportMergeOptions struct {
	cli.OutputOptions
	selector string
}

// NewCommand builds `report`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "report",
		Short: "Merge reports that were saved as JSON or YAML",
	})
	cmd.AddCommand(newReportMergeCommand(sh))
	return cmd
}

func newReportMergeCommand(sh *cli.Shared) *cobra.Command {
	o := &reportMergeOptions{OutputOptions: cli.OutputOptions{Shared: sh, Command: "report merge"}}
	cmd := &cobra.Command{
		Use:   "merge [FILE...]",
		Short: "Merge the reports of several runs into one report",
		Long: `Merge reports that were saved with -o json or -o yaml into one report. Choose the format of the merged report with -o.
Suppressed findings stay suppressed. The exit code is the same as if one run had checked all the
inputs.

For example, you can split a large fleet with "explain --shard", and merge the reports of the
shards. The result is the report that explain would print without --shard. If the report of a shard
is missing, the command says so and exits with 2.

With --selector, the command reads the reports from ConfigMaps instead of files. The folder
gitops/fleet in the plugin's repository has manifests that store reports in this way.

If a report comes from "explain secret/NAME", its answer about the Secret appears only in table,
JSON and YAML output.`,
		Example: `  # merge the reports of all shards into one web page
  kubectl rollout-pin report merge shard-*.json -o html > fleet.html

  # merge the reports that a Job stored in ConfigMaps
  kubectl rollout-pin report merge -n rollout-pin -l rollout-pin.dev/report=explain`,
		RunE: func(cmd *cobra.Command, args []string) error {
			hasFiles := len(args) > 0
			hasSelector := o.selector != ""
			if hasFiles == hasSelector {
				return errors.New("name the reports as files, or their ConfigMaps with --selector")
			}
			if err := o.Validate(); err != nil {
				return err
			}
			return o.Run(cmd.Context(), args)
		},
	}
	o.AddReportFlags(cmd.Flags())
	cmd.Flags().StringVarP(&o.selector, "selector", "l", "", "read the reports from the ConfigMaps that match this label selector")
	return cmd
}

// storedReport is a report that can be read more than once.
type storedReport struct {
	name string
	open func() (io.ReadCloser, error)
}

// Run merges the reports and writes the result. Either all inputs are shards (parts of one `explain
// --shard` run), or none is.
func (o *reportMergeOptions) Run(ctx context.Context, files []string) error {
	reports, err := o.findReports(ctx, files)
	if err != nil {
		return err
	}

	shards := &mergereport.Joined{}
	others := &mergereport.Merged{Base: document.Base{Name: o.Command}}
	for _, r := range reports {
		data, err := r.read()
		if err != nil {
			return err
		}
		if mergereport.IsShard(data) {
			err = shards.Take(r.name, data, r.openText)
		} else {
			err = others.Merge(data, r.name)
		}
		if err != nil {
			return err
		}
	}

	switch {
	case shards.Len() == 0:
		return o.WriteReports(others)
	case len(others.Sources) > 0:
		return fmt.Errorf("%s is not a shard, but other inputs are: merge the shards first", display.Clean(others.Sources[0].File))
	}
	return o.writeShards(shards)
}

// writeShards writes the joined report of the shards. If a shard is missing, the exit code is
// ExitFailed whatever the findings are.
func (o *reportMergeOptions) writeShards(shards *mergereport.Joined) error {
	complete, err := shards.Join()
	if err != nil {
		return err
	}

	err = o.WriteReports(shards)
	writeFailed := err != nil && !errors.As(err, new(cli.ExitError))
	if complete || writeFailed {
		return err
	}
	return cli.ExitError{Code: cli.ExitFailed}
}

// findReports returns the reports that the files or the selector name. It keeps standard input in
// memory, so that it can be read again.
func (o *reportMergeOptions) findReports(ctx context.Context, files []string) ([]storedReport, error) {
	if o.selector != "" {
		return o.reportsInConfigMaps(ctx)
	}
	out := make([]storedReport, len(files))
	for i, name := range files {
		out[i] = storedReport{name, func() (io.ReadCloser, error) { return os.Open(name) }}
		if name != "-" {
			continue
		}
		data, err := inputfile.ReadAtMost(o.In, maxReportBytes)
		if err != nil {
			return nil, fmt.Errorf("read report %s: %w", name, err)
		}
		out[i] = reportFromBytes(name, data)
	}
	return out, nil
}

func (o *reportMergeOptions) reportsInConfigMaps(ctx context.Context) ([]storedReport, error) {
	c, err := live.Open(o.Config)
	if err != nil {
		return nil, err
	}
	namespace, _, err := o.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return nil, fmt.Errorf("read the kubeconfig: %w", err)
	}
	found, err := c.ConfigMaps(ctx, namespace, o.selector)
	if err != nil {
		return nil, err
	}
	var out []storedReport
	for _, m := range found {
		if data := m.BinaryData[ci.ConfigMapKey]; data != nil {
			out = append(out, withGunzip(reportFromBytes("configmap/"+m.Name, data)))
		}
	}
	if len(out) == 0 {
		return nil, fmt.Errorf("no ConfigMap with a report and the labels %s in namespace %s", o.selector, namespace)
	}
	return out, nil
}

func reportFromBytes(name string, data []byte) storedReport {
	return storedReport{name, func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil }}
}

func withGunzip(r storedReport) storedReport {
	return storedReport{r.name, func() (io.ReadCloser, error) {
		f, err := r.open()
		if err != nil {
			return nil, err
		}
		return gzip.NewReader(f)
	}}
}

// openText opens the report and converts it to UTF-8.
func (r storedReport) openText() (io.ReadCloser, error) {
	f, err := r.open()
	if err != nil {
		return nil, err
	}
	text, err := inputfile.Decode(f)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", r.name, err), f.Close())
	}
	return struct {
		io.Reader
		io.Closer
	}{text, f}, nil
}

func (r storedReport) read() ([]byte, error) {
	f, err := r.openText()
	if err != nil {
		return nil, fmt.Errorf("read report: %w", err)
	}
	defer f.Close()
	data, err := inputfile.ReadAtMost(f, maxReportBytes)
	if err != nil {
		return nil, fmt.Errorf("read report %s: %w", r.name, err)
	}
	return data, nil
}
