package bundle

import (
	"context"
	"io"
	"sync"
)

// A Meter measures how much of a bundle's artifacts has been read. The zero value is ready to use, and it is safe for concurrent use.
type Meter struct {
	mu sync.Mutex
	// reached holds the furthest offset that was read in each artifact's file, by key, so that a file that is read again counts once.
	reached     map[string]int64
	read, total int64
}

// Attach resets the meter, and returns a copy of b whose reads it measures.
func (m *Meter) Attach(b *Bundle) *Bundle {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.reached = map[string]int64{}
	m.read = 0
	m.total = 0
	for _, a := range b.VerifiedLayers() {
		m.reached[b.KeyOf(a)] = 0
		m.total += a.Size
	}
	metered := *b
	metered.source = meteredSource{Source: b.source, meter: m}
	return &metered
}

// Progress returns the number of stored bytes that were read, and the size of all files to verify.
func (m *Meter) Progress() (read, total int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.read, m.total
}

func (m *Meter) record(key string, offset int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if before, isArtifact := m.reached[key]; isArtifact && offset > before {
		m.reached[key] = offset
		m.read += offset - before
	}
}

type meteredSource struct {
	Source
	meter *Meter
}

func (s meteredSource) Get(ctx context.Context, key string) (io.ReadCloser, error) {
	file, err := s.Source.Get(ctx, key)
	if err != nil {
		return nil, err
	}
	return &meteredFile{ReadCloser: file, meter: s.meter, key: key}, nil
}

type meteredFile struct {
	io.ReadCloser
	meter  *Meter
	key    string
	offset int64
}

func (f *meteredFile) Read(b []byte) (int, error) {
	n, err := f.ReadCloser.Read(b)
	f.offset += int64(n)
	f.meter.record(f.key, f.offset)
	return n, err
}
