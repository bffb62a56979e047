// Raft, from Figure 2 of "In Search of an Understandable Consensus Algorithm" (Ongaro and
// Ousterhout, 2014), with the ReadIndex reads of §6.4 of Ongaro's dissertation.
// README.md says how it is checked and what it leaves out.
module raft {
  type Entry = { term: int, command: int }
  type Role = Follower | Candidate | Leader

  /// "Persistent state on all servers".
  type Stable = { term: int, votedFor: int, log: List[Entry] }

  type Body =
    | RequestVote({ lastIndex: int, lastTerm: int })
    | VoteReply(bool)
    | Append({ prevIndex: int, prevTerm: int, entries: List[Entry], commit: int, round: int })
    | AppendReply({ success: bool, matchIndex: int, round: int })
  type Message = { src: int, dst: int, term: int, body: Body }

  /// A read that arrived during `round`. `floor` is ghost state: the length of `history.log` then.
  type Read = { id: int, round: int, floor: int }

  type Server = {
    memory: Stable,
    // The state that the latest fsync will make durable, and the state that is durable.
    syncing: Stable,
    disk: Stable,
    // Messages that wait for the next fsync, and for the one in progress.
    held: Set[Message],
    covered: Set[Message],
    role: Role,
    commit: int,
    votes: Set[int],
    matchIndex: int -> int,
    round: int,
    ackedRound: int -> int,
    reads: Set[Read],
  }

  /// Ghost state, which only the invariants depend on.
  type History = {
    leaders: Set[{ term: int, id: int }],
    // The longest prefix that a leader has committed, and the highest index committed in each term.
    log: List[Entry],
    commits: int -> int,
    reads: Set[{ index: int, floor: int }],
  }

  pure val NO_VOTE = -1
  pure val NOOP = 0

  var servers: int -> Server
  /// Every message ever sent. Each can arrive at any later time, any number of times, or never.
  var network: Set[Message]
  /// The messages that have not arrived yet. It only steers `step`.
  var inFlight: Set[Message]
  var history: History

  // --- Logs and quorums ---

  pure def min(a: int, b: int): int = if (a < b) a else b
  pure def max(a: int, b: int): int = if (a > b) a else b

  pure def termAt(log: List[Entry], index: int): int =
    if (index == 0) 0 else if (index > log.length()) -1 else log[index - 1].term

  pure def lastTerm(log: List[Entry]): int = termAt(log, log.length())
  pure def prefix(log: List[Entry], count: int): List[Entry] = log.slice(0, count)

  pure def startsWith(log: List[Entry], start: List[Entry]): bool =
    start.length() <= log.length() and prefix(log, start.length()) == start

  def isQuorum(members: Set[int]): bool = 2 * members.size() > servers.keys().size()
  def peers(i: int): Set[int] = servers.keys().exclude(Set(i))

  // --- Rules ---

  /// §5.1: a later term makes any server a follower. A held acknowledgement is dropped, because the
  /// new leader may replace its entries before they reach the disk.
  pure def observeTerm(s: Server, term: int): Server =
    if (term <= s.memory.term) s
    else {
      ...s,
      memory: { ...s.memory, term: term, votedFor: NO_VOTE },
      role: Follower,
      reads: Set(),
      held: s.held.filter(m => match m.body { | AppendReply(_) => false | _ => true }),
    }

  /// §5.2: one vote in each term.
  pure def isVoteFree(s: Server, candidate: int): bool = Set(NO_VOTE, candidate).contains(s.memory.votedFor)

  /// §5.4.1: the candidate's log is at least as up to date as the voter's.
  pure def isUpToDate(log: List[Entry], index: int, term: int): bool =
    term > lastTerm(log) or (term == lastTerm(log) and index >= log.length())

  /// §5.3: the log has the entry that precedes the new ones.
  pure def isConsistent(log: List[Entry], index: int, term: int): bool = termAt(log, index) == term

  /// §5.3: only a conflicting entry is removed, with all that follow it.
  pure def store(log: List[Entry], prevIndex: int, entries: List[Entry]): List[Entry] =
    range(0, entries.length()).foldl(log, (stored, k) =>
      if (termAt(stored, prevIndex + k + 1) == entries[k].term) stored
      else prefix(stored, prevIndex + k).append(entries[k]))

  /// §5.4.2: a leader counts replicas only for an entry of its own term.
  pure def mayCount(s: Server, index: int): bool = termAt(s.memory.log, index) == s.memory.term

