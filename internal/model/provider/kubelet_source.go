package provider

import (
	gopath "path"
	"regexp"
	"strings"
)

// KubeletSource is where a new machine gets its kubelet from.
type KubeletSource int

// The sources.
const (
	// KubeletUnknown is for bootstrap data, or a script in it, that cannot be read.
	KubeletUnknown KubeletSource = iota
	// KubeletInImage means that nothing in the bootstrap data installs one.
	KubeletInImage
	// KubeletInstalled means that the bootstrap provider or a script may install the machine's version.
	KubeletInstalled
)

var (
	// imageBootstrapKinds configure the kubelet of the image. All other kinds are assumed to install a kubelet.
	imageBootstrapKinds = []string{"Kubeadm*", "EKSConfig*", "NodeadmConfig*"}

	// earlyScriptFields take effect before the machine joins.
	earlyScriptFields = []string{"ignition", "bootCommands", "preKubeadmCommands", "preBootstrapCommands", "preNodeadmCommands"}

	installsKubelet = regexp.MustCompile(strings.Join([]string{
		`\b(install|upgrade|curl|wget)\b.*\bkube(let|adm)($|[\s"'=,}]|-\d)`, // a package or a binary
		`\bnodeadm (install|upgrade)\b`,
		`(install|upgrade|setup)[-_]?(k8s|kubernetes|kubelet|kubeadm)`,     // a script of the image
		`(pkgs|dl)\.k8s\.io|(apt|yum)\.kubernetes\.io|/kubernetes-release`, // upstream's downloads
		`extensions/kubernetes`,                                            // a system extension of Flatcar
	}, "|"))
	runsDownload = regexp.MustCompile(`\b(curl|wget)\b.*(\|\s*(sudo .*)?(ba)?sh\b|\.sh\b)|\bansible-(pull|playbook)\b`)
)

// KubeletSource determines the source from the bootstrap configuration. It returns KubeletInImage only
// if that is certain.
func (m *NewMachine) KubeletSource() KubeletSource {
	switch {
	case m.Bootstrap.Kind == "":
		return KubeletUnknown
	case !matchesAny(imageBootstrapKinds, m.Bootstrap.Kind):
		return KubeletInstalled
	case !m.Bootstrap.isKnown():
		return KubeletUnknown
	}

	scripts, allReadable := m.earlyScripts()
	source := KubeletInImage
	if !allReadable || strings.Contains(scripts, placeholderPrefix) {
		source = KubeletUnknown
	}
	for line := range strings.Lines(strings.ReplaceAll(scripts, "\\\n", " ")) {
		switch {
		case strings.HasPrefix(strings.TrimSpace(line), "#"): // a comment
		case installsKubelet.MatchString(line), m.mentionsVersion(line):
			return KubeletInstalled
		case runsDownload.MatchString(line):
			source = KubeletUnknown
		}
	}
	return source
}

// mentionsVersion reports whether a line contains the machine's version, as the call of an installer does.
func (m *NewMachine) mentionsVersion(line string) bool {
	return !m.Version.IsZero() && strings.Contains(line, m.Version.Core())
}

// earlyScripts returns the text of the commands and files that may run before the machine joins.
func (m *NewMachine) earlyScripts() (_ string, allReadable bool) {
	var scripts strings.Builder
	for _, field := range earlyScriptFields {
		writeStrings(&scripts, m.bootstrapConfig()[field])
	}

	allReadable = true
	files, _ := m.bootstrapConfig()["files"].([]any)
	for _, file := range files {
		content, err := fileContent(file)
		switch {
		case err != nil && looksExecutable(file):
			allReadable = false
		case err == nil && !matchesAny(dataExtensions, gopath.Ext(stringAt(file, "path"))):
			writeStrings(&scripts, content)
		}
	}
	return scripts.String(), allReadable
}

func looksExecutable(file any) bool {
	name := stringAt(file, "path")
	return gopath.Ext(name) == ".sh" || strings.Contains(name, "bin/") || strings.ContainsAny(stringAt(file, "permissions"), "57") // 5 and 7 have the execute bit
}

// writeStrings writes every string in v, each followed by a newline.
func writeStrings(b *strings.Builder, v any) {
	switch v := v.(type) {
	case string:
		b.WriteString(v + "\n")
	case []any:
		for _, item := range v {
			writeStrings(b, item)
		}
	case Object:
		for _, field := range v {
			writeStrings(b, field)
		}
	}
}
