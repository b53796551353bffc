// Package cloudinit evaluates the user data that a module builds around the bootstrap
// payload, and says what cloud-init makes of it.
package cloudinit

import (
	"bytes"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Result is what the messages of a module amount to.
type Result struct {
	Conflicts []Conflict
	// Unrendered are the parts that pass the payload so that its template is not rendered.
	Unrendered []Unrendered
	// WithoutVersion has the Content-Type header of each message that lacks MIME-Version.
	WithoutVersion []hcl.Range
	// Displaced has the same of each message whose headers are indented or follow a blank line.
	Displaced []hcl.Range

	// These are true where a message may have more such faults.
	MergeUnknown, TypeUnknown, VersionUnknown bool
}

// Analyze looks at a module and the local modules that it calls.
func Analyze(m *module.Module) Result {
	if !mentionsMultipart(m.Tree) {
		return Result{}
	}
	root := newRoot(m)
	a := &analysis{evaluator: root.evaluator, chosenTypes: map[hcl.Range]bool{}, delivered: map[hcl.Range]bool{}}
	root.walk(a.visit)
	a.Unrendered = slices.DeleteFunc(a.Unrendered, func(u Unrendered) bool {
		return u.Cause != SpaceBefore && a.chosenTypes[u.Part.typeLine.start()]
	})
	for _, at := range a.fragments {
		a.VersionUnknown = a.VersionUnknown || !a.delivered[at]
	}
	if root.exhausted() {
		a.notFollowed()
	}
	return a.Result
}

func mentionsMultipart(tree *module.Tree) bool {
	for _, content := range tree.Files {
		for _, word := range []string{"cloudinit_config", "ultipart/", "ULTIPART/", "cloud-config-archive"} {
			if bytes.Contains(content, []byte(word)) {
				return true
			}
		}
	}
	return false
}

type analysis struct {
	Result
	*evaluator
	// chosenTypes has the Content-Type headers that the module chooses to fit the payload.
	chosenTypes map[hcl.Range]bool
	// fragments are messages without MIME-Version in locals and outputs, to which a later
	// expression may add it. delivered are the messages that were followed to a resource.
	fragments []hcl.Range
	delivered map[hcl.Range]bool
}

func (a *analysis) notFollowed() { a.MergeUnknown, a.TypeUnknown, a.VersionUnknown = true, true, true }

// stage says how far a text has come on its way to a machine.
type stage int

const (
	intermediate stage = iota
	final
)

// userDataName matches the arguments and metadata keys that clouds take user data in.
var userDataName = regexp.MustCompile(`(?i)(user|custom)[-_]?data(_base64)?$`)

func (a *analysis) visit(i *instance) {
	for _, local := range i.module.Locals {
		a.expression(i, local.Expr)
	}
	for _, output := range i.module.Outputs {
		if output.Value != nil {
			a.expression(i, output.Value.Expr)
		}
	}
	for _, r := range i.module.Resources {
		if !isConfig(r) && r.Type != "terraform_data" {
			a.arguments(i, r.Block.Body, r.Block.Body)
		}
	}
	for _, r := range slices.Concat(i.module.Resources, i.module.Data) {
		if isConfig(r) {
			for v := range a.forms(func() value { return i.config(r) }) {
				a.text(v, final)
			}
		}
	}
	for _, call := range i.module.Calls {
		if call.Module == nil {
			a.arguments(i, call.Block.Body, call.Block.Body)
		}
	}
}

func (a *analysis) expression(i *instance, expr hclsyntax.Expression) {
	if !i.expressionReaches(expr) {
		return
	}
	for v := range a.forms(func() value { return i.evaluate(expr, nil) }) {
		a.text(v, intermediate)
	}
}

// arguments looks at body, which is block or nested in it.
func (a *analysis) arguments(i *instance, block, body *hclsyntax.Body) {
	for _, attribute := range module.SortedAttributes(body) {
		named := userDataName.MatchString(attribute.Name) || attribute.Name == "metadata"
		if !named && !i.argumentReaches(block, attribute.Expr) {
			continue
		}
		for v := range a.forms(func() value { return i.evaluate(attribute.Expr, i.each(block)) }) {
			// Some clouds take user data as a key of their metadata.
			for _, f := range append([]field{{name: attribute.Name, value: v}}, v.fields...) {
				a.text(f.value, final)
				if f.value.String() == derivedMark && userDataName.MatchString(f.name) {
					a.notFollowed()
				}
			}
		}
	}
	for _, nested := range body.Blocks {
		a.arguments(i, block, nested.Body)
	}
}

// text looks at a value that may be a multipart message or an archive.
func (a *analysis) text(v value, reached stage) {
	chars := v.String()
	a.steps += len(chars) / bytesPerStep
	if !strings.Contains(strings.ToLower(chars), "multipart/") && !strings.Contains(chars, "#cloud-config-archive") {
		return
	}
	lines := v.text.lines()
	lines = lines[slices.IndexFunc(lines, func(l line) bool { return !l.blank() }):]
	a.steps += len(lines)
	message := parseMessage(lines)
	switch {
	case detect(lines) == archiveFormat:
		message = Part{body: lines}
	case strings.HasPrefix(firstLine(lines), "#") || !strings.HasPrefix(message.mediaType(), "multipart/"):
		return
	default:
		a.checkVersion(message, chars, reached)
		if reached == final {
			a.checkStart(message, chars)
		}
	}
	parts := message.leaves(0)
	if mayHoldPayload(chars) && !slices.ContainsFunc(parts, func(p Part) bool { return mayHoldPayload(joinLines(p.body)) }) {
		a.MergeUnknown, a.TypeUnknown = true, true
	}
	for n, part := range parts {
		switch {
		case part.isPayload(), part.mayBePayload():
			a.checkType(parts, n)
			a.checkMerge(parts, n)
		case firstLine(part.visible()) == payloadMark:
			a.checkType(parts, n)
		}
	}
}

func (a *analysis) checkStart(message Part, chars string) {
	at := message.typeLine.start()
	displaced := strings.IndexAny(chars, "\r\n") == 0 || message.typeLine.indentation() > 0
	if displaced && !slices.Contains(a.Displaced, at) {
		a.Displaced = append(a.Displaced, at)
	}
}

// versionWithin is how far into the user data cloud-init looks for the header.
const versionWithin = 4096

func (a *analysis) checkVersion(message Part, chars string, reached stage) {
	at := message.typeLine.start()
	a.delivered[at] = a.delivered[at] || reached == final
	// The payload is longer than its mark, so what follows it is out of reach sooner or later.
	head, _, _ := strings.Cut(chars[:min(len(chars), versionWithin)], payloadMark)
	switch {
	case strings.Contains(strings.ToLower(head), "mime-version:"):
	case message.unknownHeader:
		a.VersionUnknown = true
	case reached == intermediate:
		a.fragments = append(a.fragments, at)
	case !slices.Contains(a.WithoutVersion, at):
		a.WithoutVersion = append(a.WithoutVersion, at)
	}
}
