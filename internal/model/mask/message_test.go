package mask

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestMessageHidesNamedCredentials(t *testing.T) {
	for _, form := range []string{
		`login failed: {"username":"robot","password":"%"}`,
		`body: "{\"client_secret\": \"%\", \"scope\": \"all\"}"`,
		`connect host=db password=% sslmode=require`,
		`Server=db;Pwd=%;Database=a`,
		`DB_PASS='%' rejected`,
		`config {User:robot Password:% Port:22}`,
		`password: % was rejected`,
		`exec: login --password % --user robot`,
		`request failed: Authorization: Bearer %`,
		`headers map[Authorization:[Basic %]]`,
		`invalid bearer %`,
		`X-Auth-Token: %`,
		`{"auths":{"quay.io":{"auth":"%"}}}`,
		`AccountKey=%;EndpointSuffix=core.windows.net`,
		`GET https://example.com/a?X-Amz-Expires=60&X-Amz-Signature=%: 403`,
		`GET "https://example.com/a?sv=1\u0026sig=%"`,
		`GET https://example.com/a?key=%&alt=json`,
	} {
		for _, value := range []string{"Zq3c8eacf9ecee37Kx", "hunter2"} {
			got := Message(strings.ReplaceAll(form, "%", value))
			assert.Equal(t, strings.ReplaceAll(form, "%", Redacted), got)
			assert.Equal(t, got, Message(got), "a second pass changes nothing")
		}
	}
	for text, want := range map[string]string{
		`password "correct horse" is wrong`:       `password "REDACTED" is wrong`,
		"join abcdef.0123456789abcdef":            "join REDACTED",
		`password: correcthorse`:                  `password: REDACTED`,
		`{"password":"cut off in the mid`:         `{"password":"REDACTED`,
		`{"password":"a\"b"}`:                     `{"password":"REDACTED"}`,
		`secret=Zq3c8eacf9ecee37Kx`:               `secret=REDACTED`,
		`the token Zq3c8eacf9ecee37Kx is expired`: `the token REDACTED is expired`,
		"as sha256~" + strings.Repeat("aB3", 14):  "as REDACTED",
	} {
		assert.Equal(t, want, Message(text))
	}
}

func TestMessageKeepsSentences(t *testing.T) {
	for _, text := range []string{
		`secret "token-workers-c3481e6f" not found`,
		`cannot get pull secret clusters/pull-secret: secrets "pull-secret" is forbidden`,
		`Secret="clusters/user-data-workers-0123456789abcdef"`,
		`failed to get token: context deadline exceeded`,
		`failed to get token: oauth2: cannot fetch token: 401 Unauthorized`,
		`failed to refresh token: Post "https://login.example.com/token": EOF`,
		`spec.password: Required value`,
		`invalid bearer token, basic authentication is disabled`,
		`nodepool/token-missing: the token Secret is gone`,
		`automountServiceAccountToken=false`,
		`password=${DB_PASSWORD}`,
		`password: (not shown)`,
		`failed to get credentials: NoCredentialProviders: no valid providers in chain`,
	} {
		assert.Equal(t, text, Message(text))
	}
}
