package mask

import (
	"net/netip"
	"regexp"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model/kubeflags/flagtable"
)

// maxScalar is the length up to which a text without spaces is a setting rather than a file.
const maxScalar = 160

// isFileOfConfigMap reports whether the field is a file's content in a ConfigMap, and not a short setting.
// A file may hold a credential in any syntax, so reports hide it:
//
//	snmpd: rocommunity sunshine          a file: it has a space
//	.pgpass: db:5432:kine:kine:sunshine  a file: nothing shows that it is a setting
//	clusterDNS: 10.96.0.10               a setting, by the form of its value
//	AWS_REGION: eu-west-1                a setting, by its key
func (f Field) isFileOfConfigMap() bool {
	if f.Kind != "ConfigMap" || len(f.Path) < 2 {
		return false
	}
	if f.Path[0] != "data" {
		return f.Path[0] == "binaryData"
	}
	if len(f.Text) > maxScalar || strings.ContainsAny(f.Text, " \t\r\n") {
		return true
	}

	// A file can be one word, as .pgpass is, and can have any name.
	return len(f.Text) >= minCredentialLength && !hasFormOfSetting(f.Text) && !innermostKeyNamesSetting(f.Path[1:])
}

// settingForm matches values whose format shows that they are not credentials.
var settingForm = regexp.MustCompile(`^(?:` + strings.Join([]string{
	`\d{1,6}(\.\d{1,3})?([KMGT]i?|%)`,                      // a quantity
	`(\d{1,4}(h|m|s|ms))+`,                                 // a duration
	`\d{1,3}(-\d{1,3})?(,\d{1,3}(-\d{1,3})?)*`,             // a set of CPUs
	`/(dev|etc|mnt|opt|run|usr|var)/[\w./-]+`,              // a path on a machine
	`https?://[a-z\d.-]+(:\d+)?/?`,                         // a server
	`([a-z\d-]+\.)+(com|org|net|io|local|internal)(:\d+)?`, // a host
}, "|") + `)$`)

// imageReference needs a digest or a usual tag, since any other word after a colon may be a password.
var imageReference = regexp.MustCompile(`^([a-z\d.-]+(:\d{1,5})?/)?[a-z][a-z\d._-]*(/[a-z\d._-]+)*` +
	`(:` + imageTag + `|(:` + imageTag + `)?@sha256:[\da-f]{64})$`)

const imageTag = `(latest|stable|main|master|nightly|sha-[\da-f]{7,40}|v\d{1,3}|v?\d{1,4}(\.\d{1,8}){1,3}([_-][a-z\d._-]{1,32})?)`

// kernelSetting is a kernel argument or a sysctl, such as hugepages=16.
var kernelSetting = regexp.MustCompile(`^([a-z][a-z_.-]*)=(.+)$`)

func hasFormOfSetting(text string) bool {
	if parts := kernelSetting.FindStringSubmatch(text); parts != nil && !IsCredentialPath(parts[1]) {
		text = parts[2]
	}
	if neverSecret.MatchString(text) || isIPAddress(text) {
		return true
	}
	return settingForm.MatchString(text) || imageReference.MatchString(text)
}

// isIPAddress allows a port or a prefix length.
func isIPAddress(text string) bool {
	if _, err := netip.ParsePrefix(text); err == nil {
		return true
	}
	if _, err := netip.ParseAddrPort(text); err == nil {
		return true
	}

	_, err := netip.ParseAddr(text)
	return err == nil
}

// innermostKeyNamesSetting skips list indexes, since a list's key names its items too.
func innermostKeyNamesSetting(path []string) bool {
	for _, key := range slices.Backward(path) {
		if !isDigits(key) {
			return namesSetting(key)
		}
	}
	return false
}

// settingNouns end the keys under which a word is a choice or a measure.
var settingNouns = []string{
	"arch", "channel", "cidr", "class", "cni", "domain", "driver", "environment", "extensions", "flavor", "format",
	"host", "hostname", "image", "interval", "level", "mode", "name", "namespace", "policy", "profile", "provider",
	"region", "runtime", "size", "strategy", "tag", "timeout", "type", "version", "zone",
}

// namesSetting reports whether a key is known as that of a setting, such as maxPods or log.level.
func namesSetting(key string) bool {
	if key == "~first-line" { // A diff gives this key to a file's directive, such as #cloud-config.
		return true
	}

	words := strings.Split(snakeCase(key), "_")
	if slices.Contains(settingNouns, words[len(words)-1]) {
		return true
	}

	// A one-word flag name, such as config, is also a common file name.
	return len(words) > 1 && flagtable.IsFlag(strings.Join(words, "-"))
}
