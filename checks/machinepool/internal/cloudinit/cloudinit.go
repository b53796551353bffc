// Package cloudinit finds the multipart messages that a module builds around the bootstrap
// payload, and says which lists are lost when cloud-init merges their parts.
package cloudinit

import (
	"bytes"
	"slices"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// payloadKeys are the lists with which a payload joins a node.
var payloadKeys = []string{"write_files", "runcmd"}

// Conflict is a list that the payload and a part of the module both have, and that
// cloud-init keeps of only one of them.
type Conflict struct {
	Key string
	// At is the key in the module's part.
	At hcl.Range
	// PayloadLost is false if it is the module's list that is lost.
	PayloadLost bool
	// Later is the later of the two parts, whose merge type decides.
	Later Part
	// HasMergeType is true if that part names mergers.
	HasMergeType bool
}

// Result is what the messages of a module amount to.
type Result struct {
	Conflicts []Conflict
	// Undecided is true if a part that may replace the payload's lists is not known.
	Undecided bool
}

// Analyze looks at a module and the local modules that it calls.
func Analyze(m *module.Module) Result {
	if !mentionsMultipart(m.Tree) {
		return Result{}
	}
	steps := 0
	a := &analysis{merged: map[hcl.Range]bool{}}
	a.visit(newInstance(m, &steps))
	// Branches are combined freely, so a message without the merge type may not exist.
	a.Conflicts = slices.DeleteFunc(a.Conflicts, func(c Conflict) bool { return a.merged[c.At] })
	a.Undecided = a.Undecided || steps > maxSteps
	return a.Result
}

func mentionsMultipart(tree *module.Tree) bool {
	for _, content := range tree.Files {
		if bytes.Contains(content, []byte("cloudinit_config")) || bytes.Contains(content, []byte("ultipart/")) {
			return true
		}
	}
	return false
}

type analysis struct {
	Result
	// merged has the keys whose lists some form of their message merges.
	merged map[hcl.Range]bool
}

func (a *analysis) visit(i *instance) {
	for _, local := range i.module.Locals {
		a.value(i.named("local."+local.Name, local.Expr))
	}
	for _, output := range i.module.Outputs {
		a.value(i.output(output.Name))
	}
	for _, r := range slices.Concat(i.module.Resources, i.module.Data) {
		a.body(i, r.Block.Body)
		if r.Type == "cloudinit_config" || r.Type == "template_cloudinit_config" {
			for _, parts := range i.configParts(r) {
				a.message(parts)
			}
		}
	}
	for _, call := range i.module.Calls {
		a.body(i, call.Block.Body)
		if call.Module != nil {
			a.visit(i.child(call))
		}
	}
}

func (a *analysis) body(i *instance, body *hclsyntax.Body) {
	for _, attribute := range module.SortedAttributes(body) {
		v := i.evaluate(attribute.Expr, nil)
		a.value(v)
		// Some clouds take user data as a key of their metadata.
		for _, f := range v.fields {
			a.value(f.value)
		}
	}
	for _, block := range body.Blocks {
		a.body(i, block.Body)
	}
}

func (a *analysis) value(v value) {
	for _, variant := range v.variants {
		a.message(splitMessage(variant))
	}
}

func (a *analysis) message(parts []Part) {
	payload := slices.IndexFunc(parts, Part.isPayload)
	if payload < 0 {
		return
	}
	for n, part := range parts {
		if n != payload && part.isCloudConfig() {
			a.compare(part, parts[max(n, payload)], n > payload)
		}
	}
}

// compare merges a part of the module with the payload. Later is one of the two.
func (a *analysis) compare(own, later Part, ownIsLater bool) {
	mergers, known := later.mergers()
	outcome := mergeLists(mergers)
	payloadLost := ownIsLater == (outcome == earlierLost)
	for _, k := range own.keys() {
		switch {
		case k.name != unknownMark && !slices.Contains(payloadKeys, k.name):
		case !known:
			a.Undecided = true
		case outcome == bothKept:
			a.merged[k.at] = true
		case k.name == unknownMark:
			a.Undecided = a.Undecided || payloadLost
		case !slices.ContainsFunc(a.Conflicts, func(c Conflict) bool { return c.At == k.at && c.Key == k.name }):
			a.Conflicts = append(a.Conflicts, Conflict{Key: k.name, At: k.at, PayloadLost: payloadLost, Later: later, HasMergeType: len(mergers) > 0})
		}
	}
}
