// Not a Raft: one Paxos register that holds the whole log, behind the interface of the lab.
// The test edits this file into the layouts of other years, and adds mistakes.
package raft

import (
	"bytes"
	"fmt"
	"math/rand"
	"strings"
	"sync"
	"time"

	"6.5840/labgob"
	"6.5840/labrpc"
	"6.5840/raftapi"
	"6.5840/tester1"
)

type Register struct {
	Promised, Accepted int
	Log                []string
}

// Proposal is Paxos's first phase if Log is empty, and otherwise its second.
type Proposal struct {
	Ballot        int
	Log           []string
	SnapshotIndex int
	Snapshot      []byte
}

type Paxos struct {
	mu        sync.Mutex
	peers     []*labrpc.ClientEnd
	me, won   int
	starts    int
	persister *tester.Persister
	register  Register
	// The latest snapshot of any server.
	latest   Proposal
	commands chan string
}

func Make(peers []*labrpc.ClientEnd, me int,
	persister *tester.Persister, applyCh chan raftapi.ApplyMsg) *Paxos {
	fmt.Println("debug output on stdout")
	p := &Paxos{peers: peers, me: me, won: -1, persister: persister, commands: make(chan string, 1000)}
	decoder := labgob.NewDecoder(bytes.NewReader(persister.ReadRaftState()))
	decoder.Decode(&p.register)
	decoder.Decode(&p.latest.SnapshotIndex)
	p.latest.Snapshot = persister.ReadSnapshot()
	go p.run(p.latest.SnapshotIndex, applyCh)
	return p
}

func (p *Paxos) GetState() (int, bool) { return p.won, p.won == p.register.Promised }

func (p *Paxos) Start(command interface{}) (int, int, bool) {
	// A refusal sends the client to another server, which has to catch up.
	if p.starts++; p.starts%6 == 0 {
		return 0, 0, false
	}
	p.commands <- command.(string)
	return 0, 0, true
}

func (p *Paxos) Snapshot(index int, snapshot []byte) {
	p.keep(index, snapshot)
}

func (p *Paxos) keep(index int, snapshot []byte) {
	if index > p.latest.SnapshotIndex {
		p.latest = Proposal{SnapshotIndex: index, Snapshot: snapshot}
	}
}

func (p *Paxos) Vote(args *Proposal, reply *Register) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.keep(args.SnapshotIndex, args.Snapshot)
	if args.Ballot >= p.register.Promised {
		p.register.Promised = args.Ballot
		if len(args.Log) > 0 {
			p.register.Accepted, p.register.Log = args.Ballot, args.Log
		}
	}
	var state bytes.Buffer
	encoder := labgob.NewEncoder(&state)
	encoder.Encode(p.register)
	encoder.Encode(p.latest.SnapshotIndex)
	p.persister.Save(state.Bytes(), p.latest.Snapshot)
	*reply = p.register
}

// ask returns the latest log of a majority that has voted for the ballot.
func (p *Paxos) ask(ballot int, log []string) ([]string, bool) {
	args := Proposal{ballot, log, p.latest.SnapshotIndex, p.latest.Snapshot}
	votes := make(chan Register, len(p.peers))
	for _, peer := range p.peers {
		go func(peer *labrpc.ClientEnd) {
			var reply Register
			if peer.Call("Paxos.Vote", &args, &reply) && reply.Promised == ballot {
				votes <- reply
			}
		}(peer)
	}
	var best Register
	for count := 0; 2*count <= len(p.peers); count++ {
		select {
		case vote := <-votes:
			if vote.Accepted > best.Accepted {
				best = vote
			}
		case <-time.After(300 * time.Millisecond):
			return nil, false
		}
	}
	return best.Log, true
}

// choose retries until the log has the commands.
func (p *Paxos) choose(commands []string) []string {
	for ; ; time.Sleep(time.Duration(rand.Intn(300)) * time.Millisecond) {
		// The clock keeps a restarted server from using a ballot again.
		ballot := int(time.Now().UnixMilli())*len(p.peers) + p.me
		log, isPromised := p.ask(ballot, nil)
		if !isPromised {
			continue
		}
		p.won = ballot
		for len(p.commands) > 0 {
			commands = append(commands, <-p.commands)
		}
		for _, command := range commands {
			if !strings.Contains(strings.Join(log, "\n"), command) {
				log = append(log, command)
			}
		}
		if _, isChosen := p.ask(ballot, log); isChosen {
			return log
		}
	}
}

func (p *Paxos) run(applied int, applyCh chan raftapi.ApplyMsg) {
	for command := range p.commands {
		// A snapshot that is older than the commands cannot hide their results.
		latest := p.latest
		log := p.choose([]string{command})
		if latest.SnapshotIndex > applied {
			applied = latest.SnapshotIndex
			applyCh <- raftapi.ApplyMsg{SnapshotValid: true, SnapshotIndex: applied, Snapshot: latest.Snapshot}
		}
		for ; applied < len(log); applied++ {
			applyCh <- raftapi.ApplyMsg{CommandValid: true, CommandIndex: applied + 1, Command: log[applied]}
		}
	}
}
