package render

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/repo/manifest"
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
)

// EditsMachineValues reports whether two versions of a ConfigMap or Secret differ at or below a key that
// suggests machines. Either may be nil. An edit of the first two values counts, and one of the last does not:
//
//	data:
//	  KUBERNETES_VERSION: v1.33.1
//	  values.yaml: |
//	    machineDeployments: {web: {replicas: 5}}
//	    owner: shop
func EditsMachineValues(parse manifest.Parser, before, after *model.Object) bool {
	return !maps.Equal(machineValuesOf(parse, before), machineValuesOf(parse, after))
}

// EditsMachineVariables is EditsMachineValues for the inline variables of a Flux Kustomization.
func EditsMachineVariables(before, after *Unit) bool {
	if before.Definition == nil || after.Definition == nil {
		return false
	}
	variablesOf := func(u *Unit) map[string]string {
		return machineValuesBelow(u.Definition.Find("spec", "postBuild", "substitute"), "")
	}
	return !maps.Equal(variablesOf(before), variablesOf(after))
}

// machineValuesOf returns the values of the keys that suggest machines, by their paths.
func machineValuesOf(parse manifest.Parser, o *model.Object) map[string]string {
	if o == nil {
		return nil
	}
	values := machineValuesBelow(o.Find("spec", "encryptedData"), "") // the keys of a SealedSecret
	for key, text := range manifest.DecodedData(o) {
		if keySuggestsMachines(key) {
			values[key] = text
			continue
		}
		if !containsMachineKey.MatchString(wordSeparators.Replace(text)) {
			continue
		}

		const withoutPositions = 0
		file := parse("values.yaml", []byte(text), withoutPositions)
		switch {
		case file.Err != nil && machineValuesPattern.MatchString(text): // It may be valid after substitution.
			values[key] = text
		case len(file.Other) > 0: // Kubernetes objects, as for a ClusterResourceSet, are not values.
			maps.Copy(values, machineValuesBelow(file.Document(), key))
		}
	}
	return values
}

func machineValuesBelow(v model.Value, prefix string) map[string]string {
	values := map[string]string{}
	for i, item := range v.Items() {
		maps.Copy(values, machineValuesBelow(item, prefix+"/"+strconv.Itoa(i)))
	}
	for key, field := range v.Fields() {
		if keySuggestsMachines(key) {
			values[prefix+"/"+key] = manifest.Canonical(field)
		} else if !slices.Contains(podLabelFields, key) {
			maps.Copy(values, machineValuesBelow(field, prefix+"/"+key))
		}
	}
	return values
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
