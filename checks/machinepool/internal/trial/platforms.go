package trial

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/zclconf/go-cty/cty"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// platforms are by the type of the group.
var platforms = map[string]*Platform{
	"aws_autoscaling_group":                        ec2,
	"aws_eks_node_group":                           ec2,
	"google_compute_region_instance_group_manager": computeEngine,
	"google_compute_instance_group_manager":        computeEngineZone,
	"azurerm_linux_virtual_machine_scale_set":      azure,
	"azurerm_windows_virtual_machine_scale_set":    azure,
	"oci_core_instance_pool":                       oci,
}

func hostName(m Member) string { return fmt.Sprintf("node-%04d", m.Number) }

var (
	gceID = regexp.MustCompile(`^gce://[^/]+/[^/]+/[^/]+$`)
	// STOPPING and TERMINATED are left out, because an instance that is being deleted has them too.
	gceStates = map[State]string{Running: "RUNNING", Starting: "STAGING", Stopping: "SUSPENDING", Stopped: "SUSPENDED"}
)

var computeEngine = &Platform{
	Name:       hostName,
	IDEnding:   func(m Member) string { return "/" + m.Zone + "/" + hostName(m) },
	IDPattern:  gceID,
	Zonal:      true,
	states:     gceStates,
	attributes: gceAttributes,
}

var computeEngineZone = &Platform{
	Name:       hostName,
	IDEnding:   func(m Member) string { return "/" + hostName(m) },
	IDPattern:  gceID,
	states:     gceStates,
	attributes: gceAttributes,
}

func gceLink(m Member) cty.Value {
	return cty.StringVal("https://www.googleapis.com/compute/v1/projects/example/zones/" + m.Zone + "/instances/" + hostName(m))
}

func gceAttributes(p *Platform, r *Run, source *Resource) map[string]cty.Value {
	switch source.Declared.Type {
	case "google_compute_instance_group":
		return p.describe(r, gceLink)
	case "google_compute_region_instance_group":
		return p.describe(r, func(m Member) cty.Value {
			return openObject(map[string]cty.Value{"instance": gceLink(m), "status": cty.StringVal(p.states[m.State])})
		})
	}
	return nil
}

func azureInstanceID(m Member) string { return strconv.Itoa(1000 + m.Number) }

var azure = &Platform{
	Name:       azureInstanceID,
	IDEnding:   func(m Member) string { return "/virtualMachines/" + azureInstanceID(m) },
	IDPattern:  regexp.MustCompile(`^azure:///subscriptions/[^/]+/resourceGroups/[^/]+/providers/Microsoft\.Compute/virtualMachineScaleSets/[^/]+/virtualMachines/\d+$`),
	states:     map[State]string{Running: "running", Starting: "starting", Stopping: "stopping", Stopped: "deallocated"},
	attributes: azureAttributes,
	groupID:    scaleSetID,
}

func scaleSetID(group *Resource) string {
	name, _ := Text(Exact(group.Value("name")))
	return "/subscriptions/example/resourceGroups/example/providers/Microsoft.Compute/virtualMachineScaleSets/" + cmp.Or(name, "example")
}

func azureAttributes(p *Platform, r *Run, source *Resource) map[string]cty.Value {
	if source.Declared.Type != "azurerm_virtual_machine_scale_set" {
		return nil
	}
	return p.describe(r, func(m Member) cty.Value {
		return openObject(map[string]cty.Value{
			"instance_id":          cty.StringVal(p.Name(m)),
			"name":                 cty.StringVal("set_" + p.Name(m)),
			"computer_name":        cty.StringVal("host" + p.Name(m)),
			"virtual_machine_id":   cty.StringVal("00000000-0000-0000-0000-00000000" + p.Name(m)),
			"zone":                 cty.StringVal(m.Zone),
			"power_state":          cty.StringVal(p.states[m.State]),
			"private_ip_address":   cty.StringVal(m.address()),
			"latest_model_applied": cty.BoolVal(!m.Outdated),
		})
	})
}

func ocid(m Member) string { return "ocid1.instance.oc1.." + hostName(m) }

var oci = &Platform{
	Name:       hostName,
	IDEnding:   ocid,
	IDPattern:  regexp.MustCompile(`^(oci://)?ocid1\.[^/]+$`),
	states:     map[State]string{Running: "Running", Starting: "Provisioning", Stopping: "Stopping", Stopped: "Stopped"},
	attributes: ociAttributes,
}

func ociAttributes(p *Platform, r *Run, source *Resource) map[string]cty.Value {
	if source.Declared.Type != "oci_core_instance_pool_instances" || len(source.Find("filter")) > 0 {
		return nil
	}

	// The case of the states is not documented, so the module's own spelling is believed.
	capitals := false
	r.root.module.Walk(func(m *module.Module) {
		for _, f := range m.Files {
			capitals = capitals || bytes.Contains(f.Source, []byte("RUNNING"))
		}
	})

	return p.describe(r, func(m Member) cty.Value {
		state := p.states[m.State]
		if capitals {
			state = strings.ToUpper(state)
		}
		return openObject(map[string]cty.Value{"id": cty.StringVal(ocid(m)), "display_name": cty.StringVal(hostName(m)), "state": cty.StringVal(state)})
	})
}
