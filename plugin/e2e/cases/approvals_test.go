package cases

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/gate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kinds"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/approval"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// invalidatedApprovals counts the pools that invalidatesApprovals has looked at.
var invalidatedApprovals atomic.Int64

// invalidatesApprovals tests the digest of approvals, which leaves out fields that are believed
// to roll nothing. Wherever an edit rolls a pool, an approval of the base must not match.
func invalidatesApprovals(ctx context.Context, ran request, a answer) error {
	pools := rollingPools(ran, a)
	if len(pools) == 0 {
		return nil
	}

	desired, err := loadSide(ctx, ran, "-f")
	if err != nil {
		return err
	}
	base, err := loadSide(ctx, ran, "--base")
	if err != nil {
		return err
	}

	unmasked := func(text string) string { return text }
	before := &approval.Matcher{Change: &gate.Input{New: base}, Mask: unmasked}
	after := &approval.Matcher{Change: &gate.Input{New: desired, Base: base}, Mask: unmasked}

	for _, pool := range pools {
		invalidatedApprovals.Add(1)
		pool.Group = groupOfPlainPool(pool, slices.Concat(desired.All(), base.All()))
		pool = withUserData(pool, desired)

		approvalOfBase := before.PoolSubject(pool).Entry()
		if after.PoolSubject(pool).Mismatch(approvalOfBase, true) == "" {
			return fmt.Errorf("%s rolls, but an approval of the base still matches", pool.Label())
		}
	}
	return nil
}

// rollingPools reads the pools that need an approval to roll from a comparison of files.
func rollingPools(ran request, a answer) []rollout.Rollout {
	if ran.Args[0] != "check" || ran.Stdin != nil {
		return nil
	}
	if !slices.Contains(ran.Args, "--base") || slices.Contains(ran.Args, "none") {
		return nil
	}

	var report struct{ Rollouts, NodePools []rollout.Rollout }
	if json.Unmarshal(a.Stdout, &report) != nil {
		return nil // an error, or another format
	}
	for i := range report.NodePools {
		report.NodePools[i].Kind = "NodePool"
	}

	var pools []rollout.Rollout
	for _, pool := range slices.Concat(report.Rollouts, report.NodePools) {
		// If the base already asks for the rollout, its approval rightly matches. Such a rollout has no
		// cause in the change, except for the versions of a ClusterClass that let it start.
		isRequestedByBase := len(pool.Because) == 0 || len(pool.Because) == 1 && pool.Because[0].Path == "spec.kubernetesVersions"
		// An approval records the upgrade of a controller apart from the digest of the pool's manifests.
		isOnlyUpgrade := !slices.ContainsFunc(pool.Because, func(c rollout.Cause) bool { return !strings.HasPrefix(c.Path, "controller ") })
		if pool.How == rollout.Deleted || isRequestedByBase || isOnlyUpgrade {
			continue
		}
		if pool.Replaces() && gate.NeedsApproval(pool) {
			pools = append(pools, pool)
		}
	}
	return pools
}

// withUserData restores the references to edited Secrets, which the JSON has only as text.
func withUserData(pool rollout.Rollout, desired *model.Snapshot) rollout.Rollout {
	for _, o := range desired.Every(kinds.SecretAndConfigMapKinds...) {
		for i, cause := range pool.Because {
			if slices.Contains(cause.Via, o.Kind+" "+o.Namespace+"/"+o.Name) {
				pool.Because[i].UserData = o.Reference()
				pool.Inputs = append(pool.Inputs, o.Reference())
			}
		}
	}
	return pool
}

// groupOfPlainPool restores what the JSON leaves out. A pool of a topology has no group.
func groupOfPlainPool(pool rollout.Rollout, objects []*model.Object) string {
	if pool.Pool != "" {
		return ""
	}

	group := ""
	for _, o := range objects {
		if o.Kind == "Cluster" && o.Name == pool.Cluster {
			if o.Get("spec", "topology").Exists() && pool.Label() == "control plane" {
				return ""
			}
		}
		if o.Kind == pool.Kind && o.Name == pool.Name {
			group = o.Reference().Group
		}
	}
	return group
}

// loadSide reads the files that a command line gives to a flag.
func loadSide(ctx context.Context, ran request, flag string) (*model.Snapshot, error) {
	options := source.Options{Recursive: true, Namespace: "default"}
	for i, arg := range ran.Args {
		if arg == flag {
			options.Filenames = append(options.Filenames, filepath.Join(ran.Dir, ran.Args[i+1]))
		}
	}
	return source.Load(ctx, options)
}
