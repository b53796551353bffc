package reconcile

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/hypershift/hosted"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
)

// Stop is a mistake that the API server accepts, but at which every reconcile of the NodePool ends.
type Stop struct {
	Step Step
	// At is the field of the NodePool that leads to the mistake.
	At      model.Value
	Message string
	// Advice says how to correct the mistake.
	Advice string
}

// Input is a NodePool with what the operator reads for it.
type Input struct {
	Pool *model.Object
	// Cluster is the HostedCluster, or nil if the input lacks it.
	Cluster *model.Object
	// Snapshots are searched for Secrets and ConfigMaps, in order. An entry may be nil.
	Snapshots []*model.Snapshot
}

// Stops returns the mistakes that the objects' fields show, in the operator's order. It compares no
// releases, and does not read the manifests inside ConfigMaps.
func Stops(in Input) []Stop {
	stops := slices.Concat(in.managementStops(), in.referenceStops(), in.proxyStops(), in.platformMismatchStops(), in.kubeVirtStops(), in.nodeLabelStops())
	if !ManagesMachines(in.Pool) {
		stops = slices.DeleteFunc(stops, func(s Stop) bool { return s.Step == Workload })
	}

	slices.SortStableFunc(stops, func(a, b Stop) int { return cmp.Compare(a.Step, b.Step) })
	return stops
}

// ManagesMachines is false if the user provisions the machines. The operator then skips the step
// Workload, which writes the MachineDeployment.
func ManagesMachines(pool *model.Object) bool {
	platform := pool.Find("spec", "platform")
	return platform.Find("type").Text() != "None" && platform.Find("ibmcloud", "providerType").Text() != "UPI"
}

const addRollingUpdate = "add rollingUpdate: {maxSurge: 1, maxUnavailable: 0} beside the strategy"

func (in Input) managementStops() []Stop {
	management := in.Pool.Get("spec", "management")
	if poolspec.OwnStrategy(in.Pool).InPlace() {
		return inPlaceLimitStops(management.Get("inPlace", "maxUnavailable"))
	}

	// The API server defaults spec.management.replace only as a whole.
	replace := management.Get("replace")
	strategy := replace.Get("strategy")
	switch {
	case replace.IsMap() && !strategy.Present():
		advice := "set spec.management.replace.strategy to RollingUpdate"
		if !replace.Get("rollingUpdate").Exists() {
			advice += ", and " + addRollingUpdate
		}
		return []Stop{{Management, replace, "spec.management.replace requires a strategy", advice}}
	case strategy.Text() == "RollingUpdate" && !replace.Get("rollingUpdate").Exists():
		return []Stop{{Management, strategy, "strategy RollingUpdate requires spec.management.replace.rollingUpdate", addRollingUpdate}}
	}
	return nil
}

func inPlaceLimitStops(limit model.Value) []Stop {
	if limit.Tag() != "!!str" || poolspec.IsUnknownText(limit.Text()) {
		return nil
	}

	text := intstr.FromString(limit.Text())
	if _, err := intstr.GetScaledValueFromIntOrPercent(&text, 1, false); err != nil {
		return []Stop{{Workload, limit, "spec.management.inPlace.maxUnavailable must be a percentage, or a number without quotes", "write a value such as 1 or 10%"}}
	}
	return nil
}

// proxyStops never quotes the proxy's address, which may contain a password.
func (in Input) proxyStops() []Stop {
	if in.Cluster == nil || !hosted.UsesProxy(in.Cluster.Value) {
		return nil
	}

	address := in.Cluster.Follow("spec.configuration.proxy.httpsProxy").Text()
	if poolspec.IsUnknownText(address) {
		return nil
	}
	if parsed, err := url.Parse(address); err == nil && parsed.Scheme != "" {
		return nil
	}

	message := "spec.configuration.proxy.httpsProxy of HostedCluster " + in.Cluster.Name + " is not a URL with a scheme, such as http://"
	return []Stop{{Proxy, in.Pool.Get("spec", "clusterName"), message, "begin the proxy's address with http:// or https://"}}
}

func (in Input) platformMismatchStops() []Stop {
	poolPlatform := in.Pool.Get("spec", "platform", "type")
	needsCluster := poolPlatform.Text() == "AWS" || poolPlatform.Text() == "GCP"
	if in.Cluster == nil || !needsCluster {
		return nil
	}

	platform := in.Cluster.Find("spec", "platform")
	clusterPlatform := cmp.Or(platform.Find("type").Text(), poolPlatform.Text())
	switch {
	case clusterPlatform == poolPlatform.Text(), poolspec.IsUnknownText(clusterPlatform):
		return nil
	case platform.Find(strings.ToLower(poolPlatform.Text())).Exists():
		return nil
	}
	message := "the pool's platform is " + poolPlatform.Text() + ", but that of HostedCluster " + in.Cluster.Name + " is " + clusterPlatform
	return []Stop{{Platform, poolPlatform, message, "create the pool with the platform " + clusterPlatform + ", or in another HostedCluster"}}
}

func (in Input) kubeVirtStops() []Stop {
	vm := in.Pool.Get("spec", "platform", "kubevirt")

	var stops []Stop
	if network := vm.Get("attachDefaultNetwork"); poolspec.IsFalse(network) && vm.Get("additionalNetworks").Blank() {
		stops = append(stops, Stop{Platform, network, "attachDefaultNetwork: false requires additionalNetworks", "add a network to spec.platform.kubevirt.additionalNetworks, or remove attachDefaultNetwork"})
	}
	if volume := vm.Get("rootVolume"); volume.Get("type").Text() == "Persistent" && !volume.Get("persistent").Exists() {
		stops = append(stops, Stop{Platform, volume, "a rootVolume of type Persistent requires the field persistent", "give the rootVolume a size, as in persistent: {size: 32Gi}"})
	}
	return stops
}

// machineLabelPrefix is put before each of spec.nodeLabels, to make a label of the Machines.
const machineLabelPrefix = "managed.hypershift.openshift.io."

const (
	labelKeyAdvice   = "use a key such as example.com/name, whose name has at most 63 letters, digits, '-', '_' and '.'"
	labelValueAdvice = "use at most 63 letters, digits, '-', '_' and '.', and begin and end with a letter or digit"
)

// nodeLabelStops finds labels that the API server refuses on a Machine. For an InPlace pool, the
// operator writes them only to the template of the MachineSet.
func (in Input) nodeLabelStops() []Stop {
	if poolspec.OwnStrategy(in.Pool).InPlace() {
		return nil
	}

	var stops []Stop
	for key, value := range in.Pool.Get("spec", "nodeLabels").Fields() {
		switch {
		case poolspec.IsUnknownText(key), poolspec.IsUnknownText(value.Text()):
			continue
		case len(validation.IsQualifiedName(machineLabelPrefix+key)) > 0:
			stops = append(stops, Stop{Workload, value, "spec.nodeLabels gives the Machines the label " + machineLabelPrefix + key + ", whose name is too long or not valid", labelKeyAdvice})
		case len(validation.IsValidLabelValue(value.Text())) > 0:
			stops = append(stops, Stop{Workload, value, "the value of " + key + " in spec.nodeLabels is not a valid label value", labelValueAdvice})
		}
	}
	return stops
}
