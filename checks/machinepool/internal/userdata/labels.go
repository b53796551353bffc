package userdata

import (
	"regexp"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/util/lists"
)

var (
	labelsFlag = regexp.MustCompile(`--node-labels?[= ][\\"']*([^\s"'\\]*)`)
	// labelsSetting is the list in the configuration of RKE2 and K3s.
	labelsSetting = regexp.MustCompile(`node-label\+?"?:((?:[\s\[,"'-]+[\w./-]+=[\w.-]*)+)`)
	labelKey      = regexp.MustCompile(`(\w[\w./-]*)=`)
)

// LabelFlags returns the value of each --node-labels in a text.
func LabelFlags(text string) []string {
	return lists.Map(labelsFlag.FindAllStringSubmatch(text, -1), func(match []string) string { return match[1] })
}

// KubeletLabelKeys returns the keys of the Node labels that a text passes to the kubelet, by a flag or by
// the configuration of RKE2 or K3s.
func KubeletLabelKeys(text string) []string {
	values := LabelFlags(text)
	for _, match := range labelsSetting.FindAllStringSubmatch(text, -1) {
		values = append(values, match[1])
	}

	var keys []string
	for _, match := range labelKey.FindAllStringSubmatch(strings.Join(values, ","), -1) {
		keys = append(keys, match[1])
	}
	return keys
}
