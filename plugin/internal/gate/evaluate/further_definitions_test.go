package evaluate_test

import (
	"strings"
	"testing"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/pipelinetest"
)

// appliedFolder is a Flux Kustomization for a folder, with a file that keeps the folder from being empty.
func appliedFolder(folder string) string {
	name := strings.ReplaceAll(folder, "/", "-")
	return file("flux/"+name+".yaml", kustomization(name, folder, "")) + file(folder+"/banner.yaml", with(banner, "name: banner", "name: "+name))
}

func instancesIn(folder, instanceType string) string {
	return file(folder+"/instances.yaml", with(instances, "m5.large", instanceType))
}

func TestWhichAddedDefinitionReachesAPool(t *testing.T) {
	east, west := siteWith("sites/east", "quiet"), siteWith("sites/west", "nosmt")
	zones := appliedFolder("zones")
	appliedPool := appliedFolder("config") + file("config/pool.yaml", machinePool) + instancesIn("config", "m5.large")
	withoutOwn := poolIn("sites/east/pools") + tuningIn("sites/config", "quiet") + tuningIn("zones", "nosmt")
	testScenarios(t, revisions, map[string]scenario{
		"the values of west below the folder of east": {change: adding(east+west, tuningIn("sites/east/more", "nosmt")), blocked: "NodePool fleet/east rolls"},
		"the values of west above it":                 {change: adding(east+west, tuningIn("sites", "nosmt")), blocked: ifApplied},
		"known values that become the only nearest":   {change: adding(withoutOwn, tuningIn("sites/east/config", "nosmt")), blocked: "NodePool fleet/pools rolls"},
		"but not if others are just as near":          {change: adding(withoutOwn, tuningIn("sites/a", "nosmt"))},
		"a sample that Flux begins to apply": {
			change: sides{east + zones + tuningIn("examples", "debug"), east + zones + tuningIn("zones", "debug")}, blocked: ifApplied,
		},
		"but not if it has the pool's values": {
			change: sides{east + zones + tuningIn("examples", "quiet"), east + zones + tuningIn("zones", "quiet")},
		},
		"Flux applies equal instances a second time": {change: adding(appliedPool+zones, instancesIn("zones", "m5.large"))},
		"the values that a pool may have had move beside it": {
			change: sides{
				poolIn("sites") + tuningIn("sites/east", "nosmt") + tuningIn("sites/west", "quiet"),
				poolIn("sites") + tuningIn("sites/east", "nosmt") + tuningIn("sites", "quiet"),
			},
		},
	})
}

func TestWhichDefinitionInAnotherFolderIsJudged(t *testing.T) {
	prod := file("prod/pool.yaml", machinePool) + instancesIn("prod", "m5.large")
	pool := file("sites/west/pool.yaml", machinePool)
	twoPools := file("sites/pool.yaml", machinePool) + instancesIn("zones", "m5.large")
	applied := file("flux/source.yaml", gitRepository) + appliedFolder("east/synced") + instancesIn("east/synced", "m5.large")
	testScenarios(t, revisions, map[string]scenario{
		"not a removed template": {
			change: removing(file("prod/all.yaml", web+webImage), file("templates/old.yaml", with(webImage, "node-1", "node-0"))),
		},
		"but all templates of a pool without its own": {
			change: removing(file("prod/all.yaml", web), file("config/image.yaml", webImage)+file("zones/image.yaml", webImage)), blocked: "the change deletes this object",
		},
		"removed instances, if their pool moves to the other ones": {
			change: sides{
				twoPools + file("sites/west/pool.yaml", machinePool) + instancesIn("sites/west", "m5.large"),
				twoPools + file("zones/pool.yaml", machinePool),
			},
			blocked: "2 MachinePools may be deleted",
		},
		"removed instances, although Flux applies equal ones": {
			change: sides{
				applied + file("east/pool.yaml", machinePool) + instancesIn("east", "m5.large"),
				applied + file("east/synced/pool.yaml", machinePool),
			},
			blocked: "MachinePool fleet/spot may be deleted",
		},
		"new instances that differ": {change: adding(prod+instancesIn("zones", "m6.large"), instancesIn("samples", "m6.large")), blocked: ifApplied},
		"an edit that is made in both": {
			change: sides{
				pool + instancesIn("sites/east", "m5.large") + instancesIn("zones", "m5.large"),
				pool + instancesIn("sites/east", "m6.large") + instancesIn("zones", "m6.large"),
			},
			blocked: notAllowed, says: "approvals needed: 1",
		},
	})
}