  /// A round means nothing outside the term of its request, so a stale request confirms none.
  pure def roundToEcho(isStale: bool, round: int): int = if (isStale) 0 else round

  /// Figure 2: persistent state is "updated on stable storage before responding to RPCs".
  pure def isDurable(s: Server): bool = s.memory == s.disk

  /// Dissertation §6.4, step 3: a quorum has acknowledged a round that began after the read arrived.
  def isConfirmed(i: int, read: Read): bool =
    isQuorum(peers(i).filter(j => servers.get(i).ackedRound.get(j) > read.round).union(Set(i)))

  /// A server that starts with `memory`, which may be only in the page cache.
  pure def boot(ids: Set[int], memory: Stable, disk: Stable): Server = {
    memory: memory, syncing: disk, disk: disk, held: Set(), covered: Set(),
    role: Follower, commit: 0, votes: Set(), matchIndex: ids.mapBy(_ => 0),
    round: 0, ackedRound: ids.mapBy(_ => 0), reads: Set(),
  }

  // --- Effects that the actions share ---

  action effect(i: int, s: Server, sent: Set[Message], arrived: Set[Message], h: History): bool = all {
    servers' = servers.set(i, s),
    network' = network.union(sent),
    inFlight' = inFlight.exclude(arrived).union(sent),
    history' = h,
  }

  action update(i: int, s: Server): bool = effect(i, s, Set(), Set(), history)

  action reply(request: Message, s: Server, body: Body): bool = {
    val m = { src: request.dst, dst: request.src, term: s.memory.term, body: body }
    if (isDurable(s)) effect(m.src, s, Set(m), Set(request), history)
    else if (s.memory == s.syncing) effect(m.src, { ...s, covered: s.covered.union(Set(m)) }, Set(), Set(request), history)
    else effect(m.src, { ...s, held: s.held.union(Set(m)) }, Set(), Set(request), history)
  }

  // --- Actions ---

  action initWith(count: int): bool = {
    val ids = 0.to(count - 1)
    val empty = { term: 0, votedFor: NO_VOTE, log: [] }
    all {
      servers' = ids.mapBy(_ => boot(ids, empty, empty)),
      network' = Set(),
      inFlight' = Set(),
      history' = { leaders: Set(), log: [], commits: Map(), reads: Set() },
    }
  }

  action campaign(i: int): bool = {
    val s = servers.get(i)
    val term = s.memory.term + 1
    val later = observeTerm(s, term)
    val body = RequestVote({ lastIndex: s.memory.log.length(), lastTerm: lastTerm(s.memory.log) })
    all {
      s.role != Leader,
      update(i, {
        ...later,
        memory: { ...later.memory, votedFor: i },
        role: Candidate,
        votes: Set(i),
        held: later.held.union(peers(i).map(j => { src: i, dst: j, term: term, body: body })),
      }),
    }
  }

  action becomeLeader(i: int): bool = {
    val s = servers.get(i)
    val zeros = servers.keys().mapBy(_ => 0)
    all {
      s.role == Candidate,
      isQuorum(s.votes),
      effect(i, { ...s, role: Leader, matchIndex: zeros, round: 0, ackedRound: zeros }, Set(), Set(),
        { ...history, leaders: history.leaders.union(Set({ term: s.memory.term, id: i })) }),
    }
  }

  action propose(i: int, command: int): bool = {
    val s = servers.get(i)
    val log = s.memory.log.append({ term: s.memory.term, command: command })
    all { s.role == Leader, update(i, { ...s, memory: { ...s.memory, log: log } }) }
  }

  action startRound(i: int): bool = {
    val s = servers.get(i)
    all { s.role == Leader, update(i, { ...s, round: s.round + 1 }) }
  }

  /// A leader may send any part of its log, even before its own fsync (dissertation §10.2.1).
  action replicate(i: int, j: int, prevIndex: int, count: int): bool = {
    val s = servers.get(i)
    val log = s.memory.log
    val body = Append({
      prevIndex: prevIndex,
      prevTerm: termAt(log, prevIndex),
      entries: log.slice(prevIndex, prevIndex + count),
      commit: s.commit,
      round: s.round,
    })
    all {
      s.role == Leader,
      i != j,
      prevIndex + count <= log.length(),
      effect(i, s, Set({ src: i, dst: j, term: s.memory.term, body: body }), Set(), history),
    }
  }

