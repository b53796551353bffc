package cloudinit

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
)

// Module is a module with the runs in which its user data is read.
type Module struct {
	// Files are those of the module's folder.
	Files map[string][]byte
	Sites func() []*trial.Site
	Runs  []*trial.Run
}

// computed is one text of a site.
type computed struct {
	site *trial.Site
	form trial.Form
	// name is that of the argument or key, and raw the text as trial has it.
	name, raw string
	// payload is var.bootstrap_data.
	payload string
}

// isUserData reports the arguments and metadata keys that clouds take user data in.
func isUserData(name string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), "_base64")
	kind, found := strings.CutSuffix(name, "data")
	kind = strings.TrimRight(kind, "-_")
	return found && (strings.HasSuffix(kind, "user") || strings.HasSuffix(kind, "custom"))
}

// texts lists the different texts of a site, in all runs and branches. It is empty unless one is wanted as it is.
func (m Module) texts(site *trial.Site, wanted func(name, text string) bool) (texts []computed, complete bool) {
	complete = true
	var seen []trial.Form
	for _, run := range m.Runs {
		usual := site.In(run)
		if slices.Contains(seen, usual) {
			continue
		}
		seen = append(seen, usual)
		if !anyText(usual, wanted) {
			continue
		}

		forms, all := usual.Branches()
		complete = complete && all
		for _, form := range forms {
			for name, raw := range form.Texts() {
				if !slices.ContainsFunc(texts, func(t computed) bool { return t.name == name && t.raw == raw }) {
					texts = append(texts, computed{site, form, name, raw, run.Inputs[contract.BootstrapData].AsString()})
				}
			}
		}
	}
	return texts, complete
}

func anyText(form trial.Form, wanted func(name, text string) bool) bool {
	for name, text := range form.Texts() {
		if wanted(name, text) {
			return true
		}
	}
	return false
}

// marked is the text without its encodings, and with a mark for the payload. cloud-init undoes base64
// and gzip, and other rules check that they fit.
func (t computed) marked() string {
	chars := t.withPayloadMark(decodeBodies(trial.Unwrap(t.raw), 0))
	if t.form.Reads(contract.BootstrapData) && !strings.Contains(chars, payloadMark) {
		return strings.ReplaceAll(chars, unknownMark, derivedMark)
	}
	return chars
}

func (t computed) withPayloadMark(chars string) string {
	plain := trial.Unwrap(t.payload)
	quoted, _ := json.Marshal(plain) // a string always encodes
	for _, form := range []string{t.payload, strings.TrimSpace(plain), strings.Trim(string(quoted), `"`)} {
		chars = userdata.ReplaceSkippingSpace(chars, form, payloadMark)
	}
	return chars
}

// decodeBodies decodes each paragraph that is base64 up to the next boundary.
func decodeBodies(chars string, depth int) string {
	const shortest = 16
	if depth > maxNesting {
		return chars
	}

	paragraphs := strings.Split(strings.ReplaceAll(chars, "\r\n", "\n"), "\n\n")
	for n, paragraph := range paragraphs {
		body, _, _ := strings.Cut(paragraph, "--")
		word := strings.Join(strings.Fields(body), "")
		if decoded := trial.Unwrap(word); len(word) >= shortest && decoded != word {
			paragraphs[n] = decodeBodies(decoded, depth+1) + "\n" + paragraph[len(body):]
		}
	}
	return strings.Join(paragraphs, "\n\n")
}
