package main

import (
	"encoding/json"
	"log"
	"slices"
	"time"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"
)

// A short run must reach the snapshots and the flow control, so all limits are small.
const snapshotEvery = 12

type replica struct {
	name    string
	members []string
	node    *raft.RawNode
	storage *storage
	values  map[int]int
	applied uint64
	voters  pb.ConfState
	// reads wait until their index has been applied.
	reads []raft.ReadState
	// shutdown is the request to stop, which waits for a handover until the deadline.
	shutdown *message
	deadline time.Time
}

func openReplica(name string, members []string) *replica {
	var voters pb.ConfState
	for index := range members {
		voters.Voters = append(voters.Voters, uint64(index+1))
	}
	r := &replica{name: name, members: members, storage: openStorage(voters)}
	r.restore(must(r.storage.Snapshot()))
	r.node = must(raft.NewRawNode(&raft.Config{
		ID:                        r.findID(name),
		Storage:                   r.storage,
		Logger:                    &raft.DefaultLogger{Logger: log.Default()},
		ElectionTick:              5,
		HeartbeatTick:             2,
		PreVote:                   true,
		CheckQuorum:               true,
		StepDownOnRemoval:         true,
		MaxSizePerMsg:             512,
		MaxInflightMsgs:           4,
		MaxUncommittedEntriesSize: 1024,
		// If the network duplicated a forwarded proposal, it would be applied twice.
		DisableProposalForwarding: true,
	}))
	return r
}

func (r *replica) findID(name string) uint64 {
	return uint64(slices.Index(r.members, name) + 1)
}

func (r *replica) run(inbox <-chan message) {
	for ticks := time.Tick(30 * time.Millisecond); !r.mayStop(); {
		select {
		case <-ticks:
			r.node.Tick()
		case m := <-inbox:
			r.receive(m)
		}
		// Messages that arrived during the last fsync share the next one.
		for len(inbox) > 0 {
			r.receive(<-inbox)
		}
		for r.node.HasReady() {
			r.handleReady(r.node.Ready())
		}
	}
	r.stop()
}

func (r *replica) receive(m message) {
	switch {
	case m.Body.Raft != nil:
		var decoded pb.Message
		check(decoded.Unmarshal(m.Body.Raft))
		// A removed member may still respond.
		if err := r.node.Step(decoded); err != raft.ErrStepPeerNotFound {
			check(err)
		}
	case m.Body.Type == "add_member":
		r.proposeChange(m, pb.ConfChangeAddNode)
	case m.Body.Type == "remove_member":
		r.proposeChange(m, pb.ConfChangeRemoveNode)
	case m.Body.Type == "transfer_leadership":
		r.node.TransferLeader(r.findID(m.Body.NodeID))
		reply(m, body{Type: "transfer_leadership_ok"})
	case m.Body.Type == "shutdown":
		r.beginShutdown(m)
	case m.Body.Type == "read" && r.node.BasicStatus().Lead != raft.None:
		r.node.ReadIndex(must(json.Marshal(m)))
	case r.node.Propose(must(json.Marshal(m))) != nil:
		reply(m, body{Type: "error", Code: temporarilyUnavailable})
	}
}

func (r *replica) handleReady(ready raft.Ready) {
	r.storage.save(ready)
	// These optional lines let splitbrain aim faults at the leader, and check the elections.
	if ready.SoftState != nil && ready.RaftState == raft.StateLeader {
		log.Println("splitbrain: leader", r.node.BasicStatus().Term)
	} else if ready.SoftState != nil {
		log.Println("splitbrain: follower")
	}
	for _, m := range ready.Messages {
		check(stdout.Encode(message{r.name, r.members[m.To-1], body{
			Type: m.Type.String(), Term: m.Term, Index: m.Index, Entries: len(m.Entries),
			Commit: m.Commit, Reject: m.Reject, Raft: must(m.Marshal()),
		}}))
	}
	r.apply(ready)
	r.node.Advance(ready)
	for _, m := range ready.Messages {
		if m.Type == pb.MsgSnap {
			r.node.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
	// A new member refuses a snapshot that does not list it.
	last := must(r.storage.Snapshot()).Metadata
	if r.applied > last.Index+snapshotEvery || !slices.Equal(last.ConfState.Voters, r.voters.Voters) {
		r.storage.compact(r.applied, r.voters, must(json.Marshal(r.values)))
	}
}

func (r *replica) apply(ready raft.Ready) {
	if !raft.IsEmptySnap(ready.Snapshot) {
		r.restore(ready.Snapshot)
	}
	for _, entry := range ready.CommittedEntries {
		r.applied = entry.Index
		if entry.Type == pb.EntryConfChange {
			r.applyChange(entry.Data)
		} else if len(entry.Data) > 0 {
			r.execute(entry.Data)
		}
	}
	var waiting []raft.ReadState
	for _, read := range append(r.reads, ready.ReadStates...) {
		if read.Index <= r.applied {
			r.execute(read.RequestCtx)
		} else {
			waiting = append(waiting, read)
		}
	}
	r.reads = waiting
}

func (r *replica) restore(snapshot pb.Snapshot) {
	r.values, r.applied, r.voters = nil, snapshot.Metadata.Index, snapshot.Metadata.ConfState
	check(json.Unmarshal(snapshot.Data, &r.values))
}

// execute performs a client's request. Only the node that received it replies.
func (r *replica) execute(data []byte) {
	var m message
	check(json.Unmarshal(data, &m))
	result := body{Type: m.Body.Type + "_ok"}
	switch value, exists := r.values[m.Body.Key]; {
	case m.Body.Type == "write":
		r.values[m.Body.Key] = *m.Body.Value
	case !exists:
		result = body{Type: "error", Code: keyDoesNotExist}
	case m.Body.Type == "read":
		result.Value = &value
	case value != m.Body.From:
		result = body{Type: "error", Code: preconditionFailed}
	default:
		r.values[m.Body.Key] = m.Body.To
	}
	if m.Dest == r.name {
		reply(m, result)
	}
}
