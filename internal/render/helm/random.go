package helm

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"reflect"
	"slices"
	"text/template"
	"time"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/render/sandbox"
)

const (
	numerals = "0123456789"
	letters  = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
)

// fixedRandom replaces the template functions whose results change from run to run. It has two sets of
// results, which differ in every character, so that comparing two renders shows each use.
type fixedRandom struct {
	budget    *sandbox.Budget
	alternate bool
	// calls counts per template file, so that an edit does not shift the results in other files.
	calls map[string]int
}

// certificate has the fields of Sprig's type. Generating real keys would take seconds.
type certificate struct{ Cert, Key string }

func (r *fixedRandom) functions() template.FuncMap {
	functions := template.FuncMap{
		"randAlpha":     func(n int) string { return r.text(letters, n) },
		"randAlphaNum":  r.alphanumeric,
		"randAscii":     r.alphanumeric,
		"randNumeric":   func(n int) string { return r.text(numerals[1:], n) },
		"randBytes":     r.base64,
		"randInt":       func(low, high int) int { return choose(r, low, high-1) },
		"uuidv4":        r.uuid,
		"shuffle":       func(s string) string { return string(reverseIfAlternate(r, []rune(s))) },
		"bcrypt":        r.bcrypt,
		"htpasswd":      func(user, password string) string { return user + ":" + r.bcrypt(password) },
		"encryptAES":    r.encrypt,
		"genPrivateKey": func(string) string { return r.pem("PRIVATE KEY") },
		"buildCustomCert": func(cert, key string) (certificate, error) {
			c, certErr := base64.StdEncoding.DecodeString(cert)
			k, keyErr := base64.StdEncoding.DecodeString(key)
			r.budget.Allocate(len(c) + len(k))
			return certificate{string(c), string(k)}, errors.Join(certErr, keyErr)
		},
		// Sprig returns these in Go's map order, which is random.
		"keys":   r.keys,
		"values": r.values,

		"now":            r.now,
		"ago":            func(date any) string { return r.now().Sub(r.instant(date)).Round(time.Second).String() },
		"date":           func(layout string, date any) string { return r.date(layout, date, "UTC") },
		"dateInZone":     r.date,
		"date_in_zone":   r.date,
		"htmlDate":       func(date any) string { return r.date(time.DateOnly, date, "UTC") },
		"htmlDateInZone": func(date any, zone string) string { return r.date(time.DateOnly, date, zone) },
		"toDate":         func(layout, text string) time.Time { t, _ := time.Parse(layout, text); return t },
		"mustToDate":     time.Parse,
		"durationRound":  r.durationRound,
	}
	for _, name := range []string{"genCA", "genSelfSignedCert", "genSignedCert"} {
		functions[name], functions[name+"WithKey"] = r.certificate, r.certificate
	}
	return functions
}

// choose counts a call, and returns the result for the active set.
func choose[T any](r *fixedRandom, first, alternate T) T {
	r.calls[r.budget.OutermostFile()]++
	if r.alternate {
		return alternate
	}
	return first
}

func reverseIfAlternate[T any](r *fixedRandom, items []T) []T {
	r.budget.Allocate(len(items) * int(reflect.TypeFor[T]().Size()))
	if len(items) > 1 && choose(r, false, true) {
		slices.Reverse(items)
	}
	return items
}

func (r *fixedRandom) text(alphabet string, n int) string {
	n = max(n, 0)
	r.budget.CheckSize(float64(n))
	r.budget.Allocate(n)
	shift, file := choose[uint64](r, 0, 1), r.budget.OutermostFile()
	source := rand.NewChaCha8(sha256.Sum256(fmt.Append(nil, path.Base(file), r.calls[file])))
	text := make([]byte, n)
	for i := range text {
		text[i] = alphabet[(source.Uint64()+shift)%uint64(len(alphabet))]
	}
	return string(text)
}

// alphanumeric returns only letters, because YAML could read digits as a number.
func (r *fixedRandom) alphanumeric(n int) string { return r.text(letters, n) }

func (r *fixedRandom) base64(n int) string {
	return base64.StdEncoding.EncodeToString([]byte(r.text(letters, n)))
}

func (r *fixedRandom) uuid() string {
	s := r.text("abcdef", 30)
	return s[:8] + "-" + s[8:12] + "-4" + s[12:15] + "-8" + s[15:18] + "-" + s[18:]
}

func (r *fixedRandom) bcrypt(string) string { return "$2a$10$" + r.text(letters, 53) }

func (r *fixedRandom) encrypt(_, plaintext string) string {
	if plaintext == "" {
		return ""
	}
	return r.base64(32)
}

func (r *fixedRandom) pem(kind string) string {
	return string(pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: []byte(r.text(letters, 96))}))
}

func (r *fixedRandom) certificate(...any) certificate {
	return certificate{Cert: r.pem("CERTIFICATE"), Key: r.pem("RSA PRIVATE KEY")}
}

func (r *fixedRandom) keys(dicts ...map[string]any) []string {
	keys := []string{}
	for _, dict := range dicts {
		keys = append(keys, reverseIfAlternate(r, slices.Sorted(maps.Keys(dict)))...)
	}
	return keys
}

func (r *fixedRandom) values(dict map[string]any) []any {
	values := []any{}
	for _, key := range r.keys(dict) {
		values = append(values, dict[key])
	}
	return values
}

// now returns times on either side of any deadline that a chart is likely to test.
func (r *fixedRandom) now() time.Time {
	return choose(r, time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC), time.Date(2099, 12, 22, 13, 14, 15, 111111111, time.UTC))
}

// instant converts a date as Sprig does, which uses the current time for any other type.
func (r *fixedRandom) instant(date any) time.Time {
	switch date := date.(type) {
	case time.Time:
		return date
	case int64:
		return time.Unix(date, 0)
	case int:
		return time.Unix(int64(date), 0)
	}
	return r.now()
}

// date takes the local zone to be UTC, as it is in a controller's pod.
func (r *fixedRandom) date(layout string, date any, zone string) string {
	r.budget.Allocate(2 * len(layout))
	location, err := time.LoadLocation(zone)
	if err != nil || zone == "Local" {
		location = time.UTC
	}
	return r.instant(date).In(location).Format(layout)
}

func (r *fixedRandom) durationRound(duration any) string {
	if t, ok := duration.(time.Time); ok {
		duration = int64(r.now().Sub(t))
	}
	return sprigFunctions()["durationRound"].(func(any) string)(duration)
}
