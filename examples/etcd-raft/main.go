// A key-value store on etcd's Raft library. It speaks Maelstrom's protocol for lin-kv.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
)

type message struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

type body struct {
	Type      string   `json:"type"`
	MsgID     int      `json:"msg_id,omitempty"`
	InReplyTo int      `json:"in_reply_to,omitempty"`
	NodeIDs   []string `json:"node_ids,omitempty"`
	NodeID    string   `json:"node_id,omitempty"`
	Code      int      `json:"code,omitempty"`
	Key       int      `json:"key,omitempty"`
	Value     *int     `json:"value,omitempty"`
	From      int      `json:"from,omitempty"`
	To        int      `json:"to,omitempty"`
	// Raft is an encoded message of the library. Its "$" keeps it out of the steps of a failure,
	// which show the fields before it.
	Term    uint64 `json:"term,omitempty"`
	Index   uint64 `json:"index,omitempty"`
	Entries int    `json:"entries,omitempty"`
	Commit  uint64 `json:"commit,omitempty"`
	Reject  bool   `json:"reject,omitempty"`
	Raft    []byte `json:"$raft,omitempty"`
}

// Maelstrom's error codes.
const (
	temporarilyUnavailable = 11
	keyDoesNotExist        = 20
	preconditionFailed     = 22
)

var stdout = json.NewEncoder(os.Stdout)

func reply(request message, result body) {
	result.InReplyTo = request.Body.MsgID
	check(stdout.Encode(message{request.Dest, request.Src, result}))
}

// check ends the process, which is also the only safe response to a failed fsync.
func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	log.SetFlags(0)
	inbox := make(chan message, 256)
	go func() {
		request := <-inbox
		r := openReplica(request.Dest, request.Body.NodeIDs)
		reply(request, body{Type: "init_ok"})
		r.run(inbox)
	}()
	for stdin := json.NewDecoder(os.Stdin); ; {
		var m message
		err := stdin.Decode(&m)
		if err == io.EOF {
			return
		}
		check(err)
		inbox <- m
	}
}
