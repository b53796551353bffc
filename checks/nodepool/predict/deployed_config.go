package predict

import (
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool/payload"
)

// operatorManifests are the names of the MachineConfigs that the operator adds to a payload.
var operatorManifests = []string{"01-kubevirt-network", "20-apiserver-haproxy", "30-fips", "99-worker-ssh"}

// mayHaveUndeployedConfig reports whether repairing the pool may also deploy an earlier edit:
//
//	Monday   One edit adds a ConfigMap to spec.config, and mistypes spec.release.image.
//	         The operator stops at the invalid image, and deploys nothing.
//	Tuesday  The change that is being checked restores the image.
//	         The operator resumes, deploys Monday's ConfigMap, and so replaces every node.
//
// It compares the base, which has Monday's edit, with the ignition payload that the nodes were given.
func (p *pool) mayHaveUndeployedConfig() bool {
	stream := p.before.Find("spec", "osImageStream", "name").Text()
	if stream != "" && stream != p.before.Find("status", "osImageStream", "name").Text() {
		return true // the base asks for an OS image stream that its status does not show yet
	}

	deployed, readable := p.deployedConfig()
	if !readable {
		// Only the token Secret could show that a ConfigMap was dropped from spec.config. A live
		// cluster should have provided that Secret; for files, rely on timestamps instead.
		if p.baseIsFromCluster() {
			return true
		}
		return p.writtenWhileStopped(p.before, "spec", machineConfigs.field) || p.namesNewerConfigMap()
	}

	if !p.before.Find("spec", tuningConfigs.field).Blank() {
		return true // the payload has only what the Node Tuning Operator generates from it, so it cannot be compared
	}

	wanted, complete := p.stateBefore().documents(machineConfigs)
	return !complete || !slices.Equal(userManifests(wanted), userManifests(deployed))
}

// deployedConfig returns the manifests of the deployed payload, from its token Secret.
func (p *pool) deployedConfig() (docs []document, readable bool) {
	deployment := p.basePool.Workload // the MachineDeployment, or the MachineSet of an InPlace pool
	if deployment == nil {
		return nil, false
	}

	for _, s := range p.basePool.Secrets {
		if s.Role != nodepool.TokenSecret || s.Hash != deployment.Hash {
			continue
		}

		packed, _ := payload.Field(s.Object, "config")
		if text, err := payload.Decode(packed); err == nil && text != "" {
			return splitManifests(text), true
		}
	}
	return nil, false
}

// userManifests returns the sorted, normalized manifests that users supplied, so that a payload can be
// compared with the ConfigMaps from which it was generated.
func userManifests(docs []document) []string {
	var texts []string
	for _, d := range docs {
		if slices.Contains(operatorManifests, d.text("metadata", "name")) {
			continue
		}
		delete(d.data, "status") // encoding adds an empty one
		texts = append(texts, strings.TrimSpace(d.hashedText()))
	}

	slices.Sort(texts)
	return texts
}

// namesNewerConfigMap reports whether the base names a ConfigMap that was created after the
// pool's last update of its configuration.
func (p *pool) namesNewerConfigMap() bool {
	updated, _ := p.basePool.Conditions.Get(nodepool.UpdatingConfig)
	if updated.Changed.IsZero() {
		return false
	}

	for _, list := range configLists {
		for _, name := range referenceNames(p.before.Get("spec", list.field)) {
			o := getObject(p.snapshots.base, nodepool.ConfigMapKind, p.before.Namespace, name)
			if o != nil && o.Find("metadata", "creationTimestamp").Time().After(updated.Changed) {
				return true
			}
		}
	}
	return false
}
