package evaluate_test

import (
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/plugin/internal/gate/evaluate"
)

func TestFewerMachines(t *testing.T) {
	resized := func(manifests string, pairs ...string) sides { return replacing(synced(manifests, ""), pairs...) }
	const warning = "warning rollout/scale-down"
	autoscaled := with(nodePool, "replicas: 3", "autoScaling: {min: 1, max: 9}")
	controlPlane := object("controlplane.cluster.x-k8s.io/v1alpha1", "KamajiControlPlane", "shop", "spec: {replicas: 3, version: v1.32.1}")
	set := workers("MachineSet", "", "3", "Docker")
	testScenarios(t, wholeFolders, map[string]scenario{
		"lower replicas are counted":                      {change: resized(web, "replicas: 3", "replicas: 1"), says: "web: rolls no, 1 machines, 2 scaled down", omits: warning},
		"so are those of a NodePool":                      {change: resized(nodePool, "replicas: 3", "replicas: 1"), says: "nodes: rolls no..., 2 scaled down", omits: warning},
		"so are those of a topology entry":                {change: resized(topologyCluster, "replicas: 4", "replicas: 1"), says: "posts: rolls no..., 3 scaled down", omits: warning},
		"zero gets a warning":                             {change: resized(web, "replicas: 3", "replicas: 0"), says: warning + "...to zero"},
		"so does a smaller control plane":                 {change: resized(topologyCluster, "replicas: 3", "replicas: 1"), says: warning + "...the control plane shrinks"},
		"a hosted one only loses pods":                    {change: resized(controlPlane, "replicas: 3", "replicas: 1"), omits: "2 scaled down"},
		"a maximum below the size cuts it":                {change: resized(workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker"), "'9'", "'2'"), says: warning + "...maximum of 2"},
		"one at the written size may, too":                {change: resized(workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker"), "'9'", "'3'"), says: warning + "...may have grown"},
		"one that stays does not":                         {change: resized(workers("MachineDeployment", minSize+", "+maxSize, "12", "Docker"), "min-size: '0'", "min-size: '1'"), omits: warning},
		"the maximum of an infrastructure pool counts":    {change: resized(machinePool+instances, "maxSize: 9", "maxSize: 2"), says: "spot: rolls no..., 3 scaled down"},
		"replicas in place of autoscaling get a warning":  {change: sides{synced(autoscaled, ""), synced(nodePool, "")}, says: warning + "...every machine above 3"},
		"a dropped size is a deletion, and no scale-down": {change: resized(nodePool, "  replicas: 3\n", ""), blocked: notAllowed, says: "nodes: rolls yes Deleted..., 0 scaled down"},
		"a MachineSet that grows gets no verdict":         {change: resized(set, "replicas: 3", "replicas: 5"), omits: "web: rolls"},
		"nor does one that shrinks outside the selection": {change: resized(set, "replicas: 3", "replicas: 1"), option: leavingOut("web"), omits: "web: rolls"},
		"a lower size does not hide another edit of one": {
			change: resized(set, "replicas: 3", "replicas: 1", "matchLabels: {pool: web}", "matchLabels: {}"), blocked: "spec.selector",
		},
	})
	testScenarios(t, revisions, map[string]scenario{
		"between revisions too": {change: resized(web, "replicas: 3", "replicas: 1"), says: "2 scaled down"},
	})
	testScenarios(t, partialFolders, map[string]scenario{
		"a cluster shows the size that a maximum cuts": {
			change: sides{file("dump.yaml", stored(autoscaled)+"status: {replicas: 6}"), file("pool.yaml", with(autoscaled, "max: 9", "max: 4"))}, says: "2 scaled down",
		},
	})
}

func TestALargeScaleDown(t *testing.T) {
	const warning = "warning rollout/scale-down"
	from := func(manifests, written, before, after string) sides {
		return replacing(synced(with(manifests, written, "replicas: "+before), ""), "replicas: "+before, "replicas: "+after)
	}
	passes := func(change sides) scenario { return scenario{change: change, option: gatingScaleDown, omits: warning} }
	blocked := func(text string, change sides) scenario {
		return scenario{change: change, option: gatingScaleDown, says: warning + "...more than half", blocked: text}
	}
	testScenarios(t, wholeFolders, map[string]scenario{
		"exactly half":              passes(from(web, "replicas: 3", "30", "15")),
		"more than half":            blocked("scaled down from 30 to 14", from(web, "replicas: 3", "30", "14")),
		"five machines":             passes(from(web, "replicas: 3", "6", "1")),
		"six machines":              blocked("scaled down from 7 to 1", from(web, "replicas: 3", "7", "1")),
		"a NodePool":                blocked("scaled down from 30 to 3", from(nodePool, "replicas: 3", "30", "3")),
		"a topology entry":          blocked("scaled down from 40 to 4", from(topologyCluster, "replicas: 4", "40", "4")),
		"a MachineSet":              blocked("scaled down from 30 to 3", from(workers("MachineSet", "", "3", "Docker"), "replicas: 3", "30", "3")),
		"only a warning by default": {change: from(web, "replicas: 3", "30", "3"), says: warning + "...from 30 to 3"},
	})
}

func gatingScaleDown(o *evaluate.Options) { o.GateScaleDown = true }

func TestAnAutoscaledPoolHasAnUnknownSize(t *testing.T) {
	const warning = "warning rollout/scale-down"
	pool := workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker")
	passes := func(change sides) scenario { return scenario{change: change, option: gatingScaleDown, omits: warning} }
	shrinksTo := func(size string, change sides) scenario {
		return scenario{change: change, option: gatingScaleDown, says: warning, blocked: "scaled down ...to " + size}
	}
	inGit := func(manifests string, pairs ...string) sides { return replacing(synced(manifests, ""), pairs...) }
	ignored := synced(pool, "ignoreDifferences: [{group: cluster.x-k8s.io, kind: '*', jsonPointers: [/spec/replicas]}]")
	respected := with(ignored, "syncPolicy: {", "syncPolicy: {syncOptions: [RespectIgnoreDifferences=true], ")
	gke := func(spec string) string {
		return with(machinePool, "AWSMachinePool", "GCPManagedMachinePool") + object("infrastructure.cluster.x-k8s.io/v1beta1", "GCPManagedMachinePool", "instances", "spec: {"+spec+"}")
	}
	entry := with(topologyCluster, "replicas: 4", "metadata: {annotations: {"+minSize+", "+maxSize+"}}")
	testScenarios(t, wholeFolders, map[string]scenario{
		"higher replicas":                 shrinksTo("4", inGit(pool, "replicas: 3", "replicas: 4")),
		"lower replicas":                  shrinksTo("2", inGit(pool, "replicas: 3", "replicas: 2")),
		"replicas at the maximum":         passes(inGit(pool, "replicas: 3", "replicas: 9")),
		"replicas are removed":            passes(inGit(pool, "  replicas: 3\n", "")),
		"the replicas of a MachineSet":    shrinksTo("4", inGit(with(pool, "MachineDeployment", "MachineSet"), "replicas: 3", "replicas: 4")),
		"only the diff ignores replicas":  shrinksTo("4", replacing(ignored, "replicas: 3", "replicas: 4")),
		"the sync ignores replicas":       passes(replacing(respected, "replicas: 3", "replicas: 4")),
		"a much lower maximum":            shrinksTo("3", inGit(pool, "'9'", "'3'")),
		"a higher maximum":                passes(inGit(pool, "'9'", "'10'")),
		"the maximum of a topology entry": shrinksTo("3", inGit(entry, "'9'", "'3'")),
		"a maximum without an autoscaler": passes(inGit(machinePool+instances, "maxSize: 9", "maxSize: 8")),
		"GKE loses its maximum":           shrinksTo("1", inGit(gke("scaling: {minCount: 1, maxCount: 6}"), ", maxCount: 6", "")),
		"GKE loses its switch":            shrinksTo("1", inGit(gke("scaling: {enableAutoscaling: false}"), "enableAutoscaling: false", "")),
		"GKE ignores replicas by default": passes(inGit(gke(""), "replicas: 5", "replicas: 0")),
	})

	withSix := func(pairs ...string) sides {
		return sides{file("dump.yaml", stored(with(pool, "replicas: 3", "replicas: 6"))), file("pool.yaml", with(pool, pairs...))}
	}
	testScenarios(t, partialFolders, map[string]scenario{
		"a cluster has more than replicas": {
			change: withSix("replicas: 3", "replicas: 4"), option: gatingScaleDown,
			blocked: "scaled down from 6 to 4", says: "warning rollout/replicas-reset", omits: "warning rollout/scale-down",
		},
		"a cluster has fewer":        passes(withSix("replicas: 3", "replicas: 7")),
		"a cluster fits the maximum": passes(withSix("replicas: 3", "replicas: 6", "'9'", "'6'")),
	})
}

func TestASmallStepOfAMaximum(t *testing.T) {
	const warning = "warning rollout/scale-down"
	passes := func(change sides) scenario { return scenario{change: change, option: gatingScaleDown, omits: warning} }
	blocked := func(change sides) scenario {
		return scenario{change: change, option: gatingScaleDown, says: warning, blocked: "scaled down"}
	}
	lowered := func(manifests, from, to string, more ...string) sides {
		return sides{synced(with(manifests, "MAX", from), ""), synced(with(with(manifests, "MAX", to), more...), "")}
	}
	inCloud := func(kind, spec string) string {
		return with(machinePool, "AWSMachinePool", kind, "replicas: 5", "replicas: 1") + object("infrastructure.cluster.x-k8s.io/v1beta1", kind, "instances", "spec: {"+spec+"}")
	}
	limits := minSize + ", " + with(maxSize, "9", "MAX")
	pool := with(workers("MachineDeployment", limits, "3", "Docker"), "  replicas: 3\n", "")
	autoscaledNodePool := with(nodePool, "replicas: 3", "autoScaling: {min: 1, max: MAX}")

	for form, manifests := range map[string]string{
		"a MachineDeployment": pool,
		"a MachineSet":        with(pool, "MachineDeployment", "MachineSet"),
		"a topology entry":    with(topologyCluster, "replicas: 4", "metadata: {annotations: {"+limits+"}}"),
		"a NodePool":          autoscaledNodePool,
		"AKS":                 inCloud("AzureManagedMachinePool", "mode: User, sku: large, scaling: {minSize: 1, maxSize: MAX}"),
		"GKE":                 inCloud("GCPManagedMachinePool", "scaling: {minCount: 1, maxCount: MAX}"),
		"AWS":                 with(inCloud("AWSMachinePool", "minSize: 1, maxSize: MAX"), "spec:\n", "  annotations: {cluster.x-k8s.io/replicas-managed-by: autoscaler}\nspec:\n"),
	} {
		testScenarios(t, wholeFolders, map[string]scenario{
			form + " may lose half": passes(lowered(manifests, "20", "10")),
			form + " may lose more": blocked(lowered(manifests, "20", "9")),
		})
	}

	withReplicas := workers("MachineDeployment", limits, "3", "Docker")
	unlimited := with(pool, limits, "cluster.x-k8s.io/replicas-managed-by: autoscaler")
	testScenarios(t, wholeFolders, map[string]scenario{
		"five machines":              passes(lowered(pool, "6", "1")),
		"zero":                       blocked(lowered(pool, "2", "0")),
		"below the minimum":          blocked(lowered(with(pool, "min-size: '0'", "min-size: '5'"), "6", "4")),
		"with the minimum":           passes(lowered(with(pool, "min-size: '0'", "min-size: '5'"), "6", "4", "min-size: '5'", "min-size: '2'")),
		"beside unchanged replicas":  passes(lowered(withReplicas, "20", "19")),
		"beside other replicas":      blocked(lowered(withReplicas, "20", "19", "replicas: 3", "replicas: 4")),
		"below much higher replicas": blocked(lowered(with(withReplicas, "replicas: 3", "replicas: 40"), "20", "19")),
		"a first maximum":            blocked(sides{synced(unlimited, ""), synced(with(pool, "MAX", "19"), "")}),
		"in place of 20 replicas":    passes(sides{synced(with(nodePool, "replicas: 3", "replicas: 20"), ""), synced(with(autoscaledNodePool, "MAX", "19"), "")}),
		"in place of 40 replicas":    blocked(sides{synced(with(nodePool, "replicas: 3", "replicas: 40"), ""), synced(with(autoscaledNodePool, "MAX", "19"), "")}),
	})

	running := func(machines, maximum string) sides {
		return sides{
			file("dump.yaml", stored(with(autoscaledNodePool, "MAX", "20"))+"status: {replicas: "+machines+"}"),
			file("pool.yaml", with(autoscaledNodePool, "MAX", maximum)),
		}
	}
	scaledTo := func(machines, maximum string) sides {
		return sides{file("dump.yaml", stored(with(withReplicas, "MAX", "20", "replicas: 3", "replicas: "+machines))), file("pool.yaml", with(pool, "MAX", maximum))}
	}
	for _, compare := range []comparison{partialFolders, liveCluster} {
		testScenarios(t, compare, map[string]scenario{
			"a NodePool loses one machine":          passes(running("20", "19")),
			"a NodePool loses four of eight":        passes(running("8", "4")),
			"a NodePool loses most":                 blocked(running("20", "4")),
			"a MachineDeployment loses one machine": passes(scaledTo("20", "19")),
			"a MachineDeployment loses most":        blocked(scaledTo("20", "4")),
		})
	}
}

func TestHelmWritesReplicasAgain(t *testing.T) {
	const warning = "warning rollout/scale-down"
	release := func(spec string) string {
		chart := "chart: {spec: {chart: ./chart, sourceRef: {kind: GitRepository, name: flux-system, namespace: flux-system}}}"
		return file("release.yaml", object("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop", "spec: {interval: 5m, values: {team: red}, "+chart+", "+spec+"}")) +
			file("chart/Chart.yaml", "{apiVersion: v2, name: pools, version: 1.0.0}\n") +
			file("chart/templates/pool.yaml", workers("MachineDeployment", minSize+", "+maxSize, "3", "Docker"))
	}
	upgraded := func(files string) sides { return replacing(files, "team: red", "team: blue") }
	const ignoring = "driftDetection: {mode: enabled, ignore: [{paths: [/spec/replicas]}]}"
	testScenarios(t, revisions, map[string]scenario{
		"an upgrade that leaves the pool alone": {change: upgraded(release("")), option: gatingScaleDown, says: warning + "...this upgrade"},
		"despite an ignore rule":                {change: upgraded(release(ignoring)), says: warning},
		"with client-side apply":                {change: upgraded(release("upgrade: {serverSideApply: disabled}")), omits: warning},
		"without replicas":                      {change: upgraded(with(release(""), "  replicas: 3\n", "")), omits: warning},
		"without an autoscaler":                 {change: upgraded(with(release(""), minSize+", "+maxSize, "")), omits: warning},
		"another interval is no upgrade":        {change: replacing(release(""), "5m", "9m"), omits: warning},
		"drift correction begins":               {change: sides{release(""), release("driftDetection: {mode: enabled}")}, says: warning + "...drift correction"},
		"it ignores replicas":                   {change: sides{release(""), release(ignoring)}, omits: warning},
	})
}
