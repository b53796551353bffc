package livetest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const year = 365 * 24 * time.Hour

type certificate struct {
	*x509.Certificate
	key *ecdsa.PrivateKey
	pem string
}

// issue makes a certificate, which is self-signed without a CA, and is a CA without names.
func issue(t *testing.T, ca *certificate, valid time.Duration, names ...string) *certificate {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	c := &certificate{key: key, Certificate: &x509.Certificate{
		Subject: pkix.Name{Organization: append([]string{"test"}, names...)}, DNSNames: names, IsCA: len(names) == 0, BasicConstraintsValid: true,
		NotBefore: time.Now().Add(-2 * year), NotAfter: time.Now().Add(valid),
	}}
	if ca == nil {
		ca = c
	}
	der, err := x509.CreateCertificate(rand.Reader, c.Certificate, ca.Certificate, key.Public(), ca.key)
	require.NoError(t, err)
	c.pem = string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}))
	return c
}

func tlsSecret(namespace, name string, c *certificate) string {
	return fmt.Sprintf("---\napiVersion: v1\nkind: Secret\nmetadata: {namespace: %s, name: %s}\nstringData: {tls.crt: %q, tls.key: private}\n", namespace, name, c.pem)
}

// selfSigned is what argocd-server generates, whatever its Service is called.
func selfSigned(t *testing.T, namespace string, valid time.Duration) string {
	return tlsSecret(namespace, "argocd-secret", issue(t, nil, valid, "localhost", "argocd-server", "argocd-server."+namespace+".svc"))
}

// argoInstance is what differs between the ways to install Argo CD.
type argoInstance struct {
	namespace, service, selector, serviceMetadata, account string
	clusterAdmin                                           bool
}

// deploy creates the instance, and an Application of the project infra that has the namespace's name.
func (o operator) deploy(a argoInstance) {
	o.define("", "Application.argoproj.io/v1alpha1", "AppProject.argoproj.io/v1alpha1")
	labels := "labels: {app.kubernetes.io/part-of: argocd, app.kubernetes.io/component: server}"
	stream := namespaces(a.namespace, a.namespace+"-pools") +
		server(a.namespace, a.service, labels+", "+a.serviceMetadata, a.selector, "{name: http, port: 80, targetPort: 8080}, {name: https, port: 443, targetPort: 8080}",
			"env: [{name: ARGOCD_SERVER_INSECURE, valueFrom: {configMapKeyRef: {name: argocd-cmd-params-cm, key: server.insecure, optional: true}}}]") + `---
apiVersion: v1
kind: Service
metadata: {namespace: HOME, name: ` + a.service + `-metrics, ` + labels + `}
spec: {ports: [{port: 8083}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {namespace: HOME, name: controller, labels: {app.kubernetes.io/part-of: argocd, app.kubernetes.io/component: application-controller}}
spec:
  selector: {matchLabels: {app: controller}}
  template: {metadata: {labels: {app: controller}}, spec: {serviceAccountName: ` + a.account + `, containers: [{name: main, image: main}]}}
---
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata: {namespace: HOME, name: infra}
spec:
  destinations: [{server: "*", namespace: "*-pools"}]
  roles: [{name: gate, policies: ["p, proj:infra:gate, applications, get, infra/HOME, allow"], jwtTokens: [{id: first, iat: 1}]}]
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {namespace: HOME, name: HOME}
spec: {project: infra}
status:
  controllerNamespace: HOME
  operationState: {phase: Succeeded, syncResult: {resources: [
    {kind: Job, name: rollout-pin-HOME, syncPhase: PreSync}, {kind: Job, name: barrier-rollout-pin-HOME, syncPhase: PreSync},
    {kind: Job, name: second-barrier-rollout-pin-HOME, syncPhase: PreSync}, {kind: Job, name: rollout-pin-HOME, syncPhase: Sync}]}}
`
	o.put(strings.ReplaceAll(stream, "HOME", a.namespace))
	if a.clusterAdmin {
		o.kubectl("", "create", "clusterrolebinding", "controller-"+a.namespace, "--clusterrole=cluster-admin", "--serviceaccount="+a.namespace+":"+a.account)
	}
}

