package approval

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/poolspec"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/tree"
)

// hash is the first 128 bits of a SHA-256 over an unambiguous encoding of the parts.
func hash(parts ...string) string {
	var b []byte
	for _, p := range parts {
		b = append(append(strconv.AppendInt(b, int64(len(p)), 10), ':'), p...)
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:16])
}

// excerpt is the part of one manifest that determines a pool's machines, and that an approval stores a
// digest of. Its fields are flattened, so that key order, quoting and comments do not count.
type excerpt struct {
	object *model.Object
	fields map[string]field
	// templates are the provider objects that those fields refer to.
	templates []model.Reference
	// mask replaces secret values in a text by the names of their variables.
	mask func(string) string
	// inputDigests has, for each field without a readable value, a digest of its inputs. hiddenInputs
	// identify the template branches that such values may select.
	inputDigests map[string]string
	hiddenInputs []Supplement
	// omittedFromMainDigest is true if earlier releases did not record the object, so the entry's digest must omit it.
	omittedFromMainDigest bool
}

// field is one scalar, or an empty map.
//
// An approval is committed to git, so it must not hold the digest of a secret. It must also match both in
// CI and in the cluster, where the same field has different values:
//
//	                       In CI       In the cluster  Stored as a digest of
//	encrypted with SOPS    ciphertext  plain text      the ciphertext
//	${TOKEN} of a Secret   no value    the value       the text with the variable's name
type field struct {
	value string
	// secretStandIn, if set, replaces a secret value in stored digests: it is the ciphertext, or the
	// text with variable names. An approval stores each as a separate Reference, outside of the
	// excerpt's digest.
	secretStandIn string
	// template is the text before variable substitution, if there was any.
	template string
}

func (e *excerpt) id() string {
	return e.object.Kind + "/" + e.object.Namespace + "/" + e.object.Name
}

// addExcept records all scalars of v under path, except for the sub-paths in without.
func (e *excerpt) addExcept(path string, v model.Value, without ...string) {
	var walk func(at string, v model.Value)
	walk = func(at string, v model.Value) {
		switch {
		case !v.Exists() || slices.Contains(without, strings.TrimPrefix(at[len(path):], ".")):
		case v.IsList():
			for i, item := range v.Items() {
				walk(at+"["+strconv.Itoa(i)+"]", item)
			}
		case v.IsMap():
			e.addTemplateRef(v)
			empty := true
			for key, item := range v.Fields() {
				empty = false
				walk(tree.Join(at, key), item)
			}
			if empty && at != path { // "spotMarketOptions: {}" asks for spot instances
				e.fields[at] = field{value: "{}"}
			}
		default:
			e.fields[at] = e.scalarField(v)
		}
	}
	walk(path, v)
}

func (e *excerpt) addTemplateRef(ref model.Value) {
	name := ref.Get("name").Text()
	if kind := model.RefKind(ref); name != "" && strings.HasSuffix(kind.Group, "."+model.ClusterKind.Group) {
		e.templates = append(e.templates, model.Reference{GroupKind: kind, Namespace: e.object.Namespace, Name: name})
	}
}

// scalarField converts a value to a field. A secret or unresolved value also gets a secretStandIn.
func (e *excerpt) scalarField(v model.Value) field {
	text := v.Written()
	f := field{value: text}
	if plain, err := v.Plain(); err == nil {
		f.value = fmt.Sprintf("%#v", plain)
	}
	masked := e.mask(text)
	if poolspec.Encrypted(text) {
		f.secretStandIn = text
	} else if masked != text {
		f.secretStandIn, f.template = masked, masked
	}

	mayLeakSecret := false
	for _, p := range e.object.Placeholders {
		if p.Field != v.Path() {
			continue
		}
		f.template = p.Text
		if p.Secret || p.Use == model.Unsubstituted || p.Use == model.ReplacedByName {
			f.secretStandIn = masked
		}
		if p.Use == model.LeftToMachine {
			f.secretStandIn = e.mask(p.Default)
		}
		// Masking misses values that are very short, or that the substitution transformed.
		mayLeakSecret = mayLeakSecret || p.Secret && !strings.Contains(masked, p.String())
	}
	if mayLeakSecret {
		f.secretStandIn = f.template
	}
	if f.secretStandIn != "" && f.template != "" {
		f.secretStandIn += e.inputDigests[v.Path()]
	}
	return f
}

// source returns the digests that an approval entry stores for the excerpt.
func (e *excerpt) source() Source {
	s := Source{Object: e.id()}
	for _, path := range slices.Sorted(maps.Keys(e.fields)) {
		f := e.fields[path]
		if f.secretStandIn == "" {
			continue
		}
		r := Reference{Field: path, Digest: hash(f.secretStandIn)}
		if f.template != "" {
			r.Template = hash(f.template)
		}
		s.References = append(s.References, r)
	}
	s.Digest = e.digest(s.References)
	return s
}

func (e *excerpt) digest(without []Reference) string {
	var parts []string
	for _, path := range slices.Sorted(maps.Keys(e.fields)) {
		if !slices.ContainsFunc(without, func(r Reference) bool { return r.covers(path) }) {
			parts = append(parts, path, e.fields[path].value)
		}
	}
	return hash(parts...)
}

// covers reports whether path is the reference's field or below it, since a variable may expand to a
// list or a map.
func (r Reference) covers(path string) bool {
	rest, found := strings.CutPrefix(path, r.Field)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

// matches compares the excerpt with a stored one. secretsMayBeResolved is true inside the cluster, where
// secrets are decrypted and variables substituted.
func (e *excerpt) matches(s Source, secretsMayBeResolved bool) bool {
	for _, r := range s.References {
		if !e.matchesSecretField(r, secretsMayBeResolved) {
			return false
		}
	}
	return e.digest(s.References) == s.Digest
}

func (e *excerpt) matchesSecretField(stored Reference, secretsMayBeResolved bool) bool {
	f := e.fields[stored.Field]
	if hash(f.secretStandIn) == stored.Digest {
		return true
	}
	if !secretsMayBeResolved {
		return false
	}

	isDecrypted := stored.Template == "" && f.secretStandIn == ""
	sameBeforeSubstitution := hash(f.template) == stored.Template
	return isDecrypted || sameBeforeSubstitution || e.expandsToCollection(stored)
}

// expandsToCollection reports whether the variable of a reference expanded to a list or a map.
func (e *excerpt) expandsToCollection(r Reference) bool {
	_, scalar := e.fields[r.Field]
	return !scalar && slices.ContainsFunc(e.object.Placeholders, func(p model.Placeholder) bool { return hash(p.Text) == r.Template })
}
