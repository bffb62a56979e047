// Two-phase commit with presumed abort, from "Transaction Management in the R* Distributed Database
// Management System" (Mohan, Lindsay and Obermarck, 1986, §2 and §3). It covers one client request.
// Each copy of the request that reaches the coordinator may start a transaction. Read-only votes
// are from §3 too, and one-phase commit is from X/Open XA.
// README.md says how it is checked and what it leaves out.
module twoPhaseCommit {
  type Kind = PrepareRecord | CommitRecord | AbortRecord | EndRecord
  type Record = { tx: int, kind: Kind }
  /// The first `synced` records survive any crash.
  type Log = { records: List[Record], synced: int }

  /// `rm` is the resource manager that sends or receives it. The other end is the coordinator.
  type Message = { tx: int, rm: int, body: Body }
  type Body = Prepare | Yes | ReadOnly | Commit | Abort | Ack | OnePhase | Refused

  /// A transaction that the coordinator has aborted, ended or lost in a crash is `Unknown`.
  /// A `Delegated` one is decided by its only participant.
  type Phase = Active | Delegated | Committing | Unknown
  /// `replies` has the yes votes while it is active, and then the acknowledgements.
  /// `readers` are the participants that change nothing, and take no part in the second phase.
  type Transaction = { phase: Phase, participants: Set[int], readers: Set[int], replies: Set[int] }
  type Branch = Working | Prepared | Committed | Aborted

  pure val COORDINATOR = 0

  var transactions: int -> Transaction
  /// By transaction and resource manager.
  var branches: (int, int) -> Branch
  var logs: int -> Log
  /// Every message ever sent. Each can arrive at any later time, any number of times, or never.
  var network: Set[Message]
  /// The outcomes that the client has recorded: true for success.
  var answers: Set[bool]
  /// Ghost state: each outcome that a resource manager has ever applied to a prepared branch.
  var outcomes: Set[{ tx: int, isCommit: bool }]

  // --- Logs ---

  pure def has(records: List[Record], tx: int, kind: Kind): bool =
    records.select(record => record.tx == tx and record.kind == kind) != []

  def isLogged(node: int, tx: int, kind: Kind): bool = has(logs.get(node).records, tx, kind)

  def isDurable(node: int, tx: int, kind: Kind): bool = {
    val log = logs.get(node)
    has(log.records.slice(0, log.synced), tx, kind)
  }

  def write(node: int, tx: int, kind: Kind): int -> Log =
    logs.setBy(node, log => { ...log, records: log.records.append({ tx: tx, kind: kind }) })

  def wasSent(tx: int, rm: int, body: Body): bool = network.contains({ tx: tx, rm: rm, body: body })

  def wasEverSent(body: Body): bool = network.exists(m => m.body == body)

  val delegations = network.filter(m => m.body == OnePhase)

  /// A one-phase commit takes effect when its record is durable.
  val committedAlone = delegations.filter(m => isDurable(m.rm, m.tx, CommitRecord)).map(m => m.tx)

  // --- Rules ---

  /// A copy of the request starts a transaction only if no other is running or has committed.
  val isRequestNew = transactions.keys().forall(tx =>
    transactions.get(tx).phase == Unknown and not(isLogged(COORDINATOR, tx, CommitRecord)))

  /// A request that was reported as failed stays failed.
  val mayStillCommit = not(answers.contains(false))

  pure def haveAllVoted(t: Transaction): bool = t.replies == t.participants
  pure def haveAllAcknowledged(t: Transaction): bool = t.participants == t.replies

  /// §2: these three messages follow a forced write.
  def maySendYes(tx: int, rm: int): bool = isDurable(rm, tx, PrepareRecord)
  def maySendCommit(tx: int): bool = isDurable(COORDINATOR, tx, CommitRecord)
  def maySendAck(tx: int, rm: int): bool = isDurable(rm, tx, CommitRecord)

  def maySendRefused(tx: int, rm: int): bool = isDurable(rm, tx, AbortRecord)
  def maySendReadOnly(tx: int, rm: int): bool = transactions.get(tx).readers.contains(rm)