func TestWhichFurtherDefinitionNeedsItsOwnApproval(t *testing.T) {
	twoFiles := func(first, second string) string {
		return poolIn("pools") + file("pools/a.yaml", tuningWith(first)) + file("pools/b.yaml", tuningWith(second))
	}
	hosted := func(name, key string) string {
		return file(name, object(hyperShift, "HostedCluster", "hosted", "spec: {release: {image: 'release:4.19.3'}, sshKey: {name: "+key+"}}"))
	}
	twoClusters := poolIn("pools") + hosted("config/a.yaml", "old") + hosted("config/b.yaml", "old")
	sample := tuningIn("examples", "debug") + hosted("pools/hosted.yaml", "old") + poolIn("pools")
	next := strings.ReplaceAll(tuningIn("a", "quiet")+tuningIn("b", "debug"), "name: tuning", "name: next")
	spread := file("sites/east/pool.yaml", machinePool) + instancesIn("sites", "m5.large") + instancesIn("sites/west", "m5.xlarge")
	applied := poolIn("sites") + appliedFolder("sites/east") + tuningIn("sites/west", "quiet")
	prod := file("prod/pool.yaml", machinePool) + instancesIn("prod", "m5.large")
	testScenarios(t, revisions, map[string]scenario{
		"not the same edit as the first": {
			change: sides{twoFiles("quiet", "quiet"), twoFiles("debug", "debug")}, blocked: notAllowed, says: "approvals needed: 1",
		},
		"another edit": {change: sides{twoFiles("quiet", "quiet"), twoFiles("debug", "nosmt")}, blocked: ifApplied, says: "approvals needed: 2"},
		"a certain rollout by a HostedCluster, beside a possible one": {
			change:  sides{twoClusters, with(twoClusters, hosted("config/b.yaml", "old"), hosted("config/b.yaml", "new")) + tuningIn("pools", "quiet")},
			blocked: ifApplied + "NodePool fleet/pools rolls (spec.sshKey.name changed", says: "approvals needed: 2",
		},
		"a removal is named as such beside another rollout": {
			change:  sides{sample + tuningIn("pools", "quiet"), with(sample, "name: old", "name: new")},
			blocked: "the change deletes this object, although it is still used",
		},
		"not the target of a reference, if the pool rolls anyway": {
			change:  replacing(poolIn("pools")+tuningIn("pools", "quiet")+next, "name: tuning", "name: next", "4.19.1", "4.19.2"),
			blocked: notAllowed, omits: "it depends on which definition",
		},
		"a deleted pool is not counted again": {
			change:  sides{applied + poolIn("config") + tuningIn("sites/east", "nosmt"), applied + tuningIn("sites/east", "debug")},
			blocked: ifApplied + "NodePool fleet/sites rolls",
		},
		"an edit, for a pool whose verdict was given without any definition": {
			change: sides{
				spread + file("zones/pool.yaml", machinePool),
				spread + file("zones/pool.yaml", with(machinePool, "v1.32.1", "v1.32.2")) + file("sites/west/more.yaml", instances),
			},
			blocked: ifApplied + "2 MachinePools roll",
		},
		"or a removal": {
			change: sides{
				prod + file("test/pool.yaml", machinePool) + instancesIn("config", "m6.large"),
				prod + file("test/pool.yaml", with(machinePool, "v1.32.1", "v1.32.2")),
			},
			blocked: "the change deletes this object from one of several manifests that define it",
		},
	})
}

func TestOtherValuesDoNotStandInForRemovedOnes(t *testing.T) {
	chart := pipelinetest.Chart("shop", with(web, "image-1", "{{ .Values.image }}")) + file("flux/source.yaml", gitRepository)
	values := func(folder string) string {
		return file(folder+"/sizes.yaml", object("v1", "ConfigMap", "sizes", "data: {values.yaml: '{image: image-1}'}"))
	}
	east := chart + appliedFolder("east") + file("east/release.yaml", localRelease("valuesFrom: [{kind: ConfigMap, name: sizes}]"))
	config := appliedFolder("config")
	testScenarios(t, revisions, map[string]scenario{
		"Flux has applied them all along": {change: removing(east+config+values("config"), values("east")), blocked: "HelmRelease fleet/shop"},
		"but they may move":               {change: sides{east + config + values("east"), east + config + values("config")}},
	})
}
