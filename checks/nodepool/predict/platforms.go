package predict

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// platform describes how the HyperShift operator builds a machine template from a NodePool's
// spec.platform.NAME. Machines are replaced when the template's hash changes. To predict that, the block is
// flattened into templateSettings, a map from path to value, before and after a change. Both maps are
// normalized, so that they are equal if they give the same template. On AWS:
//
//	rootVolume: {size: 120}             ->  rootVolume.size=120, rootVolume.type=gp3
//	rootVolume: {size: 120, type: gp3}  ->  the same, so adding the type replaces no machine
type platform struct {
	// fields are those whose effect is known.
	fields []string
	// ignored are the fields among them that the template's hash leaves out.
	ignored []string
	// ignoredSince is the first operator release that ignores them, or "" if all do.
	ignoredSince string
	// bootImageFields override the boot image of the release.
	bootImageFields []string
	// normalize drops the settings that the operator ignores, fills in its defaults, and adds what it
	// reads from the HostedCluster hc. block is spec.platform.NAME, with CRD defaults already applied.
	normalize func(s templateSettings, block, hc model.Value)
}

// platforms follow hypershift-operator/controllers/nodepool at v0.1.89. networkInterfaceType is newer than that.
var platforms = map[string]platform{
	"agent": {fields: []string{"agentLabelSelector"}, normalize: normalizeAgent},
	"aws": {
		fields:          strings.Fields("ami cpuOptions imageType instanceProfile instanceType networkInterfaceType placement resourceTags rootVolume securityGroups subnet"),
		bootImageFields: []string{"ami"}, normalize: normalizeAWS,
		ignored: []string{"resourceTags"}, ignoredSince: "0.1.64",
	},
	"azure": {
		fields:          strings.Fields("availabilityZone diagnostics encryptionAtHost image ipForwarding osDisk subnetID vmSize"),
		bootImageFields: []string{"image.imageID", "image.azureMarketplace.sku"}, normalize: normalizeAzure,
	},
	"gcp": {
		fields:          strings.Fields("bootDisk image machineType networkTags onHostMaintenance provisioningModel resourceLabels serviceAccount subnet zone"),
		bootImageFields: []string{"image"}, normalize: normalizeGCP,
		ignored: []string{"resourceLabels"},
	},
	"kubevirt": {
		fields:          strings.Fields("additionalNetworks attachDefaultNetwork compute hostDevices networkInterfaceMultiqueue nodeSelector rootVolume"),
		bootImageFields: []string{"rootVolume.diskImage.containerDiskImage"}, normalize: normalizeKubeVirt,
	},
	"openstack": {
		fields:          strings.Fields("additionalPorts availabilityZone flavor imageName"),
		bootImageFields: []string{"imageName"}, normalize: normalizeOpenStack,
	},
	"powervs": {
		fields:          strings.Fields("image imageDeletePolicy memoryGiB processorType processors storageType systemType"),
		bootImageFields: []string{"image"}, normalize: normalizePowerVS,
		ignored: []string{"storageType", "imageDeletePolicy"}, // they configure the image import
	},
}

func normalizeAgent(s templateSettings, block, _ model.Value) {
	if block.Find("agentLabelSelector").Exists() {
		s["agentLabelSelector"] = "" // an empty selector hashes differently from none
	}
}

func normalizeAWS(s templateSettings, block, hc model.Value) {
	s.dropUnless("imageType", "Windows")
	// The image type and the region only select the default AMI.
	if s["ami"] != "" {
		s.drop("imageType")
	} else {
		s.addClusterFields(hc, "spec.platform.aws.region")
	}

	if s["instanceProfile"] == hc.Find("spec", "infraID").Text()+"-worker-profile" {
		s.drop("instanceProfile")
	}

	s.setDefault("rootVolume.size", "16")
	if block.Find("rootVolume").Exists() {
		s.setDefault("rootVolume.type", "gp3")
	}

	market := cmp.Or(s["placement.marketType"], s["placement.capacityReservation.marketType"])
	usesReservation := s["placement.tenancy"] != "host" && s["placement.capacityReservation.id"] != ""
	if market == "" && usesReservation {
		market = "CapacityBlocks"
	}
	// Both spellings get the result, so that the one that was edited is named as the cause.
	s["placement.marketType"] = market
	s["placement.capacityReservation.marketType"] = market
}

