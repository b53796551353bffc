package fetch

import (
	"errors"
	"slices"
)

// PublicHosts lets charts, artifacts and files come from hosts that are not allowed, as --fetch-public
// does. Such a host is contacted like one that a redirect names: over HTTPS, at a public address, and
// without a login.
type PublicHosts struct {
	// UncommittedInput names a source of values that the author of a change cannot read in git, such as --set.
	// Unless it is empty, no host is admitted, because a chart can disguise such a value in a URL, as with b64enc.
	UncommittedInput string
	// HasSecret reports whether a URL, a chart's name or a version has a value of a Secret, or one that the
	// user gave for a variable.
	HasSecret func(text string) bool
}

// address is what a manifest gives to locate a chart, an artifact or a file. Unlike a request, it may
// contain credentials. It is empty for a git repository.
type address struct{ url, name, version string }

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
	case public.UncommittedInput != "":
		return &hostError{host, notAllowed + ", and --fetch-public has no effect together with " + public.UncommittedInput}
	case u == nil, u.User != nil, slices.ContainsFunc([]string{a.url, a.name, a.version}, public.HasSecret):
		return &hostError{host, notAllowed + ", and --fetch-public sends no login and no value of a Secret, set or setFrom"}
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