  /// §3: a transaction that changes nothing commits without a record.
  def hasOnlyRead(tx: int): bool = transactions.get(tx).participants.forall(rm => wasSent(tx, rm, ReadOnly))

  // --- Effects that the actions share ---

  action atCoordinator(tx: int, t: Transaction, newLogs: int -> Log): bool = all {
    transactions' = transactions.put(tx, t), logs' = newLogs,
    branches' = branches, network' = network, answers' = answers, outcomes' = outcomes,
  }

  action atParticipant(tx: int, rm: int, branch: Branch, newLogs: int -> Log): bool = all {
    branches' = branches.set((tx, rm), branch), logs' = newLogs,
    outcomes' =
      if (branches.get((tx, rm)) == Prepared) outcomes.union(Set({ tx: tx, isCommit: branch == Committed }))
      else outcomes,
    transactions' = transactions, network' = network, answers' = answers,
  }

  action communicate(sent: Set[Message], told: Set[bool]): bool = all {
    network' = network.union(sent), answers' = answers.union(told),
    transactions' = transactions, branches' = branches, logs' = logs, outcomes' = outcomes,
  }

  // --- Actions ---

  action initWith(count: int): bool = all {
    transactions' = Map(), branches' = Map(), network' = Set(), answers' = Set(), outcomes' = Set(),
    logs' = 0.to(count - 1).mapBy(_ => { records: [], synced: 0 }),
  }

  action begin(tx: int, participants: Set[int], readers: Set[int]): bool = all {
    isRequestNew,
    not(transactions.keys().contains(tx)),
    transactions' = transactions.put(tx, { phase: Active, participants: participants, readers: readers, replies: Set() }),
    branches' = participants.fold(branches, (known, rm) => known.put((tx, rm), Working)),
    logs' = logs, network' = network, answers' = answers, outcomes' = outcomes,
  }

  /// Any of these may be sent again. `Abort` is also the presumed answer to an inquiry (§3).
  action send(tx: int, rm: int, body: Body): bool = all {
    transactions.get(tx).participants.contains(rm),
    match body {
      | Prepare => transactions.get(tx).phase == Active and not(wasEverSent(OnePhase))
      | Yes => maySendYes(tx, rm)
      | ReadOnly => maySendReadOnly(tx, rm)
      | Commit => maySendCommit(tx)
      | Abort => transactions.get(tx).phase == Unknown
      | Ack => maySendAck(tx, rm)
      | OnePhase => transactions.get(tx).phase == Delegated
      | Refused => maySendRefused(tx, rm)
    },
    communicate(Set({ tx: tx, rm: rm, body: body }), Set()),
  }

  /// The coordinator counts a vote or an acknowledgement, if it is waiting for one.
  action receive(tx: int, rm: int, body: Body): bool = {
    val t = transactions.get(tx)
    val counts = ((body == Yes or body == ReadOnly) and t.phase == Active) or (body == Ack and t.phase == Committing)
    all {
      wasSent(tx, rm, body),
      atCoordinator(tx, if (counts) { ...t, replies: t.replies.union(Set(rm)) } else t, logs),
    }
  }

  action decideCommit(tx: int): bool = {
    val t = transactions.get(tx)
    all {
      t.phase == Active,
      haveAllVoted(t),
      mayStillCommit,
      atCoordinator(tx, { ...t, phase: Committing, replies: t.readers }, write(COORDINATOR, tx, CommitRecord)),
    }
  }

  /// After a no vote, a timeout or for any other reason. §3: it needs no record.
  action decideAbort(tx: int): bool = {
    val t = transactions.get(tx)
    all { t.phase == Active, atCoordinator(tx, { ...t, phase: Unknown }, logs) }
  }

  action forget(tx: int): bool = {
    val t = transactions.get(tx)
    all {
      t.phase == Committing,
      haveAllAcknowledged(t),
      atCoordinator(tx, { ...t, phase: Unknown }, write(COORDINATOR, tx, EndRecord)),
    }
  }