func TestPreflightOnStockArgoCD(t *testing.T) {
	o := newOperator(t, "--application", "stock", "-n", "stock-pools")
	o.deploy(argoInstance{namespace: "stock", service: "argocd-server", selector: "app.kubernetes.io/name: argocd-server", account: "argocd-application-controller", clusterAdmin: true})
	o.put(selfSigned(t, "stock", year))
	o.requireProblems(ofCheck("job", "preflight init argocd"))

	o.generate("argocd")
	require.Contains(t, o.tokenScript(), "argocd proj role create infra ")
	require.Contains(t, o.files(), "--argocd-server=https://argocd-server.stock.svc\n")
	require.NotRegexp(t, "server-name|kind: Role\n|ingress:", o.files())
	o.requireProblems(
		ofCheck("rbac", "stock-pools/rollout-pin-stock", "kubectl apply -k"),
		ofCheck("token", "stock-pools/rollout-pin-stock"),
		ofCheck("certificate", "ca.crt"),
	)
	o.install("argocd")
	o.storeToken()
	o.requireProblems()

	// Each of these lets Argo CD apply a commit that the Job has not passed.
	for edit, problem := range map[string]wantedResult{
		"/Replace=true/d":                    ofCheck("races", "Replace=true"),
		"s/Replace=true/&,Force=true/":       ofCheck("races", "Force=true"),
		"s/HookFailed/&,BeforeHookCreation/": ofCheck("races", "HookSucceeded,HookFailed"),
		"s/-98/-99/":                         ofCheck("races", "second-barrier-rollout-pin-stock", " barrier-rollout-pin-stock"),
		"s/PreSync$/PostSync/":               ofCheck("races", "PreSync"),
	} {
		o.shell("", "sed -i.old '"+edit+"' rollout-pin/stock/hook/job.yaml")
		o.requireProblems(problem)
		o.generate("argocd")
	}
	o.patch("stock", "application/stock", `{"status": {"resources": [{"kind": "Namespace", "name": "a", "syncWave": -200},
		{"group": "infrastructure.cluster.x-k8s.io", "kind": "AzureClusterIdentity", "name": "a", "syncWave": -200},
		{"group": "hypershift.openshift.io", "kind": "NodePool", "name": "late", "syncWave": -99},
		{"group": "hypershift.openshift.io", "kind": "NodePool", "name": "early", "syncWave": -100}]}}`)
	o.requireProblems(ofCheck("races", "NodePool early"))
	o.patch("stock", "application/stock", `{"status": {"resources": null}}`)
	o.shell("", "sed -i.old s/PreSync,Sync/PreSync/ rollout-pin/stock/hook/job.yaml")
	o.patch("stock", "application/stock", `{"spec": {"syncPolicy": {"automated": {"selfHeal": true}}}}`)
	o.requireProblems(ofCheck("races", "hook/job.yaml"), ofCheck("policies", "selfHeal"))
	o.generate("argocd")
	o.patch("stock", "application/stock", `{"spec": {"syncPolicy": {"automated": {"enabled": false}}}}`)
	o.requireProblems()
	o.patch("stock", "application/stock", `{"status": {"operationState": {"syncResult": {"resources": [{"kind": "Job", "name": "rollout-pin-stock"}]}}}}`)
	o.requireProblems(ofCheck("races", "hook/job.yaml"))

	// Without a complete sync, nothing shows that the hook was added to the Application.
	o.patch("stock", "application/stock", `{"status": {"operationState": null}}`)
	unproven := o.doctor(o.admin)
	require.Equal(t, 3, unproven.code, unproven.out)
	unproven.requireResults(t, "not checked", ofCheck("application", "spec.sources"))

	// The certificate is never renewed, and a new one is not the one that the Job trusts.
	o.put(selfSigned(t, "stock", -time.Hour))
	o.requireProblems(ofCheck("certificate", "kubectl rollout restart"), ofCheck("certificate", "ca.crt", "--overwrite"))
	require.Len(t, initWarnings(o.generate("argocd"), "stock/argocd-secret", "kubectl rollout restart"), 1)
	o.put(selfSigned(t, "stock", year))
	o.storeToken()

	o.patch("stock", "application/stock", `{"status": {"operationState": {"phase": "Succeeded"}, "resources": [{"group": "argoproj.io", "kind": "Application", "namespace": "stock", "name": "child"}]}}`)
	o.put(`
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {namespace: stock, name: child}
status: {resources: [{group: hypershift.openshift.io, kind: NodePool, namespace: stock-pools, name: a}]}`)
	o.patch("stock", "appproject/infra", `{"spec": {"destinations": [{"namespace": "other"}], "roles": [{"name": "gate"}]}}`)
	o.generate("argocd", "--report-only", "--image-pull-secret", "pull")
	o.requireProblems(
		ofCheck("application", "spec.sources"),
		ofCheck("bypasses", "stock/child"),
		ofCheck("application", "stock-pools", "AppProject stock/infra"),
		ofCheck("token", "token.sh"),
		ofCheck("token", "argocd proj role add-policy"),
		ofCheck("job", "--report-only"),
		ofCheck("job", "stock-pools/pull"),
	)

	r := runDoctor(t, o.admin)
	require.Equal(t, 1, r.code, r.errOut)
	r.requireResults(t, "problem", ofCheck("coverage", "Application stock/child"))
}

