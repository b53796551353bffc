// Package userdata reads the evaluated user data of an instance.
package userdata

import (
	"encoding/base64"
	"regexp"
	"strings"
	"unicode/utf8"
)

// maxLayers bounds base64 inside base64.
const maxLayers = 4

// minEncoded is the length below which a word is not taken for base64.
const minEncoded = 8

// Decode returns a text, followed by everything that it holds in base64.
func Decode(text string) string {
	all := text
	for range maxLayers {
		text = decodeWords(text)
		all += "\n" + text
	}
	return all
}

func outsideBase64(r rune) bool {
	return !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", r)
}

// wrapWidth is the least length of a line of base64 that goes on in the next.
const wrapWidth = 60

func decodeWords(text string) string {
	var out strings.Builder
	for word := range strings.FieldsFuncSeq(text, outsideBase64) {
		if len(word) < minEncoded {
			continue
		}
		decoded, err := base64.RawStdEncoding.DecodeString(word)
		if err != nil || !utf8.Valid(decoded) {
			continue
		}
		out.Write(decoded)
		if len(word) < wrapWidth || len(word)%4 != 0 {
			out.WriteByte('\n')
		}
	}
	return out.String()
}

// WithoutComments leaves out the lines that a shell, systemd and YAML all skip.
func WithoutComments(text string) string {
	var out strings.Builder
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(strings.TrimSpace(line), "#") {
			out.WriteString(line)
		}
	}
	return out.String()
}

// Part is one part of a multipart message.
type Part struct {
	// Base64 is true if its header declares that transfer encoding.
	Base64       bool
	Header, Body string
}

var (
	boundaryParameter = regexp.MustCompile(`(?i)content-type: *multipart/\w+;\s*boundary="?([^"\s;]+)`)
	base64Header      = regexp.MustCompile(`(?im)^content-transfer-encoding: *base64`)
)

// Parts cuts a message at its boundary, as leniently as cloud-init does. ok is false for another text.
func Parts(message string) (parts []Part, ok bool) {
	message = strings.ReplaceAll(message, "\r\n", "\n")
	header, _, _ := strings.Cut(message, "\n\n")
	match := boundaryParameter.FindStringSubmatch(header)
	if match == nil {
		return nil, false
	}

	for _, section := range strings.Split(message, "\n--"+match[1])[1:] {
		if strings.HasPrefix(section, "--") {
			break
		}
		header, body, separated := strings.Cut(section, "\n\n")
		if !separated {
			body = section
		}
		parts = append(parts, Part{Base64: base64Header.MatchString(header), Header: header, Body: body})
	}
	return parts, true
}
