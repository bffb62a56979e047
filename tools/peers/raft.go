// Runs five servers of etcd's Raft library in one process, in virtual time, with 1 to 10 ms links,
// 5% message loss, in-memory logs and one write in flight. Prints the best of several runs in
// delivered messages per CPU second. `splitbrain bench raft` also has disks, clients and a history.
package main

import (
	"container/heap"
	"fmt"
	"io"
	"log"
	"math/rand"
	"syscall"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

const (
	servers   = 5
	runs      = 15
	tickUs    = 10_000
	heartbeat = 5
	election  = 15
	lastUs    = 120_000_000
	lossPct   = 5
)

// An event without a message is a tick of all servers.
type event struct {
	atUs    int64
	message *raftpb.Message
}

type queue []event

func (q queue) Len() int           { return len(q) }
func (q queue) Less(a, b int) bool { return q[a].atUs < q[b].atUs }
func (q queue) Swap(a, b int)      { q[a], q[b] = q[b], q[a] }
func (q *queue) Push(one any)      { *q = append(*q, one.(event)) }
func (q *queue) Pop() any {
	last := len(*q) - 1
	one := (*q)[last]
	*q = (*q)[:last]
	return one
}

type cluster struct {
	nodes     []*raft.RawNode
	logs      []*raft.MemoryStorage
	events    queue
	nowUs     int64
	delivered int
	written   int
	inFlight  bool
}

func newCluster() *cluster {
	c := &cluster{}
	peers := make([]raft.Peer, servers)
	for i := range peers {
		peers[i].ID = uint64(i + 1)
	}
	for _, peer := range peers {
		storage := raft.NewMemoryStorage()
		node, err := raft.NewRawNode(&raft.Config{
			ID: peer.ID, ElectionTick: election, HeartbeatTick: heartbeat, Storage: storage,
			MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256, PreVote: true, CheckQuorum: true,
		})
		check(err)
		check(node.Bootstrap(peers))
		c.nodes = append(c.nodes, node)
		c.logs = append(c.logs, storage)
	}
	return c
}

// Processes a server's Ready state, and lets the leader propose the next write.
func (c *cluster) settle(i int) {
	node := c.nodes[i]
	for {
		for node.HasReady() {
			ready := node.Ready()
			if !raft.IsEmptyHardState(ready.HardState) {
				check(c.logs[i].SetHardState(ready.HardState))
			}
			check(c.logs[i].Append(ready.Entries))
			for m := range ready.Messages {
				if rand.Intn(100) >= lossPct {
					heap.Push(&c.events, event{c.nowUs + 1000 + rand.Int63n(9000), &ready.Messages[m]})
				}
			}
			for _, entry := range ready.CommittedEntries {
				if entry.Type == raftpb.EntryConfChange {
					var change raftpb.ConfChange
					check(change.Unmarshal(entry.Data))
					node.ApplyConfChange(change)
				} else if len(entry.Data) > 0 && node.BasicStatus().RaftState == raft.StateLeader {
					c.written++
					c.inFlight = false
				}
			}
			node.Advance(ready)
		}
		if c.inFlight || node.BasicStatus().RaftState != raft.StateLeader {
			return
		}
		c.inFlight = node.Propose([]byte("key=value")) == nil
	}
}

func (c *cluster) run() {
	heap.Push(&c.events, event{tickUs, nil})
	for c.nowUs < lastUs {
		next := heap.Pop(&c.events).(event)
		c.nowUs = next.atUs
		if next.message != nil {
			c.delivered++
			to := int(next.message.To) - 1
			_ = c.nodes[to].Step(*next.message)
			c.settle(to)
			continue
		}
		for i, node := range c.nodes {
			node.Tick()
			c.settle(i)
		}
		heap.Push(&c.events, event{c.nowUs + tickUs, nil})
	}
}

// Includes all threads, also those of the garbage collector.
func processorSeconds() float64 {
	var used syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &used))
	return float64(used.Utime.Nano()+used.Stime.Nano()) / 1e9
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})
	best, written := 0.0, 0
	for run := 0; run < runs; run++ {
		rand.Seed(int64(run))
		c := newCluster()
		begin := processorSeconds()
		c.run()
		if rate := float64(c.delivered)/(processorSeconds()-begin); rate > best {
			best = rate
		}
		written += c.written
	}
	fmt.Printf("{\"messagesPerSecond\": %.0f, \"writes\": %d}\n", best, written/runs)
}
