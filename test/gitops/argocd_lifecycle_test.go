package gitops

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// lifecycle is a preflight after its installation. Its Application has the name that the guide uses,
// so the guide's commands run unchanged.
type lifecycle struct {
	argoCD
	login string
	// parent delivers the AppProject from a repository of its own, with self-heal.
	parent argoCD
}

func TestArgoCDLifecycle(t *testing.T) {
	p, login := startArgoCD(t)
	l := lifecycle{argoCD: argoCD{newRepo(t, p), "fleet"}, login: login, parent: argoCD{newRepo(t, p), "parent"}}

	step(t, "the printed role keeps the token if git defines the roles", l.testRolesInGit)
	step(t, "doctor reports a Job that never starts", l.testJobThatNeverStarts)
	step(t, "the guide's upgrade keeps the Job's limit", l.testUpgrade)
	step(t, "the guide's removal works during a blocked sync", l.testRemoval)
}

// pushPool commits the pool, and reports whether Argo CD applied it.
func (l lifecycle) pushPool(t *testing.T, version, replicas string) (applied bool) {
	l.write(t, "clusters/web.yaml", pool("web", version, replicas))
	commit := l.commit(t)
	l.refresh(t)
	return l.await(t, commit)
}

func (l lifecycle) job(t *testing.T) *batchv1.Job {
	job, err := l.client.BatchV1().Jobs(namespace).Get(t.Context(), "rollout-pin-fleet", metav1.GetOptions{})
	require.NoError(t, err)
	return job
}

// syncProject lets the parent deliver the project. extraRole is indented as `preflight init` prints it.
func (l lifecycle) syncProject(t *testing.T, description, extraRole string) {
	l.parent.write(t, "project/project.yaml", `
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {name: default, namespace: argocd}
spec:
  description: `+description+`
  sourceRepos: ["*"]
  destinations: [{server: "*", namespace: "*"}]
  roles:
     - name: developers
`+extraRole)
	l.parent.write(t, "apps/app.yaml", argoApplication(l.parent.name, `source: {repoURL: "file://`+l.parent.dir+`", targetRevision: main, path: project}`))
	gated{l.parent.repo, l.parent}.requireApplied(t)
	l.mergePatch(t, l.parent.path(), `{"spec": {"syncPolicy": {"automated": {"selfHeal": true}}}}`)
}

func (l lifecycle) testRolesInGit(t *testing.T) {
	role := printedRole.FindString(l.shell(t, initArgoCD+"fleet -- --max-machines 2"))
	require.NotEmpty(t, role)
	l.install(t, l.login, "sources: [{REPO, path: clusters}, {REPO, path: rollout-pin/fleet/hook}]", "--max-machines", "2")
	l.write(t, "clusters/web.yaml", pool("web", approvedVersion, "3"))
	gated{l.repo, l}.requireApplied(t)

	l.syncProject(t, "without the role", "")
	l.doctorOf(t, "fleet").require(t, "problem", "token", "spec.roles", regexp.MustCompile(`p, .*`).FindString(role))

	l.syncProject(t, "with the role", role)
	l.shell(t, l.login+"sh rollout-pin/fleet/token.sh")
	l.syncProject(t, "after an unrelated edit", role)
	require.True(t, l.pushPool(t, approvedVersion, "4"), l.kubelet.lastMessage())
	l.doctorOf(t, "fleet").requireNoProblem(t)

	// The parent would restore the role that the last step deletes.
	l.shell(t, "kubectl delete application "+l.parent.name)
}

