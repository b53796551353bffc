package provider

import (
	"iter"
	"regexp"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// OtherImageVersion detects an image that is named after another Kubernetes version than wanted. It
// returns the field with the image's name and that version. Both are empty if no name has a version, or
// if any name has the wanted version. read returns the object's value at a path.
func OtherImageVersion(kind string, read func(path ...string) any, wanted version.Version) (field, imageVersion string) {
	if wanted.Major() != 1 {
		return "", ""
	}

	var otherMinor, otherPatch []versionInField
	minorMatches := false
	for nameField, name := range imageNamesOf(kind, read) {
		for _, v := range versionsIn(name, wanted.Minor()) {
			switch {
			case v.minor != wanted.Minor():
				otherMinor = append(otherMinor, versionInField{field: nameField, version: v})
			case v.patch == wanted.Patch():
				return "", ""
			case v.patch == noPatch:
				minorMatches = true
			default:
				otherPatch = append(otherPatch, versionInField{field: nameField, version: v})
			}
		}
	}

	// A matching minor is not enough if a patch differs, as in kube-v1.33/kube-v1.33.4.qcow2.
	if len(otherPatch) > 0 {
		last := otherPatch[len(otherPatch)-1]
		return last.field, last.version.String()
	}
	if minorMatches || len(otherMinor) == 0 {
		return "", ""
	}
	return otherMinor[0].field, otherMinor[0].version.String()
}

type versionInField struct {
	field   string
	version namedVersion
}

// ImageNameHas reports whether the name of an object's image has a lower-case word, in any case.
// read returns a part of the object.
func ImageNameHas(kind string, read func(path ...string) any, word string) bool {
	for _, name := range imageNamesOf(kind, read) {
		if strings.Contains(urlNoise.ReplaceAllString(strings.ToLower(name), ""), word) {
			return true
		}
	}
	return false
}

// imageNamesOf yields each field that names an object's image, with that name. In the provider's
// description of such a field, ".*" stands for the items of a list.
func imageNamesOf(kind string, read Reader) iter.Seq2[string, string] {
	return func(yield func(field, name string) bool) {
		for _, described := range builtinCatalog().imageNames[kind] {
			nameField, itemField, _ := strings.Cut(SpecOf(kind)+"."+described, ".*")
			for _, name := range stringsIn(read(splitField(nameField)...), itemField) {
				if !yield(nameField, name) {
					return
				}
			}
		}
	}
}

// stringsIn returns v if it is a string. For a list, it returns the string at itemField of each item.
func stringsIn(v any, itemField string) []string {
	items, isList := v.([]any)
	if !isList {
		items = []any{v}
	}
	var out []string
	for _, item := range items {
		if itemField != "" {
			item = valueAt(item, strings.TrimPrefix(itemField, "."))
		}
		if s, ok := item.(string); ok {
			out = append(out, s)
		}
	}
	return out
}

const noPatch = -1

// namedVersion is a version of Kubernetes v1 in an image's name, where the patch may be missing.
type namedVersion struct{ minor, patch int }

func (v namedVersion) String() string {
	if v.patch == noPatch {
		return version.MinorOf(1, v.minor)
	}
	return version.MinorOf(1, v.minor) + "." + strconv.Itoa(v.patch)
}

var (
	// urlNoise is the host and the query of a URL, and a digest.
	urlNoise = regexp.MustCompile(`^\w+://[^/]*|[?@].*`)
	// versionNumber matches 1.30, 1.30.2, 1-30-2 or 1dot30dot2. Its groups are "v", separator, minor,
	// separator and patch. A match does not begin at the last digit of a date or of "rocky-9.1". It
	// takes whole runs of digits, so that a date is not read as a patch.
	versionNumber = regexp.MustCompile(`(?:^|\D)(v?)1(\.|-|_|dot)(\d\d+)(?:(\.|-|_|dot)(\d+))?`)
	// kubernetesPrefix matches a text that ends in a word such as "kube-".
	kubernetesPrefix      = regexp.MustCompile(`(?:kube|kubeadm|kubelet|kubernetes|k8s|kindest/node)[-_.:/]?$`)
	osWithSimilarVersions = regexp.MustCompile(`talos|bottlerocket|kairos|harvester|garden`)
)

// maxMinorDistance is how far a number without a kubernetesPrefix may be from the pool's minor to count
// as a Kubernetes version instead of the image's own version.
const maxMinorDistance = 4

// versionsIn finds the versions of Kubernetes in an image's name, which often has other numbers too. For a
// pool at v1.33:
//
//	bottlerocket-vmware-k8s-1.33-x86_64-v1.32.0  v1.33    a number after a word such as k8s wins
//	ubuntu-22.04-1.31.4                          v1.31.4  it is near the pool's version
//	golden-image-1.12.0                          none     it is probably the image's own version
func versionsIn(name string, poolMinor int) []namedVersion {
	name = urlNoise.ReplaceAllString(strings.ToLower(name), "")
	var afterPrefix, others []namedVersion
	for _, offsets := range versionNumber.FindAllStringSubmatchIndex(name, -1) {
		number, ok := parseNumberInName(name, offsets)
		if !ok {
			continue
		}
		if kubernetesPrefix.MatchString(number.textBefore) {
			afterPrefix = append(afterPrefix, number.version)
		} else if number.looksLikeVersionNear(poolMinor) && !osWithSimilarVersions.MatchString(name) {
			others = append(others, number.version)
		}
	}
	if len(afterPrefix) > 0 {
		return afterPrefix
	}
	return others
}

// numberInName is one match of versionNumber.
type numberInName struct {
	textBefore string
	hasV       bool
	separator  string
	version    namedVersion
}

// parseNumberInName takes the start and end offsets of the groups of versionNumber. It fails unless the
// minor is between 10 and 99.
func parseNumberInName(name string, offsets []int) (_ numberInName, ok bool) {
	start := func(n int) int { return max(0, offsets[2*n]) } // an unmatched group has the offsets -1
	group := func(n int) string { return name[start(n):max(0, offsets[2*n+1])] }
	letterV, separator, minor, patchSeparator, patch := group(1), group(2), group(3), group(4), group(5)
	if len(minor) != 2 || minor[0] == '0' {
		return numberInName{}, false
	}

	v := namedVersion{patch: noPatch}
	v.minor, _ = strconv.Atoi(minor)
	if patchSeparator == separator { // the 2 in kube-v1.31-2 is no patch
		v.patch = parsePatchNumber(patch)
	}
	return numberInName{textBefore: name[:start(1)], hasV: letterV != "", separator: separator, version: v}, true
}

func (n numberInName) looksLikeVersionNear(poolMinor int) bool {
	isNear := n.version.minor >= poolMinor-maxMinorDistance && n.version.minor <= poolMinor+maxMinorDistance
	hasThreeDottedParts := n.separator == "." && n.version.patch != noPatch
	return isNear && !endsInsideWord(n.textBefore) && (n.hasV || hasThreeDottedParts)
}

// parsePatchNumber returns noPatch for digits that look like a date or a build number.
func parsePatchNumber(digits string) int {
	n, err := strconv.Atoi(digits)
	if err != nil || n >= 100 || strconv.Itoa(n) != digits {
		return noPatch
	}
	return n
}

// endsInsideWord reports whether a number after the text would be part of a longer word or number.
func endsInsideWord(text string) bool {
	return text != "" && !strings.ContainsAny(text[len(text)-1:], "-_:/ +")
}
