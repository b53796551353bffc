package panics

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func explicit() { panic("a secret") }

func outOfRange() { _ = strings.Fields("")[0] }

func inLibrary() { _ = strings.Repeat("x", -1) }

func raisedAgain() {
	defer func() { panic(recover()) }()
	explicit()
}

func TestOrigin(t *testing.T) {
	tests := []struct {
		name string
		run  func()
		want string
	}{
		{name: "a call of panic", run: explicit, want: "internal/util/panics.explicit"},
		{name: "a runtime error", run: outOfRange, want: "internal/util/panics.outOfRange"},
		{name: "in a library", run: inLibrary, want: "strings.Repeat, called from internal/util/panics.inLibrary"},
		{name: "raised again", run: raisedAgain, want: "internal/util/panics.explicit"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			defer func() {
				assert.NotNil(t, recover())
				assert.Equal(t, test.want, Origin())
			}()
			test.run()
		})
	}
}
