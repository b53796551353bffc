package render

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"io"
	"net/url"
	"slices"
	"strings"
)

const (
	maxEmbeddingDepth = 4
	maxUnpackedSize   = 16 << 20
	// minBase64Length is the shortest text tried as base64: short words decode by accident.
	minBase64Length = 16
)

// decodeEmbedded returns the documents inside a string: YAML or JSON whose root is a map or a list, as
// text, base64, gzip in base64, or a data: URL. It returns nil for any other string.
func decodeEmbedded(text string) Render {
	if docs := parseEmbedded([]byte(text)); docs != nil {
		return docs
	}
	if data, ok := decodeDataURL(text); ok {
		return parseEmbedded(unzip(data))
	}
	if len(text) >= minBase64Length {
		if data, err := base64.StdEncoding.DecodeString(strings.TrimSpace(text)); err == nil {
			return parseEmbedded(unzip(data))
		}
	}
	return nil
}

func parseEmbedded(data []byte) Render {
	trimmed := bytes.TrimSpace(data)
	if len(trimmed) == 0 || !bytes.ContainsAny(trimmed, "\n{[") {
		return nil
	}

	parsed, err := ParseRender("", data)
	if err != nil || len(parsed) == 0 {
		return nil
	}
	if slices.ContainsFunc(parsed, func(d Document) bool { return d.Root.IsScalar() }) {
		return nil
	}
	return parsed
}

// decodeDataURL returns the content of a data: URL as Ignition writes them.
func decodeDataURL(text string) ([]byte, bool) {
	rest, ok := strings.CutPrefix(text, "data:")
	if !ok {
		return nil, false
	}

	head, body, ok := strings.Cut(rest, ",")
	if !ok {
		return nil, false
	}

	if strings.HasSuffix(head, ";base64") {
		data, err := base64.StdEncoding.DecodeString(body)
		return data, err == nil
	}
	plain, err := url.PathUnescape(body)
	return []byte(plain), err == nil
}

// unzip decompresses gzip data and returns other data unchanged. It returns nil for gzip that is
// corrupt or too large.
func unzip(data []byte) []byte {
	if !bytes.HasPrefix(data, []byte{0x1f, 0x8b}) {
		return data
	}

	r, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		return nil
	}

	out, err := io.ReadAll(io.LimitReader(r, maxUnpackedSize+1))
	if err != nil || len(out) > maxUnpackedSize {
		return nil
	}
	return out
}
