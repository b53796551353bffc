package explain

import (
	"cmp"
	"encoding/json"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/pools"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/since"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health/pool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/report/document"
)

// MarshalJSON writes the report; items are sorted by namespace and name.
func (d *Explain) MarshalJSON() ([]byte, error) {
	out := explainJSON{
		APIVersion:    document.APIVersion,
		Kind:          "ExplainReport",
		Overview:      lists.NonNil(Statuses(d)),
		NodePools:     lists.NonNil(lists.Map(d.Pools, d.nodePoolJSON)),
		ClusterPools:  lists.NonNil(lists.Map(d.ClusterPools, d.clusterPoolJSON)),
		StuckClusters: d.stuckClusters,
		Secrets:       d.Secrets,
		Since:         d.Since,
		Findings:      d.Result.Findings,
		NotEvaluated:  lists.NonNil(d.Result.NotEvaluated),
		Summary:       d.summary,
	}
	if d.Shard != nil {
		out.Shard = d.Shard
		out.Contexts = d.Contexts
		out.Rows = d.linesInReportOrder()
	}
	return json.Marshal(out)
}

// explainJSON is the output of `explain -o json`. Programs rely on its field names. Overview has the health
// of every pool, and the two lists after it have the details that depend on the kind of pool.
type explainJSON struct {
	APIVersion    string                  `json:"apiVersion"`
	Kind          string                  `json:"kind"`
	Shard         *Shard                  `json:"shard,omitempty"`
	Overview      []pool.Status           `json:"overview"`
	NodePools     []nodePoolJSON          `json:"items"`
	ClusterPools  []clusterPoolJSON       `json:"pools"`
	StuckClusters []StuckCluster          `json:"stuckClusters,omitempty"`
	Secrets       []secretstate.Judgement `json:"secrets,omitempty"`
	Since         *since.Comparison       `json:"since,omitempty"`
	Findings      []model.Finding         `json:"findings,omitempty"`
	NotEvaluated  []model.NotEvaluated    `json:"notEvaluated"`
	Summary       Summary                 `json:"summary"`
	// Only a run with --shard writes these, for `report merge`.
	Contexts bool    `json:"contexts,omitempty"`
	Rows     []*Line `json:"rows,omitempty"`
}

// nodePoolJSON is a HyperShift NodePool. nodepool.Pool describes the fields.
type nodePoolJSON struct {
	NodePool              poolName             `json:"nodePool"`
	Context               string               `json:"context,omitempty"`
	HostedCluster         string               `json:"hostedCluster"`
	ControlPlaneNamespace string               `json:"controlPlaneNamespace"`
	Platform              string               `json:"platform"`
	UpgradeType           string               `json:"upgradeType"`
	OperatorGeneration    nodepool.Operator    `json:"operatorGeneration"`
	State                 nodepool.State       `json:"state"`
	Candidates            []nodepool.State     `json:"candidates"`
	EffectiveHash         string               `json:"effectiveHash"`
	Outdated              nodepool.Answer      `json:"outdated"`
	Hashes                nodepool.Hashes      `json:"hashes"`
	Versions              nodepool.Versions    `json:"versions"`
	Why                   []pools.Cause        `json:"why"`
	Decision              []nodepool.Step      `json:"decision"`
	Gates                 nodepool.Gates       `json:"gates"`
	Secrets               []nodepool.Verdict   `json:"secrets"`
	Rollout               nodepool.Rollout     `json:"rollout"`
	Payload               nodepool.Payload     `json:"payload"`
	LastPass              nodepool.Pass        `json:"lastPass"`
	Next                  []string             `json:"next"`
	Past                  *pools.Past          `json:"past,omitempty"`
	Findings              []model.Finding      `json:"findings"`
	NotEvaluated          []model.NotEvaluated `json:"notEvaluated"`
}

type poolName struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

func (d *Explain) nodePoolJSON(p *nodepool.Pool) nodePoolJSON {
	payload := p.Payload
	payload.Verified = cmp.Or(payload.Verified, nodepool.Unknown)
	payload.Difference = lists.NonNil(payload.Difference)

	out := nodePoolJSON{
		NodePool:              poolName{Namespace: p.Namespace, Name: p.Name},
		Context:               p.Object.Origin.Context,
		HostedCluster:         p.ClusterName,
		ControlPlaneNamespace: p.ControlPlaneNamespace,
		Platform:              p.Platform,
		UpgradeType:           p.UpgradeType,
		OperatorGeneration:    p.Operator,
		State:                 p.State,
		Candidates:            lists.NonNil(p.Candidates),
		EffectiveHash:         p.EffectiveHash,
		Outdated:              p.Outdated,
		Hashes:                p.Hashes,
		Versions:              p.Versions,
		Why:                   pools.WhyOfNodePool(p),
		Decision:              lists.NonNil(p.Decision),
		Gates:                 p.Gates,
		Secrets:               lists.NonNil(p.Verdicts),
		Rollout:               p.Rollout,
		Payload:               payload,
		LastPass:              p.Pass,
		Next:                  lists.NonNil(p.Next),
		Findings:              lists.NonNil(p.Findings),
		NotEvaluated:          lists.NonNil(p.NotEvaluated),
	}
	if d.Past {
		out.Past = new(pools.PastOfNodePool(p))
	}
	return out
}

// clusterPoolJSON is a Cluster API pool. Past holds its earlier rollouts, if they were requested.
type clusterPoolJSON struct {
	pools.Explanation
	Past         *pools.Past          `json:"past,omitempty"`
	Findings     []model.Finding      `json:"findings"`
	NotEvaluated []model.NotEvaluated `json:"notEvaluated"`
}

func (d *Explain) clusterPoolJSON(p *pools.Pool) clusterPoolJSON {
	out := clusterPoolJSON{
		Explanation:  p.Explanation,
		Findings:     lists.NonNil(p.Findings),
		NotEvaluated: lists.NonNil(p.NotEvaluated),
	}
	if d.Past {
		out.Past = new(p.Past())
	}
	return out
}
