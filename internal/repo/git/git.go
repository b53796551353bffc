// Package git runs the git program. No other package of the product starts it.
package git

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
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
	return output(ctx, commandIn(ctx, gitDir, args))
}

// RunRemote is RunIn for a command that contacts a server. It calls onProgress whenever git exchanges a
// packet or reports progress. git's own timeout covers neither SSH nor a TLS handshake.
func RunRemote(ctx context.Context, gitDir string, onProgress func(), args ...string) (string, error) {
	cmd := commandIn(ctx, gitDir, args)
	// ls-remote has no --progress. This trace has refs and commits, but no HTTP headers.
	cmd.Env = append(cmd.Env, "GIT_TRACE_PACKET=2", "GIT_TRACE_BARE=1")
	cmd.Stderr = progressWriter(onProgress)
	return output(ctx, cmd)
}

// progressWriter is called for each write, and discards the data.
type progressWriter func()

func (onProgress progressWriter) Write(data []byte) (int, error) {
	onProgress()
	return len(data), nil
}

func commandIn(ctx context.Context, gitDir string, args []string) *exec.Cmd {
	args = append([]string{"--git-dir=" + gitDir, "-c", "core.hooksPath=" + os.DevNull}, args...)
	cmd := command(ctx, slices.Concat(locationVariables, storageVariables), args)
	cmd.Env = append(cmd.Env, "GIT_ALLOW_PROTOCOL=https:http:ssh:git", "GIT_HTTP_LOW_SPEED_LIMIT=1", "GIT_HTTP_LOW_SPEED_TIME=60")
	// An SSH control master would keep the pipes open after git exits.
	cmd.WaitDelay = time.Second
	return cmd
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
	cmd.Stdout = &out
	cmd.Stderr = io.MultiWriter(&stderr, cmp.Or(cmd.Stderr, io.Discard))
	if err := cmd.Run(); err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return "", cmp.Or(ctx.Err(), safeError(err, stderr.String()))
	}
	return strings.TrimRight(out.String(), "\n"), nil
}

// ErrNotInstalled means that there is no git program.
var ErrNotInstalled = errors.New("a git revision needs the git program, which is not in PATH")

// progressMeter matches what --progress adds to the output of git fetch.
var progressMeter = regexp.MustCompile(`(?m)(Receiving objects:|Resolving deltas:|Checking connectivity:|^From )[^\r\n]*`)

// safeError makes an error from git's output. It omits what the server wrote, which may echo the
// request's credentials.
func safeError(err error, stderr string) error {
	if errors.Is(err, exec.ErrNotFound) {
		return ErrNotInstalled
	}
	if strings.Contains(stderr, "terminal prompts disabled") || strings.Contains(stderr, "Authentication failed") {
		return errors.New("the server denied access; check the URL, and give git a credential helper for this host")
	}
	for line := range strings.Lines(progressMeter.ReplaceAllString(stderr, "")) {
		line = strings.TrimSpace(line)
		if label, _, _ := strings.Cut(strings.ToLower(line), ":"); !slices.Contains([]string{"", "remote", "packet", "warning", "hint"}, label) {
			return errors.New(strings.TrimPrefix(line, "fatal: "))
		}
	}
	return fmt.Errorf("git: %w", err)
}
