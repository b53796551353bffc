// Package embedded guards the files that are compiled into the plugin. A rule whose table is lost finds
// nothing, and so would let every change pass.
package embedded

import (
	"fmt"
	"reflect"
	"strings"
)

// Text returns an embedded text with LF line ends. A copy of the source that was made without
// .gitattributes, such as a vendor folder, may have CRLF.
func Text[T ~string | ~[]byte](text T) T {
	return T(strings.ReplaceAll(string(text), "\r\n", "\n"))
}

// CheckNotEmpty returns an error if a file was parsed to an empty list, an empty map or a zero value.
func CheckNotEmpty[T any](file string, table T) error {
	v := reflect.ValueOf(table)
	isCollection := v.Kind() == reflect.Slice || v.Kind() == reflect.Map
	if v.IsZero() || isCollection && v.Len() == 0 {
		return fmt.Errorf("the built-in table %s has no entries; build the plugin again from a clean checkout", file)
	}
	return nil
}

// MustHaveEntries returns the table, and panics if it is empty. Only a damaged build can cause that.
func MustHaveEntries[T any](file string, table T) T {
	if err := CheckNotEmpty(file, table); err != nil {
		panic(err)
	}
	return table
}
