package drains

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// scenario is a change of some pools, and what runs in their cluster.
type scenario struct {
	change change
	// after begins with the pools of before, in their order.
	before, after   []pool
	hasControlPlane bool
	apps            []app
}

// pool is a MachineDeployment.
type pool struct {
	name  string
	size  int
	surge int
	template
}

// template is what replaces the machines of a pool when it changes.
type template struct {
	version string
	zone    string
	// tier is the value of a label, and taint a key. Both are optional.
	tier  string
	taint string
}

func (p pool) unavailable() int { return max(0, 1-p.surge) }

// change is what happens to the first pool.
type change string

const (
	upgrade          change = "upgrade"
	upgradeAll       change = "upgrade of all pools"
	upgradeAndResize change = "upgrade and new size"
	newZone          change = "new zone"
	newTaint         change = "new taint"
	newLabel         change = "new label"
	scaleDown        change = "scale-down"
	moveToNewPool    change = "move to a new pool"
	moveToOtherPool  change = "move to a pool that grows"
)

// app is one workload with its budgets.
type app struct {
	name     string
	kind     string
	replicas int
	// tier is the one that its pods select, if any.
	tier               string
	toleratesDedicated bool
	// spreadOptions are further fields of its spread constraint, as YAML.
	spreadOptions string
	trait         trait
	// budgets are the limits of the budgets that select it, as YAML.
	budgets []string
}

// trait is what sets an app's pods apart from ordinary ones.
type trait string

const (
	ordinary      trait = "ordinary"
	oneUnready    trait = "one unready"
	neverReady    trait = "never ready"
	onePerNode    trait = "one per Node"
	localVolume   trait = "local volume"
	onePerZone    trait = "one per zone"
	hostSpread    trait = "spread over hosts"
	zoneSpread    trait = "spread over zones"
	avoidsFirst   trait = "avoids the first app"
	followsFirst  trait = "follows the first app"
	zonalVolume   trait = "zonal volume"
	tolerant      trait = "tolerates the cordon"
	skipped       trait = "skipped"
	awaited       trait = "awaited"
	returning     trait = "returning"
	oneFinalizing trait = "one finalizing"
)

const (
	rollingPool = "web"
	// otherPool begins with the name of the rolling one, which must not confuse them.
	otherPool = "web-store"

	dedicated    = "example.com/dedicated"
	controlPlane = "node-role.kubernetes.io/control-plane"
)

func pick[T any](random *rand.Rand, choices ...T) T {
	return choices[random.IntN(len(choices))]
}

func randomScenario(random *rand.Rand) scenario {
	s := scenario{hasControlPlane: pick(random, false, false, true)}
	s.change = pick(random, upgrade, upgrade, upgradeAll, upgradeAndResize, newZone, newTaint, newLabel, scaleDown, scaleDown, moveToNewPool, moveToNewPool, moveToOtherPool)
	s.before = []pool{
		{rollingPool, pick(random, 1, 2, 3, 3, 4), pick(random, 0, 1, 1, 2), template{"v1.34.1", "zone-a", "front", ""}},
		{otherPool, pick(random, 0, 1, 1, 2), 1, template{"v1.34.1", pick(random, "zone-a", "zone-b", "zone-b"), pick(random, "front", "back"), pick(random, "", "", "", dedicated)}},
	}
	s.after = s.change.apply(random, slices.Clone(s.before))

	for i := range pick(random, 1, 2, 2) {
		a := pick(random, randomApp, constrainedApp, constrainedApp, constrainedApp)(random)
		a.name = fmt.Sprint("app", i)
		a.tier = pick(random, "", "front")
		a.toleratesDedicated = pick(random, false, false, true)
		s.apps = append(s.apps, s.fitted(a))
	}
	return s
}

// fitted lowers the replicas, so that most apps are healthy before the change.
func (s scenario) fitted(a app) app {
	if a.trait == onePerNode || a.trait == avoidsFirst {
		a.replicas = min(a.replicas, max(2, s.before[0].size))
	}
	if a.trait == onePerZone {
		a.replicas = 2
	}
	return a
}