func TestPreflightOnTheHelmChartOfArgoCD(t *testing.T) {
	o := newOperator(t, "--application", "chart", "-n", "chart-pools")
	o.deploy(argoInstance{
		namespace: "chart", service: "argo-cd-argocd-server", account: "argocd-application-controller", clusterAdmin: true,
		selector: "app.kubernetes.io/name: argocd-server, app.kubernetes.io/instance: argo-cd",
	})
	o.put(selfSigned(t, "chart", year))
	o.install("argocd")
	o.storeToken()
	require.Contains(t, o.files(), "--argocd-server=https://argo-cd-argocd-server.chart.svc\n")
	require.Contains(t, o.files(), "--argocd-server-name=argocd-server\n")
	o.requireProblems()
	o.shell("", "sed -i.old /server-name/d rollout-pin/chart/hook/job.yaml")
	o.requireProblems(ofCheck("certificate", "argo-cd-argocd-server.chart.svc", "--argocd-server-name"))

	// A certificate from cert-manager takes precedence, and its CA outlives a renewal.
	ca := issue(t, nil, year)
	renew := func() {
		o.put(tlsSecret("chart", "argocd-server-tls", issue(t, ca, 24*time.Hour, "*.example.com")))
		o.patch("chart", "secret/argocd-server-tls", fmt.Sprintf(`{"stringData": {"ca.crt": %q}}`, ca.pem))
	}
	renew()
	o.install("argocd")
	o.storeToken()
	renew()
	o.requireProblems()

	o.put(ownNamespaceOnly("chart"))
	o.requireProblems(ofCheck("network", "allow-egress", "8080"))
	o.install("argocd")
	o.requireProblems()

	o.kubectl("", "create", "configmap", "-n", "chart", "argocd-cmd-params-cm", "--from-literal=server.insecure=true")
	o.requireProblems(ofCheck("server", "--insecure"))
	r := run(t, "preflight", "init", "argocd", "--kubeconfig", o.admin, "--image", "rp:1", "--application", "chart")
	require.Equal(t, 2, r.code)
	require.Contains(t, r.errOut, "--insecure")
	o.kubectl("", "create", "configmap", "-n", "chart", "argocd-cm", "--from-literal=url=https://argocd.example.com")
	o.generate("argocd")
	require.Contains(t, o.files(), "--argocd-server=https://argocd.example.com\n")
}

func TestPreflightOnOpenShiftGitOps(t *testing.T) {
	o := newOperator(t, "--application", "gitops", "-n", "gitops-pools")
	o.deploy(argoInstance{
		namespace: "gitops", service: "team-server", selector: "app.kubernetes.io/name: team-server", account: "team-argocd-application-controller",
		serviceMetadata: `annotations: {service.beta.openshift.io/serving-cert-secret-name: argocd-server-tls},
  ownerReferences: [{apiVersion: argoproj.io/v1beta1, kind: ArgoCD, name: team, uid: "1"}]`,
	})
	ca := issue(t, nil, year)
	o.put(tlsSecret("gitops", "argocd-secret", issue(t, nil, year, "team")) + tlsSecret("gitops", "argocd-server-tls", issue(t, ca, year, "team-server.gitops.svc")))
	o.kubectl(ca.pem, "create", "configmap", "-n", "gitops-pools", "openshift-service-ca.crt", "--from-file=service-ca.crt=/dev/stdin")

	// What a stock installation needs does not work here.
	o.install("argocd", "--offline", "--argocd-namespace", "gitops")
	o.storeToken()
	o.requireProblems(ofCheck("server", "gitops/argocd-server"), ofCheck("application", "--argocd-account"))
	o.shell("", "sed -i.old s/argocd-server.gitops/team-server.gitops/ rollout-pin/gitops/hook/job.yaml")
	o.requireProblems(
		ofCheck("network", "8080", "gitops/team-server"),
		ofCheck("certificate", "ca.crt", "--overwrite"),
		ofCheck("application", "--argocd-account"),
		ofCheck("network", o.env.ControlPlane.GetAPIServer().Port),
	)

	o.install("argocd")
	require.NotContains(t, o.tokenScript(), "ca.crt")
	o.storeToken()
	o.requireProblems()
	first := o.files()
	o.generate("argocd")
	require.Equal(t, first, o.files(), "what the first run applied does not change the second")

	o.kubectl("", "label", "namespace", "gitops-pools", "argocd.argoproj.io/managed-by=gitops")
	o.generate("argocd")
	require.NotContains(t, o.files(), "kind: Role\n")

	// Who may not read everything is told what was left out.
	reader := kubeconfig(t, o.plane, "job-reader")
	o.kubectl("", "create", "rolebinding", "-n", "gitops-pools", "job-reader", "--clusterrole=cluster-admin", "--user=job-reader")
	require.Eventually(t, func() bool {
		r := o.doctor(reader)
		return r.code == 3 && slices.ContainsFunc(r.results["not checked"], ofCheck("rbac").matches)
	}, patience, 100*time.Millisecond)
}
