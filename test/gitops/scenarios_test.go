package gitops

import (
	"context"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/sweep"
)

// controller delivers the folder clusters/ of a repository, behind a preflight.
type controller interface {
	// notify announces a commit.
	notify(t *testing.T, commit string)
	// await waits until a commit is applied or blocked.
	await(t *testing.T, commit string) (applied bool)
}

// gated is a repository whose commits go through a preflight.
type gated struct {
	*repo
	controller
}

func (g gated) push(t *testing.T) bool {
	t.Helper()
	commit := g.commit(t)
	g.notify(t, commit)
	return g.await(t, commit)
}

func (g gated) requireApplied(t *testing.T) {
	t.Helper()
	require.True(t, g.push(t), g.kubelet.lastMessage())
}

// requireBlocked returns the termination message, which also has to start the log.
func (g gated) requireBlocked(t *testing.T, mentions ...string) string {
	t.Helper()
	applied, message := g.push(t), g.kubelet.lastMessage()
	t.Log(message)
	require.False(t, applied)
	for _, text := range append(mentions, "BLOCKED") {
		require.Contains(t, message, text)
	}
	first, _, _ := strings.Cut(message, "\n")
	require.Contains(t, g.kubelet.allLogs(), ": "+first)
	return message
}

// The commands that a blocked hook prints.
const (
	fromGit = iota + 1
	byDigest
)

// approveAsTold runs one of them.
func (g gated) approveAsTold(t *testing.T, message string, which int) {
	t.Helper()
	const approve = "kubectl rollout-pin approve"
	commands := strings.Split(message, approve)
	require.Len(t, commands, 3, message)
	args, _, _ := strings.Cut(commands[which], "\n")
	g.shell(t, approve+strings.Replace(args, "'WHY'", "planned", 1))
}

// step ends the test on failure, because each step builds on the last.
func step(t *testing.T, name string, f func(*testing.T)) {
	if !t.Run(name, f) {
		t.FailNow()
	}
}

// testScenarios leaves the pool web at v1.32.2 with 4 replicas. requireRemoval says what the controller does
// to a pool that is removed without its cluster.
func (g gated) testScenarios(t *testing.T, approveFlags string, requireRemoval func(g gated, t *testing.T, pool string)) {
	step(t, "new pools are applied", func(t *testing.T) {
		g.write(t, "clusters/web.yaml", pool("web", "v1.32.1", "2"))
		g.write(t, "clusters/batch.yaml", pool("batch", "v1.32.1", "1"))
		g.requireApplied(t)
	})
	step(t, "scaling is applied", func(t *testing.T) {
		g.write(t, "clusters/web.yaml", pool("web", "v1.32.1", "3"))
		g.requireApplied(t)
		require.Equal(t, "v1.32.1 3", g.livePool(t, "web"))
	})
	step(t, "a rollout is blocked", func(t *testing.T) {
		g.write(t, "clusters/web.yaml", pool("web", "v1.32.2", "4"))
		g.requireBlocked(t, "web", "v1.32.2", "approve")
		require.Equal(t, "v1.32.1 3", g.livePool(t, "web"))
	})
	step(t, "a revert unblocks", func(t *testing.T) {
		g.write(t, "clusters/web.yaml", pool("web", "v1.32.1", "4"))
		g.requireApplied(t)
		require.Equal(t, "v1.32.1 4", g.livePool(t, "web"))
	})
	step(t, "an approval from git waits for its window", func(t *testing.T) {
		g.write(t, "clusters/web.yaml", pool("web", "v1.32.2", "4"))
		g.shell(t, "kubectl rollout-pin approve -f . --base-ref HEAD --reason upgrade --not-before 2999-01-01T00:00:00Z "+approveFlags)
		g.requireBlocked(t, "2999")
		require.Equal(t, "v1.32.1 4", g.livePool(t, "web"))
	})
	step(t, "an approved rollout is applied", func(t *testing.T) {
		g.shell(t, "kubectl rollout-pin approve web -f . --base-ref HEAD^ --reason upgrade --not-before 0s "+approveFlags)
		g.requireApplied(t)
		require.Equal(t, "v1.32.2 4", g.livePool(t, "web"))
	})
	step(t, "adding and removing a field are blocked until they are approved", func(t *testing.T) {
		g.write(t, "clusters/batch.yaml", pool("batch", "v1.32.1\n      failureDomain: east", "1"))
		g.approveAsTold(t, g.requireBlocked(t, "batch", "failureDomain"), byDigest)
		g.requireApplied(t)
		g.write(t, "clusters/batch.yaml", pool("batch", "v1.32.1", "1"))
		g.approveAsTold(t, g.requireBlocked(t, "batch", "failureDomain"), fromGit)
		g.requireApplied(t)
	})
	step(t, "a removed pool", func(t *testing.T) {
		g.awaitOwner(t, "batch")
		g.git(t, "rm", "-q", "clusters/batch.yaml")
		requireRemoval(g, t, "batch")
	})
	step(t, "a removed cluster", func(t *testing.T) {
		g.write(t, "clusters/edge.yaml", cluster("edge")+inCluster("edge", pool("edge", "v1.32.1", "1")))
		g.requireApplied(t)
		g.awaitOwner(t, "edge")
		g.git(t, "rm", "-q", "clusters/edge.yaml")
		g.requireDeletedAfterApproval(t, "edge")
	})
	step(t, "new machines that cannot start are reported", g.testNewMachines)
}

