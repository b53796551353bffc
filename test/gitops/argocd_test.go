package gitops

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
	"github.com/rollout-pin/kubectl-rollout-pin/test/gitops/internal/poolcontroller"
)

// The ports are fixed, because the test has a network namespace to itself.
const argoServer = "localhost:8080"

// argoCD is one Application in a real Argo CD.
type argoCD struct {
	*repo
	name string
}

// startArgoCD returns the shell lines that set up the argocd command.
func startArgoCD(t *testing.T, controllerFlags ...string) (p *plane, login string) {
	argocd := tool(t, "argocd", "argocd")
	interfaces, err := net.Interfaces()
	require.NoError(t, err)
	for _, i := range interfaces {
		if i.Flags&net.FlagUp != 0 && i.Flags&net.FlagLoopback == 0 {
			realtest.Skip(t, "argocd", "the application controller listens on every interface: run `make test-argocd`")
		}
	}
	p = startPlane(t, os.Getenv("ROLLOUT_PIN_ARGOCD_SOURCE")+"/manifests/crds")
	p.run(t, "", p.kubectl, "apply", "-f", "testdata/argocd.yaml")
	p.run(t, "", p.kubectl, "config", "set-context", "--current", "--namespace=argocd")
	p.start(t, nil, realtest.Program(t, "redis-server"), "--bind", "127.0.0.1", "--save", "")
	poolcontroller.Start(t, p.cfg)
	p.lag = startLag(t, p)
	traceSyncs(t, p)
	component := func(name string, args ...string) {
		p.startArgoComponent(t, name, append(args, "--redis=127.0.0.1:6379")...)
	}
	component("repo-server", "--address=127.0.0.1", "--metrics-address=127.0.0.1")
	component("server", "--address=127.0.0.1", "--metrics-address=127.0.0.1", "--repo-server=127.0.0.1:8081", "--dex-server=127.0.0.1:5556")
	eventually(t, "argocd-server", func() bool {
		conn, err := net.Dial("tcp", argoServer)
		return err == nil && conn.Close() == nil
	})
	component("application-controller", append(controllerFlags, "--repo-server=127.0.0.1:8081", "--commit-server=127.0.0.1:8086")...)
	return p, fmt.Sprintf(`export PATH=%q:$PATH ARGOCD_CONFIG_DIR=%q
		argocd login %s --insecure --username admin --password "$(kubectl get secret argocd-initial-admin-secret -o 'jsonpath={.data.password}' | base64 -d)"
		`, filepath.Dir(argocd), t.TempDir(), argoServer)
}

func (p *plane) startArgoComponent(t *testing.T, name string, args ...string) {
	scripts := t.TempDir()
	p.run(t, "", "install", os.Getenv("ROLLOUT_PIN_ARGOCD_SOURCE")+"/hack/git-verify-wrapper.sh", scripts) // as in Argo CD's image
	p.start(t, []string{
		"ARGOCD_BINARY_NAME=argocd-" + name, "ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false", "ARGOCD_SYNC_WAVE_DELAY=0",
		"KUBECONFIG=" + p.lag.kubeconfig,
		"PATH=" + strings.Join([]string{scripts, filepath.Dir(tool(t, "helm", "helm")), filepath.Dir(realtest.Kustomize(t)), os.Getenv("PATH")}, ":"),
	}, tool(t, "argocd", "argocd"), append(args, "--loglevel=warn")...)
}

const initArgoCD = "kubectl rollout-pin preflight init argocd -n clusters --image rollout-pin --write --argocd-server " + argoServer + " --application "

// followInstructions runs the printed commands that install the permissions, the token and the policies.
// It leaves the Application to the caller, and returns all that `preflight init` printed.
func (r *repo) followInstructions(t *testing.T, login, application string, jobFlags ...string) string {
	instructions := r.shell(t, initArgoCD+application+" -- "+strings.Join(jobFlags, " "))
	commands := regexp.MustCompile(`(?m)^ +(kubectl apply|sh) .*`).FindAllString(instructions, -1)
	r.shell(t, login+strings.Join(commands, "\n"))
	return instructions
}

// install also writes the Application.
func (a argoCD) install(t *testing.T, login, sources string, jobFlags ...string) {
	a.followInstructions(t, login, a.name, jobFlags...)
	a.write(t, "apps/app.yaml", argoApplication(a.name, strings.ReplaceAll(sources, "REPO", `repoURL: "file://`+a.dir+`", targetRevision: main`)))
}

