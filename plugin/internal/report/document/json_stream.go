package document

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"strings"
)

// batchSize is how many items of a list are encoded at once.
const batchSize = 200

// EncodeEscapedJSON writes a struct as json.MarshalIndent does, with a final newline. It encodes long
// lists in batches, because buffering a large report would cost more than encoding it. Each field needs
// a name in its tag, and may have no option but omitempty.
func EncodeEscapedJSON(w io.Writer, v any, indent string) error {
	s := &jsonStream{out: newIndenter(w, indent)}
	s.encoder = json.NewEncoder(&s.encoded)

	value := reflect.ValueOf(v)
	separator := ""
	s.write("{")
	for _, field := range reflect.VisibleFields(value.Type()) {
		if field.Anonymous || !field.IsExported() {
			continue
		}

		name, option, _ := strings.Cut(field.Tag.Get("json"), ",")
		content := value.FieldByIndex(field.Index)
		if option == "omitempty" && isEmpty(content) {
			continue
		}

		s.write(separator + `"` + name + `":`)
		s.writeValue(content)
		separator = ","
	}
	s.write("}\n")

	if s.err != nil {
		return fmt.Errorf("encode report: %w", s.err)
	}
	return nil
}

// isEmpty reports whether omitempty omits the value.
func isEmpty(v reflect.Value) bool {
	if v.Kind() == reflect.Slice || v.Kind() == reflect.Map {
		return v.Len() == 0
	}
	return v.Kind() != reflect.Struct && v.IsZero()
}

// jsonStream writes JSON in pieces. It does nothing after its first error.
type jsonStream struct {
	out     io.Writer
	encoder *json.Encoder
	encoded bytes.Buffer
	err     error
}

func (s *jsonStream) write(text string) {
	if s.err == nil {
		_, s.err = io.WriteString(s.out, text)
	}
}

func (s *jsonStream) writeValue(v reflect.Value) {
	if v.Kind() != reflect.Slice || v.Len() <= batchSize {
		s.writeEncoded(v, 0)
		return
	}

	separator := "["
	for from := 0; from < v.Len(); from += batchSize {
		s.write(separator)
		s.writeEncoded(v.Slice(from, min(from+batchSize, v.Len())), len("["))
		separator = ","
	}
	s.write("]")
}

// writeEncoded writes the encoded value without margin bytes at each end, such as the brackets of a
// batch.
func (s *jsonStream) writeEncoded(v reflect.Value, margin int) {
	if s.err != nil {
		return
	}

	s.encoded.Reset()
	if s.err = s.encoder.Encode(v.Interface()); s.err != nil {
		return
	}
	text := bytes.TrimSuffix(s.encoded.Bytes(), []byte("\n"))
	_, s.err = s.out.Write(text[margin : len(text)-margin])
}
