// Canary runs a command as a user whose settings no test may use, and fails if one did.
// The kubeconfig names a listener on loopback, and the git configuration breaks commits.
//
//	go run ./internal/e2e/isolate/canary make test
package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

const kubeconfig = `apiVersion: v1
kind: Config
current-context: canary
contexts: [{name: canary, context: {cluster: canary, user: canary, namespace: canary}}]
clusters: [{name: canary, cluster: {server: %q}}]
users: [{name: canary, user: {}}]
`

const gitConfig = `[init]
	defaultBranch = trunk
[core]
	autocrlf = true
	abbrev = 20
[color]
	ui = always
[commit]
	gpgSign = true
[tag]
	gpgSign = true
[gpg]
	program = false
[diff]
	noprefix = true
[merge]
	ff = only
[user]
	useConfigOnly = true
[safe]
	directory = *
`

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "canary:", err)
		os.Exit(1)
	}
}

// listener records the requests that it refuses.
type listener struct {
	mu       sync.Mutex
	requests []error
}

func (l *listener) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.requests = append(l.requests, fmt.Errorf("the user's cluster got %s %s from %s", r.Method, r.URL.Path, r.UserAgent()))
	http.Error(w, "tests must not use the user's kubeconfig", http.StatusForbidden)
}

func run(args []string) error {
	if len(args) == 0 {
		return errors.New("usage: canary COMMAND [ARG...]")
	}
	dir, err := os.MkdirTemp("", "canary")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(dir) }() // it lies in the temporary folder
	cluster := &listener{}
	server := httptest.NewServer(cluster)
	defer server.Close()

	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr, cmd.Env = os.Stdin, os.Stdout, os.Stderr, os.Environ()
	files := map[string]string{
		"KUBECONFIG":             fmt.Sprintf(kubeconfig, server.URL),
		"GIT_CONFIG_GLOBAL":      gitConfig,
		"HELM_REPOSITORY_CONFIG": "{ not valid",
		"HELM_REGISTRY_CONFIG":   "{ not valid",
	}
	for variable, text := range files {
		name := filepath.Join(dir, variable)
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			return err
		}
		cmd.Env = append(cmd.Env, variable+"="+name)
	}
	caches := []string{"KUBECACHEDIR", "ROLLOUT_PIN_CACHE"}
	for _, variable := range caches {
		cmd.Env = append(cmd.Env, variable+"="+filepath.Join(dir, variable))
	}

	err = cmd.Run()
	server.Close() // waits for requests that are under way
	for _, variable := range caches {
		if _, missing := os.Stat(filepath.Join(dir, variable)); missing == nil {
			err = errors.Join(err, fmt.Errorf("the user's cache in %s was written to", variable))
		}
	}
	return errors.Join(err, errors.Join(cluster.requests...))
}