func argoApplication(name, sources string) string {
	return fmt.Sprintf(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: %s, namespace: argocd}
spec:
  project: default
  destination: {server: "https://kubernetes.default.svc", namespace: clusters}
  syncPolicy: {automated: {prune: true}, retry: {limit: -1, refresh: true, backoff: {duration: 3s, maxDuration: 3s}}}
  %s`, name, sources)
}

func (a argoCD) notify(t *testing.T, _ string) {
	a.shell(t, "kubectl apply -f apps/app.yaml; kubectl annotate --overwrite -f apps/app.yaml argocd.argoproj.io/refresh=normal")
}

// applicationStatus is what the tests read of an Application.
type applicationStatus struct {
	Sync struct {
		Status, Revision string
		Revisions        []string
	}
	OperationState operationState
	Conditions     []condition
	History        []struct{}
	Resources      []resourceStatus
}

type resourceStatus struct{ Name string }

type condition struct{ Type, Message string }

type operationState struct {
	Phase      string
	RetryCount int
	Operation  struct {
		Sync struct{ AutoHealAttemptsCount int }
	}
	SyncResult struct {
		Revision  string
		Revisions []string
		Resources []resourceResult
	}
}

type resourceResult struct{ Name, HookPhase string }

// hasBegun reports whether the operation has applied a hook or an object of a commit.
func (s operationState) hasBegun(commit string) bool {
	result := s.SyncResult
	return append(result.Revisions, result.Revision)[0] == commit && len(result.Resources) > 0
}

func (a argoCD) status(t *testing.T) applicationStatus { return a.read(t).Status }

func (a argoCD) await(t *testing.T, commit string) (applied bool) {
	t.Helper()
	eventually(t, "Argo CD", func() bool {
		state := a.status(t).OperationState
		applied = state.Phase == "Succeeded"
		failed := slices.Contains(state.SyncResult.Resources, resourceResult{"rollout-pin-" + a.name, "Failed"})
		return state.hasBegun(commit) && (applied || failed)
	})
	return applied
}

func TestArgoCD(t *testing.T) {
	p, login := startArgoCD(t)
	step(t, "directory", func(t *testing.T) {
		a := argoCD{newRepo(t, p), "clusters"}
		a.install(t, login, "source: {REPO, path: clusters}")
		a.shell(t, "mkdir clusters; mv rollout-pin/clusters/hook/job.yaml clusters")
		g := gated{a.repo, a}
		g.testScenarios(t, "--dir clusters", gated.requireLeftRunning)
		step(t, "rapid revisions", g.testRapidRevisions)
	})
	t.Run("Helm with several sources", func(t *testing.T) {
		a := argoCD{newRepo(t, p), "gpu"}
		a.install(t, login, "sources: [{REPO, path: pool, helm: {valueFiles: [$fleet/gpu.yaml]}}, {REPO, ref: fleet}, {REPO, path: rollout-pin/gpu/hook}]")
		g := gated{a.repo, a}
		a.writeChart(t, "1.0.0", "v1.32.1")
		a.write(t, "gpu.yaml", "replicas: 2")
		g.requireApplied(t)
		a.write(t, "gpu.yaml", "replicas: 3")
		g.requireApplied(t)
		a.write(t, "gpu.yaml", "version: v1.32.3")
		message := g.requireBlocked(t, "gpu", "v1.32.3")
		require.Equal(t, "v1.32.1 3", a.livePool(t, "gpu"))
		g.approveAsTold(t, message, fromGit)
		g.requireApplied(t)
		require.Equal(t, "v1.32.3 1", a.livePool(t, "gpu"))

		a.write(t, "gpu.yaml", "version: v1.32.3\nreplicas: 2")
		a.shell(t, login+"argocd proj role remove-policy default rollout-pin-gpu --action get --permission allow --object gpu")
		g.requireBlocked(t, "403")
		a.shell(t, login+"argocd proj role delete default rollout-pin-gpu")
		g.requireBlocked(t, "401")
		token := a.shell(t, "kubectl get secret -n clusters rollout-pin-gpu -o 'jsonpath={.data.token}' | base64 -d")
		require.NotContains(t, p.kubelet.allLogs(), strings.TrimSpace(token))
	})
}
