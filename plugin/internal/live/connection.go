package live

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"
	"time"

	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"

	"github.com/rollout-pin/kubectl-rollout-pin/internal/model"
	"github.com/rollout-pin/kubectl-rollout-pin/plugin/source"
)

// Connection reads what a check needs from the cluster of one context. Nothing is contacted
// until something is read.
type Connection struct {
	flags *genericclioptions.ConfigFlags
	// log takes warnings and progress.
	log io.Writer
}

// NewConnection returns the connection to the cluster of the flags.
func NewConnection(flags *genericclioptions.ConfigFlags, log io.Writer) *Connection {
	return &Connection{flags: flags, log: log}
}

// Args repeats the flags that chose the cluster.
func (conn *Connection) Args() []string {
	flag := func(name string, value *string) []string {
		if value == nil || *value == "" {
			return nil
		}
		return []string{name, *value}
	}
	return append(flag("--kubeconfig", conn.flags.KubeConfig), flag("--context", conn.flags.Context)...)
}

// Open returns a reader of the cluster.
func (conn *Connection) Open() (*source.Cluster, error) { return Open(conn.flags) }

// Validate returns an error if the flags select no cluster. It contacts nothing.
func (conn *Connection) Validate() error { return ValidateContext(conn.flags, ContextName(conn.flags)) }

// ErrNoCluster says that neither the flags nor the environment name a cluster.
var ErrNoCluster = errors.New("no cluster is configured: set KUBECONFIG or --kubeconfig, or name files with --filename")

// Open returns a reader of the cluster that the flags select.
func Open(flags *genericclioptions.ConfigFlags) (*source.Cluster, error) {
	name := ContextName(flags)
	if err := ValidateContext(flags, name); err != nil {
		return nil, err
	}
	return source.NewCluster(flags, name)
}

// ValidateContext returns an error if no cluster is configured, in which case client-go would try
// localhost. It also does so if the context name is missing or unknown, and then lists the contexts.
func ValidateContext(flags *genericclioptions.ConfigFlags, name string) error {
	raw, err := flags.ToRawKubeConfigLoader().RawConfig() // client-go reports this error later
	hasServerAddress := isSet(flags.APIServer) || os.Getenv("KUBERNETES_SERVICE_HOST") != ""
	if err == nil && len(raw.Clusters) == 0 && !hasServerAddress {
		return ErrNoCluster
	}
	_, exists := raw.Contexts[name]
	needsNoContext := name == "" && (hasServerAddress || isSet(flags.ClusterName))
	if exists || len(raw.Contexts) == 0 || needsNoContext {
		return nil
	}
	names := slices.Sorted(maps.Keys(raw.Contexts))
	if name == "" {
		return fmt.Errorf("the kubeconfig has no current context: choose one with --context from %s", strings.Join(names, ", "))
	}
	if near, ok := model.ClosestWord(name, names); ok {
		return fmt.Errorf("context %q does not exist: did you mean %s?", name, near)
	}
	return fmt.Errorf("context %q does not exist: use one of %s", name, strings.Join(names, ", "))
}

func isSet(flag *string) bool { return flag != nil && *flag != "" }

// ContextName returns the context that the flags select, or "".
func ContextName(flags *genericclioptions.ConfigFlags) string {
	if isSet(flags.Context) {
		return *flags.Context
	}
	raw, err := flags.ToRawKubeConfigLoader().RawConfig()
	if err != nil {
		return ""
	}
	return raw.CurrentContext
}

// WithContext returns a copy of the flags for another context, without the overrides of server and
// credentials.
func WithContext(flags *genericclioptions.ConfigFlags, name string) *genericclioptions.ConfigFlags {
	out := genericclioptions.NewConfigFlags(true)
	out.CacheDir, out.KubeConfig, out.Timeout, out.Namespace = flags.CacheDir, flags.KubeConfig, flags.Timeout, flags.Namespace
	out.Impersonate, out.ImpersonateUID, out.ImpersonateGroup = flags.Impersonate, flags.ImpersonateUID, flags.ImpersonateGroup
	out.ImpersonateUserExtra = flags.ImpersonateUserExtra
	out.DisableCompression, out.ProxyURL, out.WrapConfigFn = flags.DisableCompression, flags.ProxyURL, flags.WrapConfigFn
	out.Context = &name
	return out
}

// Reloaded returns a copy of the flags that loads the kubeconfig again, for renewed credentials. It
// keeps the named context, even if the current one has changed.
func Reloaded(flags *genericclioptions.ConfigFlags, name string) *genericclioptions.ConfigFlags {
	out := WithContext(flags, name)
	out.ClusterName, out.AuthInfoName, out.APIServer = flags.ClusterName, flags.AuthInfoName, flags.APIServer
	out.TLSServerName, out.Insecure, out.CAFile = flags.TLSServerName, flags.Insecure, flags.CAFile
	out.CertFile, out.KeyFile, out.BearerToken = flags.CertFile, flags.KeyFile, flags.BearerToken
	out.Username, out.Password = flags.Username, flags.Password
	return out
}

// LimitRequests gives requests a timeout unless --request-timeout sets one.
func LimitRequests(flags *genericclioptions.ConfigFlags, limit time.Duration) {
	wrap := flags.WrapConfigFn
	flags.WrapConfigFn = func(cfg *rest.Config) *rest.Config {
		if wrap != nil {
			cfg = wrap(cfg)
		}
		cfg.Timeout = cmp.Or(cfg.Timeout, limit)
		return cfg
	}
}
