package hazards

import (
	"cmp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/shell"
)

// This file has the not-evaluated notes for inputs that rules may lack. All rules use the same
// text for the same input, so that a report lists it once.

const (
	conditionsNoteID  = "conditions"
	currentHashNoteID = "current-hash"
)

// asksForCompleteReconcile reports whether a note asks for something that exists only after a reconcile
// has written the pool's Secrets.
func asksForCompleteReconcile(n model.NotEvaluated) bool {
	return n.ID == conditionsNoteID || n.ID == currentHashNoteID
}

func missingSecrets(p *nodepool.Pool) model.NotEvaluated {
	if len(p.Secrets) > 0 {
		return missingInputNote(p, "secrets", "the input has some Secrets of namespace "+p.ControlPlaneNamespace+", but only a SecretList proves that there are no others",
			"to find missing and leftover Secrets too, save the Secrets as a SecretList: "+p.ListSecrets())
	}
	return missingInputNote(p, "secrets", "the input has no complete list of the token and user data Secrets in namespace "+p.ControlPlaneNamespace,
		"add the metadata of these Secrets: "+p.ListSecrets())
}

func missingPayloads(p *nodepool.Pool) model.NotEvaluated {
	return missingInputNote(p, "payloads", "the nodes' payload cannot be checked, because the input lacks the data of the pool's token and user data Secrets, or the objects to compare that data with",
		"add the Secrets with their data, or run explain against the cluster with --payloads and permission to read Secrets")
}

func missingWorkload(p *nodepool.Pool) model.NotEvaluated {
	return missingInputNote(p, "workload", p.WorkloadName()+" is not in the input, or does not report its progress",
		"add it to the input: "+shell.Command("kubectl get machinedeployments,machinesets -n %s -o yaml", p.ControlPlaneNamespace)+model.ContextFlag(p.Object))
}

// listCommand suggests a raw API request, because the List of kubectl get does not show whether it is
// complete.
func listCommand(p *nodepool.Pool, resource string) string {
	version := "v1beta1"
	if p.Workload != nil {
		version = p.Workload.Object.Version()
	}
	return shell.Command("kubectl get --raw /apis/cluster.x-k8s.io/%s/namespaces/%s/%s", version, p.ControlPlaneNamespace, resource) + model.ContextFlag(p.Object)
}

// missingSecretUsers asks for the Machines or, if the input has them, for the MachineSets.
func missingSecretUsers(p *nodepool.Pool) model.NotEvaluated {
	if !p.Has.Machines {
		return missingMachines(p)
	}
	return missingInputNote(p, "machines", "the input has no complete list of the pool's MachineSets", "add the list: "+listCommand(p, "machinesets"))
}

func missingMachines(p *nodepool.Pool) model.NotEvaluated {
	command := listCommand(p, "machines")
	if len(p.Machines) > 0 {
		return missingInputNote(p, "machines", "the input has some Machines of the pool, but only a MachineList proves that there are no others", "save the Machines as a MachineList: "+command)
	}
	return missingInputNote(p, "machines", "the input has no complete list of the pool's Machines", "add the list: "+command)
}

// missingConditions names those of the needed conditions that are absent or out of date.
func missingConditions(p *nodepool.Pool, needed ...string) model.NotEvaluated {
	return missingInputNote(p, conditionsNoteID, whyConditionsAreUnusable(p, needed),
		"wait until the HyperShift operator has reconciled the NodePool, and then read the NodePool again with its status")
}

func whyConditionsAreUnusable(p *nodepool.Pool, needed []string) string {
	if len(p.Conditions) == 0 {
		return "the NodePool has no conditions"
	}

	var absent, outdated []string
	for _, typ := range needed {
		if _, found := p.Conditions.Get(typ); !found {
			absent = append(absent, typ)
		} else if _, current := p.Current(typ); !current {
			outdated = append(outdated, typ)
		}
	}

	var reasons []string
	if len(absent) > 0 {
		reasons = append(reasons, "the NodePool's status lacks "+conditionNames(absent))
	}
	if len(outdated) > 0 {
		reasons = append(reasons, conditionNames(outdated)+" of the NodePool may be out of date")
	}
	return cmp.Or(strings.Join(reasons, ", and "), "explain cannot draw a conclusion from "+conditionNames(needed)+" of the NodePool")
}

func missingPayloadCondition(p *nodepool.Pool) model.NotEvaluated {
	return missingConditions(p, nodepool.ValidPayload)
}

func missingHash(p *nodepool.Pool) model.NotEvaluated {
	return missingInputNote(p, currentHashNoteID, "the input does not show which of the pool's Secrets the HyperShift operator keeps up to date",
		"include the NodePool with current conditions, "+p.WorkloadName()+" and all Secrets of namespace "+p.ControlPlaneNamespace)
}

func missingVersion(p *nodepool.Pool) model.NotEvaluated {
	return missingInputNote(p, "release-version", "the release image "+p.ReleaseImage()+" does not show its version",
		"pass the OpenShift version with --assume version=...")
}

func missingCluster(p *nodepool.Pool) model.NotEvaluated {
	return missingInputNote(p, "hosted-cluster", "HostedCluster "+p.Namespace+"/"+p.ClusterName+" is not in the input",
		"add it to the input: "+shell.Command("kubectl get hostedcluster -n %s %s -o yaml", p.Namespace, p.ClusterName)+model.ContextFlag(p.Object))
}

func missingInputNote(p *nodepool.Pool, id, because, how string) model.NotEvaluated {
	return model.NotEvaluated{ID: id, Object: p.Object.Ref(), Because: because, How: how}
}

// noteMissingSecrets adds a note unless the input has all Secrets of the namespace.
func noteMissingSecrets(p *nodepool.Pool, out *model.Sink) {
	if !p.Has.Secrets {
		out.Skip(missingSecrets(p))
	}
}

// noteMissingPayloads says that the data of Secrets was unavailable, if the user asked for it with --payloads.
func noteMissingPayloads(p *nodepool.Pool, out *model.Sink) {
	if p.Params.Payloads {
		out.Skip(missingPayloads(p))
	}
}
