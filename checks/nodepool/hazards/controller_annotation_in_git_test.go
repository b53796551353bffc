package hazards

import "testing"

func TestControllerAnnotationInGit(t *testing.T) {
	owned := func(key string) []string {
		return []string{"  namespace: clusters\n", "  namespace: clusters\n  annotations: {hypershift.openshift.io/" + key + ": x}\n"}
	}
	cases := []hazardCase{
		{name: "clean", manifest: renderedPool},
		{name: "user's annotation", manifest: renderedPool, edits: owned("haproxy-image")},
		{name: "dumped", manifest: samplePool},
		{name: "live", manifest: renderedPool, edits: []string{"  namespace: clusters\n", "  namespace: clusters\n  resourceVersion: \"1\"\n  annotations: {hypershift.openshift.io/nodePoolCurrentConfig: x}\n"}},
		{
			name: "rendered workload", manifest: renderedPool + "---\n" + sampleWorkload, want: []string{"warning MachineDeployment/workers"},
			edits: []string{"status: {observedGeneration: 7, replicas: 2, availableReplicas: 2, upToDateReplicas: 2}\n", ""},
		},
		{name: "dumped workload", manifest: renderedPool + "---\n" + sampleWorkload},
	}
	for _, key := range []string{"nodePoolCurrentConfig", "nodePoolCurrentConfigVersion", "nodePoolCurrentRolloutConfig", "nodePoolInProgressRolloutConfig", "nodePoolPlatformMachineTemplate"} {
		cases = append(cases, hazardCase{name: key, manifest: renderedPool, edits: owned(key), want: []string{"warning"}})
	}
	testRule(t, controllerAnnotationInGit, cases)
}
