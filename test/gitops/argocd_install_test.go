package gitops

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// testFirstInstallation gates an Application that a parent delivers from the same repository.
func testFirstInstallation(t *testing.T, a argoCD, login string) {
	repo := `repoURL: "file://` + a.dir + `", targetRevision: main`
	parent := argoCD{a.repo, "parent"}
	writeApplication := func(t *testing.T, sources string) {
		application := argoApplication(a.name, sources)
		application = strings.Replace(application, "prune: true", "prune: true, selfHeal: true", 1)
		a.write(t, "apps/app.yaml", strings.Replace(application, "limit: -1, refresh: true", "limit: 1", 1))
	}
	awaitIdle := func(t *testing.T, app argoCD, commit string) {
		app.refresh(t)
		eventually(t, app.name+" to be synced", func() bool {
			live := app.read(t)
			revision := append(live.Status.Sync.Revisions, live.Status.Sync.Revision)[0]
			return live.isIdle() && live.Status.Sync.Status == "Synced" && revision == commit
		})
	}
	push := func(t *testing.T) {
		commit := a.commit(t)
		awaitIdle(t, parent, commit)
		awaitIdle(t, a, commit)
	}

	// The repository before the preflight is installed.
	a.write(t, "clusters/pool.yaml", pool(a.name, approvedVersion, "1"))
	writeApplication(t, "source: {"+repo+", path: clusters}")
	withoutHook := a.commit(t)
	a.apply(t, argoApplication(parent.name, "source: {"+repo+", path: apps}"))
	push(t)

	step(t, "the printed steps lead to a blocked sync", func(t *testing.T) {
		user := &newUser{repo: a.repo, login: login, push: push}
		user.edit = func(t *testing.T, yaml string) {
			hook := strings.Replace(yaml, "URL_OF_THIS_REPOSITORY", "file://"+a.dir, 1)
			writeApplication(t, "sources:\n     - {"+repo+", path: clusters}\n"+hook)
		}
		user.prepare(t, "argocd.md")
		user.follow(t, user.run(t, initArgoCD+a.name))

		a.write(t, "clusters/pool.yaml", pool(a.name, unapprovedVersion, "1"))
		commit := a.commit(t)
		a.refresh(t)
		require.False(t, a.await(t, commit))
		require.Regexp(t, `^BLOCKED.*argocd/`+a.name, a.kubelet.lastMessage())
		require.Equal(t, approvedVersion+" 1", a.livePool(t, a.name))
		user.requireAtMost(t, 13)
	})

	step(t, "the script renews the token, and keeps it if it fails", func(t *testing.T) {
		script := "sh rollout-pin/" + a.name + "/token.sh"
		secret := func() string { return a.shell(t, "kubectl get secret -n clusters -o yaml rollout-pin-"+a.name) }
		first := secret()
		a.shell(t, login+script)
		renewed := secret()
		require.NotEqual(t, first, renewed)
		require.NotContains(t, renewed, "annotations:")

		require.Contains(t, a.shell(t, login+"ARGOCD_AUTH_TOKEN=expired "+script+" || echo renewal failed"), "renewal failed")
		require.Equal(t, renewed, secret())

		a.write(t, "clusters/pool.yaml", pool(a.name, approvedVersion, "2"))
		push(t)
		require.Equal(t, approvedVersion+" 2", a.livePool(t, a.name))
		require.Contains(t, a.kubelet.lastMessage(), "PASSED")
	})

	step(t, "a revision without the hook is held only if the hook is a source of its own", func(t *testing.T) {
		a.shell(t, "kubectl delete application "+parent.name)
		a.mergePatch(t, a.path(), `{"spec": {"syncPolicy": null}}`)
		a.git(t, "checkout", "-q", "-b", "without-hook", withoutHook)
		a.write(t, "clusters/pool.yaml", pool(a.name, unapprovedVersion, "2"))
		rollout := a.commit(t)
		a.git(t, "checkout", "-q", "main")
		sync := login + "argocd app sync " + a.name

		output := a.shell(t, sync+" --source-positions 1,2 --revisions "+rollout+" --revisions "+rollout+" 2>&1 || true")
		require.Contains(t, output, "path does not exist")
		require.Equal(t, approvedVersion+" 2", a.livePool(t, a.name))

		a.git(t, "mv", "rollout-pin/"+a.name+"/hook/job.yaml", "clusters")
		a.commit(t)
		a.mergePatch(t, a.path(), `{"spec": {"sources": null, "source": {"repoURL": "file://`+a.dir+`", "targetRevision": "main", "path": "clusters"}}}`)
		a.shell(t, sync+" --revision "+rollout)
		require.Equal(t, unapprovedVersion+" 2", a.livePool(t, a.name))
	})
}