func (l lifecycle) testJobThatNeverStarts(t *testing.T) {
	// No quota controller runs here, so the test writes the quota's status.
	l.shell(t, `kubectl create quota cpu -n clusters --hard limits.cpu=8
		kubectl patch quota cpu -n clusters --subresource status -p '{"status": {"hard": {"limits.cpu": "8"}, "used": {"limits.cpu": "0"}}}'`)
	l.mergePatch(t, l.path(), `{"spec": {"syncPolicy": {"retry": {"limit": 0, "refresh": false}}}}`)
	l.shell(t, "kubectl delete job -n clusters rollout-pin-fleet")
	letCacheCatchUp()

	l.write(t, "clusters/web.yaml", pool("web", approvedVersion, "5"))
	commit := l.commit(t)
	l.refresh(t)
	eventually(t, "the Job to start", func() bool {
		return l.status(t).OperationState.hasBegun(commit) && l.job(t).Status.StartTime != nil
	})
	fix := l.doctorOf(t, "fleet").require(t, "problem", "job", "kubectl get events").Fix
	showEvents := regexp.MustCompile(`kubectl get events.*=\S+`).FindString(fix)
	require.NotEmpty(t, showEvents, fix)
	eventually(t, "an event about the quota", func() bool { return strings.Contains(l.shell(t, showEvents), "limits.cpu") })

	// A shorter deadline saves the five minutes.
	l.shell(t, `kubectl patch job rollout-pin-fleet -n clusters -p '{"spec": {"activeDeadlineSeconds": 1}}'`)
	eventually(t, "the sync to fail", func() bool { return l.status(t).OperationState.Phase == "Failed" })
	l.doctorOf(t, "fleet").require(t, "problem", "job", batchv1.JobReasonDeadlineExceeded)

	l.shell(t, l.login+"kubectl delete quota cpu -n clusters; argocd app sync fleet")
	require.Equal(t, approvedVersion+" 5", l.livePool(t, "web"))
	l.doctorOf(t, "fleet").requireNoProblem(t)
}

func (l lifecycle) testUpgrade(t *testing.T) {
	// Argo CD reads the clone itself, but the guide's commands need an author and a remote.
	remote := t.TempDir()
	l.git(t, "init", "-q", "--bare", remote)
	l.git(t, "remote", "add", "origin", remote)
	l.shell(t, "git config user.name test; git config user.email test@example.com; git push -q -u origin main")

	blocks := shellBlocksOf(t, "argocd.md", "Upgrade the preflight")
	require.Len(t, blocks, 2)
	showCommand, deliver := blocks[0], blocks[1]
	recorded := strings.TrimPrefix(l.shell(t, showCommand), "#")
	l.shell(t, strings.Replace(recorded, "--image rollout-pin", "--image rollout-pin:new", 1))
	// doctor comes last. It exits with 3, because the servers of this test have no Services to examine.
	l.shell(t, l.login+strings.TrimSpace(deliver)+" || test $? = 3")

	container := l.job(t).Spec.Template.Spec.Containers[0]
	require.Equal(t, "rollout-pin:new", container.Image)
	require.Contains(t, strings.Join(container.Args, " "), "--max-machines 2")
}

func (l lifecycle) testRemoval(t *testing.T) {
	// The sync retries for ever, as the guide advises for maintenance windows. The rollout is approved,
	// so only the limit that survived the upgrade holds its five machines.
	l.mergePatch(t, l.path(), withRetryRefresh)
	l.write(t, "clusters/web.yaml", pool("web", unapprovedVersion, "5"))
	l.shell(t, "kubectl rollout-pin approve -f . --base-ref HEAD --reason upgrade --dir clusters")
	require.False(t, l.pushPool(t, unapprovedVersion, "5"))
	require.Contains(t, l.kubelet.lastMessage(), "rollout/too-many")
	l.doctorOf(t, "fleet").require(t, "ok", "job")
	require.Equal(t, approvedVersion+" 5", l.livePool(t, "web"))

	l.shell(t, `kubectl patch application fleet --type json -p '[{"op": "remove", "path": "/spec/sources/1"}]'`)
	l.requireRemoved(t, l.login, "fleet", l.name)
	l.commit(t)
	l.refresh(t)
	eventually(t, "the blocked change", func() bool { return l.livePool(t, "web") == unapprovedVersion+" 5" })

	require.True(t, l.pushPool(t, unapprovedVersion, "6"))
	require.Equal(t, unapprovedVersion+" 6", l.livePool(t, "web"))
}
