package fetch

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"
)

// ErrFailed matches every Failure.
var ErrFailed = errors.New("the download failed")

// Failure is the error of a download that was tried. A download that was not allowed is no Failure.
type Failure struct {
	request request
	cause   error
}

func (f *Failure) Error() string   { return f.cause.Error() }
func (f *Failure) Unwrap() []error { return []error{ErrFailed, f.cause} }

// Description names the download and the server's error, without credentials.
func (f *Failure) Description() string { return f.request.wrap(f.cause).Error() }

// FailedDownload returns the URL and version of the Failure in an error, or "" if it has none.
func FailedDownload(err error) string {
	if failure, ok := errors.AsType[*Failure](err); ok {
		return failure.request.String()
	}
	return ""
}

// IsUnavailable reports whether an error says that remote content is missing, for whatever reason.
func IsUnavailable(err error) bool {
	_, isOfClient := errors.AsType[*sourceError](err)
	return isOfClient || errors.Is(err, ErrDisabled)
}

// Failures lists the downloads that have failed so far, in a fixed order.
func (c *Client) Failures() []*Failure {
	c.mu.Lock()
	defer c.mu.Unlock()
	failures := slices.DeleteFunc(slices.Clone(c.failures), c.turnedOutToBeFile)
	slices.SortFunc(failures, func(a, b *Failure) int { return cmp.Compare(a.Description(), b.Description()) })
	return failures
}

// turnedOutToBeFile is true for an entry of a kustomization such as https://example.com/app/install,
// which is tried as a git repository before it is downloaded as a file.
func (c *Client) turnedOutToBeFile(f *Failure) bool {
	return f.request.version == "HEAD" && slices.ContainsFunc(c.availableFiles, func(url string) bool {
		return path.Ext(url) == "" && strings.HasPrefix(url+"/", f.request.source+"/")
	})
}

func (c *Client) recordFailure(r request, cause error) *Failure {
	c.mu.Lock()
	defer c.mu.Unlock()
	failure := &Failure{request: r, cause: cause}
	c.failures = append(c.failures, failure)
	return failure
}

func (c *Client) recordAvailableFile(r request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.availableFiles = append(c.availableFiles, r.source)
}
