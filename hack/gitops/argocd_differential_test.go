package gitops

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync/common"
	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync/hook"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/realtest"
)

var argoSeeds = flag.Uint64("argocd-seeds", 200, "number of Applications and ApplicationSets that TestArgoCDDifferential generates")

// argoClusters are registered in Argo CD, and are in each generated repository.
const argoClusters = `
apiVersion: v1
kind: Secret
metadata: {name: prod, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster, env: prod}}
stringData: {name: Prod_1, server: "https://127.0.0.1:1"}
---
apiVersion: v1
kind: Secret
metadata: {name: test, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster, env: test}}
stringData: {name: test, server: "https://127.0.0.1:2"}
`

// argoAPI is an argocd-server. No application controller runs, so nothing is applied.
type argoAPI struct {
	url, token string
	client     *http.Client
}

func loopbackPort(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	_, port, err := net.SplitHostPort(listener.Addr().String())
	require.NoError(t, err)
	return port
}

// startArgoAPI starts a repo-server, and a server with the ApplicationSet generators.
func startArgoAPI(t *testing.T, p *plane, newGlobbing bool) argoAPI {
	scripts := t.TempDir()
	p.run(t, "", "install", os.Getenv("ROLLOUT_PIN_ARGOCD_SOURCE")+"/hack/git-verify-wrapper.sh", scripts) // as in Argo CD's image
	path := strings.Join([]string{scripts, filepath.Dir(realtest.Helm(t)), filepath.Dir(realtest.Kustomize(t)), os.Getenv("PATH")}, ":")
	redis, repoServer, server := loopbackPort(t), loopbackPort(t), loopbackPort(t)
	p.start(t, nil, realtest.Program(t, "redis-server"), "--bind", "127.0.0.1", "--port", redis, "--save", "")
	component := func(name, port string, args ...string) {
		env := []string{"ARGOCD_BINARY_NAME=argocd-" + name, "ARGOCD_FAKE_IN_CLUSTER=true", "ARGOCD_GPG_ENABLED=false", "ARGOCD_ASK_PASS_SOCK=" + scripts + "/ask", "PATH=" + path}
		p.start(t, env, tool(t, "argocd", "argocd"), append(args,
			"--address=127.0.0.1", "--port="+port, "--metrics-address=127.0.0.1", "--metrics-port="+loopbackPort(t), "--redis=127.0.0.1:"+redis, "--loglevel=warn")...)
		eventually(t, name, func() bool {
			conn, err := net.Dial("tcp", "127.0.0.1:"+port)
			return err == nil && conn.Close() == nil
		})
	}
	component("repo-server", repoServer)
	component("server", server, "--repo-server=127.0.0.1:"+repoServer, "--dex-server=127.0.0.1:"+loopbackPort(t),
		"--appset-enable-new-git-file-globbing="+strconv.FormatBool(newGlobbing))

	// The server signs its own certificate.
	a := argoAPI{url: "https://127.0.0.1:" + server, client: &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}}
	eventually(t, "a session", func() bool {
		password := p.run(t, "", p.kubectl, "get", "secret", "-n", "argocd", "argocd-initial-admin-secret", "--ignore-not-found", "-o", "go-template={{.data.password | base64decode}}")
		var session struct{ Token string }
		err := a.call(t, http.MethodPost, "session", map[string]string{"username": "admin", "password": password}, &session)
		a.token = session.Token
		return err == nil
	})
	return a
}

func (a argoAPI) call(t *testing.T, method, path string, in, out any) error {
	var body bytes.Buffer
	if in != nil {
		require.NoError(t, json.NewEncoder(&body).Encode(in))
	}
	request, err := http.NewRequestWithContext(t.Context(), method, a.url+"/api/v1/"+path, &body)
	require.NoError(t, err)
	request.Header.Set("Content-Type", "application/json")
	request.Header.Set("Authorization", "Bearer "+a.token)
	response, err := a.client.Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s: %s", path, response.Status, text)
	}
	return json.Unmarshal(text, out)
}

// argoState is what Argo CD would apply for a revision.
type argoState struct {
	pools pools
	// hooks are the pools that every sync creates anew.
	hooks map[string]bool
}

// render adds the pools of an Application, or of the Applications of an ApplicationSet.
func (a argoAPI) render(t *testing.T, definition, commit string, into argoState) {
	var object unstructured.Unstructured
	require.NoError(t, yaml.Unmarshal([]byte(definition), &object.Object), definition)
	generated := struct{ Applications []map[string]any }{[]map[string]any{object.Object}}
	if object.GetKind() == "ApplicationSet" {
		generated.Applications = nil
		require.NoError(t, a.call(t, http.MethodPost, "applicationsets/generate", map[string]any{"applicationSet": object.Object}, &generated), definition)
	}
	for _, app := range generated.Applications {
		name, _, _ := unstructured.NestedString(app, "metadata", "name")
		namespace, _, _ := unstructured.NestedString(app, "spec", "destination", "namespace")
		// Storing an Application normalizes it.
		require.NoError(t, a.call(t, http.MethodPost, "applications?upsert=true&validate=false", app, new(struct{})), definition)
		var rendered struct{ Manifests []string }
		require.NoError(t, a.call(t, http.MethodGet, "applications/"+name+"/manifests", nil, &rendered), definition)
		for _, text := range rendered.Manifests {
			var o unstructured.Unstructured
			require.NoError(t, o.UnmarshalJSON([]byte(strings.ReplaceAll(text, "at-"+commit[:7], "at-"+commitStandIn))))
			o.SetNamespace(cmp.Or(o.GetNamespace(), namespace))
			syncs := slices.ContainsFunc(hook.Types(&o), func(phase common.HookType) bool { return phase != common.HookTypeSyncFail })
			if hook.IsHook(&o) && !syncs {
				continue // it runs when the Application is deleted
			}
			list, err := (&unstructured.UnstructuredList{Object: map[string]any{"kind": "List"}, Items: []unstructured.Unstructured{o}}).MarshalJSON()
			require.NoError(t, err)
			maps.Copy(into.pools, decodePools(t, string(list)))
			into.hooks[o.GetNamespace()+"/"+o.GetName()] = syncs
		}
	}
}

