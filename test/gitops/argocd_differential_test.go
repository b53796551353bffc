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
	"github.com/argoproj/argo-cd/gitops-engine/pkg/sync/ignore"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/realtest"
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

// argoRole is what a sync does with a manifest.
type argoRole int

const (
	applied argoRole = iota
	skipped
	recreated
	ignored
)

// roleOf asks the sync engine. The application controller drops delete hooks before that.
func roleOf(o *unstructured.Unstructured) argoRole {
	annotations := o.GetAnnotations()
	switch {
	case slices.ContainsFunc(hook.Types(o), func(phase common.HookType) bool { return phase != common.HookTypeSkip }):
		return recreated
	case ignore.Ignore(o), strings.Contains(annotations[common.AnnotationKeyHook], "Delete"), strings.Contains(annotations["helm.sh/hook"], "-delete"):
		return ignored
	case hook.Skip(o):
		return skipped
	}
	return applied
}

// argoState is what Argo CD would apply for a revision. Its maps have the keys of pools.
type argoState struct {
	pools        pools
	roles        map[string]argoRole
	applications map[string]string
}

// render adds the pools of an Application, or of the Applications of an ApplicationSet.
func (a argoAPI) render(t *testing.T, definition, commit string, into argoState) {
	var object unstructured.Unstructured
	require.NoError(t, yaml.Unmarshal([]byte(definition), &object.Object), definition)
	generated := struct{ Applications []map[string]any }{[]map[string]any{object.Object}}
	if object.GetKind() == "ApplicationSet" {
		generated.Applications = nil
		assert.NoError(t, a.call(t, http.MethodPost, "applicationsets/generate", map[string]any{"applicationSet": object.Object}, &generated), definition)
	}
	for _, app := range generated.Applications {
		name, _, _ := unstructured.NestedString(app, "metadata", "name")
		namespace, _, _ := unstructured.NestedString(app, "spec", "destination", "namespace")
		// Storing an Application normalizes it.
		require.NoError(t, a.call(t, http.MethodPost, "applications?upsert=true&validate=false", app, new(struct{})), definition)
		var rendered struct{ Manifests []string }
		assert.NoError(t, a.call(t, http.MethodGet, "applications/"+name+"/manifests", nil, &rendered), definition)
		for _, text := range rendered.Manifests {
			var o unstructured.Unstructured
			require.NoError(t, o.UnmarshalJSON([]byte(strings.ReplaceAll(text, "at-"+commit[:7], "at-"+commitStandIn))))
			o.SetNamespace(cmp.Or(o.GetNamespace(), namespace))
			// Of two manifests with one name, the last counts.
			key := o.GetNamespace() + "/" + o.GetName()
			delete(into.pools, key)
			into.roles[key], into.applications[key] = roleOf(&o), name
			if into.roles[key] == ignored {
				continue
			}
			list, err := (&unstructured.UnstructuredList{Object: map[string]any{"kind": "List"}, Items: []unstructured.Unstructured{o}}).MarshalJSON()
			require.NoError(t, err)
			maps.Copy(into.pools, decodePools(t, string(list)))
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
	chartsURL, chartsDir := serveChart(t, p)
	counts := map[string]int{}
	for parity, globbing := range []string{"default globbing", "newer globbing"} {
		var seeds []uint64
		for seed := *firstSeed; seed < *firstSeed+*argoSeeds; seed++ {
			if seed%2 == uint64(parity) {
				seeds = append(seeds, seed)
			}
		}
		var fleets []*argoFleet
		for some := range slices.Chunk(seeds, seedsPerRepository) {
			fleets = append(fleets, &argoFleet{repo: newRepo(t, p), seeds: some, newGlobbing: parity == 1, chartsURL: chartsURL, chartsDir: chartsDir})
		}
		if len(fleets) == 0 {
			continue
		}
		for _, edited := range []bool{false, true} {
			// A new repo-server does not take a branch for the commit that it has cached.
			t.Run(fmt.Sprintf("%s/edited %t", globbing, edited), func(t *testing.T) {
				a := startArgoAPI(t, p, parity == 1)
				for _, fleet := range fleets {
					fleet.publish(t, a, edited)
					fleet.compareObjects(t)
				}
			})
		}
		for _, fleet := range fleets {
			fleet.compareVerdicts(t, counts)
		}
	}
	t.Logf("%v", counts)
	// We also allow for older versions of Argo CD, which can make a pool unknown.
	assert.LessOrEqual(t, counts["unknown to us"], 1+counts["pools"]/100)
	if *argoSeeds >= 200 {
		assert.Positive(t, min(counts["no"], counts["yes"], counts["deleted"], counts["unknown"]))
	}
}

// seedsPerRepository is small because the repo-server checks out and cleans the whole
// repository for every source that it renders.
const seedsPerRepository = 10

// argoFleet is a generated repository.
type argoFleet struct {
	*repo
	seeds                []uint64
	newGlobbing          bool
	chartsURL, chartsDir string
	// states are Argo CD's results for the commits so far.
	states []argoState
}

// input is what the plugin needs to read the repository.
func (f *argoFleet) input() string {
	return fmt.Sprintf(" -f apps --source %s=%s", f.chartsURL, f.chartsDir)
}

// publish commits a revision and has Argo CD render it.
func (f *argoFleet) publish(t *testing.T, a argoAPI, edited bool) {
	files := map[string]string{"apps/argocd.yaml": argoClusters + fmt.Sprintf(`---
{apiVersion: v1, kind: ConfigMap, metadata: {name: argocd-cmd-params-cm, namespace: argocd}, data: {applicationsetcontroller.enable.new.git.file.globbing: "%t"}}`, f.newGlobbing)}
	var definitions []string
	for _, seed := range f.seeds {
		g := argoGenerator{generator{seed, edited, files}, "file://" + f.dir, f.chartsURL}
		g.generate()
		definitions = append(definitions, files[g.definition()])
	}
	f.git(t, "rm", "-rq", "--ignore-unmatch", ".")
	for name, content := range files {
		f.write(t, name, content)
	}
	commit := f.commit(t)
	state := argoState{pools{}, map[string]argoRole{}, map[string]string{}}
	for _, definition := range definitions {
		a.render(t, definition, commit, state)
	}
	f.states = append(f.states, state)
}

// compareObjects holds our pools of the last commit against Argo CD's.
func (f *argoFleet) compareObjects(t *testing.T) {
	theirs := f.states[len(f.states)-1].pools
	ours := decodePools(t, f.shell(t, "kubectl rollout-pin snapshot -o json"+f.input()))
	for name, pool := range theirs {
		restoreValues(ours[name])
		assert.Equal(t, pool, ours[name], name)
	}
	for name := range ours {
		_, found := theirs[name]
		assert.True(t, found, "Argo CD does not render %s", name)
	}
}

// restoreValues replaces the checksum in the spec of a chartPool by the text that its annotation has.
func restoreValues(pool poolState) {
	machine, _ := pool.Machine.(map[string]any)
	bootstrap, _ := machine["bootstrap"].(map[string]any)
	stored, _ := bootstrap["dataSecretName"].(string)
	if strings.HasPrefix(stored, "rollout-pin.dev/left-out:") {
		bootstrap["dataSecretName"] = pool.Note
	}
}

// compareVerdicts holds the answers of check against what Argo CD's objects say.
func (f *argoFleet) compareVerdicts(t *testing.T, counts map[string]int) {
	require.Len(t, f.states, 2)
	before, after := f.states[0], f.states[1]
	verdicts := (&flux{repo: f.repo}).verdicts(t, "check --base-ref HEAD^"+f.input())
	for name := range before.pools {
		counts["pools"]++
		want, got := wantedVerdict(before, after, name), cmp.Or(verdicts[name], "no")
		switch {
		case got == want:
			counts[want]++
		case got == "unknown":
			counts["unknown to us"]++
			t.Logf("%s is unknown, and could be %q", name, want)
		case got == "deleted" && after.roles[name] == recreated:
			counts["hooks that only a manual sync deletes"]++
		default:
			assert.Equal(t, want, got, name)
		}
	}
}

// wantedVerdict says what the step between two revisions does to the machines of a pool.
func wantedVerdict(before, after argoState, name string) string {
	old := before.pools[name]
	now, exists := after.pools[name]
	changed := !assert.ObjectsAreEqual(old.Machine, now.Machine)
	switch {
	case !exists:
		return "unknown" // Argo CD prunes it only if it has no owner, as TestArgoCDOwners shows.
	case after.roles[name] == skipped:
		return "no"
	case after.roles[name] == recreated && (changed || outOfSync(before, after, after.applications[name])):
		return "deleted"
	case strings.Contains(fmt.Sprint(old.Machine, now.Machine), commitStandIn):
		return "unknown" // its field has the id of a commit that is not made yet
	case changed:
		return "yes"
	case before.roles[name] == skipped:
		return "unknown" // earlier edits are applied now
	}
	return "no"
}

// outOfSync reports whether an Application has an object to apply or to prune, which runs its hooks.
func outOfSync(before, after argoState, application string) bool {
	ordinary := func(state argoState) pools {
		out := pools{}
		for name, pool := range state.pools {
			if state.applications[name] == application && state.roles[name] == applied {
				out[name] = pool
			}
		}
		return out
	}
	return !assert.ObjectsAreEqual(ordinary(before), ordinary(after))
}