  /// All transactions of a request commit in the same number of phases.
  action delegate(tx: int, rm: int): bool = {
    val t = transactions.get(tx)
    all {
      t.phase == Active,
      t.participants == Set(rm),
      not(wasEverSent(Prepare)),
      mayStillCommit,
      transactions' = transactions.set(tx, { ...t, phase: Delegated }),
      network' = network.union(Set({ tx: tx, rm: rm, body: OnePhase })),
      branches' = branches, logs' = logs, answers' = answers, outcomes' = outcomes,
    }
  }

  /// The coordinator has no outcome to record.
  action release(tx: int): bool = {
    val t = transactions.get(tx)
    all {
      t.phase == Delegated or (t.phase == Active and hasOnlyRead(tx)),
      atCoordinator(tx, { ...t, phase: Unknown }, logs),
    }
  }

  action answer(isSuccess: bool): bool = all {
    if (isSuccess) committedAlone != Set() or transactions.keys().exists(tx => maySendCommit(tx) or hasOnlyRead(tx))
    else and {
      transactions.keys().forall(tx => not(isLogged(COORDINATOR, tx, CommitRecord))),
      delegations.forall(m => wasSent(m.tx, m.rm, Refused)),
    },
    communicate(Set(), Set(isSuccess)),
  }

  action prepare(tx: int, rm: int): bool = all {
    branches.get((tx, rm)) == Working,
    wasSent(tx, rm, Prepare),
    not(maySendReadOnly(tx, rm)),
    atParticipant(tx, rm, Prepared, write(rm, tx, PrepareRecord)),
  }

  action commitBranch(tx: int, rm: int): bool = all {
    branches.get((tx, rm)) == Prepared,
    wasSent(tx, rm, Commit),
    atParticipant(tx, rm, Committed, write(rm, tx, CommitRecord)),
  }

  /// Only the resource manager knows whether an earlier copy of the request has committed.
  action commitAlone(tx: int, rm: int): bool = all {
    branches.get((tx, rm)) == Working,
    wasSent(tx, rm, OnePhase),
    transactions.keys().forall(other => not(isLogged(rm, other, CommitRecord))),
    atParticipant(tx, rm, Committed, write(rm, tx, CommitRecord)),
  }

  /// A prepared branch waits for the decision. Any other may abort alone, and needs no record.
  action abortBranch(tx: int, rm: int, writesRecord: bool): bool = {
    val branch = branches.get((tx, rm))
    all {
      transactions.get(tx).participants.contains(rm),
      branch != Committed,
      branch == Prepared implies wasSent(tx, rm, Abort) and writesRecord,
      atParticipant(tx, rm, Aborted, if (writesRecord) write(rm, tx, AbortRecord) else logs),
    }
  }

  action sync(node: int, count: int): bool = {
    val log = logs.get(node)
    all {
      log.synced < count and count <= log.records.length(),
      logs' = logs.set(node, { ...log, synced: count }),
      transactions' = transactions, branches' = branches,
      network' = network, answers' = answers, outcomes' = outcomes,
    }
  }

