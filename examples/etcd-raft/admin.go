package main

import (
	"encoding/json"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

const handoverTime = 300 * time.Millisecond

// proposeChange gets no reply if another change is pending, because the library then drops it.
func (r *replica) proposeChange(m message, kind pb.ConfChangeType) {
	change := pb.ConfChange{Type: kind, NodeID: r.findID(m.Body.NodeID), Context: must(json.Marshal(m))}
	if r.node.ProposeConfChange(change) != nil {
		reply(m, body{Type: "error", Code: temporarilyUnavailable})
	}
}

func (r *replica) applyChange(data []byte) {
	var change pb.ConfChange
	var m message
	check(change.Unmarshal(data))
	check(json.Unmarshal(change.Context, &m))
	r.voters = *r.node.ApplyConfChange(change)
	if m.Dest == r.name {
		reply(m, body{Type: m.Body.Type + "_ok"})
	}
}

// beginShutdown makes a leader hand over to the follower with the longest log.
func (r *replica) beginShutdown(m message) {
	r.shutdown, r.deadline = &m, time.Now().Add(handoverTime)
	status, next := r.node.Status(), raft.None
	for _, id := range r.voters.Voters {
		if id != status.ID && status.Progress[id].Match > status.Progress[next].Match {
			next = id
		}
	}
	if next != raft.None {
		r.node.TransferLeader(next)
	}
}

func (r *replica) mayStop() bool {
	return r.shutdown != nil &&
		(r.node.BasicStatus().RaftState != raft.StateLeader || time.Now().After(r.deadline))
}

func (r *replica) stop() {
	check(r.storage.journal.file.Sync())
	reply(*r.shutdown, body{Type: "shutdown_ok"})
}
