package desired

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/rollout-pin/kubectl-rollout-pin/checks"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/tree"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/mask"
)

// mark begins the checksum of a text that is left out.
const mark = "rollout-pin.dev/left-out:"

// checksum tells whether a text is still the same. It is so short that many texts have it:
// nobody learns from it which one it was.
func checksum(path, text string) string {
	sum := sha256.Sum256([]byte(path + "\x00" + text))
	return mark + hex.EncodeToString(sum[:2])
}

// contents are the fields of scripts and files.
var contents = regexp.MustCompile(`^data\.|\.(content|contents|inline)$|[cC]ommands\[|\.additionalConfig$`)

// part is a scalar with its place: the path, and the names that say what it is.
type part struct {
	*yaml.Node
	path  string
	names []string
}

func (p part) private() bool {
	if strings.HasPrefix(p.Value, mark) {
		return false
	}
	return p.ShortTag() == "!!binary" || p.ShortTag() == "!!str" && (contents.MatchString(p.path) || slices.ContainsFunc(p.names, func(name string) bool { return mask.Value(name, p.Value) || mask.Credential(name) }))
}

// each visits the scalars of a tree.
func (p part) each(visit func(part)) {
	switch p.Kind {
	case yaml.ScalarNode:
		visit(p)
	case yaml.SequenceNode:
		for i, item := range p.Content {
			part{item, p.path + "[" + strconv.Itoa(i) + "]", p.names}.each(visit)
		}
	case yaml.MappingNode:
		var name string
		for i := 0; i+1 < len(p.Content); i += 2 {
			if key := p.Content[i].Value; key == "name" || key == "key" {
				name = p.Content[i+1].Value
			}
		}
		for i := 0; i+1 < len(p.Content); i += 2 {
			key := p.Content[i].Value
			names := []string{key}
			if key == "value" {
				names = append(names, name)
			}
			part{p.Content[i+1], tree.Join(p.path, key), names}.each(visit)
		}
	}
}

// LeaveOut puts checksums in the place of the texts for which secret is true. It is for
// secrets that only other objects give away, and comes before Reduce.
func LeaveOut(o *checks.Object, secret func(text string) bool) *checks.Object {
	root, edited := o.Node(), false
	part{Node: root}.each(func(p part) {
		if strings.HasPrefix(p.path, "spec.") && p.ShortTag() == "!!str" && !strings.HasPrefix(p.Value, mark) && secret(p.Value) {
			p.SetString(checksum(p.path, p.Value))
			edited = true
		}
	})
	if !edited {
		return o
	}
	out := checks.NewObject(root, o.Origin)
	out.Namespace = o.Namespace
	return out
}

// Restore puts the texts that were left out back where the base still has them. What it
// has no longer stays a checksum, which differs from everything.
func Restore(wanted, base *checks.Snapshot) *checks.Snapshot {
	restored, _ := RestoreMatching(wanted, base)
	return restored
}

// RestoreMatching is Restore, and also lists the objects in which a checksum matched. A
// checksum is too short to prove that their texts are unchanged.
func RestoreMatching(wanted, base *checks.Snapshot) (*checks.Snapshot, []*checks.ObjectRef) {
	var whole []*checks.Object
	var matched []*checks.ObjectRef
	for _, o := range wanted.All() {
		if !o.Mentions(mark) {
			continue
		}
		n, restored := o.Node(), false
		part{Node: n}.each(func(p part) {
			if strings.HasPrefix(p.Value, mark) {
				p.Value = original(p.Value, p.path, o, base)
				restored = restored || !strings.HasPrefix(p.Value, mark)
			}
		})
		if restored {
			matched = append(matched, o.Ref())
		}
		whole = append(whole, checks.NewObject(n, o.Origin))
	}
	if len(whole) == 0 {
		return wanted, nil
	}
	return wanted.With(whole...), matched
}

// original looks for a text in the object itself, then in others of its kind: a template
// may have another name now.
func original(sum, path string, o *checks.Object, base *checks.Snapshot) string {
	same, _ := base.Get(o.GroupKind(), o.Namespace, o.Name)
	for _, old := range append([]*checks.Object{same}, base.List(o.GroupKind(), o.Namespace)...) {
		if old == nil {
			continue
		}
		if text := old.Follow(path).Text(); checksum(path, text) == sum {
			return text
		}
	}
	return sum
}
