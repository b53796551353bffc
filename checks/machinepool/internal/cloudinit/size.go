package cloudinit

import (
	"github.com/hashicorp/hcl/v2"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/module"
)

// Size is how many bytes of an argument the module's own text takes, without base64.
type Size struct {
	Address, Argument string
	At                hcl.Range
	// Least and Most are over the forms that have any such text.
	Least, Most int
}

// Sizes measures the given arguments of resources. It is not complete if that took too long.
func Sizes(m *module.Module, arguments map[*module.Resource][]string) (sizes []Size, complete bool) {
	root := newRoot(m)
	root.walk(func(i *instance) {
		for _, r := range i.module.Resources {
			for _, name := range arguments[r] {
				if r.Block.Body.Attributes[name] != nil {
					sizes = append(sizes, i.size(r, name))
				}
			}
		}
	})
	return sizes, !root.exhausted()
}

func (i *instance) size(r *module.Resource, name string) Size {
	body := r.Block.Body
	out := Size{Address: i.path + r.Address(), Argument: name, At: body.Attributes[name].NameRange}
	for v := range i.forms(func() value { return i.argument(body, name, i.each(body)) }) {
		if v.base64 {
			v = decodeBase64(v)
		}
		if v.kind == textKind && v.String() != payloadMark && !v.isEmpty() {
			if out.Least == 0 || v.size < out.Least {
				out.Least = max(1, v.size)
			}
			out.Most = max(out.Most, v.size)
		}
	}
	return out
}
