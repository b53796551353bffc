package model

import (
	"slices"
	"strconv"
)

// Dispute is a field for which two YAML decoders give different values. Flux and kustomize use one decoder,
// and kubectl, Helm and Argo CD the other. They disagree in two situations:
//
//	                                        kustomize     kubectl
//	version: v1.33.1                        v1.33.1       the version in *shared
//	<<: *shared
//
//	content: |                              "nvme_tcp"    "nvme_tcp\n"
//	  nvme_tcp(the file ends here)
//
// A parsed object has the values of kustomize, on which stored digests depend. Package manifest replaces them.
type Dispute struct {
	// Keys are the keys and list indexes that lead to the field.
	Keys               []string
	Kustomize, Kubectl Value
}

// IsFinalNewline reports whether the values differ only in the newline that ends a block scalar.
func (d Dispute) IsFinalNewline() bool { return d.Kubectl.Text() == d.Kustomize.Text()+"\n" }

// Disputes lists the disputed fields of an object, which may be nil.
func Disputes(o *Object) []Dispute {
	if o == nil {
		return nil
	}
	return o.disputes
}

// WithDisputes returns the object with these disputes in place of its own.
func WithDisputes(o *Object, disputes []Dispute) *Object {
	if len(o.disputes)+len(disputes) == 0 {
		return o
	}
	out := *o
	out.disputes = disputes
	return &out
}

// FindDisputes returns the disputes below a value that comes straight from the parser.
func FindDisputes(v Value) []Dispute {
	if !v.Present() || !v.tree.HasKubectlValues() {
		return nil
	}
	return collectDisputes(nil, v, nil)
}

func collectDisputes(out []Dispute, v Value, keys []string) []Dispute {
	if other := v.tree.KubectlValue(int(v.node)); other != nil {
		kubectl := ValueOf(other)
		if kubectl.Canonical(nil) == v.Canonical(nil) {
			return out
		}
		return append(out, Dispute{Keys: slices.Clone(keys), Kustomize: v.Alone(), Kubectl: kubectl})
	}
	for key, field := range v.Fields() {
		out = collectDisputes(out, field, append(keys, key))
	}
	for i, item := range v.Items() {
		out = collectDisputes(out, item, append(keys, strconv.Itoa(i)))
	}
	return out
}
