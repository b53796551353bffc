package capacity

import (
	"math/big"
	"net/netip"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

// MaxCount caps a number of addresses, since an IPv6 pool can exceed an int.
const MaxCount = 1 << 30

// addressRange includes both its ends.
type addressRange struct{ first, last netip.Addr }

// InClusterSize counts the addresses that an InClusterIPPool can allocate. data is its spec, decoded from JSON.
func InClusterSize(data any) (size int, known bool) {
	spec, _ := data.(map[string]any)
	included, ok := parseRanges(inClusterAddresses(spec))
	if !ok || len(included) == 0 {
		return 0, false
	}
	excluded, ok := parseRanges(asStrings(spec["excludedAddresses"]))
	if !ok {
		return 0, false
	}

	if gateway, err := netip.ParseAddr(asString(spec["gateway"])); err == nil {
		excluded = append(excluded, addressRange{gateway, gateway})
	}

	included = mergeRanges(included)
	bits, hasPrefix := spec["prefix"].(int64)
	if allocatesReserved, _ := spec["allocateReservedIPAddresses"].(bool); hasPrefix && !allocatesReserved {
		subnet := netip.PrefixFrom(included[0].first, int(bits))
		if !subnet.IsValid() {
			return 0, false
		}
		subnetRange := rangeOf(subnet)
		excluded = append(excluded, addressRange{subnetRange.first, subnetRange.first})
		if subnetRange.last.Is4() {
			excluded = append(excluded, addressRange{subnetRange.last, subnetRange.last}) // the broadcast address
		}
	}

	// The addresses that are included and not excluded are the union minus the excluded ones.
	return capToMaxCount(new(big.Int).Sub(countAddresses(slices.Concat(included, excluded)), countAddresses(excluded))), true
}

// inClusterAddresses also reads the fields of v1alpha1.
func inClusterAddresses(spec map[string]any) []string {
	switch {
	case spec["addresses"] != nil:
		return asStrings(spec["addresses"])
	case spec["start"] != nil && spec["end"] != nil:
		return []string{asString(spec["start"]) + "-" + asString(spec["end"])}
	}
	return []string{asString(spec["subnet"])}
}

// Metal3Size counts the addresses of the spec of an IPPool of Metal3.
func Metal3Size(data any) (size int, known bool) {
	spec, _ := data.(map[string]any)
	entries, _ := spec["pools"].([]any)
	var ranges []addressRange
	for _, item := range entries {
		entry, _ := item.(map[string]any)
		s, ok := metal3Range(asString(entry["start"]), asString(entry["end"]), asString(entry["subnet"]))
		if !ok {
			return 0, false
		}
		ranges = append(ranges, s)
	}
	return capToMaxCount(countAddresses(ranges)), len(ranges) > 0
}

func metal3Range(start, end, subnet string) (_ addressRange, known bool) {
	if start != "" && end != "" {
		return parseRange(start + "-" + end)
	}

	prefix, err := netip.ParsePrefix(subnet)
	if err != nil {
		return addressRange{}, false // without an end or a subnet, the range is open
	}
	if start == "" {
		start = prefix.Addr().Next().String()
	}
	return parseRange(start + "-" + rangeOf(prefix).last.String())
}

// Used returns how many addresses the status of an IP pool shows as allocated. The pool may be nil.
func Used(pool *model.Object) int {
	if pool == nil {
		return 0
	}

	// Addresses outside the pool's range do not use it up. Metal3 lists its allocations in indexes.
	used, _ := pool.Find("status", "ipAddresses", "used").Int()
	outside, _ := pool.Find("status", "ipAddresses", "outOfRange").Int()
	for range pool.Find("status", "indexes").Fields() {
		used++
	}
	return max(0, used-outside)
}

func parseRanges(all []string) (_ []addressRange, valid bool) {
	var out []addressRange
	for _, one := range all {
		s, ok := parseRange(one)
		if !ok {
			return nil, false
		}
		out = append(out, s)
	}
	return out, true
}

// parseRange reads an address, FIRST-LAST or a CIDR.
func parseRange(value string) (_ addressRange, valid bool) {
	if prefix, err := netip.ParsePrefix(value); err == nil {
		return rangeOf(prefix), true
	}

	from, to, isRange := strings.Cut(value, "-")
	if !isRange {
		to = from
	}
	first, err := netip.ParseAddr(from)
	if err != nil {
		return addressRange{}, false
	}
	last, err := netip.ParseAddr(to)
	if err != nil {
		return addressRange{}, false
	}
	return addressRange{first, last}, first.BitLen() == last.BitLen() && !last.Less(first)
}

func rangeOf(prefix netip.Prefix) addressRange {
	first := prefix.Masked().Addr()
	bytes := first.AsSlice()
	for bit := prefix.Bits(); bit < first.BitLen(); bit++ {
		bytes[bit/8] |= 0x80 >> (bit % 8)
	}
	last, _ := netip.AddrFromSlice(bytes)
	return addressRange{first, last}
}

func mergeRanges(ranges []addressRange) []addressRange {
	ranges = slices.Clone(ranges)
	slices.SortFunc(ranges, func(a, b addressRange) int { return a.first.Compare(b.first) })

	var out []addressRange
	for _, s := range ranges {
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

// countAddresses counts each address once, even if ranges overlap.
func countAddresses(ranges []addressRange) *big.Int {
	sum := new(big.Int)
	for _, s := range mergeRanges(ranges) {
		sum.Add(sum, new(big.Int).SetBytes(s.last.AsSlice()))
		sum.Sub(sum, new(big.Int).SetBytes(s.first.AsSlice()))
		sum.Add(sum, big.NewInt(1))
	}
	return sum
}

func capToMaxCount(n *big.Int) int {
	if n.Cmp(big.NewInt(MaxCount)) > 0 {
		return MaxCount
	}
	return int(n.Int64())
}

func asString(v any) string {
	s, _ := v.(string)
	return s
}

func asStrings(v any) []string {
	items, _ := v.([]any)
	return lists.Map(items, asString)
}
