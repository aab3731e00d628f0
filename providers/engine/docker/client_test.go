package docker

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/moby/moby/api/types/container"

	"github.com/steading-dev/steading/providers/engine"
)

// daemon starts a fake daemon that responds to pings and passes other requests to handle. The engine's dialer counts its connections.
func daemon(t *testing.T, handle http.HandlerFunc) (*Engine, *atomic.Int64) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if w.Header().Set("Api-Version", "1.44"); r.URL.Path != "/_ping" {
			handle(w, r)
		}
	}))
	t.Cleanup(server.Close)
	roots, dials := x509.NewCertPool(), &atomic.Int64{}
	roots.AddCert(server.Certificate())
	dialer := &net.Dialer{Control: func(string, string, syscall.RawConn) error { dials.Add(1); return nil }}
	e, err := New(Options{Endpoint: "tcp://" + server.Listener.Addr().String(), Dialer: dialer, TLS: &tls.Config{RootCAs: roots}})
	if err != nil {
		t.Fatal(err)
	}
	return e, dials
}

func TestAStreamUsesTheDialerAndEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	e, dials := daemon(t, func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/v1.44/exec/1/start" {
			cancel()
			<-t.Context().Done()
		}
		_, _ = io.WriteString(w, `{"Id":"1"}`)
	})
	_, err := e.Exec(ctx, "c", engine.Command{Record: func(string) error { dials.Store(0); return nil }}, engine.Streams{})
	if !errors.Is(err, context.Canceled) || dials.Load() == 0 {
		t.Errorf("got %v after %d dials", err, dials.Load())
	}
}

func TestAnAnswerIsBounded(t *testing.T) {
	e, _ := daemon(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(bytes.Repeat([]byte(" "), maxResponse+1)) })
	if _, err := e.Node(t.Context()); !strings.Contains(fmt.Sprint(err), "too large") {
		t.Errorf("got %v", err)
	}
}

func TestAnErrorInThePullStreamFailsThePull(t *testing.T) {
	e, _ := daemon(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"status":"Pulling"}{"errorDetail":{"message":"no space left"}}`)
	})
	if err := e.Pull(t.Context(), "redis", nil); !strings.Contains(fmt.Sprint(err), "no space left") {
		t.Errorf("got %v", err)
	}
}

func TestAWaitThatTheDaemonCancelsReturnsAnError(t *testing.T) {
	e, _ := daemon(t, func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, `{"StatusCode":-1,"Error":{"Message":"context canceled"}}`)
	})
	if code, err := e.Wait(t.Context(), "c"); err == nil {
		t.Errorf("got exit code %d", code)
	}
}

func FuzzSplit(f *testing.F) {
	f.Add([]byte("text"))
	f.Add([]byte("\x01\x00\x00\x00\xff\xff\xff\xff"))
	f.Fuzz(func(t *testing.T, data []byte) {
		_ = split(bytes.NewReader(data), false, nil, nil)
		frame, got := append(binary.BigEndian.AppendUint32([]byte{2, 0, 0, 0}, uint32(len(data))), data...), &bytes.Buffer{}
		if err := split(bytes.NewReader(frame), false, nil, got); err != nil || !bytes.Equal(got.Bytes(), data) {
			t.Errorf("got %q, %v", got, err)
		}
		if split(bytes.NewReader(frame[:len(frame)-1]), false, nil, nil) == nil {
			t.Error("a frame that breaks off was taken")
		}
	})
}

func TestAnUntrustedResponseWithTooManyJSONValuesIsRejected(t *testing.T) {
	many := strings.Repeat("{},", 2*maxUntrustedValues)
	for answer, refused := range map[string]bool{`[{"Id":"\\"},` + many + `{}]`: true, `[{"Id":"\"` + many + `"}]`: false} {
		trusted, _ := daemon(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, answer) })
		o := trusted.options
		o.Untrusted = true
		e, err := New(o)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := e.ListImages(t.Context()); (err != nil) != refused {
			t.Errorf("%.20s: got %v", answer, err)
		}
	}
}

func TestALongPullIsBoundedOnlyInEachMessage(t *testing.T) {
	progress := `{"status":"Downloading","progressDetail":{"current":1,"total":2},"id":"` + strings.Repeat("}", 1000) + "\"}\r\n"
	for answer, refused := range map[string]bool{
		strings.Repeat(progress, 2*maxResponse/len(progress)):              false,
		progress + `{"status":"` + strings.Repeat("}", maxResponse) + `"}`: true,
	} {
		e, _ := daemon(t, func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, answer) })
		if err := e.Pull(t.Context(), "redis", nil); (err != nil) != refused {
			t.Errorf("%d bytes: got %v", len(answer), err)
		}
	}
}

