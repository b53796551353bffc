package document

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// withPlaceholders replaces the names of the place's object in a text by NAME and NAMESPACE, and that of
// its subject by PART. Findings that differ only in their object then have the same text, and are reported
// once: "c1 has 3 machines" and "c2 has 3 machines" both become "NAME has 3 machines".
func (p place) withPlaceholders(text string) string {
	var object model.ObjectRef
	if p.Object != nil {
		object = *p.Object
	}
	if object.Kind == NodePoolKind {
		text = replaceControlPlaneNamespace(text, object.Namespace)
	}

	// In "vault/vault has no class", only the position shows which word is the namespace. So such pairs
	// are replaced as a whole, and the text around them as usual.
	if word := onlyName(object); word != "" && strings.Contains(text, word+"/"+word) {
		const pairMarker = "\x00"
		aroundPairs := strings.Split(replaceName(text, word+"/"+word, pairMarker), pairMarker)
		return strings.Join(lists.Map(aroundPairs, p.replaceNames), pairPlaceholder(object))
	}
	return p.replaceNames(text)
}

// onlyName returns the one word that names an object, or "" if its namespace and name are different words.
func onlyName(o model.ObjectRef) string {
	if o.Namespace == "" || o.Name == "" || o.Namespace == o.Name {
		return cmp.Or(o.Name, o.Namespace)
	}
	return ""
}

// pairPlaceholder returns what replaces "vault/vault". If the object lacks a namespace or a name, that half
// refers to something else, and stays as written.
func pairPlaceholder(o model.ObjectRef) string {
	switch {
	case o.Namespace == "":
		return o.Name + "/NAME"
	case o.Name == "":
		return "NAMESPACE/" + o.Namespace
	}
	return "NAMESPACE/NAME"
}

func (p place) replaceNames(text string) string {
	type replacement struct{ name, placeholder string }
	object := cmp.Or(p.Object, new(model.ObjectRef))
	_, subjectName, _ := strings.Cut(p.Subject, "/") // The subject is a part of the object, such as "MachineDeployment/md-0".

	replacements := []replacement{
		{name: cmp.Or(subjectName, p.Subject), placeholder: "PART"},
		{name: object.Name, placeholder: "NAME"},
		{name: object.Namespace, placeholder: "NAMESPACE"},
	}
	replacements = slices.DeleteFunc(replacements, func(r replacement) bool { return !strings.Contains(text, r.name) })
	if len(replacements) > 1 { // longest first, since a longer name may contain a shorter one
		slices.SortStableFunc(replacements, func(a, b replacement) int { return cmp.Compare(len(b.name), len(a.name)) })
	}
	for _, r := range replacements {
		text = replaceName(text, r.name, r.placeholder)
	}
	return text
}

// replaceControlPlaneNamespace replaces the namespace of a hosted control plane by NAMESPACE-CLUSTER. For the
// HostedCluster clusters/prod-us, HyperShift calls it clusters-prod-us.
func replaceControlPlaneNamespace(text, namespace string) string {
	before, after, found := strings.Cut(text, " "+namespace+"-")
	if !found || namespace == "" {
		return text
	}
	end := strings.IndexFunc(after, endsDNSLabel)
	if end < 0 {
		end = len(after)
	}
	return before + " NAMESPACE-CLUSTER" + replaceControlPlaneNamespace(after[end:], namespace)
}

func endsDNSLabel(r rune) bool { return r != '-' && (r >= utf8.RuneSelf || !isWordByte(byte(r))) }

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
		startsWord := start == 0 || !isWordByte(text[start-1])
		endsWord := end == len(text) || !isWordByte(text[end])
		if startsWord && endsWord {
			b.WriteString(text[done:start] + with)
			done = end
		}
		at = end
	}
}

func isWordByte(c byte) bool {
	return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c >= utf8.RuneSelf
}
