package predict

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/nodepool"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/wording"
)

// The OS streams. The newer one is the default from release 5.0 on, and has no runc.
const (
	olderStream = "rhel-9"
	newerStream = "rhel-10"
)

// streamEffects returns what an edit of spec.osImageStream does to the nodes. An unset field means the
// default stream. So naming the default leaves the operator's configuration hash alone, and usually rolls nothing.
func (p *pool) streamEffects() []effect {
	before := p.before.Get("spec", "osImageStream", "name")
	now := p.after.Get("spec", "osImageStream", "name")
	if before.Text() == now.Text() {
		return nil
	}

	const field = "spec.osImageStream.name"
	out := effect{field: field, edits: editsWithValues(p.after, fieldEdit{field, before, now})}
	running := p.before.Find("status", "osImageStream", "name").Text()
	addsField, removesField := before.Text() == "", now.Text() == ""
	runsOtherStream := running != "" && running != now.Text()

	switch defaultStream := p.defaultStream(); {
	case defaultStream == "" && (addsField || removesField):
		out.rolls = nodepool.Unknown
		out.reason = defaultStreamUnknown
	case cmp.Or(before.Text(), defaultStream) != cmp.Or(now.Text(), defaultStream):
		out.rolls = nodepool.Yes
	case addsField && runsOtherStream && p.bootsReleaseImage():
		// The edit names the default, but the nodes run another stream. The hash stays, and yet the machine
		// template gets a new boot image.
		out.rolls = nodepool.Yes
		out.kind = templateEdit
		out.reason = changesBootImage.With(running)
	default:
		out.rolls = nodepool.No
		out.reason = wording.Unstored(", so the nodes keep the stream that is the default for this release and container runtime")
	}
	return []effect{out}
}

// defaultStream is "" when the version or the container runtime is unknown.
func (p *pool) defaultStream() string {
	v := nodepool.Version(p.newVersion.Value)
	docs, complete := p.stateAfter().documents(machineConfigs)
	switch {
	case v.IsZero():
		return ""
	case v.Major() < 5 || usesRunc(docs):
		return olderStream
	case !complete:
		return ""
	}
	return newerStream
}

func usesRunc(docs []document) bool {
	return slices.ContainsFunc(docs, func(d document) bool {
		return d.kind() == "ContainerRuntimeConfig" && d.text("spec", "containerRuntimeConfig", "defaultRuntime") == "runc"
	})
}

// bootsReleaseImage reports whether the machine template names the boot image of the release. It does if
// the platform has a field for choosing an image, such as an AMI, and the pool leaves it unset.
func (p *pool) bootsReleaseImage() bool {
	name := strings.ToLower(p.platformType())
	block := p.after.Find("spec", "platform", name)
	imageFields := platforms[name].bootImageFields
	choosesOwnImage := slices.ContainsFunc(imageFields, func(path string) bool { return block.Follow(path).Exists() })
	return len(imageFields) > 0 && !choosesOwnImage
}
