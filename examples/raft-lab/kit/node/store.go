package main

// The key-value store. Every request, including a read, goes through the Raft's log.

import (
	"encoding/json"
	"fmt"
	"hash/crc32"

	"lab/maelstrom"
)

// Maelstrom's error codes.
const (
	temporarilyUnavailable = 11
	keyDoesNotExist        = 20
	preconditionFailed     = 22
)

type request struct {
	Client, Server       string
	ID                   int `json:"msg_id"`
	Type                 string
	Key, Value, From, To int
}

// position identifies a prefix of the log by its last index and a checksum of its commands.
type position struct {
	Index    int
	Checksum uint32
}

type state struct {
	Applied position
	Values  map[int]int
}

type witness struct {
	node     string
	checksum uint32
}

// These need no lock, because WebAssembly switches goroutines only when one blocks.
var (
	store = state{Values: map[int]int{}}
	// The requests that this process has proposed and not answered.
	pending = map[request]bool{}
	// The first node that was seen to have applied each index.
	witnesses = map[int]witness{}
)

func propose(message maelstrom.Message) {
	r := request{Client: message.Src, Server: self}
	check(json.Unmarshal(message.Body, &r))
	command, err := json.Marshal(r)
	check(err)
	<-started
	pending[r] = true
	if _, _, isLeader := rf.Start(string(command)); !isLeader {
		answer(r, createError(temporarilyUnavailable))
	}
}

func execute(index int, command interface{}) {
	// Any other type is the Raft's own entry, such as a new leader's no-op.
	text, _ := command.(string)
	store.Applied = position{index, crc32.Update(store.Applied.Checksum, crc32.IEEETable, []byte(text))}
	checkAgreement(self, store.Applied)
	var r request
	if json.Unmarshal([]byte(text), &r) != nil {
		return
	}
	result := maelstrom.Fields{"type": r.Type + "_ok"}
	switch value, exists := store.Values[r.Key]; {
	case r.Type == "write":
		store.Values[r.Key] = r.Value
	case !exists:
		result = createError(keyDoesNotExist)
	case r.Type == "read":
		result["value"] = value
	case value != r.From:
		result = createError(preconditionFailed)
	default:
		store.Values[r.Key] = r.To
	}
	answer(r, result)
}

func answer(r request, result maelstrom.Fields) {
	if pending[r] {
		delete(pending, r)
		result["in_reply_to"] = r.ID
		maelstrom.Send(self, r.Client, result)
	}
}

func createError(code int) maelstrom.Fields { return maelstrom.Fields{"type": "error", "code": code} }

// checkAgreement finds logs that have diverged, even if no client reads the difference.
func checkAgreement(node string, applied position) {
	first, isKnown := witnesses[applied.Index]
	if !isKnown {
		witnesses[applied.Index] = witness{node, applied.Checksum}
	} else if first.checksum != applied.Checksum {
		panic(fmt.Sprintf("%s and %s applied different commands at or before index %d", first.node, node, applied.Index))
	}
}
