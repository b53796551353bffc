package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
)

// snapshotPrefix begins the version of a commit without a tag, which is published nowhere.
const snapshotPrefix = "v0.0.0-snapshot."

// These values end up in linker flags and in a shell script. A URL with credentials does not match.
var (
	plainURL     = regexp.MustCompile(`^(https?|git)://[\w.:-]+/[\w.~+/-]+$`)
	plainVersion = regexp.MustCompile(`^v\d+\.\d+\.\d+(-[\w.-]+)?$`)
	plainImage   = regexp.MustCompile(`^[\w.:/-]*$`)
)

// findOrigin takes the repository from GitHub Actions or from the clone, unless it is
// given, and names the image that the release workflow pushes.
func (r *release) findOrigin(ctx context.Context) error {
	if server, name := os.Getenv("GITHUB_SERVER_URL"), os.Getenv("GITHUB_REPOSITORY"); r.repository == "" && server != "" && name != "" {
		r.repository = server + "/" + name
	}
	if r.repository == "" {
		cmd := exec.CommandContext(ctx, "bash", "hack/origin.sh")
		cmd.Dir = r.root
		out, err := cmd.Output()
		if err != nil {
			return fmt.Errorf("find the origin: %w", err)
		}
		r.repository = strings.TrimSpace(string(out))
	}
	r.repository = strings.TrimSuffix(r.repository, "/")
	snapshot := strings.HasPrefix(r.version, snapshotPrefix)
	if name, onGitHub := strings.CutPrefix(r.repository, "https://github.com/"); onGitHub && !snapshot {
		r.imageName = cmp.Or(r.imageName, "ghcr.io/"+strings.ToLower(name))
	}
	switch {
	case !plainVersion.MatchString(r.version):
		return fmt.Errorf("the version %q is not like v1.2.3 or v1.2.3-rc.1", r.version)
	case r.repository == "" && !snapshot:
		return fmt.Errorf("the origin is unknown or local: name the repository that publishes %s with -repository URL", r.version)
	case r.repository != "" && !plainURL.MatchString(r.repository):
		return errors.New("-repository: give a URL without credentials, such as https://github.com/OWNER/NAME")
	case !plainImage.MatchString(r.imageName):
		return fmt.Errorf("-image-name %q: give REGISTRY/NAME", r.imageName)
	}
	return nil
}

// homepage is the repository. A snapshot may have none, but Krew needs a URL.
func (r *release) homepage() string { return cmp.Or(r.repository, "https://"+module) }

// imageReference is "" if no image is published.
func (r *release) imageReference() string {
	if r.imageName == "" {
		return ""
	}
	return r.imageName + ":" + r.version
}
