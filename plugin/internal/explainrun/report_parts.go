package explainrun

import (
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/secretstate"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/health"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolname"
)

// assessNamedMachines handles machine/NAME and node/NAME. A Machine is explained as a part of its pool, so
// it is added to that pool's health report.
func assessNamedMachines(explained explanation) {
	for _, part := range explained.scope.machinesAndSecrets.found {
		if part.Kind == poolname.Secret || part.object == nil {
			continue
		}

		// The report is missing if a filter hides the pool, and has no pool if that cannot be read.
		r := healthOfPool(explained, part.pool)
		if r != nil && r.Pool != nil {
			health.AssessMachine(r, part.object)
		}
	}
}

// healthOfPool returns nil for a pool that is not in the explanation.
func healthOfPool(explained explanation, poolObject *model.Object) *health.Report {
	for _, p := range explained.nodePools {
		if p.Object == poolObject {
			return p.Health()
		}
	}
	for _, p := range explained.clusterAPIPools {
		if p.Object == poolObject {
			return p.Health()
		}
	}
	return nil
}

// judgeNamedSecrets says for each Secret that the user named what uses it, and whether it may be deleted.
func judgeNamedSecrets(explained explanation) []secretstate.Judgement {
	var judgements []secretstate.Judgement
	for _, part := range explained.scope.machinesAndSecrets.found {
		if part.Kind != poolname.Secret {
			continue
		}
		if part.pool == nil {
			judgements = append(judgements, secretstate.Unjudged(part.object)) // No NodePool of the input owns it.
			continue
		}

		for _, p := range explained.nodePools {
			if p.Object == part.pool {
				judgements = append(judgements, judgeSecret(p, part))
			}
		}
	}
	return judgements
}

// judgeSecret explains a NodePool's Secret. A copy in another namespace does not belong to the pool.
func judgeSecret(p *nodepool.Pool, part namedPart) secretstate.Judgement {
	if part.object != nil && part.object.Namespace != p.ControlPlaneNamespace {
		return secretstate.NotOfPool(part.object.Namespace, part.Name)
	}
	return secretstate.Judge(p, part.Name)
}
