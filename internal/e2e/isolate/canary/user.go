package main

import (
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"

	"github.com/gofrs/flock"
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

// cacheVariables name folders that no test may create.
var cacheVariables = []string{"KUBECACHEDIR", "ROLLOUT_PIN_CACHE"}

// user is the folder with the canary's settings, and with the traces of any test that used them.
//
// Go keys a test's result by the variables that it reads, so the folder's path must be the same in every
// run. But a test that uses the settings can pass, and Go would then not run it again. So the folder also
// has a random key for the results, which is discarded if there are any traces.
type user struct{ dir string }

// userFor returns the user of one command in the working folder.
func userFor(command []string) (user, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return user{}, err
	}
	clone, err := os.Getwd()
	if err != nil {
		return user{}, err
	}
	id := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %q", clone, command, kubeconfig, gitConfig))
	return user{filepath.Join(cache, "rollout-pin-canary", fmt.Sprintf("%x", id[:8]))}, nil
}

func (u user) file(name string) string { return filepath.Join(u.dir, name) }

// lock waits until no other run of the command uses the folder, because reset would delete that run's traces.
func (u user) lock() (*flock.Flock, error) {
	if err := os.MkdirAll(filepath.Dir(u.dir), 0o700); err != nil {
		return nil, err
	}
	lock := flock.New(u.dir + ".lock")
	return lock, lock.Lock()
}

// reset empties the folder, and returns the key of the results that are still valid.
func (u user) reset() (key string, err error) {
	stored, err := os.ReadFile(u.file("key"))
	// The traces of a run stay in the folder, even if it was interrupted.
	if err != nil || u.misuse() != nil {
		stored = []byte(rand.Text())
	}
	if err := os.RemoveAll(u.dir); err != nil {
		return "", err
	}
	if err := os.MkdirAll(u.file("requests"), 0o700); err != nil {
		return "", err
	}
	return string(stored), os.WriteFile(u.file("key"), stored, 0o600)
}

// writeSettings returns the variables that lead to the settings and the caches.
func (u user) writeSettings(server string) (env []string, err error) {
	files := map[string]string{
		"KUBECONFIG":             fmt.Sprintf(kubeconfig, server),
		"GIT_CONFIG_GLOBAL":      gitConfig,
		"HELM_REPOSITORY_CONFIG": "{ not valid",
		"HELM_REGISTRY_CONFIG":   "{ not valid",
	}
	for variable, text := range files {
		if err := os.WriteFile(u.file(variable), []byte(text), 0o600); err != nil {
			return nil, err
		}
	}
	for _, variable := range slices.AppendSeq(slices.Clone(cacheVariables), maps.Keys(files)) {
		env = append(env, variable+"="+u.file(variable))
	}
	return env, nil
}

// ServeHTTP is the user's cluster. It refuses every request, and leaves a trace of it.
func (u user) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	trace := fmt.Appendf(nil, "%s %s from %s", r.Method, r.URL.Path, r.UserAgent())
	if err := os.WriteFile(filepath.Join(u.file("requests"), rand.Text()), trace, 0o600); err != nil {
		exit(err)
	}
	http.Error(w, "tests must not use the user's kubeconfig", http.StatusForbidden)
}

// misuse returns an error for each trace of a test in the folder.
func (u user) misuse() error {
	requests, err := os.ReadDir(u.file("requests"))
	found := []error{err}
	for _, request := range requests {
		trace, err := os.ReadFile(filepath.Join(u.file("requests"), request.Name()))
		found = append(found, fmt.Errorf("the user's cluster got %s", trace), err)
	}
	for _, variable := range cacheVariables {
		if _, err := os.Stat(u.file(variable)); !errors.Is(err, fs.ErrNotExist) {
			found = append(found, fmt.Errorf("the user's cache in %s was written to", variable))
		}
	}
	return errors.Join(found...)
}
