// Package userdata reads the evaluated user data of an instance.
package userdata

import (
	"encoding/base64"
	"regexp"
	"strings"
	"unicode/utf8"
)

// maxLayers limits how often nested base64 is decoded.
const maxLayers = 4

const minBase64Length = 8

// Decode returns text, followed by the decoded content of every base64 word in it.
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

// wrapWidth is the shortest line of base64 that is assumed to continue on the next line.
const wrapWidth = 60

func decodeWords(text string) string {
	var out strings.Builder
	for word := range strings.FieldsFuncSeq(text, outsideBase64) {
		if len(word) < minBase64Length {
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

// WithoutComments removes the lines that start with #, which a shell, systemd and YAML all skip.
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

// Parts splits a MIME multipart message at its boundary, as leniently as cloud-init does. ok is false
// if the message is not multipart.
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