func normalizeAzure(s templateSettings, _, hc model.Value) {
	const generation = "image.azureMarketplace.imageGeneration"
	s.dropUnless(generation, "Gen1")
	if s["image.azureMarketplace.sku"] != "" {
		s.drop(generation) // it only selects among the images of the release
	}
	s.dropUnless("osDisk.persistence", "Ephemeral")
	s.dropUnless("ipForwarding", "AllowAllAddresses")
	s.addClusterFields(hc, "spec.platform.azure.containerRegistry.credentials.managedIdentity.resourceID")
}

func normalizeGCP(s templateSettings, block, hc model.Value) {
	s.setDefault("subnet", hc.Follow("spec.platform.gcp.networkConfig.privateServiceConnectSubnet.name").Text())
	s.setDefault("bootDisk.diskSizeGB", "64")
	s.setDefault("bootDisk.diskType", "pd-balanced")
	if provisioning := s["provisioningModel"]; provisioning == "Spot" || provisioning == "Preemptible" {
		s.setDefault("onHostMaintenance", "TERMINATE")
	}

	s.setDefault("onHostMaintenance", "MIGRATE")
	if account := block.Find("serviceAccount"); account.Exists() && account.Find("scopes").Blank() {
		for i, scope := range strings.Fields("devstorage.read_only logging.write monitoring.write servicecontrol service.management.readonly trace.append") {
			s[fmt.Sprintf("serviceAccount.scopes[%d]", i)] = "https://www.googleapis.com/auth/" + scope
		}
	}
}

func normalizeKubeVirt(s templateSettings, _, hc model.Value) {
	// The hash sees the canonical text: 8192Mi is 8Gi, but the same size in bytes is not.
	for _, path := range []string{"compute.memory", "rootVolume.persistent.size"} {
		if hugeExponent.MatchString(s[path]) {
			continue
		}
		if q, err := resource.ParseQuantity(s[path]); err == nil {
			s[path] = q.String()
		}
	}

	s.drop("rootVolume.type")
	s.dropUnless("rootVolume.cacheStrategy.type", "PVC")
	if s["rootVolume.diskImage.containerDiskImage"] != "" {
		s.drop("rootVolume.cacheStrategy")
	}
	s.addClusterFields(hc, "spec.platform.kubevirt.credentials.infraNamespace")
}

// hugeExponent matches quantities that would take minutes to parse.
var hugeExponent = regexp.MustCompile(`[eE][-+]?\d{3}`)

func normalizeOpenStack(s templateSettings, block, hc model.Value) {
	ports := block.Find("additionalPorts").Items()
	if len(ports) == 0 || !hc.Follow("spec.platform.openstack.subnets").Blank() {
		s.drop("additionalPorts")
		return
	}

	// The ports count only while the cluster has no subnets. This key disappears with them, so that the
	// report names the subnets as the cause.
	s["spec.platform.openstack.subnets"] = ""
	for i, port := range ports {
		// The operator writes its own description and keeps only the last address pair.
		path := fmt.Sprintf("additionalPorts[%d].", i)
		s.drop(path+"description", path+"allowedAddressPairs")
		for _, pair := range port.Find("allowedAddressPairs").Items() {
			s[path+"allowedAddressPairs"] = pair.Find("ipAddress").Text()
		}
	}
}

func normalizePowerVS(s templateSettings, block, hc model.Value) {
	if _, integer := block.Find("processors").Int(); integer {
		s["processors"] += " as a number" // 1 and "1" hash differently
	}
	s.addClusterFields(hc, "spec.platform.powervs.serviceInstanceID", "spec.platform.powervs.subnet")
}
