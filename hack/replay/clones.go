package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/e2e/clonedir"
)

// clones makes working copies in scratch, and leaves the user's folder as it is.
type clones struct{ folder, scratch string }

func git(dir string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("git", append([]string{"-C", dir}, args...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSpace(string(out)), nil
}

// checkOut goes on without files that a mirror lacks, such as large pictures, and says so.
func checkOut(dir, id string) error {
	_, err := git(dir, "checkout", "--quiet", "--force", id)
	if err == nil {
		return nil
	}

	head, _ := git(dir, "rev-parse", "HEAD")
	lacking, _ := git(dir, "diff", "--name-only", "--no-renames", "HEAD")
	if !strings.HasPrefix(head, id) || lacking == "" {
		return err
	}
	fmt.Printf("%.9s is checked out without %q\n", id, strings.Split(lacking, "\n"))
	return nil
}

// open returns a copy with the public URL as its origin, and nothing checked out.
func (c clones) open(repo string) (string, error) {
	original, err := clonedir.Find(c.folder, repo)
	if err != nil {
		return "", err
	}

	dir, err := os.MkdirTemp(c.scratch, path.Base(repo))
	if err != nil {
		return "", err
	}
	if _, err := git(dir, "clone", "--shared", "--no-checkout", original, "."); err != nil {
		return "", err
	}
	_, err = git(dir, "remote", "set-url", "origin", "https://github.com/"+repo)
	return dir, err
}