  action receive(m: Message): bool = {
    val i = m.dst
    val s = observeTerm(servers.get(i), m.term)
    val isStale = m.term < s.memory.term
    all {
      network.contains(m),
      match m.body {
        | RequestVote(request) =>
          if (not(isStale) and isVoteFree(s, m.src) and isUpToDate(s.memory.log, request.lastIndex, request.lastTerm))
            reply(m, { ...s, memory: { ...s.memory, votedFor: m.src } }, VoteReply(true))
          else reply(m, s, VoteReply(false))
        | VoteReply(isGranted) => {
          val counts = not(isStale) and isGranted and s.role == Candidate
          effect(i, if (counts) { ...s, votes: s.votes.union(Set(m.src)) } else s, Set(), Set(m), history)
        }
        | Append(request) => {
          val round = roundToEcho(isStale, request.round)
          val rejection = AppendReply({ success: false, matchIndex: 0, round: round })
          val lastNew = request.prevIndex + request.entries.length()
          if (isStale) reply(m, s, rejection)
          else if (not(isConsistent(s.memory.log, request.prevIndex, request.prevTerm)))
            reply(m, { ...s, role: Follower }, rejection)
          else
            reply(m, {
              ...s,
              role: Follower,
              memory: { ...s.memory, log: store(s.memory.log, request.prevIndex, request.entries) },
              commit: max(s.commit, min(request.commit, lastNew)),
            }, AppendReply({ success: true, matchIndex: lastNew, round: round }))
        }
        | AppendReply(response) =>
          effect(i,
            if (isStale or s.role != Leader) s
            else {
              ...s,
              matchIndex: s.matchIndex.setBy(m.src, old => max(old, response.matchIndex)),
              ackedRound: s.ackedRound.setBy(m.src, old => max(old, response.round)),
            },
            Set(), Set(m), history)
      },
    }
  }

  /// The leader counts itself only if the entry is on its disk.
  action commitUpTo(i: int, index: int): bool = {
    val s = servers.get(i)
    val holders = servers.keys().filter(j =>
      if (j == i) termAt(s.disk.log, index) == termAt(s.memory.log, index)
      else s.matchIndex.get(j) >= index)
    all {
      s.role == Leader,
      s.commit < index and index <= s.memory.log.length(),
      mayCount(s, index),
      isQuorum(holders),
      effect(i, { ...s, commit: index }, Set(), Set(), {
        ...history,
        log: if (index > history.log.length()) history.log.concat(s.memory.log.slice(history.log.length(), index)) else history.log,
        commits: history.commits.put(s.memory.term, index),
      }),
    }
  }

  action beginRead(i: int, id: int): bool = {
    val s = servers.get(i)
    val read = { id: id, round: s.round, floor: history.log.length() }
    all { s.role == Leader, update(i, { ...s, reads: s.reads.union(Set(read)) }) }
  }

  /// Serves a read from the state at the commit index. The leader has committed in its term (step 1).
  action serveRead(i: int, id: int): bool = {
    val s = servers.get(i)
    val served = s.reads.filter(read => read.id == id)
    all {
      served != Set(),
      termAt(s.memory.log, s.commit) == s.memory.term,
      served.forall(read => isConfirmed(i, read)),
      effect(i, { ...s, reads: s.reads.exclude(served) }, Set(), Set(),
        { ...history, reads: history.reads.union(served.map(read => { index: s.commit, floor: read.floor })) }),
    }
  }

  action beginSync(i: int): bool = {
    val s = servers.get(i)
    update(i, { ...s, syncing: s.memory, covered: s.held, held: Set() })
  }

  action endSync(i: int): bool = {
    val s = servers.get(i)
    effect(i, { ...s, disk: s.syncing, covered: Set() }, s.covered, Set(), history)
  }

  /// A kill keeps the unsynced writes, and a power loss does not.
  action restart(i: int, memory: Stable): bool = {
    val s = servers.get(i)
    all {
      memory == s.memory or memory == s.disk,
      update(i, boot(servers.keys(), memory, s.disk)),
    }
  }

  action init = initWith(3)

  action diskStep = {
    nondet i = servers.keys().oneOf()
    val s = servers.get(i)
    if (s.syncing != s.disk or s.covered != Set()) endSync(i)
    else all { s.memory != s.disk or s.held != Set(), beginSync(i) }
  }