func TestPodmanAndRootlessDockerAreRecognized(t *testing.T) {
	const info = `{"MemoryLimit":true,"CpuCfsQuota":true,"PidsLimit":true,"SecurityOptions":["name=seccomp,profile=default","name=rootless"]}`
	for server, want := range map[string]error{"Libpod/4.3.1 (linux)": engine.ErrUnsupported, "Docker/29.0.0 (linux)": nil} {
		e, _ := daemon(t, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Server", server)
			_, _ = io.WriteString(w, info)
		})
		if node, err := e.Node(t.Context()); !errors.Is(err, want) || node.Rootless != (want == nil) {
			t.Errorf("%s: got %+v, %v", server, node, err)
		}
	}
}

func TestTheOpenFilesLimitIsRaisedOnDocker29(t *testing.T) {
	for version, want := range map[string]bool{"1.51": false, "1.52": true} {
		var created []byte
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Api-Version", version)
			created, _ = io.ReadAll(r.Body)
			_, _ = io.WriteString(w, `{}`)
		}))
		e, err := New(Options{Endpoint: "tcp://" + server.Listener.Addr().String(), Dialer: &net.Dialer{}})
		if err == nil {
			_, err = e.Create(t.Context(), engine.Ref{}, engine.Spec{Image: "redis", HostNetwork: true}, engine.Limits{})
		}
		server.Close()
		if err != nil || bytes.Contains(created, []byte(`{"Name":"nofile","Hard":65535,"Soft":65535}`)) != want {
			t.Errorf("API %s: got %v and %s", version, err, created)
		}
	}
}

func TestAKillForMemoryIsFoundInTheEventsAfterARestart(t *testing.T) {
	ref := engine.Ref{Namespace: "a", Name: "b", UID: "c"}
	restarted, err := json.Marshal(container.InspectResponse{
		ID: "1", RestartCount: 1, Config: &container.Config{Labels: labelsOf(ref)}, HostConfig: &container.HostConfig{}, NetworkSettings: &container.NetworkSettings{},
		State: &container.State{Status: container.StateRunning, FinishedAt: "1970-01-01T00:01:40Z", StartedAt: "1970-01-01T00:01:41Z"},
	})
	if err != nil {
		t.Fatal(err)
	}
	for killedAt, want := range map[float64]bool{99: true, 60: false, 102: false} {
		e, _ := daemon(t, func(w http.ResponseWriter, r *http.Request) {
			since, _ := strconv.ParseFloat(r.FormValue("since"), 64)
			until, _ := strconv.ParseFloat(r.FormValue("until"), 64)
			if !strings.HasSuffix(r.URL.Path, "/events") {
				_, _ = w.Write(restarted)
			} else if since <= killedAt && killedAt <= until {
				_, _ = io.WriteString(w, `{"Action":"oom"}`)
			}
		})
		if got, err := e.Inspect(t.Context(), ref); err != nil || got.OutOfMemory != want {
			t.Errorf("with a kill at second %v: got %+v, %v", killedAt, got, err)
		}
	}
}

func TestAWorkloadsLogDriverGetsOnlyMatchingOptions(t *testing.T) {
	e := &Engine{options: Options{LogOptions: map[string]string{"max-size": "1m"}}}
	for want, own := range map[string]*engine.Log{
		"{local map[max-size:1m]}":                                     nil,
		"{local map[max-file:2 max-size:1m]}":                          {Driver: "local", Options: map[string]string{"max-file": "2"}},
		"{journald map[max-buffer-size:4m mode:non-blocking tag:web]}": {Driver: "journald", Options: map[string]string{"tag": "web"}},
	} {
		if got := fmt.Sprint(e.logConfig(engine.Ref{}, own)); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
