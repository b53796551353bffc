package advisory

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

func TestManifestsOfARemovedVersion(t *testing.T) {
	const beta1, beta2 = "cluster.x-k8s.io/v1beta1", "cluster.x-k8s.io/v1beta2"
	cluster := func(apiVersion, metadata string) string {
		return object(apiVersion, "Cluster", "shop", metadata+"| spec: {}")
	}
	appliedBy := func(manager string) string {
		return "resourceVersion: '1', managedFields: [{manager: " + manager + ", operation: Apply, apiVersion: " + beta1 + "}]"
	}
	lastApplied := "resourceVersion: '1', annotations: {" + model.LastApplied + `: '{"apiVersion": "` + beta1 + `"}'}`
	for name, v := range map[string]struct {
		from, to, existing, desired string
		want                        bool
	}{
		"a manifest":                {"v1.15.2", "v1.16.0", cluster(beta1, ""), "", true},
		"a candidate":               {"v1.14.2", "v1.16.0-rc.0", cluster(beta1, ""), "", true},
		"still served":              {"v1.14.2", "v1.15.0", cluster(beta1, ""), "", false},
		"removed before":            {"v1.16.0", "v1.16.1", cluster(beta1, ""), "", false},
		"migrated in the change":    {"v1.15.2", "v1.16.0", cluster(beta1, ""), cluster(beta2, ""), false},
		"only read in that version": {"v1.15.2", "v1.16.0", cluster(beta1, "resourceVersion: '1'"), "", false},
		"applied by Flux":           {"v1.15.2", "v1.16.0", cluster(beta2, appliedBy("kustomize-controller")), "", true},
		"applied by Cluster API":    {"v1.15.2", "v1.16.0", cluster(beta2, appliedBy("capi-topology")), "", false},
		"applied by kubectl":        {"v1.15.2", "v1.16.0", cluster(beta2, lastApplied), "", true},
		"a provider's own kind":     {"v1.15.2", "v1.16.0", plane("RKE2", ""), "", false},
	} {
		in := Input{Existing: snapshot(t, v.existing)}
		in.Changes = Changes(snapshot(t, operator("Core", "cluster-api", v.from)).All(), snapshot(t, operator("Core", "cluster-api", v.to)).All())
		if v.desired != "" {
			in.Desired = snapshot(t, v.desired)
		}
		found := slices.ContainsFunc(Assess(in).Result().Findings, func(f model.Finding) bool { return f.Rule == apiVersionRemovedRule.ID })
		assert.Equal(t, v.want, found, name)
	}
}

func TestManifestsThatAreNoLongerServed(t *testing.T) {
	manifest := object("cluster.x-k8s.io/v1beta1", "Cluster", "shop", "| spec: {}")
	for name, v := range map[string]struct {
		from, to string
		want     int
	}{
		"removed before":        {"v1.16.0", "v1.16.1", 1},
		"still served":          {"v1.15.0", "v1.15.1", 0},
		"Assess tells of it":    {"v1.15.0", "v1.16.0", 0},
		"the upgrade is undone": {"v1.16.0", "v1.15.1", 0},
	} {
		desired := snapshot(t, manifest).With(snapshot(t, operator("Core", "cluster-api", v.to)).All()...)
		assert.Len(t, Unserved(snapshot(t, operator("Core", "cluster-api", v.from)), desired).Findings, v.want, name)
	}
}