  /// The node finds `count` records, syncs them, and rebuilds its state from them alone.
  action restart(node: int, count: int): bool = {
    val log = logs.get(node)
    val records = log.records.slice(0, count)
    all {
      log.synced <= count and count <= log.records.length(),
      logs' = logs.set(node, { records: records, synced: count }),
      transactions' =
        if (node != COORDINATOR) transactions
        else transactions.keys().mapBy(tx => {
          ...transactions.get(tx),
          phase: if (has(records, tx, CommitRecord) and not(has(records, tx, EndRecord))) Committing else Unknown,
          replies: transactions.get(tx).readers,
        }),
      branches' = branches.keys().mapBy(key =>
        if (key._2 != node) branches.get(key)
        else if (has(records, key._1, CommitRecord)) Committed
        else if (has(records, key._1, AbortRecord)) Aborted
        else if (has(records, key._1, PrepareRecord)) Prepared
        else Working),
      network' = network, answers' = answers, outcomes' = outcomes,
    }
  }

  action syncAll(node: int): bool = sync(node, logs.get(node).records.length())
  action kill(node: int): bool = restart(node, logs.get(node).records.length())
  action losePower(node: int): bool = restart(node, logs.get(node).synced)

  action init = initWith(3)

  action protocolStep(tx: int): bool = {
    val t = transactions.get(tx)
    nondet die = 1.to(15).oneOf()
    nondet rm = t.participants.oneOf()
    if (die <= 7) {
      val body = [Prepare, Yes, Commit, Abort, Ack, ReadOnly, Refused][die - 1]
      all { not(wasSent(tx, rm, body)), send(tx, rm, body) }
    }
    else if (die == 8) all {
      t.phase != Unknown and not(t.replies.contains(rm)),
      receive(tx, rm, if (t.phase != Active) Ack else if (t.readers.contains(rm)) ReadOnly else Yes),
    }
    else if (die == 9) prepare(tx, rm)
    else if (die == 10) commitBranch(tx, rm)
    else if (die == 11) all { branches.get((tx, rm)) == Prepared, abortBranch(tx, rm, true) }
    else if (die == 12) decideCommit(tx)
    else if (die == 13) forget(tx)
    else if (die == 14) any { delegate(tx, rm), commitAlone(tx, rm), release(tx) }
    else { nondet node = Set(COORDINATOR, rm).oneOf() syncAll(node) }
  }

  action faultStep(tx: int): bool = {
    nondet node = transactions.get(tx).participants.union(Set(COORDINATOR)).oneOf()
    val log = logs.get(node)
    any {
      { nondet count = log.synced.to(log.records.length()).oneOf() restart(node, count) },
      if (node == COORDINATOR) decideAbort(tx)
      else { nondet writesRecord = Bool.oneOf() abortBranch(tx, node, writesRecord) },
    }
  }

  action clientStep = any {
    begin(transactions.keys().size() + 1, transactions.get(1).participants, transactions.get(1).readers),
    { nondet isSuccess = Bool.oneOf() all { not(answers.contains(isSuccess)), answer(isSuccess) } },
  }

  /// Any action, with odds that let a random walk get as far as the end of a transaction.
  action step =
    if (transactions == Map()) any { begin(1, Set(1, 2), Set()), begin(1, Set(1, 2), Set(2)), begin(1, Set(1), Set()) }
    else {
      nondet die = 1.to(5).oneOf()
      nondet tx = transactions.keys().oneOf()
      if (die == 1) any { faultStep(tx), clientStep, protocolStep(tx) } else protocolStep(tx)
    }

  // --- Invariants ---

  val committed = outcomes.filter(outcome => outcome.isCommit).map(outcome => outcome.tx)
    .union(branches.keys().filter(key => isDurable(key._2, key._1, CommitRecord)).map(key => key._1))

  /// Once a branch has committed, every writer is committed or durably prepared, and none aborts.
  val atomicity = committed.forall(tx => and {
    not(outcomes.contains({ tx: tx, isCommit: false })),
    transactions.get(tx).participants.exclude(transactions.get(tx).readers).forall(rm =>
      branches.get((tx, rm)) != Aborted and (isDurable(rm, tx, PrepareRecord) or isDurable(rm, tx, CommitRecord))),
  })

  val atMostOnce = committed.size() <= 1
  val failureHasNoEffect = answers.contains(false) implies committed == Set()

  val successIsDurable = answers.contains(true) implies transactions.keys().exists(tx => or {
    isDurable(COORDINATOR, tx, CommitRecord) and not(outcomes.contains({ tx: tx, isCommit: false })),
    transactions.get(tx).participants.exclude(transactions.get(tx).readers).forall(rm => isDurable(rm, tx, CommitRecord)),
  })

  // --- Witnesses, which show that the walks get far enough to test the invariants ---

  val endedTransaction = transactions.keys().exists(tx => isLogged(COORDINATOR, tx, EndRecord))
  val committedRetry = committed.exists(tx => tx > 1)

  // --- Observations, which compare a recorded node with the specification ---

  def isCommitted(tx: int, rm: int): bool =
    branches.get((tx, rm)) == Committed and (wasSent(tx, rm, OnePhase) implies committedAlone.contains(tx))
}
