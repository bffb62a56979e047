// A node for Maelstrom's workload lin-kv: a key-value store on the lab's Raft.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"

	"lab/labrpc"
	"lab/maelstrom"
	tester "lab/tester1"
)

// Raft has the methods that all years share.
type Raft interface {
	Start(command interface{}) (index, term int, isLeader bool)
	GetState() (term int, isLeader bool)
}

var (
	check = maelstrom.Check
	self  string
	rf    Raft
	// Closed when Make has returned. Goroutines that Make starts can run before that.
	started = make(chan struct{})
	// Signalled at each RPC, because the Raft may have changed its role.
	activity = make(chan struct{}, 1)
)

func main() {
	first := maelstrom.Receive()
	var setUp struct {
		ID    int      `json:"msg_id"`
		Nodes []string `json:"node_ids"`
	}
	check(json.Unmarshal(first.Body, &setUp))
	self = first.Dest
	maelstrom.Send(self, first.Src, maelstrom.Fields{"type": "init_ok", "in_reply_to": setUp.ID})

	go startRaft(setUp.Nodes)
	go reportRole()
	isPeer := map[string]bool{}
	for _, name := range setUp.Nodes {
		isPeer[name] = true
	}
	for {
		if message := maelstrom.Receive(); isPeer[message.Src] {
			go receiveRPC(message)
		} else {
			go propose(message)
		}
	}
}

// startRaft calls Make by reflection, because the type ApplyMsg differs between labs.
func startRaft(nodes []string) {
	var me int
	var peers []*labrpc.ClientEnd
	for index, name := range nodes {
		if name == self {
			me = index
		}
		peers = append(peers, connect(name))
	}
	persister := tester.OpenPersister()
	restoreSaved(persister.ReadSnapshot())
	makeFunc := reflect.ValueOf(makeRaft)
	applyCh := reflect.MakeChan(reflect.ChanOf(reflect.BothDir, makeFunc.Type().In(3).Elem()), 0)
	go applyAll(applyCh)
	rf = call(makeFunc, peers, me, persister, applyCh.Interface())[0].Interface().(Raft)
	close(started)
}

// reportRole lets splitbrain aim faults at the leader, and check that a term has only one.
func reportRole() {
	<-started
	reported := "follower"
	for range activity {
		role := "follower"
		if term, isLeader := rf.GetState(); isLeader {
			role = fmt.Sprint("leader ", term)
		}
		if role != reported {
			fmt.Fprintln(os.Stderr, "splitbrain:", role)
			reported = role
		}
	}
}

func noteActivity() {
	select {
	case activity <- struct{}{}:
	default:
	}
}

// findMethod returns the zero Value if the Raft has no such method.
func findMethod(name string) reflect.Value {
	<-started
	return reflect.ValueOf(rf).MethodByName(name)
}

func call(function reflect.Value, args ...interface{}) []reflect.Value {
	values := make([]reflect.Value, len(args))
	for index, arg := range args {
		values[index] = reflect.ValueOf(arg)
	}
	return function.Call(values)
}