  action deliveryStep = { nondet m = inFlight.oneOf() receive(m) }

  action leaderStep = {
    nondet i = servers.keys().filter(j => servers.get(j).role != Follower).oneOf()
    val s = servers.get(i)
    val last = s.memory.log.length()
    if (s.role == Candidate) becomeLeader(i)
    else {
      nondet die = 1.to(8).oneOf()
      if (die == 1) propose(i, last + 1)
      else if (die == 2) beginRead(i, s.round)
      else if (die == 3) all { s.reads != Set(), startRound(i) }
      else if (die == 4) { nondet read = s.reads.oneOf() serveRead(i, read.id) }
      else if (die == 5) { nondet index = (s.commit + 1).to(last).oneOf() commitUpTo(i, index) }
      else if (die == 6) all { lastTerm(s.memory.log) < s.memory.term, propose(i, NOOP) }
      else {
        nondet j = peers(i).oneOf()
        nondet prevIndex = Set(s.matchIndex.get(j), max(0, last - 1)).oneOf()
        nondet count = Set(1, last - prevIndex).oneOf()
        replicate(i, j, prevIndex, count)
      }
    }
  }

  /// Any action, with odds that let a random walk get as far as commits, reads and new leaders.
  action step = {
    nondet die = 1.to(50).oneOf()
    nondet i = servers.keys().oneOf()
    if (die == 1) { nondet memory = Set(servers.get(i).memory, servers.get(i).disk).oneOf() restart(i, memory) }
    else if (die == 2 and network != Set()) { nondet m = network.oneOf() receive(m) }
    else if (die <= 4 or (inFlight == Set() and servers.keys().forall(j => servers.get(j).role == Follower))) campaign(i)
    else any { diskStep, deliveryStep, leaderStep }
  }

  // --- Steps of the directed runs, which name a message by its link and term ---

  action deliverFrom(messages: Set[Message], i: int, j: int, term: int): bool = {
    nondet m = messages.filter(one => one.src == i and one.dst == j and one.term == term).oneOf()
    receive(m)
  }

  action deliver(i: int, j: int): bool = deliverFrom(inFlight, i, j, servers.get(i).memory.term)
  action deliverLate(i: int, j: int, term: int): bool = deliverFrom(inFlight, i, j, term)
  action deliverAgain(i: int, j: int, term: int): bool = deliverFrom(network, i, j, term)
  action kill(i: int): bool = restart(i, servers.get(i).memory)
  action losePower(i: int): bool = restart(i, servers.get(i).disk)
  def isBeforeTerm(i: int, term: int): bool = servers.get(i).memory.term < term

  // --- Invariants: Figure 3, and linearizable reads ---

  val electionSafety = history.leaders.map(leader => leader.term).size() == history.leaders.size()

  val logMatching = servers.keys().forall(i => servers.keys().forall(j => i >= j or {
    val a = servers.get(i).memory.log
    val b = servers.get(j).memory.log
    1.to(min(a.length(), b.length())).forall(index =>
      termAt(a, index) == termAt(b, index) implies
        a[index - 1] == b[index - 1] and termAt(a, index - 1) == termAt(b, index - 1))
  }))

  val leaderCompleteness = servers.keys().forall(i => {
    val s = servers.get(i)
    s.role == Leader implies history.commits.keys().forall(term =>
      term <= s.memory.term implies startsWith(s.memory.log, prefix(history.log, history.commits.get(term))))
  })

  val stateMachineSafety = servers.keys().forall(i => {
    val s = servers.get(i)
    s.commit <= s.memory.log.length() and startsWith(history.log, prefix(s.memory.log, s.commit))
  })

  /// A read reflects every entry that was committed before it arrived.
  val readsAreFresh = history.reads.forall(read => read.index >= read.floor)

  // --- Witnesses, which show that the walks get far enough to test the invariants ---

  val committedInTwoTerms = history.commits.keys().size() > 1
  val servedRead = history.reads != Set()

  // --- Observations, which compare a recorded server with the specification ---

  def hasState(i: int, memory: Stable, role: Role, commit: int): bool = {
    val s = servers.get(i)
    s.memory == memory and s.role == role and s.commit == commit
  }

  def wasSent(m: Message): bool = network.contains(m)

  def hasCommitted(i: int, command: int): bool = {
    val s = servers.get(i)
    prefix(s.memory.log, s.commit).select(entry => entry.command == command) != []
  }
}
