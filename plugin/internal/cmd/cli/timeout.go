package cli

import (
	"cmp"

	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// AddClusterFlags adds kubectl's flags that choose a cluster.
//
// It applies --request-timeout itself, because cli-runtime would turn it into a kubeconfig override.
// With any such override, client-go no longer uses the in-cluster configuration.
func AddClusterFlags(flags *genericclioptions.ConfigFlags, fs *pflag.FlagSet) {
	flags.AddFlags(fs)
	timeout := flags.Timeout
	flags.Timeout = nil
	flag := fs.Lookup("request-timeout")
	flag.Value = timeoutValue{flag.Value}
	flags.WrapConfigFn = func(cfg *rest.Config) *rest.Config {
		cfg.Timeout, _ = clientcmd.ParseTimeout(*timeout) // timeoutValue has validated it.
		return cfg
	}
}

// timeoutValue is a flag value that accepts only valid timeouts.
type timeoutValue struct{ pflag.Value }

func (v timeoutValue) Set(text string) error {
	text = cmp.Or(text, "0")
	if _, err := clientcmd.ParseTimeout(text); err != nil {
		return err
	}
	return v.Value.Set(text)
}
