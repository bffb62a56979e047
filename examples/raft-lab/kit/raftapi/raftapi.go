// Package raftapi is used only if the lab lacks its own, to which students may add fields.
package raftapi

type Raft interface {
	GetState() (term int, isLeader bool)
	PersistBytes() int
	Snapshot(index int, data []byte)
	Start(command interface{}) (index, term int, isLeader bool)
}

type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	CommandIndex, SnapshotIndex, SnapshotTerm int
	Command                                   interface{}
	Snapshot                                  []byte
}
