package document

import (
	"cmp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/report/internal/display"
)

// withPlaceholders replaces the names of the place's object in a text by NAME and NAMESPACE, and that of
// its subject by PART. Findings that differ only in their object then have the same text, and are reported
// once: "c1 has 3 machines" and "c2 has 3 machines" both become "NAME has 3 machines".
func (p place) withPlaceholders(text string) string {
	var object model.ObjectRef
	if p.Object != nil {
		object = *p.Object
	}
	if p.isNodePool() {
		text = replaceControlPlaneNamespace(text, object.Namespace)
	}

	name := cmp.Or(object.Name, object.Namespace)
	hasOnlyOneName := name != "" && cmp.Or(object.Namespace, name) == name
	if !hasOnlyOneName || !strings.Contains(text, name+"/"+name) {
		return p.replaceNames(text)
	}

	// In "vault/vault has no class", only the position shows which word is the namespace. So such pairs
	// are replaced as a whole, and the text around them as usual.
	const pairMarker = "\x00"
	aroundPairs := strings.Split(replaceName(text, name+"/"+name, pairMarker), pairMarker)
	pair := placeholderOrLiteral(object.Namespace, "NAMESPACE", name) + "/" + placeholderOrLiteral(object.Name, "NAME", name)
	return strings.Join(lists.Map(aroundPairs, p.replaceNames), pair)
}

// placeholderOrLiteral returns the placeholder for one half of NAMESPACE/NAME. If the object lacks that field,
// the half does not refer to it, and stays as written.
func placeholderOrLiteral(field, placeholder, written string) string {
	if field == "" {
		return written
	}
	return placeholder
}

func (p place) replaceNames(text string) string {
	type name struct{ name, placeholder string }
	object := cmp.Or(p.Object, new(model.ObjectRef))
	_, subjectName, _ := strings.Cut(p.Subject, "/")
	names := slices.DeleteFunc([]name{{cmp.Or(subjectName, p.Subject), "PART"}, {object.Name, "NAME"}, {object.Namespace, "NAMESPACE"}}, func(n name) bool {
		return !strings.Contains(text, n.name)
	})
	if len(names) > 1 { // longest first, since a longer name may contain a shorter one
		slices.SortStableFunc(names, func(a, b name) int { return cmp.Compare(len(b.name), len(a.name)) })
	}
	for _, n := range names {
		text = replaceName(text, n.name, n.placeholder)
	}
	return text
}

func (p place) isNodePool() bool { return p.Object != nil && p.Object.Kind == "NodePool" }

// replaceControlPlaneNamespace replaces the namespace of a hosted control plane, which HyperShift calls
// NAMESPACE-CLUSTER.
func replaceControlPlaneNamespace(text, namespace string) string {
	before, after, found := strings.Cut(text, " "+namespace+"-")
	if !found || namespace == "" {
		return text
	}
	end := strings.IndexFunc(after, func(r rune) bool { return r != '-' && !(r < 0x80 && isWordByte(byte(r))) })
	if end < 0 {
		end = len(after)
	}
	return before + " NAMESPACE-CLUSTER" + replaceControlPlaneNamespace(after[end:], namespace)
}

// replaceName replaces each occurrence of name as a whole word.
func replaceName(text, name, with string) string {
	if name == "" || !strings.Contains(text, name) {
		return text
	}
	var b strings.Builder
	done := 0
	for at := 0; ; {
		i := strings.Index(text[at:], name)
		if i < 0 {
			return b.String() + text[done:]
		}
		start, end := at+i, at+i+len(name)
		if (start == 0 || !isWordByte(text[start-1])) && (end == len(text) || !isWordByte(text[end])) {
			b.WriteString(text[done:start] + with)
			done = end
		}
		at = end
	}
}

func isWordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c >= 0x80
}

// String counts the places by their common kind, as in "1,000 Clusters".
func (p Places) String() string {
	if len(p) == 0 {
		return ""
	}
	kind := p[0].kind()
	if slices.ContainsFunc(p, func(q place) bool { return q.kind() != kind }) {
		kind = "object"
	}
	if strings.HasSuffix(kind, "s") {
		return display.Thousands(len(p)) + " " + kind + "es"
	}
	return display.Count(len(p), display.Clean(kind))
}

// kind returns the kind of the subject (KIND/NAME) if there is one, or else of the object.
func (p place) kind() string {
	if kind, _, ok := strings.Cut(p.Subject, "/"); ok {
		return kind
	}
	if p.Subject == "" && p.Object != nil {
		return p.Object.Kind
	}
	return "object"
}

// Named returns the names of the first limit places, and a count of the others. Limit 0 names all.
func (p Places) Named(limit int) []string {
	shown := p
	if limit > 0 {
		shown = p[:min(limit, len(p))]
	}
	out := lists.Map(shown, func(q place) string { return About(q.Object, q.Subject) + q.folderSuffix + PlaceSuffix(q.Position) })
	if more := len(p) - len(out); more > 0 {
		out = append(out, "and "+display.Thousands(more)+" more (--limit 0 lists all)")
	}
	return out
}
