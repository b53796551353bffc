// Canary runs a command as a user whose settings no test may use, and fails if one did.
// The kubeconfig names a listener on loopback, and the git configuration breaks commits.
//
//	go run ./internal/e2e/isolate/canary make test
//
// Go repeats only the tests that a change affects. After a test has used the settings, it repeats all.
package main

import (
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"
	"slices"
	"strings"
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		exit(err)
	}
}

func exit(err error) {
	fmt.Fprintln(os.Stderr, "canary:", err)
	os.Exit(1)
}

func run(args []string) error {
	if len(args) == 0 {
		return errors.New("usage: canary COMMAND [ARG...]")
	}
	u, err := userFor(args)
	if err != nil {
		return err
	}
	lock, err := u.lock()
	if err != nil {
		return err
	}
	defer func() { _ = lock.Unlock() }() // The end of the process unlocks it too.
	key, err := u.reset()
	if err != nil {
		return err
	}

	cluster := httptest.NewServer(u)
	defer cluster.Close()
	settings, err := u.writeSettings(cluster.URL)
	if err != nil {
		return err
	}

	// GODEBUG is the only variable by which Go keys every test's result. Programs ignore an unknown setting in it.
	godebug := "GODEBUG=" + strings.TrimPrefix(os.Getenv("GODEBUG")+",canary="+key, ",")
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	cmd.Env = slices.Concat(os.Environ(), settings, []string{godebug})

	err = cmd.Run()
	cluster.Close() // This waits for requests that are under way.
	return errors.Join(err, u.misuse())
}
