package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/project"
)

// pushImage builds the image for one platform and pushes it, with the credentials that
// `docker login` or `podman login` stored. It returns the reference with its digest.
func (r *release) pushImage(ctx context.Context, reference string) (string, error) {
	// Strict validation keeps a name without a registry from going to Docker Hub.
	tag, err := name.NewTag(reference, name.StrictValidation)
	if err != nil {
		return "", errors.New("IMAGE must have a registry, a name and a tag, such as registry.example.com/platform/rollout-pin:1")
	}

	if len(r.targets) != 1 || r.targets[0].os != "linux" {
		return "", errors.New("PLATFORM must be that of the cluster's nodes: linux/amd64 or linux/arm64")
	}

	// The build takes minutes, so a refused login should come first.
	if err := remote.CheckPushPermission(tag, authn.DefaultKeychain, remote.DefaultTransport); err != nil {
		return "", pushError(tag, err)
	}

	work, err := os.MkdirTemp("", "image-*")
	if err != nil {
		return "", err
	}
	defer func() { _ = os.RemoveAll(work) }() // it lies in the temporary folder

	// Without a tag, the Job must report the same version as the plugin that `make install` builds.
	if strings.HasPrefix(r.version, snapshotPrefix) {
		r.version = project.Development
	}

	image, err := r.buildImage(ctx, r.targets[0], work)
	if err != nil {
		return "", err
	}

	fmt.Fprintln(r.log, "pushing", reference)
	if err := remote.Write(tag, image, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain)); err != nil {
		return "", pushError(tag, err)
	}

	digest, err := image.Digest()
	if err != nil {
		return "", err
	}
	return reference + "@" + digest.String(), nil
}

// buildImage compiles the program in the folder work, and returns the image that holds it.
func (r *release) buildImage(ctx context.Context, p platform, work string) (v1.Image, error) {
	fmt.Fprintf(r.log, "building %s; the first build takes several minutes\n", p)

	binary := filepath.Join(work, p.binary())
	if _, err := r.buildWithNotices(ctx, p, binary); err != nil {
		return nil, fmt.Errorf("build for %s: %w", p, err)
	}
	return r.imageOf(p, binary)
}

// pushError says what to do if the registry refused the credentials.
func pushError(tag name.Tag, err error) error {
	var response *transport.Error
	if errors.As(err, &response) && isRefusal(response.StatusCode) {
		return fmt.Errorf("the registry refused the push to %s (%s): run `docker login %[3]s` or `podman login %[3]s` with an account that may push there",
			tag.Repository, http.StatusText(response.StatusCode), tag.RegistryStr())
	}
	return fmt.Errorf("push to %s: %w", tag.Repository, err)
}

func isRefusal(status int) bool {
	return status == http.StatusUnauthorized || status == http.StatusForbidden
}
