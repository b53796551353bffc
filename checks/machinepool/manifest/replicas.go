package manifest

import (
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// replicaRules are about who decides on the number of members.
func replicaRules() []model.Rule[*Input] {
	return []model.Rule[*Input]{
		{
			Meta: model.Meta{
				ID: "machinepool/autoscaling-annotations", Severity: model.Error,
				Title: "A machine pool's autoscaling annotations are invalid",
				Why: "Native autoscaling needs both size annotations, as integers with 0 <= min <= max. Otherwise the pool stays at a fixed size with " +
					"AutoscalingActive=False/AutoscalingAnnotationsInvalid, which is easy to miss because the pool remains ready. The Cluster API " +
					"webhook rejects an unparsable value only when replicas is unset and both annotations exist, and it accepts a minimum above the " +
					"maximum.",
				Fix:    "Set both annotations to integers with 0 <= min <= max, or remove both.",
				Source: "CAPTF MachinePool role, autoscaling (input)",
				CEL:    celNoRange,
				Fails:  created("pool.yaml", autoscalingAnnotationsExample),
				Passes: created("pool.yaml", autoscalingAnnotationsExample, `"6"`, `"0"`),
			},
			Check: eachPool(checkAutoscalingAnnotations),
		},
		{
			Meta: model.Meta{
				ID: "machinepool/replicas-with-autoscaling", Severity: model.Error,
				Title: "Topology sets replicas of an autoscaled machine pool",
				Why: "The topology controller writes the replicas of a topology entry back on each reconcile. The provider writes the observed " +
					"count of an autoscaled pool to the same field, so the two undo each other without end.",
				Fix:    "Remove replicas from the topology entry, or remove the autoscaling annotations.",
				Source: "CAPTF MachinePool role, Write-back",
				CEL:    celFights,
				Fails:  created("cluster.yaml", replicasWithAutoscalingExample),
				Passes: created("cluster.yaml", replicasWithAutoscalingExample, "        replicas: 3\n", ""),
			},
			Check: eachPool(checkReplicasWithAutoscaling),
		},
		{
			Meta: model.Meta{
				ID: "machinepool/replicas-user-edit", Severity: model.Info,
				Title: "Replicas of an autoscaled MachinePool are edited manually",
				Why: "While autoscaling is on, the desired count belongs to the scaling group. The provider writes the observed value to " +
					"spec.replicas, so an edit does not last and scales nothing.",
				Fix:    "Change the bounds in the annotations instead, or scale the group in the cloud.",
				Source: "CAPTF MachinePool role, Write-back",
				Fails:  changed(replicasUserEditExample, "replicas: 3", "replicas: 4"),
				Passes: changed(replicasUserEditExample, `"5"`, `"7"`),
			},
			Check: checkReplicasUserEdit,
		},
		{
			Meta: model.Meta{
				ID: "machinepool/replicas-out-of-range", Severity: model.Warning,
				Title: "Replicas of an autoscaled MachinePool are outside its bounds",
				Why: "Only the first apply, before the group has reported a count, clamps replicas into the bounds, and the Cluster API webhook clamps " +
					"only when replicas is not set. Later the value is overwritten by what the group reports.",
				Fix:    "Leave replicas unset, or set a value within the bounds.",
				Source: "CAPTF MachinePool role, replicas (input)",
				Fails:  created("pool.yaml", replicasOutOfRangeExample),
				Passes: created("pool.yaml", replicasOutOfRangeExample, "replicas: 1", "replicas: 2"),
			},
			Check: eachPool(checkReplicasOutOfRange),
		},
		{
			Meta: model.Meta{
				ID: "machinepool/replicas-managed-by", Severity: model.Warning,
				Title: "Another controller owns the replicas of an autoscaled machine pool",
				Why: "The provider claims cluster.x-k8s.io/replicas-managed-by with the value captf. Any other value, except the literal false, " +
					"counts as a claim of another controller, the empty string too: the provider then leaves the annotation and the claim alone.",
				Fix:    "Remove the annotation; the provider sets it itself.",
				Source: "CAPTF MachinePool role, Write-back",
				Fails:  created("pool.yaml", replicasManagedByExample),
				Passes: created("pool.yaml", replicasManagedByExample, "keda", "captf"),
			},
			Check: eachPool(checkReplicasManagedBy),
		},
	}
}

func checkAutoscalingAnnotations(p *pool, out *model.Sink) {
	scaling := p.autoscaling()
	if scaling.problem == "" {
		return
	}
	if p.place == inTopology && !p.own(minSizeAnnotation).Present() && !p.own(maxSizeAnnotation).Present() {
		return // the class declares both and has the finding
	}
	f := p.finding(scaling.at, "autoscaling stays off: %s; the controller falls back to enabled=false with AutoscalingActive=False/AutoscalingAnnotationsInvalid, "+
		"and the Cluster API webhook does not catch it in general: it rejects only an unreadable value, with replicas not set and both annotations there", scaling.problem)
	f.Fix = &model.Fix{Description: "set " + minSizeAnnotation + " and " + maxSizeAnnotation + " to integers with 0 <= min <= max, or remove both"}
	out.Report(f)
}

const autoscalingAnnotationsExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "6"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: prod
`

func checkReplicasWithAutoscaling(p *pool, out *model.Sink) {
	if p.place != inTopology || !p.replicas.Exists() || !p.autoscaling().enabled {
		return
	}
	f := p.finding(p.replicas, "replicas is set on an autoscaled pool: the topology controller re-asserts it on each reconcile and fights the count that the provider writes back; leave it unset")
	f.Fix = &model.Fix{Description: "remove replicas from the topology entry"}
	out.Report(f)
}

const replicasWithAutoscalingExample = `apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  name: prod
spec:
  topology:
    classRef:
      name: general
    version: v1.33.2
    workers:
      machinePools:
      - class: default-worker
        name: workers
        metadata:
          annotations:
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "1"
            cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
        replicas: 3
`

func checkReplicasUserEdit(in *Input, out *model.Sink) {
	for _, p := range in.read().pools {
		if p.place != inMachinePool || p.foreign() || !p.replicas.Exists() || !p.autoscaling().enabled {
			continue
		}
		old := in.before(p.object)
		if old == nil {
			continue
		}
		before := poolspec.SizeOf(old).Replicas.Text()
		if before == p.replicas.Text() {
			continue
		}
		out.Report(p.finding(p.replicas, "replicas changes from %s to %s while autoscaling is on: the provider writes the observed count back over it", orUnset(before), p.replicas.Text()))
	}
}

func orUnset(text string) string {
	if text == "" {
		return "unset"
	}
	return text
}

const replicasUserEditExample = autoscaledExample + `spec:
  clusterName: prod
  replicas: 3
`

func checkReplicasOutOfRange(p *pool, out *model.Sink) {
	replicas, ok := p.replicas.Int()
	if p.place != inMachinePool || !ok {
		return
	}
	scaling := p.autoscaling()
	if !scaling.enabled || (replicas >= scaling.min && replicas <= scaling.max) {
		return
	}
	f := p.finding(p.replicas, "replicas %d is outside the autoscaling bounds %d to %d: only the first apply clamps it, and the Cluster API webhook clamps only when replicas is not set",
		replicas, scaling.min, scaling.max)
	f.Fix = &model.Fix{Description: "leave replicas unset, or set a value within the bounds"}
	out.Report(f)
}

const replicasOutOfRangeExample = poolExample + `  annotations:
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-min-size: "2"
    cluster.x-k8s.io/cluster-api-autoscaler-node-group-max-size: "5"
spec:
  clusterName: prod
  replicas: 1
`

func checkReplicasManagedBy(p *pool, out *model.Sink) {
	claim := p.annotation(managedByAnnotation)
	if p.place == inClass || p.foreign() || !claim.Present() || !p.autoscaling().enabled {
		return
	}
	if claim.Text() == "false" || claim.Text() == "captf" {
		return
	}
	f := p.finding(p.at(managedByAnnotation), "%s is %q: another controller owns the count of this autoscaled pool and the provider leaves it alone; any value but the literal false counts, the empty string too",
		managedByAnnotation, claim.Text())
	f.Fix = &model.Fix{Description: "remove the annotation; the provider sets it to captf itself"}
	out.Report(f)
}

const replicasManagedByExample = autoscaledExample + `    cluster.x-k8s.io/replicas-managed-by: keda
spec:
  clusterName: prod
`
