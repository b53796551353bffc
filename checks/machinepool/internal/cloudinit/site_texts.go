package cloudinit

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/contract"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/trial"
	"github.com/rollout-pin/kubectl-rollout-pin/checks/machinepool/internal/userdata"
)

// Module is a Terraform module with the runs (evaluations with sample inputs) in which its user data is
// checked.
type Module struct {
	// Files are those of the module's folder.
	Files map[string][]byte
	// Sites returns the arguments, locals and outputs that may hold user data.
	Sites func() []*trial.Site
	Runs  []*trial.Run
}

// siteText is one text that a site evaluates to.
type siteText struct {
	site  *trial.Site
	value trial.SiteValue
	// name is the argument or map key. raw is the text before any decoding.
	name, raw string
	// payload is var.bootstrap_data.
	payload string
}

// isUserData reports whether an argument or metadata key is user data, such as user_data_base64 or
// customData.
func isUserData(name string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), "_base64")
	kind, found := strings.CutSuffix(name, "data")
	kind = strings.TrimRight(kind, "-_")
	return found && (strings.HasSuffix(kind, "user") || strings.HasSuffix(kind, "custom"))
}

// texts returns every distinct string that an argument, local or output can hold: with the sample
// inputs of each run, and in each branch of the conditionals that those inputs leave undecided.
//
// Trying the branches is slow, so it is done only if wanted accepts a string of the run's ordinary
// result. complete is false if there were too many branches.
func (m Module) texts(site *trial.Site, wanted func(name, text string) bool) (texts []siteText, complete bool) {
	complete = true
	var seen []trial.SiteValue
	for _, run := range m.Runs {
		ordinary := site.Evaluate(run)
		if slices.Contains(seen, ordinary) {
			continue
		}
		seen = append(seen, ordinary)
		if !hasWantedText(ordinary, wanted) {
			continue
		}

		branches, triedAll := ordinary.Branches()
		complete = complete && triedAll
		for _, branch := range branches {
			for name, raw := range branch.Texts() {
				if !slices.ContainsFunc(texts, func(t siteText) bool { return t.name == name && t.raw == raw }) {
					texts = append(texts, siteText{site: site, value: branch, name: name, raw: raw, payload: run.Inputs[contract.BootstrapData].AsString()})
				}
			}
		}
	}
	return texts, complete
}

func hasWantedText(value trial.SiteValue, wanted func(name, text string) bool) bool {
	for name, text := range value.Texts() {
		if wanted(name, text) {
			return true
		}
	}
	return false
}

// decodedWithMarks returns the text without base64 and gzip, which cloud-init undoes, and with
// payloadMark in place of the bootstrap payload. If the payload is used but not found, unknown values
// get derivedMark, as they may contain it.
func (t siteText) decodedWithMarks() string {
	chars := t.withPayloadMark(decodeBodies(trial.DecodeText(t.raw), 0))
	if t.value.Reads(contract.BootstrapData) && !strings.Contains(chars, payloadMark) {
		return strings.ReplaceAll(chars, unknownMark, derivedMark)
	}
	return chars
}

// withPayloadMark replaces the sample bootstrap data by its placeholder, whether the module embeds it
// in base64, decoded, or inside a JSON string.
func (t siteText) withPayloadMark(chars string) string {
	plain := trial.DecodeText(t.payload)
	quoted, _ := json.Marshal(plain) // a string always encodes
	escaped := strings.Trim(string(quoted), `"`)
	for _, spelling := range []string{t.payload, strings.TrimSpace(plain), escaped} {
		chars = userdata.ReplaceSkippingSpace(chars, spelling, payloadMark)
	}
	return chars
}

// decodeBodies decodes the base64 bodies of MIME parts. A body follows a blank line, and ends at the
// "--" of the next boundary. DecodeText leaves text that is not base64 as it is.
func decodeBodies(chars string, depth int) string {
	const minBase64Length = 16
	if depth > maxNesting {
		return chars
	}

	paragraphs := strings.Split(strings.ReplaceAll(chars, "\r\n", "\n"), "\n\n")
	for n, paragraph := range paragraphs {
		body, _, _ := strings.Cut(paragraph, "--")
		word := strings.Join(strings.Fields(body), "")
		if decoded := trial.DecodeText(word); len(word) >= minBase64Length && decoded != word {
			paragraphs[n] = decodeBodies(decoded, depth+1) + "\n" + paragraph[len(body):]
		}
	}
	return strings.Join(paragraphs, "\n\n")
}
