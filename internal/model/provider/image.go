package provider

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/version"
)

// OtherImageVersion finds the Kubernetes version in the name of an object's image, and the field
// with that name. Both are empty if no name has a version, or if one has the wanted version.
// read returns a part of the object.
func OtherImageVersion(kind string, read func(path ...string) any, wanted version.Version) (field, named string) {
	if wanted.Major() != 1 {
		return "", ""
	}
	root := SpecOf(kind) + "."
	sameMinor, otherPatch := false, false
	for _, f := range builtin().imageNames[kind] {
		list, inItems, _ := strings.Cut(root+f, ".*")
		for _, name := range texts(read(split(list)...), inItems) {
			for _, v := range versionsIn(name, wanted.Minor()) {
				switch {
				case v.minor != wanted.Minor():
					if named == "" {
						field, named = list, v.String()
					}
				case v.patch == wanted.Patch():
					return "", ""
				case v.patch == noPatch:
					sameMinor = true
				default:
					field, named, otherPatch = list, v.String(), true
				}
			}
		}
	}
	// The folder in kube-v1.33/kube-v1.33.4.qcow2 says less than the file.
	if sameMinor && !otherPatch {
		return "", ""
	}
	return field, named
}

// ImageNameHas reports whether the name of an object's image has a lower-case word, in any case.
// read returns a part of the object.
func ImageNameHas(kind string, read func(path ...string) any, word string) bool {
	for _, f := range builtin().imageNames[kind] {
		list, inItems, _ := strings.Cut(SpecOf(kind)+"."+f, ".*")
		for _, name := range texts(read(split(list)...), inItems) {
			if strings.Contains(urlNoise.ReplaceAllString(strings.ToLower(name), ""), word) {
				return true
			}
		}
	}
	return false
}

// texts returns a string, or the strings at a path of each item of a list.
func texts(v any, inItems string) []string {
	items, isList := v.([]any)
	if !isList {
		items = []any{v}
	}
	var out []string
	for _, item := range items {
		if inItems != "" {
			item = get(item, strings.TrimPrefix(inItems, "."))
		}
		if s, ok := item.(string); ok {
			out = append(out, s)
		}
	}
	return out
}

const noPatch = -1

// namedVersion is a version of Kubernetes v1 as far as a name gives it.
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
	// number is 1.30, 1.30.2, 1-30-2 or 1dot30dot2. It does not begin with the last digit of a
	// date or of "rocky-9.1". The longest run of digits is taken each time, so that a date is no patch.
	number = regexp.MustCompile(`(?:^|\D)(v?)1(\.|-|_|dot)(\d\d+)(?:(\.|-|_|dot)(\d+))?`)
	// marker ends a text that announces a version of Kubernetes.
	marker = regexp.MustCompile(`(?:kube|kubeadm|kubelet|kubernetes|k8s|kindest/node)[-_.:/]?$`)
	// ownVersion matches operating systems whose versions look like those of Kubernetes.
	ownVersion = regexp.MustCompile(`talos|bottlerocket|kairos|harvester|garden`)
)

// nearby is how many minors an unannounced number may be from the pool's to count as a version of
// Kubernetes, and not as that of the image itself.
const nearby = 4

// versionsIn finds the versions of Kubernetes in an image's name. Those after a word such as
// "kube" win over all others.
func versionsIn(name string, poolMinor int) []namedVersion {
	name = urlNoise.ReplaceAllString(strings.ToLower(name), "")
	var marked, plain []namedVersion
	for _, at := range number.FindAllStringSubmatchIndex(name, -1) {
		group := func(n int) string { return name[max(0, at[2*n]):max(0, at[2*n+1])] }
		before, prefixed, separator, minor, patch := name[:at[2]], group(1) != "", group(2), group(3), group(5)
		if len(minor) != 2 || minor[0] == '0' {
			continue
		}
		v := namedVersion{patch: noPatch}
		v.minor, _ = strconv.Atoi(minor)
		if n, err := strconv.Atoi(patch); err == nil && group(4) == separator && n < 100 && strconv.Itoa(n) == patch {
			v.patch = n
		}
		switch {
		case marker.MatchString(before):
			marked = append(marked, v)
		case continues(before), ownVersion.MatchString(name):
		case v.minor < poolMinor-nearby, v.minor > poolMinor+nearby:
		case prefixed, separator == "." && v.patch != noPatch:
			plain = append(plain, v)
		}
	}
	if len(marked) > 0 {
		return marked
	}
	return plain
}

// continues reports whether a number after the text is part of a longer word or number.
func continues(text string) bool {
	return text != "" && !strings.ContainsAny(text[len(text)-1:], "-_:/ +")
}
