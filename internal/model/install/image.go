package install

import (
	"path"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// imageReference is the name of an image, such as registry.example.com/team/manager:v1.2.3@sha256:0a1b.
type imageReference struct{ repository, tag, digest string }

func parseImage(image string) imageReference {
	name, digest, _ := strings.Cut(image, "@")
	folder, last := path.Split(name) // The registry may have a port.
	last, tag, _ := strings.Cut(last, ":")
	return imageReference{folder + last, tag, digest}
}

// MayKeepImageOf reports whether the image of a Deployment may only get another name. That is certain if both
// names have one digest. In a cluster, a webhook may also have added the digest, put it in place of the tag, or
// moved the image to a mirror.
func (in *Installation) MayKeepImageOf(old *Installation) bool {
	if old.Form != Workload || in.Form != Workload && in.Form != InstallJob {
		return false
	}
	was, is := parseImage(old.Build[0].Value), parseImage(in.Build[0].Value)
	if is.digest != "" {
		return is.digest == was.digest
	}

	mayHaveLostTag := was.tag == "" && was.digest != "" && !labelsShowOtherMinorRelease(old.Object, in.Object)
	// A mirror replaces the registry, and may add a prefix. It keeps the rest of the path, which a fork does not.
	withoutRegistry := is.repository[strings.Index(is.repository, "/")+1:]
	return !old.Object.Rendered() && (was.tag == is.tag || mayHaveLostTag) && strings.HasSuffix("/"+was.repository, "/"+withoutRegistry)
}

// labelsShowOtherMinorRelease reads the version label that a chart gives its Deployment, and that no webhook rewrites.
func labelsShowOtherMinorRelease(old, desired *model.Object) bool {
	was, is := labelledVersion(old), labelledVersion(desired)
	return !was.IsZero() && !is.IsZero() && was.MinorString() != is.MinorString()
}

// splitImage returns the last part of the repository, and the tag.
func splitImage(image string) (repository, tag string) {
	parsed := parseImage(image)
	return path.Base(parsed.repository), parsed.tag
}
