package explain

import (
	"errors"
	"fmt"
	"os"
	"strconv"

	"github.com/spf13/pflag"

	explainreport "github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/explain"
)

// CompletionIndex is the environment variable with a pod's 0-based index in an Indexed Job.
const CompletionIndex = "JOB_COMPLETION_INDEX"

// shardOptions say which part of a fleet is explained.
type shardOptions struct {
	text string
	// shard is nil for the whole fleet.
	shard *explainreport.Shard
}

func (o *shardOptions) addFlags(fs *pflag.FlagSet) {
	fs.StringVar(&o.text, "shard", "", "explain only shard I of N, given as I/N\n"+
		"In an Indexed Job, N alone is enough. Combine the reports with \"report merge\".")
}

func (o *shardOptions) complete(hasPoolNames bool) error {
	if o.text == "" {
		return nil
	}
	text := o.text
	if n, err := strconv.Atoi(text); err == nil {
		i, err := strconv.Atoi(os.Getenv(CompletionIndex))
		if err != nil {
			return fmt.Errorf("--shard %d: use I/%d; N alone is enough where %s is set, as in the pods of an Indexed Job", n, n, CompletionIndex)
		}
		text = explainreport.Shard{Index: i + 1, Of: n}.String()
	}
	s, err := explainreport.ParseShard(text)
	switch {
	case err != nil:
		return fmt.Errorf("--shard %w", err)
	case hasPoolNames:
		return errors.New("--shard cannot be used with pool names")
	}
	o.shard = &s
	return nil
}
