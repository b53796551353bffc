package fetch

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
)

// gitRemote runs a command that contacts url. git cannot limit redirects to allowed hosts, so
// it follows none, and is run again with the URL to which the server points.
func (c *Client) gitRemote(ctx context.Context, gitDir string, command []string, url string, refspecs ...string) (string, error) {
	run := func(url string) (string, error) {
		return c.runGitWithTimeout(ctx, gitDir, url, slices.Concat([]string{"-c", "http.followRedirects=false"}, command, []string{"--", url}, refspecs))
	}
	out, err := run(url)
	// git reports a redirect as an error with the HTTP status 30x.
	if err == nil || !strings.Contains(err.Error(), "returned error: 30") {
		return out, err
	}
	// GitLab's usual redirect is tried directly: git may have a CA or a proxy that this program lacks.
	if suffixed := strings.TrimRight(url, "/") + ".git"; Host(suffixed) == Host(url) {
		out, err := run(suffixed)
		if IsOutage(err) || err == nil {
			return out, err
		}
	}
	moved, err := c.movedRepository(ctx, url)
	if err != nil {
		return "", err
	}
	return run(moved)
}

var errGitRedirect = errors.New("the server redirects to another URL; use that URL, or give a clone with --source URL=PATH")

// movedRepository follows the redirects of a renamed repository. git resolves host names itself, so
// their addresses cannot be checked here: every host must be allowed by name.
func (c *Client) movedRepository(ctx context.Context, url string) (string, error) {
	const discovery = "/info/refs"
	hostCheckingTransport := c.newTransport(ctx, Host(url), nil)
	defer hostCheckingTransport.close()
	hostCheckingTransport.onlyAllowedHosts = true
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimRight(url, "/")+discovery+"?service=git-upload-pack", http.NoBody)
	if err != nil {
		return "", errGitRedirect
	}
	resp, err := (&http.Client{Transport: hostCheckingTransport}).Do(req)
	if IsOutage(err) || errors.Is(err, ErrHostNotAllowed) {
		return "", err
	} else if err != nil {
		return "", cmp.Or(ctx.Err(), errGitRedirect)
	}
	defer resp.Body.Close()

	target := *resp.Request.URL
	target.User = nil
	target.RawQuery = ""
	if target.Scheme == req.URL.Scheme && hostOf(&target) == hostOf(req.URL) {
		target.User = req.URL.User
	}
	moved, isRepository := strings.CutSuffix(target.String(), discovery)
	wasRedirected := resp.Request.Response != nil
	if !isRepository || !wasRedirected || !c.allows(Host(moved)) {
		return "", errGitRedirect
	}
	return moved, nil
}
