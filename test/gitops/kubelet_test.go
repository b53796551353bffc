package gitops

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
)

const nodeName = "local"

// kubelet runs the containers of every pod one after the other, as processes of this
// machine: there is no image, no isolation and no scheduler. A ConfigMap is laid out as a
// kubelet does, and the token is one of the pod's own ServiceAccount.
type kubelet struct {
	cfg    *rest.Config
	client kubernetes.Interface
	// programs are the local files of commands.
	programs map[string]string
	root     string
	// fallback is the server that client-go asks when it ignores the pod's configuration.
	fallback string
	// starts holds pods back before they run, and results before their end is reported.
	starts, results valve

	mu   sync.Mutex
	logs map[string]string // by pod
	// last is the termination message of the pod that ended last.
	last string
	// lastPod is its name.
	lastPod string
}

// startKubelet adds a node and serves it until the test ends.
func startKubelet(t *testing.T, p *plane) *kubelet {
	t.Helper()
	k := &kubelet{
		cfg: p.cfg, client: p.client, root: t.TempDir(), logs: map[string]string{}, fallback: fallbackServer(t),
		programs: map[string]string{"/usr/local/bin/kubectl-rollout_pin": p.program, "/bin/kubectl": p.kubectl},
	}
	_, err := k.client.CoreV1().Nodes().Create(t.Context(), &corev1.Node{ObjectMeta: metav1.ObjectMeta{Name: nodeName}}, metav1.CreateOptions{})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	done := make(chan struct{})
	go func() {
		defer close(done)
		k.serve(ctx)
	}()
	t.Cleanup(func() {
		stop()
		<-done
	})
	return k
}

// serve runs new pods side by side. An error is the log of its pod.
func (k *kubelet) serve(ctx context.Context) {
	var running sync.WaitGroup
	defer running.Wait()
	var started sync.Map
	for ctx.Err() == nil {
		pods, err := k.client.CoreV1().Pods("").List(ctx, metav1.ListOptions{FieldSelector: "status.phase=Pending"})
		if err == nil {
			for i := range pods.Items {
				pod := &pods.Items[i]
				if _, there := started.LoadOrStore(pod.UID, true); there {
					continue
				}
				running.Go(func() {
					if err := k.pod(ctx, pod); err != nil {
						k.log(pod.Name, "kubelet: "+err.Error())
						started.Delete(pod.UID)
					}
				})
			}
		}
		select {
		case <-ctx.Done():
		case <-time.After(100 * time.Millisecond):
		}
	}
}

// pod binds a pod, runs its containers up to the first that fails, and reports the end.
func (k *kubelet) pod(ctx context.Context, pod *corev1.Pod) error {
	pods := k.client.CoreV1().Pods(pod.Namespace)
	binding := &corev1.Binding{ObjectMeta: metav1.ObjectMeta{Name: pod.Name}, Target: corev1.ObjectReference{Kind: "Node", Name: nodeName}}
	if pod.Spec.NodeName == "" {
		if err := pods.Bind(ctx, binding, metav1.CreateOptions{}); err != nil && !apierrors.IsConflict(err) {
			return err
		}
	}
	k.starts.pass(ctx, nil)
	code, log := 0, ""
	for _, c := range append(append([]corev1.Container{}, pod.Spec.InitContainers...), pod.Spec.Containers...) {
		cmd, err := k.command(ctx, pod, c)
		if err != nil {
			return err // stays Pending, as with a kubelet that cannot mount a volume
		}
		out, err := cmd.CombinedOutput()
		log += string(out)
		k.log(pod.Name, log)
		var exit *exec.ExitError
		if err != nil && !errors.As(err, &exit) {
			return err
		}
		if code = cmd.ProcessState.ExitCode(); code != 0 {
			break
		}
	}
	k.results.pass(ctx, nil)
	bound, err := pods.Get(ctx, pod.Name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	message, _ := os.ReadFile(k.terminationLog(pod))
	end(bound, code, string(message))
	k.mu.Lock()
	k.last = string(message)
	k.lastPod = pod.Name
	k.mu.Unlock()
	ended, err := pods.UpdateStatus(ctx, bound, metav1.UpdateOptions{})
	if err != nil || ended.DeletionTimestamp == nil {
		return err
	}

	// A pod that is deleted while it runs stays until its kubelet confirms the end.
	return pods.Delete(ctx, pod.Name, *metav1.NewDeleteOptions(0))
}

func (k *kubelet) terminationLog(pod *corev1.Pod) string {
	return filepath.Join(k.root, pod.Name+".message")
}

// end sets the status of a pod whose process is over.
func end(pod *corev1.Pod, code int, message string) {
	pod.Status.Phase = corev1.PodSucceeded
	if code != 0 {
		pod.Status.Phase = corev1.PodFailed
	}
	state := corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: int32(code), Message: message, FinishedAt: metav1.Now()}}
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: pod.Spec.Containers[0].Name, State: state}}
}

