package render

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	// The templates of clusterctl take the size of a pool from WORKER_MACHINE_COUNT.
	containsMachineKey = regexp.MustCompile(machineKeys + `|(?i:machineCount)`)
	isMachineKey       = regexp.MustCompile(`^` + machineKeys + `$`)
	wordSeparators     = strings.NewReplacer("_", "", "-", "")

	// otherControlPlane matches the control planes that have no machines, as in Cilium's bgpControlPlane.
	// It must not match the end of a cluster's name, as in HONG_KONG_CONTROL_PLANE_FLAVOR.
	otherControlPlane = regexp.MustCompile(`(?i)(bgp|istio|kuma|linkerd|mesh|^flux|^kong)controlPlane`)
	// controlPlaneClientKey matches what a client needs to use or watch a control plane. It leaves out hosts, ports
	// and IP addresses, because templates write CONTROL_PLANE_ENDPOINT_IP into each machine's kube-vip manifest.
	controlPlaneClientKey = regexp.MustCompile(`(?i)controlPlane(api|server|endpoint|base|public|internal|external|auth|access)*` +
		`(url|uri|token|apiKey|username|password|clientId|clientSecret|dashboard(url)?|alert|monitoring)s?(enabled)?$`)

	// podLabelFields have labels as their keys, as in nodeSelector: {nodepool: web}.
	podLabelFields = []string{"nodeSelector", "podLabels", "matchLabels"}
	// panelFields hold the panels of a Grafana dashboard, whose keys include the names of columns, such as instance_type.
	panelFields = []string{"panels", "rows", "__elements"}
)

// EditsMachineValues reports whether two versions of a ConfigMap or Secret differ at a key that suggests
// machines, or anywhere in a values document that has such a key. Either may be nil. Here, every edit counts
// except one of OWNER:
//
//	data:
//	  OWNER: shop
//	  KUBERNETES_VERSION: v1.33.1
//	  values.yaml: |
//	    kubernetesVersion: v1.33.1
//	    workers: {web: {replicas: 5}}
func EditsMachineValues(parse manifest.Parser, before, after *model.Object) bool {
	return !maps.Equal(machineValuesOf(parse, before), machineValuesOf(parse, after))
}

// EditsMachineVariables is EditsMachineValues for the inline variables of a Flux Kustomization.
func EditsMachineVariables(before, after *Unit) bool {
	if before.Definition == nil || after.Definition == nil {
		return false
	}
	variablesOf := func(u *Unit) map[string]string {
		return machineVariablesIn(u.Definition.Find("spec", "postBuild", "substitute"))
	}
	return !maps.Equal(variablesOf(before), variablesOf(after))
}

// machineValuesOf returns the entries of a ConfigMap or Secret that suggest machines.
func machineValuesOf(parse manifest.Parser, o *model.Object) map[string]string {
	if o == nil {
		return nil
	}
	values := machineVariablesIn(o.Find("spec", "encryptedData")) // the keys of a SealedSecret
	for key, text := range manifest.DecodedData(o) {
		isNamedAfterMachines := keySuggestsMachines(key)
		if !isNamedAfterMachines && !containsMachineKey.MatchString(wordSeparators.Replace(text)) {
			continue
		}

		file := parse("values.yaml", []byte(text), manifest.WithoutPositions)
		switch {
		case isNamedAfterMachines && (file.Err != nil || len(file.Other) != 1 || !isDashboard(file.Other[0])):
			values[key] = text
		case file.Err != nil && machineValuesPattern.MatchString(wordSeparators.Replace(text)): // It may be valid after substitution.
			values[key] = text
		case slices.ContainsFunc(file.Other, hasMachineKey): // Kubernetes objects, as for a ClusterResourceSet, are not values.
			values[key] = manifest.Hash(lists.Map(file.Other, func(v model.Value) string { return manifest.Canonical(manifest.LastKeyWins(v)) })...)
		}
	}
	return values
}

// MachineKeysOf lists the keys of a values document that suggest machines. A nested key must match as a whole, because
// the settings of other tools have keys such as bumpKubernetesVersion.
func MachineKeysOf(values model.Value) []string {
	return lists.SortedUnique(slices.AppendSeq(wholeMachineKeysIn(values), maps.Keys(machineVariablesIn(values))))
}

func wholeMachineKeysIn(v model.Value) []string {
	keys := lists.FlatMap(v.Items(), wholeMachineKeysIn)
	for key, field := range v.Fields() {
		if isMachineKey.MatchString(wordSeparators.Replace(key)) {
			keys = append(keys, key)
		}
		if !hasFreeKeys(v, key) {
			keys = append(keys, wholeMachineKeysIn(field)...)
		}
	}
	return keys
}

// hasFreeKeys reports whether the keys below a field are labels or the names of columns, and so suggest nothing.
func hasFreeKeys(parent model.Value, field string) bool {
	return slices.Contains(podLabelFields, field) || slices.Contains(panelFields, field) && isDashboard(parent)
}

func machineVariablesIn(variables model.Value) map[string]string {
	values := map[string]string{}
	for key, field := range variables.Fields() {
		if keySuggestsMachines(key) {
			values[key] = manifest.Canonical(field)
		}
	}
	return values
}

func hasMachineKey(v model.Value) bool {
	for key, field := range v.Fields() {
		if keySuggestsMachines(key) || !hasFreeKeys(v, key) && hasMachineKey(field) {
			return true
		}
	}
	return slices.ContainsFunc(v.Items(), hasMachineKey)
}

// isDashboard recognizes a Grafana dashboard by its panels, which older dashboards arrange in rows. Its file name
// proves nothing, because Helm also reads values from JSON.
func isDashboard(v model.Value) bool {
	isPanel := func(item model.Value) bool { return item.Find("type").Present() || item.Find("title").Present() }
	hasPanels := func(parent model.Value) bool { return slices.ContainsFunc(parent.Find("panels").Items(), isPanel) }
	return hasPanels(v) || slices.ContainsFunc(v.Find("rows").Items(), hasPanels)
}

// keySuggestsMachines is true for instanceType, WORKER_INSTANCE_TYPE and node-pools.yaml. It is false for
// CONTROL_PLANE_URL, for the label node-role.kubernetes.io/control-plane, and for the dashboard control-plane.json.
func keySuggestsMachines(key string) bool {
	key = wordSeparators.Replace(key)
	switch extension := path.Ext(key); extension {
	case ".yaml", ".yml":
		return isMachineKey.MatchString(strings.TrimSuffix(key, extension))
	case ".json", ".rules", ".sh", ".md", ".crt":
		return false
	}
	key = controlPlaneClientKey.ReplaceAllString(key, "")
	key = otherControlPlane.ReplaceAllString(key, "")
	return !strings.Contains(key, "/") && containsMachineKey.MatchString(key)
}
