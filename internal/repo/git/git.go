// Package git runs the git program. No other package of the product starts it.
package git

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// Git hooks set these variables, which could point git at another repository than the intended one.
var (
	locationVariables = []string{"GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_PREFIX"}
	storageVariables  = []string{
		"GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY", "GIT_ALTERNATE_OBJECT_DIRECTORIES", "GIT_QUARANTINE_PATH", "GIT_SHALLOW_FILE", "GIT_NAMESPACE",
	}
)

// Run runs git in dir and returns its output without the final newline.
func Run(ctx context.Context, dir string, args ...string) (string, error) {
	return output(ctx, Command(ctx, dir, args...))
}

// Command prepares git for the repository around dir. It opens no connection, not even
// in a partial clone.
func Command(ctx context.Context, dir string, args ...string) *exec.Cmd {
	cmd := command(ctx, locationVariables, args)
	cmd.Dir = dir
	cmd.Env = append(cmd.Env, "GIT_ALLOW_PROTOCOL=file")
	return cmd
}

// RunIn is like Run, for a git directory that is not the user's, such as one in the cache. It may
// connect to the URLs in args, and runs no hooks.
func RunIn(ctx context.Context, gitDir string, args ...string) (string, error) {
	args = append([]string{"--git-dir=" + gitDir, "-c", "core.hooksPath=" + os.DevNull}, args...)
	cmd := command(ctx, slices.Concat(locationVariables, storageVariables), args)
	cmd.Env = append(cmd.Env, "GIT_ALLOW_PROTOCOL=https:http:ssh:git", "GIT_HTTP_LOW_SPEED_LIMIT=1", "GIT_HTTP_LOW_SPEED_TIME=60")
	// An SSH control master would keep the pipes open after git exits.
	cmd.WaitDelay = time.Second
	return output(ctx, cmd)
}

func command(ctx context.Context, unset, args []string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "git", args...)
	for _, variable := range os.Environ() {
		name, _, _ := strings.Cut(variable, "=")
		// Traces can contain credentials.
		enablesTrace := strings.HasPrefix(name, "GIT_TRACE") || name == "GIT_CURL_VERBOSE"
		if !enablesTrace && !slices.Contains(unset, name) {
			cmd.Env = append(cmd.Env, variable)
		}
	}
	cmd.Env = append(cmd.Env, "LC_ALL=C", "GIT_TERMINAL_PROMPT=0", "GIT_NO_LAZY_FETCH=1")
	return cmd
}

func output(ctx context.Context, cmd *exec.Cmd) (string, error) {
	var out, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &stderr
	if err := cmd.Run(); err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return "", cmp.Or(ctx.Err(), safeError(err, stderr.String()))
	}
	return strings.TrimRight(out.String(), "\n"), nil
}

// ErrNotInstalled means that there is no git program.
var ErrNotInstalled = errors.New("a git revision needs the git program, which is not in PATH")

// safeError makes an error from git's output. It omits what the server wrote, which may echo the
// request's credentials.
func safeError(err error, stderr string) error {
	if errors.Is(err, exec.ErrNotFound) {
		return ErrNotInstalled
	}
	if strings.Contains(stderr, "terminal prompts disabled") || strings.Contains(stderr, "Authentication failed") {
		return errors.New("the server denied access; check the URL, and give git a credential helper for this host")
	}
	for line := range strings.Lines(stderr) {
		line = strings.TrimSpace(line)
		if label, _, _ := strings.Cut(strings.ToLower(line), ":"); !slices.Contains([]string{"", "remote", "warning", "hint"}, label) {
			return errors.New(strings.TrimPrefix(line, "fatal: "))
		}
	}
	return fmt.Errorf("git: %w", err)
}
