package main

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

// apiServer is a real kube-apiserver with its etcd, on the loopback interface.
type apiServer struct {
	dir, url, etcd, token string
	client                *http.Client
	processes             []*exec.Cmd
}

// object is one for the server to hold.
type object struct {
	// key is its place in etcd, below /registry.
	key  string
	json []byte
}

// startAPIServer starts the programs of a folder. The objects are put straight into etcd,
// which takes seconds where the API takes minutes.
func startAPIServer(programs string, objects []object) (_ *apiServer, err error) {
	insecure := &tls.Config{InsecureSkipVerify: true} // the server makes its own certificate
	a := &apiServer{token: rand.Text(), client: &http.Client{Transport: &http.Transport{TLSClientConfig: insecure}}}
	if a.dir, err = os.MkdirTemp("", "bench-api"); err != nil {
		return nil, err
	}
	if err := a.start(programs, objects); err != nil {
		return nil, errors.Join(err, a.stop())
	}
	return a, nil
}

func (a *apiServer) start(programs string, objects []object) error {
	var addresses [3]string
	for i := range addresses {
		var err error
		if addresses[i], err = freeAddress(); err != nil {
			return err
		}
	}
	a.etcd, a.url = "http://"+addresses[0], "https://"+addresses[2]
	if err := a.writeCredentials(); err != nil {
		return err
	}
	err := a.run(a.etcd+"/health", filepath.Join(programs, "etcd"), "--data-dir=etcd", "--unsafe-no-fsync",
		"--listen-client-urls="+a.etcd, "--advertise-client-urls="+a.etcd, "--listen-peer-urls=http://"+addresses[1])
	if err != nil {
		return err
	}
	if err := a.store(objects); err != nil {
		return err
	}
	_, port, _ := strings.Cut(addresses[2], ":")
	return a.run(a.url+"/readyz", filepath.Join(programs, "kube-apiserver"), "--etcd-servers="+a.etcd, "--cert-dir=.",
		"--bind-address=127.0.0.1", "--secure-port="+port, "--token-auth-file=tokens", "--authorization-mode=RBAC",
		"--service-account-issuer="+a.url, "--service-account-key-file=key", "--service-account-signing-key-file=key",
		"--service-cluster-ip-range=10.0.0.0/24", "--disable-admission-plugins=NamespaceLifecycle,ServiceAccount")
}

func (a *apiServer) kubeconfig() string { return filepath.Join(a.dir, "kubeconfig") }

func (a *apiServer) writeCredentials() error {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return err
	}
	return errors.Join(
		writeFile(filepath.Join(a.dir, "key"), string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}))),
		writeFile(filepath.Join(a.dir, "tokens"), a.token+",bench,bench,system:masters\n"),
		writeFile(a.kubeconfig(), fmt.Sprintf(`current-context: bench
clusters: [{name: bench, cluster: {server: %q, insecure-skip-tls-verify: true}}]
users: [{name: bench, user: {token: %q}}]
contexts: [{name: bench, context: {cluster: bench, user: bench}}]
`, a.url, a.token)))
}

// run starts a program, and waits until it answers.
func (a *apiServer) run(ready string, args ...string) error {
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir = a.dir
	if err := cmd.Start(); err != nil {
		return err
	}
	a.processes = append(a.processes, cmd)
	return a.await(ready)
}

func (a *apiServer) await(url string) (err error) {
	for deadline := time.Now().Add(10 * time.Minute); time.Now().Before(deadline); time.Sleep(time.Second) {
		if _, err = a.request(http.MethodGet, url, ""); err == nil {
			break
		}
	}
	return err
}

func (a *apiServer) store(objects []object) error {
	type put struct {
		Key   []byte `json:"key"`
		Value []byte `json:"value"`
	}
	for part := range slices.Chunk(objects, 100) {
		var puts []map[string]put
		for _, o := range part {
			puts = append(puts, map[string]put{"requestPut": {[]byte("/registry/" + o.key), o.json}})
		}
		body, err := json.Marshal(map[string][]map[string]put{"success": puts})
		if err != nil {
			return err
		}
		if _, err := a.request(http.MethodPost, a.etcd+"/v3/kv/txn", string(body)); err != nil {
			return err
		}
	}
	return nil
}

func (a *apiServer) request(method, url, body string) ([]byte, error) {
	request, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	request.Header.Set("Content-Type", "application/json")
	if method == http.MethodPatch {
		request.Header.Set("Content-Type", "application/merge-patch+json")
	}
	if strings.HasPrefix(url, a.url) {
		request.Header.Set("Authorization", "Bearer "+a.token)
	}
	response, err := a.client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s: %s", method, url, response.Status, bytes.TrimSpace(answer))
	}
	return answer, err
}

func (a *apiServer) stop() error {
	for _, cmd := range slices.Backward(a.processes) {
		_ = cmd.Process.Kill() // it may have ended
		_ = cmd.Wait()
	}
	return os.RemoveAll(a.dir)
}

func freeAddress() (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return listener.Addr().String(), listener.Close()
}
