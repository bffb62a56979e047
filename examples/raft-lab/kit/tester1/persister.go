// Package tester stands in for the parts of the course's tester that a Raft uses.
package tester

import (
	"bytes"
	"encoding/binary"
	"os"
	"sync"

	"lab/maelstrom"
)

const (
	stateFile   = "state"
	nextFile    = "state.next"
	headerBytes = 4
)

// Persister has the methods of every year. Each save is atomic, and durable when it returns.
type Persister struct {
	mu              sync.Mutex
	state, snapshot []byte
}

var check = maelstrom.Check

// OpenPersister reads what the node's previous process saved.
func OpenPersister() *Persister {
	data, err := os.ReadFile(stateFile)
	if os.IsNotExist(err) {
		return &Persister{}
	}
	check(err)
	// That process may have been killed before it made its rename durable.
	syncDirectory()
	end := headerBytes + binary.BigEndian.Uint32(data)
	return &Persister{state: data[headerBytes:end], snapshot: data[end:]}
}

func (p *Persister) Save(state, snapshot []byte) {
	state, snapshot = duplicate(state), duplicate(snapshot)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.write(state, snapshot)
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }

func (p *Persister) SaveRaftState(state []byte) {
	state = duplicate(state)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.write(state, p.snapshot)
}

func (p *Persister) SaveSnapshot(snapshot []byte) {
	snapshot = duplicate(snapshot)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.write(p.state, snapshot)
}

func (p *Persister) ReadRaftState() []byte { return p.read(&p.state) }
func (p *Persister) ReadSnapshot() []byte  { return p.read(&p.snapshot) }
func (p *Persister) RaftStateSize() int    { return len(p.read(&p.state)) }
func (p *Persister) SnapshotSize() int     { return len(p.read(&p.snapshot)) }

func (p *Persister) read(field *[]byte) []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	return duplicate(*field)
}

func (p *Persister) write(state, snapshot []byte) {
	// Many Rafts save at every heartbeat.
	if bytes.Equal(state, p.state) && bytes.Equal(snapshot, p.snapshot) {
		return
	}
	header := make([]byte, headerBytes)
	binary.BigEndian.PutUint32(header, uint32(len(state)))
	file, err := os.Create(nextFile)
	check(err)
	_, err = file.Write(bytes.Join([][]byte{header, state, snapshot}, nil))
	check(err)
	check(file.Sync())
	check(file.Close())
	check(os.Rename(nextFile, stateFile))
	syncDirectory()
	p.state, p.snapshot = state, snapshot
}

func syncDirectory() {
	directory, err := os.Open(".")
	check(err)
	check(directory.Sync())
	check(directory.Close())
}

func duplicate(data []byte) []byte { return append([]byte{}, data...) }
