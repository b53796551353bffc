// Package inputfile reads the files that a user names: manifests, dumps, plans, variables, settings,
// baselines, reports and pins.
//
// Such a file is often the redirected output of a command. PowerShell writes that in UTF-16 or with a
// byte order mark, and 2>&1 adds the command's warnings, or leaves nothing but its error.
//
// Files whose bytes enter a stored digest, such as rendered output, must not be decoded here.
package inputfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// headSize is how much of a text is searched for data below an error message.
const headSize = 4096

var (
	littleEndianMark = []byte("\xff\xfe")
	bigEndianMark    = []byte("\xfe\xff")
)

// Decode returns the content in UTF-8, without a byte order mark or leading warnings. Lines keep their
// numbers. If the content is only a command's error message, it is returned with ErrErrorMessage.
func Decode(content io.Reader) (io.Reader, error) {
	// A dump has many small files, so the caller's buffer is kept if the text cannot begin with a byte order mark.
	in := bufio.NewReaderSize(content, headSize)
	first, err := peek(in, 1)
	if err != nil {
		return nil, err
	}
	if len(first) > 0 && first[0] >= utf8.RuneSelf {
		in = bufio.NewReaderSize(asUTF8(in), headSize)
	}

	skipped, err := skipWarnings(in)
	if err != nil {
		return nil, err
	}

	isError, err := isOnlyErrorMessage(in)
	if err != nil {
		return nil, err
	}

	var text io.Reader = in
	if skipped > 0 {
		text = io.MultiReader(strings.NewReader(strings.Repeat("\n", skipped)), in)
	}
	if isError {
		return text, ErrErrorMessage
	}
	return text, nil
}

// Text is like Decode, for content in memory. Its error names the file.
func Text(name string, content []byte) ([]byte, error) {
	text, err := Decode(bytes.NewReader(content))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return io.ReadAll(text)
}

// Read reads and decodes a file of at most limit bytes. Its error names the file.
func Read(name string, limit int64) ([]byte, error) {
	content, err := readFile(name, limit)
	if err != nil {
		return nil, err
	}
	return Text(name, content)
}

// ReadFreeText is like Read, but only converts the encoding. Use it for a file that may begin with any
// words, such as a template.
func ReadFreeText(name string, limit int64) ([]byte, error) {
	content, err := readFile(name, limit)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(asUTF8(bytes.NewReader(content)))
}

func readFile(name string, limit int64) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }() // The file was only read.

	content, err := ReadAtMost(file, limit)
	if errors.Is(err, TooLongError(limit)) {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return content, err
}

// TooLongError is the number of bytes that an input has exceeded.
type TooLongError int64

func (limit TooLongError) Error() string { return fmt.Sprintf("more than %d bytes", int64(limit)) }

// ReadAtMost reads all of in, and fails if that is more than limit bytes. It does not decode them.
func ReadAtMost(in io.Reader, limit int64) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(in, limit+1))
	if err == nil && int64(len(data)) > limit {
		err = TooLongError(limit)
	}
	return data, err
}

// IsUTF16 reports whether a file starts with a UTF-16 byte order mark.
func IsUTF16(head []byte) bool {
	return bytes.HasPrefix(head, littleEndianMark) || bytes.HasPrefix(head, bigEndianMark)
}

// FromUTF16 converts a text for which IsUTF16 holds, and changes nothing else.
func FromUTF16(content io.Reader) io.Reader {
	return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder().Reader(content)
}

// asUTF8 drops a byte order mark, and converts from the encoding that it names.
func asUTF8(content io.Reader) io.Reader {
	return transform.NewReader(content, unicode.BOMOverride(transform.Nop))
}

// skipWarnings consumes the warnings at the start of the text, and returns how many lines they took.
func skipWarnings(in *bufio.Reader) (int, error) {
	for lines := 0; ; lines++ {
		start, err := peek(in, maxMessagePrefix)
		if err != nil || !IsWarning(start) {
			return lines, err
		}
		if err := skipLine(in); err != nil {
			return lines, err
		}
	}
}

// isOnlyErrorMessage checks a short prefix first, because a dump may have a hundred thousand small
// files.
func isOnlyErrorMessage(in *bufio.Reader) (bool, error) {
	start, err := peek(in, maxMessagePrefix)
	if err != nil || !hasErrorPrefix(bytes.TrimLeft(start, "\r\n")) {
		return false, err
	}
	head, err := peek(in, headSize)
	return isErrorMessage(head), err
}

func skipLine(in *bufio.Reader) error {
	for {
		_, err := in.ReadSlice('\n')
		switch {
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case errors.Is(err, io.EOF):
			return nil
		default:
			return err
		}
	}
}

// peek is like Peek, but returns fewer bytes without an error at the end of the text.
func peek(in *bufio.Reader, size int) ([]byte, error) {
	head, err := in.Peek(size)
	if errors.Is(err, io.EOF) {
		return head, nil
	}
	return head, err
}
