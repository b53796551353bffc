package mask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

// assertHidesMarked expects Report to hide exactly what stands between « and ».
func assertHidesMarked(t *testing.T, marked string) {
	t.Helper()
	before, rest, _ := strings.Cut(marked, "«")
	secret, after, _ := strings.Cut(rest, "»")

	want := before + Redacted + after
	assert.Equal(t, want, Report(before+secret+after))
	assert.Equal(t, want, Report(want), "a second pass changes nothing")
}

func TestReportHidesPercentEncodedCredentials(t *testing.T) {
	for _, marked := range []string{
		`password%3D«fake»`,
		`50% done: body "user%3da%26password%3d«fake%21»%26zone%3db" was refused`,
		`https://example.com/?next=%2Fa%3Fapi_key%3D«fake»&zone=b`,
		`password%3D«a%20fake%20one»%26zone%3Db`,
		`password%253D«fake»%2526zone%253Db`,
		`password%3D«fake%2»`,
		`run=%2Fbin%2Fenroll+--password+«fake»+--zone+b`,
		`data=«-----BEGIN+PRIVATE+KEY-----%0Afake%0A-----END+PRIVATE+KEY-----»&zone=b`,
		`%7B%22password%22%3A%22«fake»%22%7D`,
		`proxy=http%3A%2F%2F«robot%3Afake»%40example.com`,
		`to=https%3A%2F%2Fhooks.slack.com%2Fservices%2F«T0%2FB0%2Ffake»`,
	} {
		assertHidesMarked(t, marked)
	}
}

func TestReportKeepsOtherPercentEncodedText(t *testing.T) {
	for _, text := range []string{
		`maxSurge: 25% -> 100%`,
		`https://example.com/api/v1/secrets?fieldSelector=metadata.name%3Dpull-secret&limit=500`,
		`https://example.com/api/v1/pods?labelSelector=cluster.x-k8s.io%2Fcluster-name%3Dshop`,
		`https://example.com/token?scope=repository%3Acharts%2Fpools%3Apull&service=example.com`,
		`https://example.com/api/v1/secrets?labelSelector=role+in+%28token%2Cconfig%29`,
		`password%3D%24%7BPASSWORD%7D`,
	} {
		assert.Equal(t, text, Report(text))
	}
}

func FuzzEscapedSpans(f *testing.F) {
	f.Add("a password%3Dx%20y%26b%253A%2F%2Fu%3Ap%40h %")
	f.Fuzz(func(t *testing.T, text string) {
		for _, found := range percentEncodedCredentialSpans(text, maxDepth) {
			assert.NotEmpty(t, text[found.start:found.end])
		}
	})
}
