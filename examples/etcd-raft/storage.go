package main

import (
	"encoding/json"
	"math"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// storage is the library's log in memory, with a journal that restores it.
type storage struct {
	*raft.MemoryStorage
	journal journal
}

type record struct {
	Snapshot *pb.Snapshot `json:",omitempty"`
	State    pb.HardState
	Entries  []pb.Entry
}

func openStorage(members pb.ConfState) *storage {
	s := &storage{MemoryStorage: raft.NewMemoryStorage()}
	records := readJournal()
	if len(records) == 0 {
		first := pb.SnapshotMetadata{Index: 1, Term: 1, ConfState: members}
		s.load(record{&pb.Snapshot{Data: []byte("{}"), Metadata: first}, pb.HardState{Term: 1, Commit: 1}, nil})
	}
	for _, data := range records {
		var r record
		check(json.Unmarshal(data, &r))
		s.load(r)
	}
	// The old file may have a torn end, or data that is only in the page cache.
	s.rewrite()
	return s
}

func (s *storage) load(r record) {
	if r.Snapshot != nil {
		check(s.ApplySnapshot(*r.Snapshot))
	}
	check(s.Append(r.Entries))
	if !raft.IsEmptyHardState(r.State) {
		check(s.SetHardState(r.State))
	}
}

func (s *storage) save(ready raft.Ready) {
	r := record{State: ready.HardState, Entries: ready.Entries}
	if !raft.IsEmptySnap(ready.Snapshot) {
		r.Snapshot = &ready.Snapshot
	}
	// A new commit index alone need not be durable.
	mustSync := ready.MustSync || r.Snapshot != nil
	if mustSync || !raft.IsEmptyHardState(r.State) {
		s.journal.append(must(json.Marshal(r)), mustSync)
		s.load(r)
	}
}

// compact replaces the log up to index with a snapshot.
func (s *storage) compact(index uint64, members pb.ConfState, data []byte) {
	must(s.CreateSnapshot(index, &members, data))
	check(s.Compact(index))
	s.rewrite()
}

func (s *storage) rewrite() {
	snapshot := must(s.Snapshot())
	state, _, err := s.InitialState()
	check(err)
	r := record{Snapshot: &snapshot, State: state}
	if first, last := must(s.FirstIndex()), must(s.LastIndex()); first <= last {
		r.Entries = must(s.Entries(first, last+1, math.MaxUint64))
	}
	s.journal.replace(must(json.Marshal(r)))
}
