package machinepool

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestUserDataSize(t *testing.T) {
	var noise strings.Builder
	for n := range 12000 {
		fmt.Fprintf(&noise, "%x\n", uint32(n*n*n)*2654435761)
	}
	files := "locals {\n large = file(\"${path.module}/large\")\n half = file(\"${path.module}/half\")\n}\n" +
		"-- module/large --\n" + strings.Repeat("a", ec2UserDataLimit) + "\n" +
		"-- module/half --\n" + strings.Repeat("a", ec2UserDataLimit/2-1) + "\n-- module/noise --\n" + noise.String()
	config := func(gzip string) string {
		return "data.cloudinit_config.node.rendered\n}\ndata \"cloudinit_config\" \"node\" {\n gzip = " + gzip + "\n" + cloudConfigPart("local.large")
	}
	for userData, want := range map[string]string{
		`base64encode(local.large)`:                                            "warning",
		`filebase64("${path.module}/large")`:                                   "warning",
		`base64encode("${local.half}${local.half}")`:                           "",
		`base64encode("${local.half}${base64encode(local.half)}")`:             "warning",
		`base64encode(yamlencode({ a = local.large }))`:                        "warning",
		`base64gzip(local.large)`:                                              "",
		`base64gzip(file("${path.module}/noise"))`:                             "warning",
		`base64encode("a ${base64gzip(local.large)}")`:                         "",
		`base64encode(replace(local.large, "/a+/", ""))`:                       "",
		`base64encode(join("", [for x in var.other : local.large]))`:           "",
		`base64encode(var.other ? local.half : "${local.half}a")`:              "",
		`var.other ? base64encode(local.large) : var.bootstrap_data`:           "warning",
		`var.other ? base64encode(local.large) : base64gzip(local.large)`:      "not evaluated",
		`base64encode("${local.half}%{ if var.other }${local.large}%{endif}")`: "not evaluated",
		config("false"): "warning",
		config("true"):  "",
	} {
		assert.Equal(t, want, verdictOf(poolUserDataSize(), userDataModule(t, launchTemplate(userData)+files)), userData)
	}
}
