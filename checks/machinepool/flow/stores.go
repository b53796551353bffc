package flow

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// addressArguments say where an object is, in the words of the clouds. What
// holds the text of the object is none.
var addressArguments = []string{
	"bucket", "key", "name", "object", "secret_id", "secret", "vault_id", "key_vault_id", "container", "container_name", "storage_container_name",
	"storage_account_name", "storage_container_id", "secret_name", "parameter", "path",
}

// Fetches says whether new members of a group get the present value of a source
// from an object store: from an object that holds it, and whose address is in
// what they start with. Any other object is beside the point.
func (v *View) Fetches(group *Node, source string) Delivery {
	bit := v.run.bits[source]
	var out delivery
	start := ""
	for _, n := range v.nodes {
		if n.Kind() != provider.Store || n.resource.Mode != "" || n.written().total().of(bit) == No {
			continue
		}
		if start == "" {
			start = group.startText()
		}
		if found := n.addressIn(start, 0); found {
			out = better(out, n.stores(bit))
		}
	}
	return Delivery{Certainty: out.Certainty, Stuck: out.stuck, At: Step{Text: group.address, Range: out.at}, Path: out.trail.steps()}
}

// stores says whether an object holds the present value.
func (n *Node) stores(bit uint64) delivery {
	written, effective := n.written().total(), join(n.effective().total(), n.Replacement())
	if c := effective.of(bit); c != No {
		return delivery{Certainty: c, trail: effective.trail}
	}
	why, at := n.stuckArgument(bit)
	return delivery{stuck: why, at: at, trail: written.trail}
}

// startText is what members of a group start with, written down.
func (n *Node) startText() string {
	launches, _ := n.Launches()
	var out strings.Builder
	for _, holder := range append(launches, n) {
		if holder.row == nil {
			continue
		}
		var seen []hclsyntax.Expression
		for _, path := range holder.startArguments() {
			for _, p := range holder.set(path) {
				if !slices.Contains(seen, p.expr) {
					seen = append(seen, p.expr)
					text, _ := p.instance.spell(p.expr)
					out.WriteString(mark + text)
				}
			}
		}
	}
	return out.String()
}

// startArguments are user data with what stands beside it: all metadata, and
// the tags that a machine can read.
func (n *Node) startArguments() []string {
	var out []string
	for _, p := range n.row.Payloads {
		path := p.Argument
		if cut := strings.LastIndexByte(path, '.'); cut >= 0 {
			path = path[:cut]
		}
		out = appendNew(out, path)
	}
	return out
}

// addressIn reports whether a text holds the address of an object, or refers to
// the object. An address that is that of another resource (the secret of a
// version, the bucket of an object) is looked for in the words of that one too.
func (n *Node) addressIn(text string, depth int) bool {
	if strings.Contains(text, mark+n.address+mark) {
		return true
	}
	const maxDepth = 3
	for _, name := range addressArguments {
		a := n.resource.Block.Body.Attributes[name]
		if a == nil {
			continue
		}
		if address, whole := n.instance.spell(a.Expr); whole && holds(text, address) {
			return true
		}
		if depth >= maxDepth {
			continue
		}

		for _, other := range n.instance.upstreamOf(a.Expr).Nodes {
			mayHoldIt := other.Managed() && other != n
			if mayHoldIt && other.addressIn(text, depth+1) {
				return true
			}
		}
	}
	return false
}

// holds finds an address as a word of its own.
func holds(text, address string) bool {
	for at := 0; len(strings.TrimSpace(address)) > 0; {
		i := strings.Index(text[at:], address)
		if i < 0 {
			return false
		}
		start := at + i
		end := start + len(address)
		if !inWord(text[:start], address) && !inWord(address, text[end:]) {
			return true
		}
		at = start + 1
	}
	return false
}

// inWord reports letters on both sides of a border.
func inWord(before, after string) bool {
	if before == "" || after == "" {
		return false
	}
	last, _ := utf8.DecodeLastRuneInString(before)
	first, _ := utf8.DecodeRuneInString(after)
	return wordRune(last) && wordRune(first)
}

func wordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
