package fetch

import (
	"errors"
	"slices"
	"strings"
)

// PublicHosts lets charts, artifacts and files come from hosts that are not allowed, as --fetch-public
// does. Such a host is contacted like one that a redirect names: over HTTPS, at a public address, and
// without a login.
type PublicHosts struct {
	// IsCommitted reports whether a file of the checked commit has a text. A new host gets no other, because a
	// chart can put whatever it reads into an address, such as a password that the CI job has decrypted:
	//
	//	repoURL: https://charts.example.com/{{ .Values.password | b64enc }}
	IsCommitted func(text string) bool
}

// address is what a manifest gives to locate a chart, an artifact or a file. Unlike a request, it may
// contain credentials. It is empty for a git repository.
type address struct{ url, name, version string }

// isSpelledOut reports whether each part of the address is committed, apart from what rendering adds: the
// scheme of a registry, the mark of a range, and the default versions.
func (a address) isSpelledOut(isCommitted func(text string) bool) bool {
	version := strings.TrimPrefix(a.version, semverPrefix)
	if version == "*" || version == "latest" {
		version = ""
	}
	isUncommitted := func(text string) bool { return text != "" && !isCommitted(text) }
	return !slices.ContainsFunc([]string{strings.TrimPrefix(a.url, "oci://"), a.name, version}, isUncommitted)
}

// checkHost refuses a host that is neither allowed nor admitted by Options.Public. The transport checks
// the scheme and the IP addresses.
func (c *Client) checkHost(host string, a address) error {
	public := c.options.Public
	isGit := a == address{} // git resolves host names itself, and sends its own logins.
	switch u, _ := parse(a.url); {
	case !c.options.Enabled:
		return ErrDisabled
	case host == "":
		return errNoHost
	case c.allows(host):
		return nil
	case public == nil, c.options.Strict, isGit:
		return &hostError{host, notAllowed}
	case u == nil, u.User != nil:
		return &hostError{host, notAllowed + ", and --fetch-public sends no login"}
	case !a.isSpelledOut(public.IsCommitted):
		return &hostError{host, notAllowed + ", and --fetch-public needs a URL, chart and version that a committed file spells out"}
	}
	return nil
}

// isOnlyPublic reports whether a download that starts at a host depends on Options.Public.
func (c *Client) isOnlyPublic(host string) bool {
	return c.options.Public != nil && !c.options.Strict && !c.allows(host)
}

// Admitted lists the hosts that are not allowed, but whose content Options.Public has supplied so far,
// sorted. It includes those whose content was in the cache, which another computer may lack.
func (c *Client) Admitted() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(c.admittedHosts))), c.allows)
}

func (c *Client) noteAdmission(host string, a address) {
	if c.isOnlyPublic(host) && c.checkHost(host, a) == nil {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.admittedHosts = append(c.admittedHosts, host)
	}
}

// withUsefulHost names the first host of a download instead of a refused host that is allowed already,
// since only allowing the first one ends that refusal.
func (c *Client) withUsefulHost(err error, first string) error {
	if refusal, ok := errors.AsType[*hostError](err); ok && c.isOnlyPublic(first) && c.allows(refusal.host) {
		return &hostError{first, "refers to " + refusal.host + ", which " + refusal.reason}
	}
	return err
}
