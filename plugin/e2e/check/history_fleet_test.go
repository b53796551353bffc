package check

import (
	"math/rand/v2"
	"path"

	"k8s.io/apimachinery/pkg/util/sets"
)

// This file is the model from which the histories get their expected answers. It does not use the plugin.

var (
	// Both management clusters have objects of the same names, so that an approval for one could leak to the other.
	managementClusterNames = [...]string{"east", "west"}
	workerPoolNames        = [...]string{"web", "db", "edge"}
)

const (
	controlPlaneName = "control-plane"
	operatorName     = "operator"
	// movablePool is the index of the pool that is never part of a topology.
	movablePool = 2
)

// fleet is what a repository declares at one commit. It holds no references, so an assignment copies it.
type fleet struct {
	form     repositoryForm
	clusters [len(managementClusterNames)]managementCluster
	readme   int
}

type managementCluster struct {
	patchVersion int
	// mirror is a flag of the HyperShift operator, which replaces the nodes of every NodePool.
	mirror int
	pools  [len(workerPoolNames)]workerPool
}

type workerPool struct {
	deleted                        bool
	image, replicas, kustomization int
}

func newFleet(form repositoryForm) fleet {
	pool := workerPool{replicas: 3}
	cluster := managementCluster{patchVersion: 200, pools: [...]workerPool{pool, pool, pool}}
	return fleet{form: form, clusters: [...]managementCluster{cluster, cluster}}
}

// machineSpec is what a pool cannot change without risking its machines. A pool that moves may be pruned.
type machineSpec struct{ patchVersion, mirror, image, kustomization int }

type poolMachines struct {
	spec  machineSpec
	count int
}

// machines returns the existing pools by names such as "east/web".
func (f fleet) machines() map[string]poolMachines {
	byName := map[string]poolMachines{}
	for c, cluster := range f.clusters {
		if f.form == withClusterClass {
			byName[path.Join(managementClusterNames[c], controlPlaneName)] = poolMachines{machineSpec{patchVersion: cluster.patchVersion}, 3}
		}
		for p, pool := range cluster.pools {
			if !pool.deleted {
				spec := machineSpec{cluster.patchVersion, cluster.mirror, pool.image, pool.kustomization}
				byName[path.Join(managementClusterNames[c], workerPoolNames[p])] = poolMachines{spec, pool.replicas}
			}
		}
	}
	return byName
}

// isLargeScaleDown reports whether a pool loses more than half of its machines, and more than five.
func isLargeScaleDown(from, to int) bool { return from-to > max(to, 5) }

type expectedAnswer struct {
	// mustBlock are the pools that lose machines. mayBlock adds the edited pools that have none.
	mustBlock, mayBlock sets.Set[string]
	// isRefused is true for the downgrade of a topology.
	isRefused bool
	// movesPool is true if a pool changes its Kustomization.
	movesPool bool
}

func expectedAnswerFor(base, head fleet) expectedAnswer {
	want := expectedAnswer{mustBlock: sets.New[string](), mayBlock: sets.New[string]()}
	inHead := head.machines()
	for name, before := range base.machines() {
		after, exists := inHead[name]
		want.movesPool = want.movesPool || exists && before.spec.kustomization != after.spec.kustomization
		if before.spec == after.spec && (before.count == 0 || after.count > 0) {
			continue
		}
		want.mayBlock.Insert(name)
		if before.count > 0 {
			want.mustBlock.Insert(name)
		}
	}
	for c, before := range base.clusters {
		// Without a pool that has machines, the gate assumes that the operator has pools outside git.
		if before.mirror != head.clusters[c].mirror {
			want.mayBlock.Insert(path.Join(managementClusterNames[c], operatorName))
		}
		want.isRefused = want.isRefused || base.form == withClusterClass && head.clusters[c].patchVersion < before.patchVersion
	}
	return want
}

// withRandomEdit favours one pool, so that a history gives it many approvals.
func (f fleet) withRandomEdit(random *rand.Rand) fleet {
	c, p := 0, movablePool
	if random.IntN(3) > 0 {
		c, p = random.IntN(len(f.clusters)), random.IntN(len(workerPoolNames))
	}
	cluster := &f.clusters[c]
	pool := &cluster.pools[p]

	switch choice := random.IntN(13); {
	case choice == 0:
		f.readme++
	case choice == 1:
		cluster.patchVersion++
	case choice == 2 && f.form == withClusterClass:
		cluster.patchVersion--
	case choice == 2 && f.form == withHyperShift:
		cluster.mirror++
	case choice == 3:
		// A promotion copies everything to the other management cluster.
		f.clusters[1-c] = *cluster
	case pool.deleted:
		pool.deleted = false
	case choice == 4 || pool.replicas == 0:
		pool.replicas += 2
	case choice == 5:
		pool.replicas = 0
	case choice <= 7 && p > 0:
		pool.deleted = true
	case choice == 8 && p == movablePool:
		pool.kustomization = 1 - pool.kustomization
	default:
		// There are few images, so that a pool often returns to one that was approved before.
		pool.image = (pool.image + 1 + random.IntN(3)) % 4
	}
	return f
}
