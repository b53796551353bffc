package compare

import (
	"net/netip"
	"regexp"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// label is a name that is valid wherever Cluster API writes it.
var label = regexp.MustCompile(`^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$`)

// creation is equal for new Clusters that ask for the same under another name:
// admission takes all of them when it takes one. It is empty where more could count.
func (t *topology) creation() []byte {
	c, b := t.new, t.after.blueprint
	if t.Base.Objects() > 0 || len(c.Placeholders) > 0 || !label.MatchString(c.Name) ||
		b != nil && b.personal || t.Refused != nil && t.Refused(c) {
		return nil
	}
	t.mark = t.mark[:0]
	if b != nil {
		t.mark = append(t.mark, classOf(c).namespace...)
	}
	t.mark = append(t.mark, 0)
	mark, ok := c.Mark(t.mark, addresses(c.Get("spec", "clusterNetwork"), nil)...)
	if t.mark = mark; !ok {
		return nil
	}
	return mark
}

// addresses are those of the networks, as far as they can be read.
func addresses(v model.Value, out []model.Value) []model.Value {
	if address(v.Text()) {
		return append(out, v)
	}
	for _, field := range v.Fields() {
		out = addresses(field, out)
	}
	for _, item := range v.Items() {
		out = addresses(item, out)
	}
	return out
}

func address(text string) bool {
	_, err := netip.ParsePrefix(text)
	return err == nil
}

// silent reports whether there is nothing to say about a topology and its pools.
func (t *topology) silent() bool {
	for _, p := range t.pools {
		if len(p.refused)+len(p.missing) > 0 {
			return false
		}
	}
	return len(t.refusals) == 0 && t.order == nil
}