// commitStandIn is what the plugin renders for ARGOCD_APP_REVISION_SHORT.
const commitStandIn = "abcdefa"

// serveChart publishes publishedChart, and returns the repository's URL and the chart's folder.
func serveChart(t *testing.T, p *plane) (url, dir string) {
	chart, packages := &repo{plane: p, dir: t.TempDir()}, t.TempDir()
	for name, content := range publishedChart {
		chart.write(t, "published/"+name, content)
	}
	p.run(t, "", realtest.Helm(t), "package", chart.dir+"/published", "--destination", packages)
	p.run(t, "", realtest.Helm(t), "repo", "index", packages)
	server := httptest.NewServer(http.FileServer(http.Dir(packages)))
	t.Cleanup(server.Close)
	return server.URL, chart.dir
}

// TestArgoCDDifferential compares what we render and predict for generated repositories with
// what Argo CD's repo-server and ApplicationSet generators give. Odd seeds use the newer file
// globbing. A failure names its seed: repeat it with -seed N -argocd-seeds 1.
func TestArgoCDDifferential(t *testing.T) {
	tool(t, "argocd", "argocd")
	p := startPlane(t, os.Getenv("ROLLOUT_PIN_ARGOCD_SOURCE")+"/manifests/crds")
	p.run(t, "", p.kubectl, "apply", "-f", "testdata/argocd.yaml")
	p.run(t, "", p.kubectl, "config", "set-context", "--current", "--namespace=argocd")
	p.apply(t, argoClusters)
	for parity, globbing := range []string{"default globbing", "newer globbing"} {
		var seeds []uint64
		for seed := *firstSeed; seed < *firstSeed+*argoSeeds; seed++ {
			if seed%2 == uint64(parity) {
				seeds = append(seeds, seed)
			}
		}
		if len(seeds) > 0 {
			t.Run(globbing, func(t *testing.T) { compareWithArgoCD(t, p, seeds, parity == 1) })
		}
	}
}

func compareWithArgoCD(t *testing.T, p *plane, seeds []uint64, newGlobbing bool) {
	chartsURL, chartsDir := serveChart(t, p)
	r := newRepo(t, p)
	gitURL := "file://" + r.dir
	flags := fmt.Sprintf(" -f apps --source %s=%s -o json", chartsURL, chartsDir)
	var states []argoState
	for _, edited := range []bool{false, true} {
		files := map[string]string{"apps/argocd.yaml": argoClusters + fmt.Sprintf(`---
{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cmd-params-cm, namespace: argocd}, data: {applicationsetcontroller.enable.new.git.file.globbing: "%t"}}`, newGlobbing)}
		var definitions []string
		for _, seed := range seeds {
			g := argoGenerator{generator{seed, edited, files}, gitURL, chartsURL}
			g.generate()
			definitions = append(definitions, files[g.definition()])
		}
		r.shell(t, "git rm -rq --ignore-unmatch .")
		for name, content := range files {
			r.write(t, name, content)
		}
		commit := r.commit(t)
		state := argoState{pools{}, map[string]bool{}}
		// A new repo-server does not take the branch for the commit that it has cached.
		step(t, "render", func(t *testing.T) {
			a := startArgoAPI(t, p, newGlobbing)
			for _, definition := range definitions {
				a.render(t, definition, commit, state)
			}
		})
		states = append(states, state)

		ours := decodePools(t, r.shell(t, "kubectl rollout-pin snapshot"+flags))
		assert.ElementsMatch(t, slices.Collect(maps.Keys(state.pools)), slices.Collect(maps.Keys(ours)), "edited: %t", edited)
		for name, theirs := range state.pools {
			if rendered, found := ours[name]; found {
				assert.Equal(t, theirs, rendered, "%s, edited: %t", name, edited)
			}
		}
	}
	compareVerdicts(t, states[0], states[1], (&flux{repo: r}).verdicts(t, "check --base-ref HEAD^"+flags))
}

// compareVerdicts holds the answers of check against what Argo CD's objects say.
func compareVerdicts(t *testing.T, before, after argoState, verdicts map[string]string) {
	counts := map[string]int{}
	for name, old := range before.pools {
		now, exists := after.pools[name]
		want := "no"
		switch changed := !assert.ObjectsAreEqual(old.Machine, now.Machine); {
		case !exists, changed && after.hooks[name]:
			want = "deleted"
		case changed:
			want = "yes"
		case strings.Contains(fmt.Sprint(now.Machine), commitStandIn):
			want = "unknown" // each commit replaces its machines
		}
		got := cmp.Or(verdicts[name], "no")
		switch {
		case got == want:
			counts[want]++
		case got == "unknown":
			counts["unknown to us"]++
		case got == "deleted" && after.hooks[name]:
			counts["deleted by the sync of another object"]++
		default:
			assert.Equal(t, want, got, name)
		}
	}
	t.Logf("%d pools: %v", len(before.pools), counts)
	assert.LessOrEqual(t, counts["unknown to us"], 1+len(before.pools)/10)
	if *argoSeeds >= 200 {
		assert.Positive(t, min(counts["no"], counts["yes"], counts["deleted"], counts["unknown"]))
	}
}
