package flow

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/hcl/v2/hclsyntax"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/provider"
)

// addressArguments are the arguments that identify a stored object or secret, on all clouds.
var addressArguments = []string{
	"bucket", "key", "name", "object", "secret_id", "secret", "vault_id", "key_vault_id", "container", "container_name", "storage_container_name",
	"storage_account_name", "storage_container_id", "secret_name", "parameter", "path",
}

// Fetches reports whether new instances of a scaling group can download the current value of the input
// named source. User data is limited in size, so a module may put the bootstrap data into a bucket or
// secret, and give the instances only a script that fetches it.
//
// The script is not interpreted. It is enough that a stored object depends on the input, and that the
// user data or metadata mentions that object.
func (v *View) Fetches(group *Node, source string) Delivery {
	input := v.run.trackedInputBits[source]
	var out delivery
	startupText := ""
	for _, n := range v.nodes {
		isManagedStore := n.Kind() == provider.Store && n.Managed()
		if !isManagedStore || !n.hasArgumentFrom(input) {
			continue
		}
		if startupText == "" {
			startupText = group.startupText()
		}
		if n.isMentionedIn(startupText, 0) {
			out = betterDelivery(out, n.storesCurrentValue(input))
		}
	}
	return Delivery{Certainty: out.Certainty, Stuck: out.whyStale, At: Step{Text: group.address, Range: out.at}, Path: out.dependencyPath.steps()}
}

// hasArgumentFrom reports whether an argument may depend on the input. The taint of a value is the set of
// module inputs that it depends on.
func (n *Node) hasArgumentFrom(input inputSet) bool {
	return n.writtenArguments().totalTaint().certainty(input) != No
}

// storesCurrentValue reports whether a change of the input updates or replaces the stored object. With
// ignore_changes = [content], for example, that argument is written but not effective, and goes stale.
func (n *Node) storesCurrentValue(input inputSet) delivery {
	written := n.writtenArguments().totalTaint()
	updated := n.effectiveArguments().totalTaint()
	if updated.payloadEncodings == Hashed && written.payloadEncodings != Hashed {
		updated = Taint{} // Only a digest such as etag changes, so the update uploads the old content again.
	}
	effective := join(updated, n.Replacement())
	if c := effective.certainty(input); c != No {
		return delivery{Certainty: c, dependencyPath: effective.dependencyPath}
	}
	why, at := n.whyArgumentIsStale(input)
	return delivery{whyStale: why, at: at, dependencyPath: written.dependencyPath}
}

// startupText returns the canonical text (with references expanded) of the user data and metadata of a
// group and its launch templates.
func (n *Node) startupText() string {
	launches, _ := n.Launches()
	var out strings.Builder
	for _, resource := range append(launches, n) {
		if resource.typeFacts == nil {
			continue
		}
		var seen []hclsyntax.Expression
		for _, path := range resource.startupArguments() {
			for _, p := range resource.nonNullSites(path) {
				if !slices.Contains(seen, p.expr) {
					seen = append(seen, p.expr)
					text, _ := p.instance.canonicalText(p.expr)
					out.WriteString(delimiter + text)
				}
			}
		}
	}
	return out.String()
}

// startupArguments returns the user data arguments. For one inside a map, such as metadata.user-data,
// it returns the whole map, which a machine can read too.
func (n *Node) startupArguments() []string {
	var out []string
	for _, p := range n.typeFacts.Payloads {
		path := p.Argument
		if cut := strings.LastIndexByte(path, '.'); cut >= 0 {
			path = path[:cut]
		}
		out = appendNew(out, path)
	}
	return out
}

// isMentionedIn reports whether a canonical text refers to the object n or contains its address. It
// also tries the resources that the address comes from, such as the object's bucket.
func (n *Node) isMentionedIn(text string, depth int) bool {
	// In a canonical text, a reference to any attribute of a resource has this form.
	if reference := delimiter + n.address + delimiter; strings.Contains(text, reference) {
		return true
	}
	const maxDepth = 3
	for _, name := range addressArguments {
		a := n.resource.Block.Body.Attributes[name]
		if a == nil {
			continue
		}
		if address, complete := n.instance.canonicalText(a.Expr); complete && containsWord(text, address) {
			return true
		}
		if depth >= maxDepth {
			continue
		}

		for _, other := range n.instance.transitiveReferences(a.Expr).Nodes {
			mayBeContainer := other.Managed() && other != n
			if mayBeContainer && other.isMentionedIn(text, depth+1) {
				return true
			}
		}
	}
	return false
}

// containsWord reports whether text contains address, other than as part of a longer word.
func containsWord(text, address string) bool {
	if isBlank(address) {
		return false
	}
	for at := 0; at < len(text); {
		i := strings.Index(text[at:], address)
		if i < 0 {
			return false
		}
		start := at + i
		end := start + len(address)
		if !joinsIntoWord(text[:start], address) && !joinsIntoWord(address, text[end:]) {
			return true
		}
		at = start + 1
	}
	return false
}

// joinsIntoWord reports whether before ends, and after begins, with a letter or digit.
func joinsIntoWord(before, after string) bool {
	if before == "" || after == "" {
		return false
	}
	last, _ := utf8.DecodeLastRuneInString(before)
	first, _ := utf8.DecodeRuneInString(after)
	return isWordRune(last) && isWordRune(first)
}

func isWordRune(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
