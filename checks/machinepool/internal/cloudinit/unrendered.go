package cloudinit

import (
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

// Unrendered is a MIME part with the bootstrap payload, whose Jinja template cloud-init does not
// render.
type Unrendered struct {
	Part  Part
	At    hcl.Range
	Cause Cause
	// Type is the part's media type.
	Type string
	// TypeIsShared is true if other parts get their type from the same place.
	TypeIsShared bool
}

// Cause is why a payload is not rendered.
type Cause int

// The causes.
const (
	// WrongType is a Content-Type, such as text/cloud-config, under which no template is rendered.
	WrongType Cause = iota
	// CloudConfigBefore is a line such as #cloud-config above the payload, whose own first line marks it
	// as a template.
	CloudConfigBefore
	// SpaceBefore is a blank line or an indentation before that first line.
	SpaceBefore
)

// checkRendering records whether cloud-init fails to render the part with the bootstrap data. That data
// begins with "## template: jinja". If the module hides this line or overrules it with a content type,
// the template's expressions reach the node as they are. If that cannot be decided, it sets a.TypeUnknown.
func (a *analysis) checkRendering(parts []Part, payloadIndex int) {
	p := parts[payloadIndex]
	format := p.format()
	switch {
	case format == templateFormat:
		if p.spaceBeforePayload() {
			a.recordUnrendered(Unrendered{Part: p, At: p.contentTypeLine.start(), Cause: SpaceBefore})
		}
	case hasPlaceholder(p.mediaType()): // the type is computed from an unknown value
		a.TypeUnknown = true
	case format == cloudConfigFormat:
		a.checkPlainCloudConfig(parts, payloadIndex)
	case format == otherFormat && p.hasWrongType():
		a.recordUnrendered(unrenderedByType(parts, payloadIndex))
	case format == otherFormat:
		a.TypeUnknown = true
	}
}

// checkPlainCloudConfig records why cloud-init takes the part for a cloud-config that is no template.
func (a *analysis) checkPlainCloudConfig(parts []Part, payloadIndex int) {
	switch p := parts[payloadIndex]; {
	case !p.isCertainlyPayload():
		a.TypeUnknown = true
	case p.mediaType() == CloudConfigType:
		a.recordUnrendered(unrenderedByType(parts, payloadIndex))
	default:
		first := fromFirstVisible(p.body)[0]
		a.recordUnrendered(Unrendered{Part: p, At: first.start(), Cause: CloudConfigBefore})
	}
}

func unrenderedByType(parts []Part, payloadIndex int) Unrendered {
	p := parts[payloadIndex]
	u := Unrendered{Part: p, At: p.contentTypeLine.positionOf(p.mediaType()), Cause: WrongType, Type: p.mediaType()}
	for n, other := range parts {
		if n != payloadIndex && other.contentTypeLine.positionOf(u.Type) == u.At {
			u.TypeIsShared = true
		}
	}
	return u
}

// hasWrongType reports whether the payload has a type such as text/yaml. Other types may be meant for a
// program other than cloud-init.
func (p Part) hasWrongType() bool {
	beginsWithPayload := firstLine(p.body) == payloadMark
	isMIMEPart := !p.inArchive // and not an entry of a #cloud-config-archive
	if !isMIMEPart || !beginsWithPayload {
		return false
	}
	return strings.HasPrefix(p.mediaType(), "text/") || strings.HasSuffix(p.mediaType(), "yaml")
}

func (a *analysis) recordUnrendered(u Unrendered) {
	if u.At.Filename == "" {
		u.At = u.Part.start
	}
	if n := slices.IndexFunc(a.Unrendered, func(old Unrendered) bool { return old.At == u.At }); n >= 0 {
		a.Unrendered[n].TypeIsShared = a.Unrendered[n].TypeIsShared || u.TypeIsShared
	} else {
		a.Unrendered = append(a.Unrendered, u)
	}
}
