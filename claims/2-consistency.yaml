title:
  en: System consistency
  zh: 系统一致性
sections:
  - title:
      en: Basic requirements
      zh: 基本要求
    terms: [可终止性, 共识性, 合法性]
    claims:
      - id: 25
        text:
          en: 'Termination: after the faults end, every client gets a result within a bounded time.'
          zh: 可终止性：故障结束后，每个客户端都能在有限时间内得到结果。
        reason:
          en: Once a majority can communicate again, it has or elects a leader, which commits the requests that the clients retry.
          zh: 只要多数派恢复通信，就会有领导者来提交客户端重试的请求。
        scenarios: [consensus-termination-after-heal]
        subject:
          properties: [liveness]
        events:
          - kind: mark
            name: leader
            where: { term: 2 }
            text:
              en: The servers that can still communicate elect {node}.
              zh: 仍能互相通信的服务器选出了 {node}。
      - id: 26
        text:
          en: 'Termination is not unconditional: without a majority, neither writes nor reads complete.'
          zh: 可终止性是有条件的：失去多数派后，读写都无法完成。
        reason:
          en: A commit and the confirmation of a read each need three of the five servers, and only two are up.
          zh: 提交写入和确认读取都需要五台中的三台，而现在只剩两台。
        scenarios: [consensus-termination-no-quorum]
        subject:
          focus: { kind: entry, index: 3 }
        events:
          - kind: mark
            name: replicate
            node: s1
            where: { index: 3, copies: 2 }
            text:
              en: The next write is on only 2 of 5 servers, so s1 cannot commit it.
              zh: 新的写入只存到了 5 台中的 2 台，s1 无法提交。
          - kind: completed
            name: write
            node: c1
            where: { status: info }
            text:
              en: c1 times out, and does not know whether its write will take effect.
              zh: c1 等到超时，不知道这次写入是否会生效。
          - kind: completed
            name: read
            node: c2
            where: { status: fail }
            text:
              en: c2's read fails too, because no majority confirms the leader.
              zh: 没有多数派为领导者作证，c2 的读取也失败了。
      - id: 27
        text:
          en: 'Agreement: all servers reach the same decision for each position in the log.'
          zh: 共识性：所有服务器对日志的每个位置做出相同的决定。
        reason:
          en: An entry is committed only when a majority has it, and no server that lacks it can win a later election.
          zh: 条目存到多数派才算提交，而缺少它的服务器不可能赢得之后的选举。
        scenarios: [consensus-agreement]
        subject:
          properties: [state-machine-safety]
        events:
          - kind: mark
            name: commit
            where: { role: leader }
            text:
              en: '{node} commits index {index} once a majority has stored it.'
              zh: 多数派保存之后，{node} 才提交索引 {index}。
          - kind: mark
            name: commit
            where: { role: follower }
            text:
              en: The follower {node} learns of the decision, and commits the same entries.
              zh: 跟随者 {node} 得知这一决定，提交了相同的条目。
      - id: 28
        text:
          en: When two cinemas sell the last ticket at once, consensus orders the sales and only the first succeeds.
          zh: 两家影院同时出售最后一张票时，共识为两笔交易排定先后，只有第一笔成功。
        reason:
          en: The leader puts both sales into one log, so the second runs after the first and finds no ticket left.
          zh: 领导者把两笔销售排进同一份日志，第二笔在第一笔之后执行，票已经没有了。
        scenarios: [two-cinemas-last-ticket]
        subject:
          focus: { kind: operations }
        events:
          - kind: mark
            name: append
            node: n2
            where: { index: 3 }
            text:
              en: The leader puts c1's sale at index 3 of its log.
              zh: 领导者把 c1 的售票请求排在日志索引 3。
          - kind: mark
            name: append
            node: n2
            where: { index: 4 }
            text:
              en: c2's sale arrives just after it, and gets index 4.
              zh: c2 的请求紧随其后，排在索引 4。
          - kind: completed
            name: cas
            node: c1
            where: { status: ok }
            text:
              en: c1 sells the last ticket.
              zh: c1 卖出了最后一张票。
          - kind: completed
            name: cas
            node: c2
            where: { status: fail }
            text:
              en: c2's sale fails, because the count is already 0.
              zh: 余票已是 0，c2 售票失败。
      - id: 29
        text:
          en: 'Validity: every decided value is one that a participant proposed.'
          zh: 合法性：被选定的值一定是某个参与者提出过的。
        reason:
          en: A leader proposes only a client's request, a value that an earlier leader proposed, or a no-op that fills a gap.
          zh: 领导者只会提议客户端的请求、前任提议过的值，或用来填补空位的空操作。
        scenarios: [paxos-validity]
        subject:
          properties: [validity]
        isExcerpt: true
        events:
          - kind: sent
            name: Accept
            node: n5
            where: { slots.0: 1 }
            text:
              en: 'The new leader n5 invents no value for slot 1: it proposes the one that n1 proposed in ballot {values.0.madeIn}.'
              zh: 新领导者 n5 没有为槽位 1 另造新值，而是沿用 n1 在提案编号 {values.0.madeIn} 中提议的值。
          - kind: sent
            name: Accept
            node: n5
            where: { values.0.command.f: write }
            text:
              en: 'The majority that elected n5 had no value for slot {slots.0}, so n5 proposes the write of a client: x = {values.0.command.value}.'
              zh: 选出 n5 的多数派在槽位 {slots.0} 上没有值，于是 n5 提议客户端请求的写入 x = {values.0.command.value}。
          - kind: completed
            name: write
            where: { status: ok }
            text:
              en: The chosen value is the one that {node} requested, x = {input}, so {node} gets its acknowledgement.
              zh: 被选定的正是 {node} 请求的 x = {input}，{node} 因此收到确认。
          - kind: picture
            name: end
            text:
              en: After many faults and leaders, each chosen slot still holds a request of a client or a no-op.
              zh: 历经多次故障和领导者更替，每个已选定的槽位里仍然只有客户端的请求或空操作。
      - id: 30
        text:
          en: After two cinemas each sell 1,000 of 10,000 tickets, both read 8,000, even though the leader crashes.
          zh: 两家影院从一万张票中各售出一千张后，即使领导者崩溃，双方读到的余票都是八千张。
        reason:
          en: Both sales go through one log, and a client's session keeps a retried sale from being applied twice.
          zh: 两笔销售都经过同一份日志，客户端会话又保证重试的请求不会执行两次。
        scenarios: [ten-thousand-tickets]
        subject:
          focus: { kind: operations }
        events:
          - kind: mark
            name: leader
            where: { term: 2 }
            text:
              en: '{node} takes over as leader, while both cinemas keep retrying.'
              zh: '{node} 接任领导者，两家影院仍在重试。'
          - kind: completed
            name: read
            node: c2
            where: { output: 8000 }
            text:
              en: c2 reads 8,000, so each sale was counted once.
              zh: c2 读到 8000，每笔销售恰好计入一次。
          - kind: completed
            name: read
            node: c1
            where: { output: 8000 }
            text:
              en: c1 reads the same number.
              zh: c1 读到的也是 8000。
  - title:
      en: Linearizability
      zh: 线性一致性
    terms: [强一致性, 原子一致性, 严格一致性, 写后读]
    claims:
      - id: 31
        text:
          en: A linearizable operation takes effect between its call and its return; this stale read violates that.
          zh: 线性一致的操作在调用与返回之间的某一刻生效；这里的过期读违反了这一点。
        reason:
          en: The write of 20 returned before the read began, so no order that respects real time lets the read return 10.
          zh: 写入 20 在读取开始之前就已返回，任何符合真实时间的顺序都不可能让这次读取得到 10。
        card:
          en: Linearizability
          zh: 线性一致性
        scenarios: [showcase]
        subject:
          focus: { kind: operations }
          properties: [linearizable]
        events:
          - kind: completed
            name: write
            node: c1
            where: { input: 20 }
            text:
              en: c1's write of x = 20 returns, so it has taken effect by now.
              zh: c1 写入 x = 20 已返回，说明它此刻已经生效。
          - kind: mark
            name: read
            node: n1
            text:
              en: The isolated n1 has missed that write, but answers c2 from its own state.
              zh: 被隔离的 n1 错过了这次写入，却仍用本地状态应答 c2。
      - id: 32
        text:
          en: A read after a write returns the new value, and so does every later read.
          zh: 写入完成后的读取返回新值，此后的读取也都如此。
        reason:
          en: Every read waits for all that was committed before it began, and the commit index never goes back.
          zh: 每次读取都要等到它开始之前提交的内容全部应用，而提交位置从不后退。
        scenarios: [lin-read-after-write]
        subject:
          focus: { kind: operations }
        events:
          - kind: completed
            name: write
            node: c1
            where: { input: 2 }
            text:
              en: c1's write of x = 2 is acknowledged.
              zh: c1 写入 x = 2，并收到确认。
          - kind: sent
            name: ReadIndexRequest
            node: s3
            text:
              en: The follower s3 gets a read, and first asks the leader how far the log is committed.
              zh: 跟随者 s3 收到读请求，先询问领导者：日志提交到哪里了？
          - kind: sent
            name: ReadIndexReply
            node: s1
            to: s3
            text:
              en: A majority has confirmed that s1 still leads, so s1 tells s3 to apply the log up to index {readIndex}.
              zh: 多数派确认 s1 仍是领导者，于是 s1 告诉 s3：须先应用到索引 {readIndex}。
          - kind: completed
            name: read
            node: c2
            where: { output: 2 }
            text:
              en: c2 reads the new value 2 from the follower.
              zh: c2 从跟随者读到了新值 2。
          - kind: completed
            name: read
            node: c1
            where: { output: 2 }
            text:
              en: A later read also returns 2.
              zh: 之后的读取同样返回 2。
      - id: 33
        text:
          en: 'Real-time order spans keys: a client that sees the later write also sees the earlier one.'
          zh: 实时顺序跨键成立：读到较晚写入的客户端也一定能读到较早的写入。
        reason:
          en: The writes of all keys share one log, so a server that has applied the write of B has also applied the earlier write of A.
          zh: 所有键的写入共用一份日志，应用了 B 的写入，就一定已经应用了更早的 A。
        scenarios: [lin-cross-key-realtime]
        subject:
          focus: { kind: operations }
        events:
          - kind: completed
            name: write
            node: c1
            where: { key: A, input: 1 }
            text:
              en: The write of A = 1 returns before the write of B begins.
              zh: A = 1 写入完成之后，对 B 的写入才开始。
          - kind: mark
            name: append
            where: { role: leader }
            text:
              en: The leader puts the write of B at index {index}, after that of A.
              zh: 领导者把 B 的写入排在 A 之后，位于索引 {index}。
          - kind: completed
            name: read
            node: c2
            where: { key: B, output: 1 }
            text:
              en: c2 sees the later write, B = 1.
              zh: c2 读到了较晚写入的 B = 1。
          - kind: completed
            name: read
            node: c2
            where: { key: A, output: 1 }
            text:
              en: So c2 must also see A = 1, and it does.
              zh: 因此 c2 必须也读到 A = 1，结果正是如此。
      - id: 34
        text:
          en: Concurrent operations may take effect in any order, but all clients observe the same one.
          zh: 并发操作可以按任意顺序生效，但所有客户端看到的顺序相同。
        reason:
          en: The leader gives each concurrent write one position in the log, and every server applies them in that order.
          zh: 领导者给每个并发写入分配唯一的日志位置，所有服务器都按这个顺序应用。
        scenarios: [lin-concurrent-single-order]
        subject:
          focus: { kind: operations }
          properties: [linearizable]
        events:
          - kind: mark
            name: append
            where: { role: leader, index: 8 }
            text:
              en: Several clients send requests at once. The leader gives one of them index 8.
              zh: 多个客户端同时发来请求，领导者把其中一个排在索引 8。
          - kind: mark
            name: append
            where: { role: leader, index: 9 }
            text:
              en: The next to arrive gets index 9, which fixes the order of the two.
              zh: 下一个到达的排在索引 9，两者的先后就此确定。
          - kind: mark
            name: apply
            where: { index: 9 }
            text:
              en: '{node} applies index 9 after index 8, as every server does.'
              zh: '{node} 先应用索引 8，再应用索引 9，每台服务器都是如此。'
  - title:
      en: Sequential consistency
      zh: 顺序一致性
    claims:
      - id: 35
        text:
          en: Sequential consistency gives all clients one order of operations, which need not match real time.
          zh: 顺序一致性让所有客户端看到同一操作顺序，但该顺序不必符合真实时间。
        reason:
          en: The read can be ordered before c3's write without changing any client's own order; only real time forbids that.
          zh: 把这次读取排到 c3 的写入之前，不会打乱任何客户端自己的顺序，违背的只是真实时间。
        card:
          en: Sequential consistency
          zh: 顺序一致性
        scenarios: [sequential-not-linearizable]
        subject:
          focus: { kind: operations }
          properties: [sequential, linearizable]
        events:
          - kind: completed
            name: write
            node: c1
            where: { input: 9 }
            text:
              en: c1 writes x = 9.
              zh: c1 写入 x = 9。
          - kind: completed
            name: write
            node: c3
            where: { input: 10 }
            text:
              en: c3 writes x = 10, and the primary acknowledges it before the replicas have it.
              zh: c3 写入 x = 10，主库不等副本收到就确认了。
          - kind: delivered
            name: Request
            node: c2
            to: n2
            where: { f: read, key: x }
            text:
              en: The replica n2 lacks x = 10, but has all that c2 has seen so far, so it may answer c2.
              zh: 副本 n2 还没有 x = 10，但 c2 见过的数据它都有，因此可以应答 c2。
  - title:
      en: Causal consistency
      zh: 因果一致性
    claims:
      - id: 36
        text:
          en: 'Causal consistency orders dependent writes: an answer stays hidden until its question is visible.'
          zh: 因果一致性只约束有依赖关系的写入：提问可见之前，回答不会出现。
        reason:
          en: In B, each write carries the writes that its client had seen, and a replica shows it only after those have arrived.
          zh: 在 B 中，每次写入都带着客户端此前见过的写入，副本要等这些写入到齐，才让它可见。
        card:
          en: Causal consistency
          zh: 因果一致性
        scenarios: [causal-answer-first, causal-answer-waits]
        subject:
          focus: { kind: operations }
          properties: [weak-causal]
        events:
          - kind: completed
            name: read
            node: c2
            where: { key: question }
            text:
              en: c2 reads the question, so its answer will depend on it.
              zh: c2 读到了问题，它的回答因此依赖于这个问题。
          - run: causal-answer-first
            kind: delivered
            name: Changes
            node: shanghai
            to: shenzhen
            where: { changes.0.stored.key: answer }
            text:
              en: The answer reaches shenzhen before the question, and shenzhen applies it at once.
              zh: 回答比问题先到 shenzhen，并被立即应用。
          - run: causal-answer-waits
            kind: delivered
            name: Changes
            node: shanghai
            to: shenzhen
            where: { changes.0.stored.key: answer }
            text:
              en: The answer reaches shenzhen before the question, so shenzhen holds it back.
              zh: 回答比问题先到 shenzhen，于是被暂时扣下。
          - run: causal-answer-first
            kind: completed
            name: read
            node: c3
            where: { key: answer, output: I have }
            text:
              en: c3 sees the answer.
              zh: c3 看到了回答。
          - run: causal-answer-waits
            kind: completed
            name: read
            node: c3
            where: { key: answer, output: null }
            text:
              en: c3 sees no answer yet.
              zh: c3 还看不到回答。
          - run: causal-answer-waits
            kind: completed
            name: read
            node: c3
            where: { key: answer, output: I have }
            text:
              en: The question has arrived, and now c3 sees the answer.
              zh: 问题已经送达，c3 这才看到回答。
  - title:
      en: Constrained consistency
      zh: 带约束的一致性
    claims:
      - id: 37
        text:
          en: Stronger consistency raises latency and lowers availability in a partition.
          zh: 一致性越强，延迟越高，分区时的可用性越低。
        reason:
          en: The more distant replicas a request waits for, the longer it takes, and the more easily a partition blocks it.
          zh: 请求要等的远方副本越多，耗时就越长，也越容易被分区阻断。
        scenarios:
          [
            strength-ladder-regions,
            strength-ladder-async,
            strength-ladder-majority,
            strength-ladder-consensus,
          ]
        subject:
          metrics: [write-latency-median-fault-free, smaller-side-availability]
  - title:
      en: Eventual consistency
      zh: 最终一致性
    terms: [最终一致性（乐观复制）, optimistic replication, 窗口时间, 主从架构]
    claims:
      - id: 38
        text:
          en: The inconsistency window is the time until all replicas have an acknowledged write.
          zh: 不一致窗口是从写入被确认到所有副本都可见所需的时间。
        reason:
          en: The primary acknowledges first and replicates later, so the window lasts until the slowest replica has the write.
          zh: 主库先确认、后复制，所以窗口一直持续到最慢的副本收到写入。
        scenarios: [inconsistency-window]
        subject:
          metrics: [window-median, window-max]
        events:
          - kind: picture
            name: write-spread
      - id: 39
        text:
          en: 'Asynchronous primary-replica replication is eventually consistent: the replica catches up later.'
          zh: 异步主从复制属于最终一致性：从库稍后才追上主库。
        reason:
          en: The primary keeps sending its log in the background, so the replica gets every write, only later.
          zh: 主库在后台不断发送日志，从库会收到每一次写入，只是晚一些。
        scenarios: [async-replica-stale]
        subject:
          properties: [linearizable]
        events: &events1
          - kind: completed
            name: write
            node: c1
            where: { input: new }
            text:
              en: The primary acknowledges x = "new" without waiting for the replica.
              zh: 主库不等从库，直接确认了 x = "new"。
          - kind: completed
            name: read
            node: c2
            where: { output: new }
            text:
              en: The replica has caught up, and c2 reads "new".
              zh: 从库已经追上，c2 读到 "new"。
      - id: 40
        text:
          en: A read from an asynchronous replica can return an old value.
          zh: 从异步从库读取，可能得到旧值。
        reason:
          en: The read reaches the replica after the acknowledgement, but before the write has been replicated.
          zh: 读请求到达从库时，写入虽已确认，却还没有复制过来。
        scenarios: [async-replica-stale]
        subject:
          metrics: [stale-reads]
        events: *events1
      - id: 41
        text:
          en: If writes wait for every replica, one failed replica stops all writes.
          zh: 若写入必须等待全部副本确认，任一副本宕机都会让写入停止。
        reason:
          en: A needs an acknowledgement from the crashed replica for every write, while B needs only two of the three.
          zh: A 的每次写入都要等已宕机的副本确认，B 只需要三个副本中的两个。
        scenarios: [sync-all-stops, sync-majority-goes-on]
        subject:
          metrics: [outage-max]
  - title:
      en: Consistency and consensus
      zh: 一致性与共识
    terms: [一致性（Consistency）与共识（Consensus）的关系]
    claims:
      - id: 42
        text:
          en: 'Consensus differs from consistency: the logs agree in both runs, but one read path returns stale data.'
          zh: 共识不等于一致性：两次运行的日志都一致，但其中一种读取方式返回了过期数据。
        reason:
          en: Consensus covers only the log, so a read that skips the majority (A) can come from a server whose log is behind.
          zh: 共识只保证日志一致；读取若绕过多数派（A），就可能落到日志落后的服务器上。
        scenarios: [leader-read-local, leader-read-quorum]
        subject:
          metrics: [stale-reads]
          properties: [state-machine-safety]
        events:
          - kind: mark
            name: leader
            node: e
            text:
              en: The majority elects e, but b does not learn of it.
              zh: 多数派选出了 e，b 对此一无所知。
          - kind: completed
            name: write
            node: c1
            where: { input: 2 }
            text:
              en: c1 writes x = 2 through the new leader.
              zh: c1 通过新领导者写入 x = 2。
          - run: leader-read-local
            kind: mark
            name: read
            node: b
            text:
              en: b answers c2's read from its own state, without asking any other server.
              zh: b 不询问任何服务器，直接用本地状态应答 c2 的读取。
          - run: leader-read-quorum
            kind: delivered
            name: ClientRequest
            node: c2
            to: b
            text:
              en: b holds c2's read, and asks a majority to confirm that it still leads.
              zh: b 先不应答 c2，而是请多数派确认自己仍是领导者。
          - run: leader-read-quorum
            kind: delivered
            name: AppendEntriesReply
            node: a
            to: b
            text:
              en: Only a responds. Two of five servers are no majority, so b does not answer.
              zh: 只有 a 回应。五台中的两台不够多数，b 不能应答。
          - run: leader-read-quorum
            kind: mark
            name: read
            node: e
            text:
              en: c2 has retried at e, which a majority confirms, so e answers.
              zh: c2 改向 e 重试；e 得到多数派确认，于是应答。
          - run: leader-read-quorum
            kind: completed
            name: read
            node: c2
            where: { output: 2 }
            text:
              en: c2 reads the current value 2.
              zh: c2 读到了最新值 2。
