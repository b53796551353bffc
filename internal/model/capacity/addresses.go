package capacity

import (
	"math/big"
	"net/netip"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
)

// Plenty stands for any larger number of addresses, as an IPv6 pool has.
const Plenty = 1 << 30

// span is a range of addresses with both its ends.
type span struct{ first, last netip.Addr }

// InClusterSize counts the addresses that the spec of an InClusterIPPool can give out.
// The spec is as JSON decodes it.
func InClusterSize(data any) (size int, known bool) {
	spec, _ := data.(map[string]any)
	included, ok := parseSpans(inClusterAddresses(spec))
	if !ok || len(included) == 0 {
		return 0, false
	}
	excluded, ok := parseSpans(texts(spec["excludedAddresses"]))
	if !ok {
		return 0, false
	}

	if gateway, err := netip.ParseAddr(text(spec["gateway"])); err == nil {
		excluded = append(excluded, span{gateway, gateway})
	}

	included = merged(included)
	bits, hasPrefix := spec["prefix"].(int64)
	if reserved, _ := spec["allocateReservedIPAddresses"].(bool); hasPrefix && !reserved {
		subnet := netip.PrefixFrom(included[0].first, int(bits))
		if !subnet.IsValid() {
			return 0, false
		}
		whole := spanOf(subnet)
		excluded = append(excluded, span{whole.first, whole.first})
		if whole.last.Is4() {
			excluded = append(excluded, span{whole.last, whole.last}) // the broadcast address
		}
	}

	// What is included and not excluded is what the included addresses add to the excluded ones.
	return limited(new(big.Int).Sub(count(slices.Concat(included, excluded)), count(excluded))), true
}

// inClusterAddresses also reads the fields of v1alpha1.
func inClusterAddresses(spec map[string]any) []string {
	switch {
	case spec["addresses"] != nil:
		return texts(spec["addresses"])
	case spec["start"] != nil && spec["end"] != nil:
		return []string{text(spec["start"]) + "-" + text(spec["end"])}
	}
	return []string{text(spec["subnet"])}
}

// Metal3Size counts the addresses of the spec of an IPPool of Metal3.
func Metal3Size(data any) (size int, known bool) {
	spec, _ := data.(map[string]any)
	entries, _ := spec["pools"].([]any)
	var spans []span
	for _, item := range entries {
		entry, _ := item.(map[string]any)
		s, ok := metal3Span(text(entry["start"]), text(entry["end"]), text(entry["subnet"]))
		if !ok {
			return 0, false
		}
		spans = append(spans, s)
	}
	return limited(count(spans)), len(spans) > 0
}

func metal3Span(start, end, subnet string) (_ span, known bool) {
	if start != "" && end != "" {
		return parseSpan(start + "-" + end)
	}

	prefix, err := netip.ParsePrefix(subnet)
	if err != nil {
		return span{}, false // without an end or a subnet, the range is open
	}
	if start == "" {
		start = prefix.Addr().Next().String()
	}
	return parseSpan(start + "-" + spanOf(prefix).last.String())
}

// Used is how many addresses the status of an IP pool shows as given out. The pool may be nil.
func Used(pool *model.Object) int {
	if pool == nil {
		return 0
	}

	// Addresses outside of the pool's range leave room in it.
	used, _ := pool.Find("status", "ipAddresses", "used").Int()
	outside, _ := pool.Find("status", "ipAddresses", "outOfRange").Int()
	for range pool.Find("status", "indexes").Fields() {
		used++
	}
	return max(0, used-outside)
}

func parseSpans(all []string) (_ []span, valid bool) {
	var out []span
	for _, one := range all {
		s, ok := parseSpan(one)
		if !ok {
			return nil, false
		}
		out = append(out, s)
	}
	return out, true
}

// parseSpan reads an address, FIRST-LAST or a CIDR.
func parseSpan(written string) (_ span, valid bool) {
	if prefix, err := netip.ParsePrefix(written); err == nil {
		return spanOf(prefix), true
	}

	from, to, isRange := strings.Cut(written, "-")
	if !isRange {
		to = from
	}
	first, err := netip.ParseAddr(from)
	if err != nil {
		return span{}, false
	}
	last, err := netip.ParseAddr(to)
	if err != nil {
		return span{}, false
	}
	return span{first, last}, first.BitLen() == last.BitLen() && !last.Less(first)
}

func spanOf(prefix netip.Prefix) span {
	first := prefix.Masked().Addr()
	bytes := first.AsSlice()
	for bit := prefix.Bits(); bit < first.BitLen(); bit++ {
		bytes[bit/8] |= 0x80 >> (bit % 8)
	}
	last, _ := netip.AddrFromSlice(bytes)
	return span{first, last}
}

// merged sorts spans, and joins those that overlap.
func merged(spans []span) []span {
	spans = slices.Clone(spans)
	slices.SortFunc(spans, func(a, b span) int { return a.first.Compare(b.first) })

	var out []span
	for _, s := range spans {
		n := len(out)
		switch {
		case n == 0 || out[n-1].last.Less(s.first):
			out = append(out, s)
		case out[n-1].last.Less(s.last):
			out[n-1].last = s.last
		}
	}
	return out
}

// count counts each address once.
func count(spans []span) *big.Int {
	sum := new(big.Int)
	for _, s := range merged(spans) {
		sum.Add(sum, new(big.Int).SetBytes(s.last.AsSlice()))
		sum.Sub(sum, new(big.Int).SetBytes(s.first.AsSlice()))
		sum.Add(sum, big.NewInt(1))
	}
	return sum
}

func limited(n *big.Int) int {
	if n.Cmp(big.NewInt(Plenty)) > 0 {
		return Plenty
	}
	return int(n.Int64())
}

func text(v any) string {
	s, _ := v.(string)
	return s
}

func texts(v any) []string {
	items, _ := v.([]any)
	var out []string
	for _, item := range items {
		out = append(out, text(item))
	}
	return out
}
