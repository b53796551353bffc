package main

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"

	"sigs.k8s.io/yaml"
)

const (
	watchedPools = 5_000
	// passingPools have new names at every poll, so that whatever is kept of them adds up.
	passingPools = 50
	polls        = 100
	warmPolls    = 20
)

func (s suite) watchWork() work {
	api := &apiServer{}
	c := s.plugin("explain", "-A", "--watch", "--interval", "1s")
	c.exits, c.prepare, c.drive = []int{0}, api.fill, api.watch
	return work{id: "watch", name: "`explain --watch --metrics-address`, 100 polls of 5,000 pools", ours: c, once: true, resident: 300, growth: 10}
}

// apiServer serves discovery and paged lists.
type apiServer struct {
	// objects are JSON, by resource.
	objects map[string][][]byte
	// polls counts those that have begun. Each sends its number.
	polls atomic.Int64
	begun chan int64
}

var servedKinds = map[string][]string{
	"hypershift.openshift.io": {"NodePool", "HostedCluster", "HostedControlPlane"},
	"cluster.x-k8s.io":        {"Cluster", "MachineDeployment", "MachineSet", "Machine"},
}

func resourceOf(kind string) string { return strings.ToLower(kind) + "s" }

func (a *apiServer) fill() error {
	a.objects, a.begun = map[string][][]byte{}, make(chan int64, 2*polls)
	kindLine := regexp.MustCompile(`(?m)^kind: (\w+)`)
	// All objects have the same managedFields, which are most of their text.
	fields := managers(20)
	fieldsJSON, err := yaml.YAMLToJSON([]byte(strings.TrimPrefix(fields, "  managedFields:\n")))
	if err != nil {
		return err
	}
	return eachObject(watchedPools-passingPools, func(text string) error {
		kind := kindLine.FindStringSubmatch(text)[1]
		text, _, _ = strings.Cut(text, "\ndata:\n") // Secrets are listed as metadata
		data, err := yaml.YAMLToJSON([]byte(strings.Replace(text, fields, "  managedFields: FIELDS\n", 1)))
		data = bytes.Replace(data, []byte(`"FIELDS"`), fieldsJSON, 1)
		a.objects[resourceOf(kind)] = append(a.objects[resourceOf(kind)], data)
		return err
	})
}

func (a *apiServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	var list []string
	switch {
	case r.URL.Path == "/api":
		fmt.Fprint(w, `{"versions": []}`)
	case r.URL.Path == "/apis":
		for group := range servedKinds {
			list = append(list, fmt.Sprintf(`{"name": %q, "versions": [{"groupVersion": "%[1]s/v1beta1", "version": "v1beta1"}], "preferredVersion": {"version": "v1beta1"}}`, group))
		}
		fmt.Fprintf(w, `{"groups": [%s]}`, strings.Join(list, ","))
	case parts[0] == "apis" && len(parts) == 3:
		for _, kind := range servedKinds[parts[1]] {
			list = append(list, fmt.Sprintf(`{"name": %q, "kind": %q, "namespaced": true}`, resourceOf(kind), kind))
		}
		fmt.Fprintf(w, `{"groupVersion": "%s/v1beta1", "resources": [%s]}`, parts[1], strings.Join(list, ","))
	case r.URL.Query().Has("limit"):
		a.list(w, r)
	default:
		http.NotFound(w, r)
	}
}

func (a *apiServer) list(w http.ResponseWriter, r *http.Request) {
	resource := path.Base(r.URL.Path)
	all := a.objects[resource]
	from, _ := strconv.Atoi(r.URL.Query().Get("continue"))
	limit, _ := strconv.Atoi(r.URL.Query().Get("limit"))
	to, next := min(from+limit, len(all)), ""
	if to < len(all) {
		next = strconv.Itoa(to)
	}
	items := bytes.Join(all[from:to], []byte(","))
	if resource == "nodepools" && from == 0 {
		poll := a.polls.Add(1)
		a.begun <- poll
		for i := range passingPools {
			items = fmt.Appendf(items, `,{"metadata": {"name": "passing-%d-%d", "namespace": "clusters"}, "spec": {"clusterName": "site-0"}}`, poll, i)
		}
	}
	fmt.Fprintf(w, `{"metadata": {"continue": %q}, "items": [%s]}`, next, items)
}

// watch runs the command against the server, scrapes it after every poll, and interrupts it.
func (a *apiServer) watch(cmd *exec.Cmd) (growth float64, err error) {
	server := httptest.NewServer(a)
	defer server.Close()
	address, err := freeAddress()
	if err != nil {
		return 0, err
	}
	cmd.Args = append(cmd.Args, "--server", server.URL, "--kubeconfig", os.DevNull, "--cache-dir", "api-cache", "--metrics-address", address)
	if err := cmd.Start(); err != nil {
		return 0, err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	var warm, peak float64
	for done := int64(0); done < polls && err == nil; {
		select {
		case err := <-ended:
			return 0, errors.Join(errors.New("it ended by itself"), err)
		case poll := <-a.begun:
			done = poll - 1
		}
		if done == 0 {
			continue
		}
		peak, err = peakMemory(cmd.Process.Pid)
		err = errors.Join(err, scrape(address))
		if done == warmPolls {
			warm = peak
		}
	}
	return 100 * (peak - warm) / warm, errors.Join(err, cmd.Process.Signal(os.Interrupt), <-ended)
}

func freeAddress() (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return listener.Addr().String(), listener.Close()
}

func scrape(address string) error {
	response, err := http.Get("http://" + address + "/metrics")
	if err != nil {
		return err
	}
	defer response.Body.Close()
	page, err := io.ReadAll(response.Body)
	if n := bytes.Count(page, []byte("\nrollout_pin_pool_health{")); err == nil && n != watchedPools {
		return fmt.Errorf("the metrics have %d pools, not %d", n, watchedPools)
	}
	return err
}

// peakMemory is in kilobytes. Only Linux reports it for a running process.
func peakMemory(pid int) (float64, error) {
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
	if err != nil {
		return 0, err
	}
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var peak float64
	_, err = fmt.Sscan(rest, &peak)
	return peak, err
}