// requireDeletedAfterApproval delivers the removal of a pool of one machine.
func (g gated) requireDeletedAfterApproval(t *testing.T, pool string) {
	message := g.requireDeletionBlocked(t, "clusters/"+pool+" (1)")
	require.Equal(t, "v1.32.1 1", g.livePool(t, pool))
	g.approveAsTold(t, message, fromGit)
	g.requireApplied(t)
	eventually(t, "the deletion", func() bool { return g.livePool(t, pool) == "" })
}

// requireLeftRunning delivers the removal of a pool, and then runs the command that the Job prints for it.
func (g gated) requireLeftRunning(t *testing.T, pool string) {
	original := g.poolIdentity(t, pool)
	g.writeNote(t, "removal", pool) // The removal alone starts no sync.
	g.requireApplied(t)
	require.Equal(t, original, g.poolIdentity(t, pool))

	command := regexp.MustCompile("kubectl delete [^`\n]+").FindString(g.kubelet.lastLog())
	require.NotEmpty(t, command, g.kubelet.lastLog())
	g.shell(t, command)
	require.Empty(t, g.livePool(t, pool))
}

// watchWrites reports an object's writes from now on. After an error, the watch resumes at the
// last write that it saw. Only if the server no longer has that one is the error reported.
func (p *plane) watchWrites(t *testing.T, resource schema.GroupVersionResource, namespace, name string) <-chan watch.Event {
	client := dynamic.NewForConfigOrDie(p.cfg).Resource(resource).Namespace(namespace)
	selector := "metadata.name=" + name
	current, err := client.List(t.Context(), metav1.ListOptions{FieldSelector: selector})
	require.NoError(t, err)

	watcher, err := watchtools.NewRetryWatcherWithContext(t.Context(), current.GetResourceVersion(), &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			options.FieldSelector = selector
			return client.Watch(ctx, options)
		},
	})
	require.NoError(t, err)

	// The server drops a watch that nobody reads.
	writes := make(chan watch.Event, 10000)
	go func() {
		defer close(writes)
		for event := range watcher.ResultChan() {
			writes <- event
		}
	}()
	return writes
}

// testRapidRevisions pushes good and bad commits, at every stage of the last one's
// delivery, and watches each write to the pool.
func (g gated) testRapidRevisions(t *testing.T) {
	pools := schema.GroupVersionResource{Group: "cluster.x-k8s.io", Version: "v1beta2", Resource: "machinedeployments"}
	writes := g.watchWrites(t, pools, namespace, "web")

	replicas := int64(9)
	push := func(version string) (commit string) {
		replicas++
		g.write(t, "clusters/web.yaml", pool("web", version, strconv.FormatInt(replicas, 10)))
		commit = g.commit(t)
		g.notify(t, commit)
		return commit
	}
	// overtake pushes a second commit while a pod of the preflight is held at a stage.
	overtake := func(stage *valve, first, second string) (applied bool) {
		stage.hold(t)
		push(first)
		eventually(t, "a pod of the preflight", stage.isReached)
		commit := push(second)
		stage.release()
		return g.await(t, commit)
	}
	var wanted []int64
	requireApplied := func(applied bool) {
		require.True(t, applied, g.kubelet.lastMessage())
		wanted = append(wanted, replicas)
	}

	for range sweep.Size(3) {
		requireApplied(g.await(t, push(approvedVersion)))
		push(unapprovedVersion) // It meets a preflight that has just passed, and is overtaken at once.
		requireApplied(overtake(&g.kubelet.starts, unapprovedVersion, approvedVersion))
		require.False(t, overtake(&g.kubelet.results, approvedVersion, unapprovedVersion))
	}
	// The gate blocks a large scale-down, so the pool shrinks by at most five machines at a time. push adds one.
	for replicas = wanted[len(wanted)-1]; replicas > 10; {
		replicas -= 6
		requireApplied(g.await(t, push(approvedVersion)))
	}
	replicas = 4
	requireApplied(g.await(t, push(approvedVersion)))

	var applied []int64
	for event := range writes {
		require.Equal(t, watch.Modified, event.Type, "%v", event.Object)
		object := event.Object.(*unstructured.Unstructured).Object
		version, _, _ := unstructured.NestedString(object, "spec", "template", "spec", "version")
		require.Equal(t, "v1.32.2", version)
		replicas, _, _ := unstructured.NestedInt64(object, "spec", "replicas")
		if applied = append(applied, replicas); replicas == 5 {
			break
		}
	}
	require.Subset(t, applied, wanted)
	t.Logf("replicas that were applied: %v", applied)
}
