package pipeline_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/pipeline"
)

func overlay(kind string) string {
	return `#@overlay/match by=overlay.subset({"kind": "` + kind + `"})` + "\n---\nspec: {}\n"
}

func TestWhichOverlaysSelectMachines(t *testing.T) {
	for name, tc := range map[string]struct {
		file, before, after string
		want                bool
	}{
		"one that now selects a pool":   {"a.yaml", overlay("Deployment"), overlay("MachineDeployment"), true},
		"one that selected a pool":      {"a.yaml", overlay("MachineDeployment"), overlay("Deployment"), true},
		"the second overlay of a file":  {"a.yaml", "", overlay("Deployment") + overlay("NodePool"), true},
		"the second kind of an overlay": {"a.yaml", "", "#@overlay/match by=overlay.or_op(overlay.subset({'kind':'Job'}), overlay.subset({'kind' : 'Cluster'}))", true},
		"not one for a workload":        {"a.yaml", "", overlay("Deployment"), false},
		"not a kind outside of a match": {"a.yaml", "", overlay("Deployment") + `ref: {"kind": "MachineDeployment"}`, false},
		"not an example in a document":  {"a.md", "", overlay("MachineDeployment"), false},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, changedFile(t, tc.file, file(tc.file, tc.before), file(tc.file, tc.after)).OverlaysMachines())
		})
	}
}

func TestWhichKindsAreOverlaidWithAText(t *testing.T) {
	const annotation = "kapp.k14s.io/versioned"
	versioned := overlay("DockerMachineTemplate") + "metadata: {annotations: {" + annotation + ": ''}}"
	for name, tc := range map[string]struct {
		before, after string
		want          []string
	}{
		"those of an unchanged overlay":   {file("a.yaml", versioned), file("a.yaml", versioned), []string{"DockerMachineTemplate"}},
		"not those of a removed overlay":  {file("a.yaml", versioned), "", nil},
		"not those of an ignored overlay": {"", file("ignored.yaml", versioned), nil},
		"not those of another overlay":    {"", file("a.yaml", overlay("DockerMachineTemplate")), nil},
	} {
		t.Run(name, func(t *testing.T) {
			assert.Equal(t, tc.want, compared(t, tc.before, tc.after, pipeline.Mode{}).KindsOverlaidWith(annotation))
		})
	}
}