func (c change) apply(random *rand.Rand, pools []pool) []pool {
	const newVersion = "v1.34.2"
	first := &pools[0]
	switch c {
	case upgrade:
		first.version = newVersion
	case upgradeAll:
		first.version = newVersion
		pools[1].version = newVersion
	case upgradeAndResize:
		first.version = newVersion
		first.size = pick(random, 1, 2, 4)
	case newZone:
		first.zone = pick(random, "zone-b", "zone-c")
	case newTaint:
		first.taint = dedicated
	case newLabel:
		first.tier = pick(random, "back", "")
	case scaleDown:
		first.size = max(0, first.size-pick(random, 1, 1, 2))
	case moveToOtherPool:
		pools[1].size += first.size
		first.size = 0
	case moveToNewPool:
		successor := pick(random, upgrade, upgrade, upgrade, upgradeAndResize, newZone, newTaint, newLabel).apply(random, []pool{*first})[0]
		successor.name = "next"
		first.size = 0
		return append(pools, successor)
	}
	return pools
}

// constrainedApp has a budget that allows evictions, so that only its placement can stop a drain.
func constrainedApp(random *rand.Rand) app {
	a := app{
		kind:     pick(random, "Deployment", "Deployment", "StatefulSet"),
		replicas: pick(random, 2, 3, 3, 4, 7),
		budgets:  []string{pick(random, "maxUnavailable: 1", "maxUnavailable: 1", "maxUnavailable: 2", "minAvailable: 1", "minAvailable: 50%")},
	}
	rare := pick(random, onePerZone, avoidsFirst, followsFirst, tolerant)
	a.trait = pick(random, ordinary, ordinary, onePerNode, onePerNode, hostSpread, hostSpread, zoneSpread, zonalVolume, rare, rare)

	if a.trait == zonalVolume {
		a.kind = "StatefulSet"
	}
	if a.trait == hostSpread || a.trait == zoneSpread {
		a.spreadOptions = pick(random, "maxSkew: 1", "maxSkew: 1", "maxSkew: 2", "maxSkew: 1, nodeTaintsPolicy: Honor", "maxSkew: 1, nodeTaintsPolicy: Honor, minDomains: 2")
	}
	return a
}

func (a app) hasVolumes() bool { return a.trait == localVolume || a.trait == zonalVolume }

// randomApp has any kind, fault and budget.
func randomApp(random *rand.Rand) app {
	a := app{
		kind:     pick(random, "Deployment", "Deployment", "Deployment", "Deployment", "StatefulSet", "StatefulSet", "DaemonSet", "Job", "Pod"),
		replicas: pick(random, 1, 2, 3, 3, 4),
		trait:    ordinary,
	}
	limits := []string{
		"minAvailable: 1", "minAvailable: 1", "minAvailable: 2", "minAvailable: 50%", "minAvailable: 70%",
		"maxUnavailable: 1", "maxUnavailable: 1", "maxUnavailable: 2", "maxUnavailable: 10%", "maxUnavailable: 0",
	}

	switch a.kind {
	case "Deployment":
		rare := pick(random, awaited, returning, oneFinalizing)
		a.trait = pick(random, ordinary, ordinary, ordinary, oneUnready, neverReady, onePerNode, onePerNode, skipped, rare)
	case "StatefulSet":
		a.trait = pick(random, ordinary, oneUnready, onePerNode, localVolume, localVolume)
	case "Job":
		// Other limits depend on when the Job replaces a pod, which it delays by minutes.
		limits = []string{"maxUnavailable: 1"}
	}

	for range pick(random, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1, 2) {
		policy := pick(random, "", "", ", unhealthyPodEvictionPolicy: AlwaysAllow")
		a.budgets = append(a.budgets, pick(random, limits...)+policy)
	}
	return a
}

// failsBudget reports whether the disruption controller needs a scale that the app's kind lacks.
func (a app) failsBudget(limit string) bool {
	needsScale := strings.Contains(limit, "maxUnavailable") || strings.Contains(limit, "%")
	lacksScale := a.kind == "Job" || a.kind == "DaemonSet"
	return needsScale && lacksScale
}
