package live

import (
	"context"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline/apiserver"
)

// Definitions reads CRDs from the cluster, as far as the user may.
func (conn *Connection) Definitions(ctx context.Context, kinds []model.GroupKind) ([]*model.Object, error) {
	if len(kinds) == 0 {
		return nil, nil
	}
	cluster, err := conn.Open()
	if err != nil {
		return nil, err
	}
	var out []*model.Object
	for _, gk := range kinds {
		d, ok, err := cluster.Definition(ctx, gk)
		if err != nil {
			return nil, err
		}
		if ok {
			out = append(out, d)
		}
	}
	return out, nil
}

// DryRun sends a change to the API server as a dry run, and adds its answers to out.
func (conn *Connection) DryRun(ctx context.Context, change apiserver.Change, out *apiserver.Outcome) error {
	config, err := conn.flags.ToRESTConfig()
	if err != nil {
		return err
	}
	mapper, err := conn.flags.ToRESTMapper()
	if err != nil {
		return err
	}
	client, err := apiserver.NewClient(config, mapper)
	if err != nil {
		return err
	}
	return client.DryRun(ctx, change, out)
}
