package livetest

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/phrase"
)

// projectToken returns a token of the role that deploy creates.
func projectToken(signature string) string {
	return "header." + base64.RawURLEncoding.EncodeToString([]byte(`{"sub": "proj:infra:gate", "jti": "first"}`)) + "." + signature
}

func (o operator) tokenScript() string { return o.shell("", "cat rollout-pin/*/token.sh") }

// storeToken runs the generated script, which creates the Job's Secret.
func (o operator) storeToken() {
	o.t.Helper()
	run := o.runTokenScript(tokenRun{argocd: "echo " + projectToken("signature")})
	require.False(o.t, run.failed, run.output)
}

// tokenRun describes one run of the script.
type tokenRun struct {
	// argocd is the body of a stand-in for that command. kubectl runs before the real kubectl.
	argocd, kubectl string
	// arguments are those of the script.
	arguments string
}

type tokenRunResult struct {
	failed bool
	output string
	// calls has the arguments and the environment of every call of argocd and kubectl.
	calls string
}

// runTokenScript runs the script with a trace and with an exported variable named token, both of which
// would expose the token if the script did not guard against them.
func (o operator) runTokenScript(run tokenRun) tokenRunResult {
	o.t.Helper()
	bin := o.t.TempDir()
	calls := filepath.Join(bin, "calls")
	kubectl := strings.TrimSpace(o.shell("", "command -v kubectl"))
	record := "#!/bin/sh\n{ echo \"$*\"; env; } >> '" + calls + "'\n"
	require.NoError(o.t, os.WriteFile(calls, nil, 0o600))
	require.NoError(o.t, os.WriteFile(filepath.Join(bin, "argocd"), []byte(record+`[ "$3" = create-token ] || exit 0`+"\n"+run.argocd), 0o700))
	require.NoError(o.t, os.WriteFile(filepath.Join(bin, "kubectl"), []byte(record+run.kubectl+"\nexec '"+kubectl+`' "$@"`), 0o700))

	output := o.shell("", `token=other PATH="$1:$PATH" sh -ax rollout-pin/*/token.sh `+run.arguments+` || echo failed`, bin)
	recorded, err := os.ReadFile(calls)
	require.NoError(o.t, err)
	return tokenRunResult{failed: strings.HasSuffix(output, "failed\n"), output: output, calls: string(recorded)}
}

func TestPreflightTokenScript(t *testing.T) {
	o := newOperator(t, "--application", "renew", "-n", "renew-pools")
	o.deploy(argoInstance{namespace: "renew", service: "argocd-server", selector: "app.kubernetes.io/name: argocd-server", account: "argocd-application-controller", clusterAdmin: true})
	o.put(selfSigned(t, "renew", year))
	o.install("argocd")
	secret := func() string {
		return o.kubectl("", "get", "secret", "rollout-pin-renew", "-n", "renew-pools", "-o", "yaml")
	}
	encoded := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

	// Client-side apply leaves an annotation, which the server keeps up to date for the manager "kubectl".
	o.shell("", "kubectl create secret generic rollout-pin-renew -n renew-pools --from-literal=token=old --dry-run=client -o yaml | kubectl apply -f -")
	token := projectToken("renewed")
	renewal := o.runTokenScript(tokenRun{argocd: "echo " + token})
	require.False(t, renewal.failed, renewal.output)
	o.requireProblems()
	renewed := secret()
	require.Equal(t, 1, strings.Count(renewed, encoded(token)), "the token is in the data, and in no annotation")
	for _, text := range []string{token, encoded(token)} {
		require.NotContains(t, renewal.output, text)
		require.NotContains(t, renewal.calls, text)
		require.Empty(t, o.shell("", `grep -rlF -- "$1" . || true`, text))
	}

	ca := issue(t, nil, year).pem
	require.NoError(t, os.WriteFile("ca.pem", []byte(ca), 0o600))
	require.NoError(t, os.WriteFile("with-key.pem", []byte(ca+"-----BEGIN EC PRIVATE KEY-----\n"), 0o600))
	newToken := "echo " + projectToken("another")
	for _, c := range []struct {
		name string
		run  tokenRun
		want string
	}{
		{name: "Argo CD refuses", run: tokenRun{argocd: "echo partial; echo permission denied >&2; exit 20"}, want: "permission denied"},
		{name: "Argo CD returns nothing", run: tokenRun{argocd: "true"}, want: phrase.NoToken},
		{name: "the certificate cannot be read", run: tokenRun{argocd: newToken, kubectl: `[ "$1" != get ] || exit 1`}, want: phrase.NoCertificate},
		{name: "the Secret cannot be built", run: tokenRun{argocd: newToken, kubectl: `[ "$1" != create ] || exit 1`}, want: "no objects passed"},
		{name: "the CA file is missing", run: tokenRun{argocd: newToken, arguments: "missing.pem"}, want: "missing.pem"},
		{name: "the CA file has a key", run: tokenRun{argocd: newToken, arguments: "with-key.pem"}, want: phrase.PrivateKey},
	} {
		t.Run(c.name, func(t *testing.T) {
			result := o.runTokenScript(c.run)
			require.True(t, result.failed, result.output)
			require.Contains(t, result.output, c.want)
			require.Equal(t, renewed, secret())
		})
	}

	require.False(t, o.runTokenScript(tokenRun{argocd: newToken, arguments: "ca.pem"}).failed)
	require.Contains(t, secret(), encoded(strings.TrimSpace(ca)))
}
