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

	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/inputfile"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/cmd/cli"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/live"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/workdir"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report"
)

// maxReport bounds the size of a report that is merged, in bytes.
const maxReport = 256 << 20

type reportMergeOptions struct {
	cli.OutputOptions
	selector string
}

// NewCommand builds `report`.
func NewCommand(sh *cli.Shared) *cobra.Command {
	cmd := cli.Group(&cobra.Command{
		Use:   "report",
		Short: "Work with saved reports",
	})
	cmd.AddCommand(newReportMergeCommand(sh))
	return cmd
}

func newReportMergeCommand(sh *cli.Shared) *cobra.Command {
	o := &reportMergeOptions{OutputOptions: cli.OutputOptions{Shared: sh, Command: "report merge"}}
	cmd := &cobra.Command{
		Use:   "merge [FILE...]",
		Short: "Merge reports of several runs into one report of any format",
		Long: `Merge reports that were written with -o json or -o yaml. Suppressed findings stay
suppressed, and the exit code is that of a single run over all inputs.

Reports of "explain --shard" merge into the report of an unsharded run. They can also
be read from ConfigMaps; see gitops/fleet. A missing shard is reported, with exit code 2.`,
		Example: `  kubectl rollout-pin report merge shard-*.json -o html > fleet.html

  # reports that a Job stored in ConfigMaps
  kubectl rollout-pin report merge -n rollout-pin -l rollout-pin.dev/report=explain`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if (len(args) == 0) == (o.selector == "") {
				return errors.New("name the reports as files, or their ConfigMaps with --selector")
			}
			if err := o.Validate(); err != nil {
				return err
			}
			return o.Run(cmd.Context(), args)
		},
	}
	o.AddReportFlags(cmd.Flags())
	cmd.Flags().StringVarP(&o.selector, "selector", "l", "", "merge the reports in the ConfigMaps with these labels")
	return cmd
}

// storedReport is a report that can be read more than once.
type storedReport struct {
	name string
	open func() (io.ReadCloser, error)
}

// Run merges and reports.
func (o *reportMergeOptions) Run(ctx context.Context, files []string) error {
	reports, err := o.reports(ctx, files)
	if err != nil {
		return err
	}
	shards, others := &report.Joined{}, &report.Merged{Base: report.Base{Name: o.Command}}
	for _, r := range reports {
		data, err := r.read()
		if err != nil {
			return err
		}
		if report.IsShard(data) {
			err = shards.Take(r.name, data, r.text)
		} else {
			err = others.Merge(data, r.name)
		}
		if err != nil {
			return err
		}
	}
	switch {
	case shards.Len() == 0:
		return o.Conclude(others)
	case len(others.Sources) > 0:
		return fmt.Errorf("%s is not a shard, but other inputs are: merge the shards first", report.Clean(others.Sources[0].File))
	}
	return o.join(shards)
}

// join writes the report of all shards. Without some of them it is no whole answer.
func (o *reportMergeOptions) join(shards *report.Joined) error {
	whole, err := shards.Join()
	if err != nil {
		return err
	}
	if err := o.Conclude(shards); whole || err != nil && !errors.As(err, new(cli.ExitError)) {
		return err
	}
	return cli.ExitError{Code: cli.ExitFailed}
}

// reports are those that the arguments or the selector name.
func (o *reportMergeOptions) reports(ctx context.Context, files []string) ([]storedReport, error) {
	if o.selector != "" {
		return o.configMaps(ctx)
	}
	out := make([]storedReport, len(files))
	for i, name := range files {
		out[i] = storedReport{name, func() (io.ReadCloser, error) { return os.Open(name) }}
		if name != "-" {
			continue
		}
		data, err := io.ReadAll(io.LimitReader(o.In, maxReport+1))
		if err != nil {
			return nil, fmt.Errorf("read report: %w", err)
		}
		out[i] = stored(name, data)
	}
	return out, nil
}

// configMaps are the reports that lie in the cluster.
func (o *reportMergeOptions) configMaps(ctx context.Context) ([]storedReport, error) {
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
		if data := m.BinaryData[report.ConfigMapKey]; data != nil {
			out = append(out, unzipped(stored("configmap/"+m.Name, data)))
		}
	}
	if len(out) == 0 {
		return nil, fmt.Errorf("no ConfigMap with a report and the labels %s in namespace %s", o.selector, namespace)
	}
	return out, nil
}

func stored(name string, data []byte) storedReport {
	return storedReport{name, func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(data)), nil }}
}

func unzipped(r storedReport) storedReport {
	return storedReport{r.name, func() (io.ReadCloser, error) {
		f, err := r.open()
		if err != nil {
			return nil, err
		}
		return gzip.NewReader(f)
	}}
}

// text opens the report, and decodes it.
func (r storedReport) text() (io.ReadCloser, error) {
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
	f, err := r.text()
	if err != nil {
		return nil, fmt.Errorf("read report: %w", err)
	}
	defer f.Close()
	data, err := workdir.ReadMost(f, maxReport)
	if err != nil {
		return nil, fmt.Errorf("read report %s: %w", r.name, err)
	}
	return data, nil
}
