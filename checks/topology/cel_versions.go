package topology

import "fmt"

// The functions and constants of this file are CEL source for reading and comparing Kubernetes versions.
// Their arguments are CEL expressions too. An absent or invalid version is the empty string.

// celLet evaluates body with a name bound to a value. Admission policies have no local variables, so
// it maps a list of one item.
func celLet(name, value, body string) string {
	return "[" + value + "].map(" + name + ", " + body + ")[0]"
}

// celTopologyVersion returns the topology version with its "v" prefix, or empty if it is invalid.
func celTopologyVersion(cluster string) string {
	return celLet("v", "string("+cluster+".?spec.?topology.?version.orValue(''))", celVersion("(v.startsWith('v') ? v : 'v' + v)"))
}

// celVersion returns text if it is a "v" and a strict semantic version with 32-bit numbers, and else empty.
func celVersion(text string) string {
	wellFormed := fmt.Sprintf("t.startsWith('v') && size(t) <= %d && isSemver(t.substring(1))", maxVersionLength)
	const fits32Bits = "[semver(t.substring(1))].all(s, [s.major(), s.minor(), s.patch()].all(n, n >= 0 && n <= 2147483647))"
	return celLet("t", text, wellFormed+" && "+fits32Bits+" ? t : ''")
}

// celMinor encodes a version as major * 2^32 + minor, or -1 if it is empty. A difference of two such
// numbers counts minors, or exceeds 2147483647 if the majors differ.
func celMinor(v string) string {
	return celLet("v", v, "v == '' ? -1 : semver(v.substring(1)).major() * 4294967296 + semver(v.substring(1)).minor()")
}

// celStatusVersions lists the versions in the Cluster's status for "controlPlane" or "workers".
func celStatusVersions(part string) string {
	return "(variables.updates ? oldObject.?status.?" + part + ".?versions.orValue([]) : []).map(r, string(r.?version.orValue(''))).map(v, " + celVersion("v") + ")"
}

// celCompare compares two versions. It gives '<', '=' or '>', or '?' if they have no order, or the empty
// string if one is absent. Unlike in semantic versioning, the build identifiers break a tie.
func celCompare(left, right string) string {
	const semverOrder = "semver(o[0].substring(1)).compareTo(semver(o[1].substring(1)))"
	order := celLet("c", semverOrder, "c < 0 ? '<' : c > 0 ? '>' : "+celCompareBuilds("o"))
	return celLet("o", "["+left+", "+right+"]", "o[0] == '' || o[1] == '' ? '' : o[0] == o[1] ? '=' : "+order)
}

// celCompareBuilds compares the build identifiers of a pair of versions:
//
//	+9       <  +10      numbers compare by value
//	+9       <  +a       a number is below a text
//	+a       <  +a.1     a prefix is lower
//	+rke2r1  ?  +rke2r2  two texts have no order
func celCompareBuilds(pair string) string {
	// Each identifier becomes a key that sorts as a string. A number loses its leading zeros, and gets
	// its length as a prefix. A text gets the prefix 'x'.
	numberKey := celLet("n", "id.find('[1-9][0-9]*$')", "string(1000 + size(n)) + n")
	key := "id.matches('^[0-9]+$') ? " + numberKey + " : 'x' + id"
	keysOfBoth := pair + ".map(x, x.contains('+') ? x.substring(x.indexOf('+') + 1).split('.').map(id, " + key + ") : [])"

	// b is bound to keysOfBoth, and d to differingKeys.
	const (
		differingKeys     = "b[0].transformList(i, id, i < size(b[1]) && id != b[1][i], [id, b[1][i]])"
		byLength          = "(size(b[0]) < size(b[1]) ? '<' : size(b[0]) > size(b[1]) ? '>' : '=')"
		byFirstDifference = "d[0].all(id, id.startsWith('x')) ? '?' : d[0][0] < d[0][1] ? '<' : '>'"
	)
	return celLet("b", keysOfBoth, celLet("d", differingKeys, "size(d) == 0 ? "+byLength+" : "+byFirstDifference))
}
