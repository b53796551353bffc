package rules

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/compare"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/sample"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/rollout/internal/stock"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/capacity"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wellknown"
)

var noRoom = Rule{Meta: model.Meta{
	ID: "rollout/no-room", Severity: model.Warning,
	Title: "A rollout or a scale-up needs more hosts or IP addresses than are available",
	Why: "By default, a rollout creates a new machine before it deletes an old one, so it needs a spare host and a spare IP address. " +
		"If every matching BareMetalHost, HetznerBareMetalHost, Tinkerbell Hardware or address of an in-cluster IP pool is in use, the new machine waits forever. The same happens if you scale a pool beyond the available hosts or addresses. " +
		"One spare host or address is enough, even with a higher maxSurge. Hosts and addresses that other pools use do not count as available. " +
		"The rule reports nothing unless the pool's hosts or IP pool are in your manifests or in the base (the state before the change).",
	Fix:    "Add a host or an IP address. Alternatively, if the cluster can do without one node, let the rollout delete an old machine first: set maxSurge: 0 and maxUnavailable: 1 in a MachineDeployment, or maxSurge: 0 in a control plane of at least 3 machines.",
	Source: "the rollout strategies of Cluster API and its control plane providers; the allocators of Metal3, of the Hetzner provider and of the in-cluster IPAM provider",
	Fails:  sample.Update(exampleOnBareMetal("v1.32.4", 3), exampleOnBareMetal("v1.32.1", 3)),
	Passes: sample.Update(exampleOnBareMetal("v1.32.4", 4), exampleOnBareMetal("v1.32.1", 4)),
}, Check: func(change *compare.Change, out *model.Sink) {
	// Package stock counts the hosts and IP addresses that pools share. MayClaim is true for a pool
	// whose machines may take some.
	var needingMachines []compare.Pool
	for p := range change.Pools() {
		if !stock.MayClaim(p) {
			continue
		}
		if replacesMachines(p) || stock.Grows(p) {
			needingMachines = append(needingMachines, p)
		}
	}

	if len(needingMachines) == 0 {
		return
	}

	for _, problem := range change.Base.Problems() {
		if problem.Evidence == capacity.NoteID { // the cluster's hosts or IP pools could not be read
			out.Skip(model.NotEvaluated{ID: capacity.NoteID, Because: problem.Message + ", so it is unknown whether new machines get a host or address", How: problem.How})
		}
	}

	stocks := stock.Count(change, needingMachines)
	for _, p := range needingMachines {
		size := stock.Size(p)
		demand, needsMachines := demandOf(p, size)
		if !needsMachines || size == 0 {
			continue
		}

		for _, use := range stocks.UsedBy(p) {
			if f, short := shortageFinding(p, size, demand, use); short {
				out.Report(f)
			}
		}
	}
}}

func replacesMachines(p compare.Pool) bool { return p.Replaces() && p.How == compare.Replace }

// machineDemand says why a pool needs new machines. Its strategy is zero unless they replace old ones.
type machineDemand struct {
	strategy surgeStrategy
	// purpose is a part of the message, such as "to replace its machines".
	purpose string
}

// demandOf says why a pool needs machines. A rollout whose strategy is unknown counts only if the pool also grows.
func demandOf(p compare.Pool, size int) (_ machineDemand, needsMachines bool) {
	if p.IsCreated() {
		return machineDemand{purpose: "to be created"}, true
	}
	if s, known := surgeStrategyOf(p, size); known && replacesMachines(p) {
		return machineDemand{strategy: s, purpose: "to replace its machines"}, true
	}
	return machineDemand{purpose: "to scale up"}, stock.Grows(p)
}

// shortageFinding reports a pool whose peak need for hosts or addresses exceeds what other pools leave. A
// control plane of three machines that creates a machine first needs four hosts.
func shortageFinding(p compare.Pool, size int, demand machineDemand, use stock.Use) (_ model.Finding, short bool) {
	available := use.Total - use.ByOthers
	afterRollout := size * use.PerNewMachine
	peak := afterRollout
	if demand.strategy.createsFirst {
		peak += use.PerOldMachine // the last old machine stays until the last new one is ready
	}
	if peak <= available {
		return model.Finding{}, false
	}

	have := "there are only " + strconv.Itoa(use.Total)
	if use.Total == 1 {
		have = "there is only 1"
	}
	if use.ByOthers > 0 {
		have += fmt.Sprintf(", and other machines use %d", min(use.ByOthers, use.Total))
	}

	message := fmt.Sprintf("%s needs %d %s %s, but %s", p.Title(), peak, use.Description, demand.purpose, have)
	if afterRollout <= available {
		message += "; " + demand.strategy.alternative
	}

	at := poolspec.SizeOf(p.Object).Replicas
	if p.InTopology() {
		at = p.Entry()
	}
	if !at.Present() {
		at = p.Object.Get("spec")
	}

	f := p.Finding(at, message)
	f.Subject = strings.TrimSpace(f.Subject + " " + use.Name)
	if o := use.Definition; o != nil {
		f.Related = []model.Related{{Subject: o.Kind + "/" + o.Name, Position: o.At(o.Get("spec")), Message: "defines the addresses"}}
	}
	return f, true
}

// exampleOnBareMetal returns a control plane of three machines, and some hosts.
func exampleOnBareMetal(release string, hosts int) []string {
	out := []string{
		strings.Replace(sample.ControlPlane{Version: release}.YAML(), "DockerMachineTemplate", "Metal3MachineTemplate", 1),
		model.ExampleObject(wellknown.InfrastructureV1Beta1, "Metal3MachineTemplate", "prod-1", "spec:\n  template:\n    spec:\n      image: {url: 'http://images.example/node.raw', checksum: 'http://images.example/node.sum'}\n"),
	}
	for i := range hosts {
		out = append(out, model.ExampleObject("metal3.io/v1alpha1", "BareMetalHost", "host-"+strconv.Itoa(i), "spec:\n  online: true\n"))
	}
	return out
}