// command is the process of a container, with the paths of its mounts replaced by local
// folders. Nothing can be written in its home, as in an image that is mounted read-only.
func (k *kubelet) command(ctx context.Context, pod *corev1.Pod, c corev1.Container) (*exec.Cmd, error) {
	if len(c.Command) == 0 || k.programs[c.Command[0]] == "" {
		return nil, fmt.Errorf("no program for command %q", c.Command)
	}
	cmd := exec.CommandContext(ctx, k.programs[c.Command[0]])
	cmd.Dir, cmd.Env = "/", []string{"HOME=/proc"}
	args := append(append([]string{}, c.Command[1:]...), c.Args...)
	mounts := map[string]string{c.TerminationMessagePath: k.terminationLog(pod)}
	account := ""
	for _, mount := range c.VolumeMounts {
		dir := filepath.Join(k.root, pod.Name, mount.Name)
		for _, v := range pod.Spec.Volumes {
			var err error
			switch {
			case v.Name != mount.Name:
			case v.ConfigMap != nil:
				err = k.configMap(ctx, pod.Namespace, v.ConfigMap.Name, dir)
			case v.Secret != nil:
				err = k.secret(ctx, pod.Namespace, v.Secret.SecretName, dir)
			case v.EmptyDir != nil:
				err = os.MkdirAll(dir, 0o755)
			case v.Projected != nil:
				account = dir
				err = k.serviceAccount(ctx, pod, dir)
			}
			if err != nil {
				return nil, err
			}
		}
		mounts[mount.MountPath] = dir
	}
	for i := range args {
		args[i] = mounted(args[i], mounts)
	}
	for _, e := range c.Env {
		if e.ValueFrom != nil {
			e.Value = field(pod, e.ValueFrom.FieldRef.FieldPath)
		}
		cmd.Env = append(cmd.Env, e.Name+"="+mounted(e.Value, mounts))
	}
	cmd.Args = append(cmd.Args, k.withJSONReport(pod.Name, args)...)
	if account == "" {
		return cmd, nil
	}
	return cmd, k.inCluster(cmd, pod, account)
}

// mounted replaces a path in an argument, which may be the value of a flag.
func mounted(arg string, mounts map[string]string) string {
	for from, to := range mounts {
		before, after, ok := strings.Cut(arg, from)
		if ok && (before == "" || strings.HasSuffix(before, "=")) && (after == "" || after[0] == '/') {
			return before + to + after
		}
	}
	return arg
}

// field is what the downward API gives for a label or an annotation.
func field(pod *corev1.Pod, path string) string {
	list, key, _ := strings.Cut(strings.TrimSuffix(path, "']"), "['")
	if list == "metadata.annotations" {
		return pod.Annotations[key]
	}
	return pod.Labels[key]
}

// configMap writes a volume: the files are links through ..data into a folder
// with the time in its name, so that an update is one rename.
func (k *kubelet) configMap(ctx context.Context, namespace, name, dir string) error {
	cm, err := k.client.CoreV1().ConfigMaps(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	const stamp = "..2026_01_02_03_04_05.0000000006"
	if err := errors.Join(os.RemoveAll(dir), os.MkdirAll(filepath.Join(dir, stamp), 0o755)); err != nil {
		return err
	}
	err = os.Symlink(stamp, filepath.Join(dir, "..data"))
	for key, text := range cm.Data {
		err = errors.Join(err,
			os.WriteFile(filepath.Join(dir, stamp, key), []byte(text), 0o644),
			os.Symlink(filepath.Join("..data", key), filepath.Join(dir, key)))
	}
	return err
}

func (k *kubelet) secret(ctx context.Context, namespace, name, dir string) error {
	secret, err := k.client.CoreV1().Secrets(namespace).Get(ctx, name, metav1.GetOptions{})
	if err != nil {
		return err
	}
	err = os.MkdirAll(dir, 0o755)
	for key, data := range secret.Data {
		err = errors.Join(err, os.WriteFile(filepath.Join(dir, key), data, 0o600))
	}
	return err
}

func (k *kubelet) log(pod, text string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.logs[pod] = text
}

func (k *kubelet) lastMessage() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.last
}

// lastLog is the whole log of the pod that ended last.
func (k *kubelet) lastLog() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.logs[k.lastPod]
}

// allLogs are those of all pods.
func (k *kubelet) allLogs() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	var b strings.Builder
	for pod, text := range k.logs {
		fmt.Fprintf(&b, "%s: %s\n", pod, text[:min(len(text), 2000)])
	}
	return b.String()
}

// jobLog is what the pod of a Job printed.
func (k *kubelet) jobLog(t *testing.T, job string) string {
	t.Helper()
	owner, err := k.client.BatchV1().Jobs(namespace).Get(t.Context(), job, metav1.GetOptions{})
	require.NoError(t, err)
	pods, err := k.client.CoreV1().Pods(namespace).List(t.Context(), metav1.ListOptions{LabelSelector: "batch.kubernetes.io/controller-uid=" + string(owner.UID)})
	require.NoError(t, err)
	require.Len(t, pods.Items, 1, "one pod, no retry")
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.logs[pods.Items[0].Name]
}
