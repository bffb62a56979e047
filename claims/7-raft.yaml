title:
  en: The Raft algorithm
  zh: Raft 算法
sections:
  - claims:
      - id: 102
        text:
          en: Raft servers agree in spite of crashes, delayed messages and network partitions.
          zh: 即使出现崩溃、消息延迟和网络分区，Raft 服务器仍能达成一致。
        reason:
          en: Every commit and every election needs a majority, so faults can delay a decision but cannot produce two different ones.
          zh: 每次提交和选举都需要多数派，故障只能推迟决定，不会造成两个不同的决定。
        scenarios: [summary-constraints]
        subject:
          properties: [state-machine-safety]
        events: &events3
          - kind: mark
            name: vote
            where: { rejection: voted }
            text:
              en: '{node} has already voted in term {term}, so it rejects {candidate}.'
              zh: '{node} 在任期 {term} 已投过票，因此拒绝了 {candidate}。'
          - kind: mark
            name: leader
            where: { term: 2 }
            text:
              en: '{node} wins term 2: a majority finds its log up to date.'
              zh: 多数派认可 {node} 的日志足够新，它赢得任期 2。
          - kind: mark
            name: commit
            where: { role: leader, term: 2 }
            text:
              en: '{node} commits index {index}, an entry of its own term that a majority has stored.'
              zh: 索引 {index} 属于本任期且已存到多数派，{node} 将它提交。
          - kind: mark
            name: truncate
            node: n1
            text:
              en: The former leader n1 discards {entries} entries that were never committed, and adopts the leader's log.
              zh: 旧领导者 n1 丢弃 {entries} 个从未提交的条目，改用现任领导者的日志。
      - id: 103
        text:
          en: 'Consensus also works without a leader: writes take longer, but a crash needs no election.'
          zh: 共识也可以没有领导者：写入更慢，但节点崩溃后无需选举。
        reason:
          en: A leader wins its majority once for many writes, but must be replaced after a crash; without one, every write wins its own.
          zh: 领导者争取一次多数派就能处理许多写入，但崩溃后必须重选；没有领导者时，每次写入都要自己争取多数派。
        scenarios: [consensus-with-a-leader, consensus-without-a-leader]
        subject:
          metrics: [write-latency-median, outage-max]
        events:
          - run: consensus-with-a-leader
            kind: mark
            name: leader
            node: n3
            text:
              en: Writes have had to wait until n3 is elected.
              zh: 直到 n3 当选，写入才得以继续。
          - run: consensus-without-a-leader
            kind: picture
            name: client-switch
      - id: 104
        text:
          en: 'Raft is as fast as Multi-Paxos: a write costs both the same messages and time.'
          zh: Raft 的性能与 Multi-Paxos 相当：一次写入的消息数和耗时都相同。
        reason:
          en: With a stable leader, both protocols commit a write in one round trip to a majority.
          zh: 领导者稳定时，两种协议都只需与多数派往返一次就能提交写入。
        scenarios: [paxos-write-cost, raft-write-cost]
        subject:
          metrics: [messages-per-write, write-latency-median]
        events:
          - run: paxos-write-cost
            kind: sent
            name: Accept
            node: n1
            text:
              en: The leader sends the write to both other servers.
              zh: 领导者把写入发给另外两台服务器。
          - run: raft-write-cost
            kind: mark
            name: append
            node: n1
            where: { index: 2 }
            text:
              en: The leader sends the write to both other servers.
              zh: 领导者把写入发给另外两台服务器。
          - run: paxos-write-cost
            kind: picture
            name: commit
          - run: raft-write-cost
            kind: mark
            name: commit
            node: n1
            where: { index: 2 }
            text:
              en: One round trip later, the write is committed.
              zh: 一次往返之后，写入即被提交。
      - id: 105
        text:
          en: 'Membership changes go through the log: a server joins as a learner and then becomes a voter.'
          zh: 成员变更通过日志完成：新服务器先作为学习者加入，再成为投票成员。
        reason:
          en: A learner catches up without counting towards a majority, and adding one voter at a time keeps the old and new majorities overlapping.
          zh: 学习者追赶日志时不计入多数派；每次只增加一个投票成员，新旧多数派就必然相交。
        scenarios: [membership-add-server]
        subject:
          focus: { kind: entry, index: 4 }
        events:
          - kind: mark
            name: append
            node: a
            where: { index: 3 }
            text:
              en: The leader appends an entry that adds d as a learner, which gets the log but has no vote.
              zh: 领导者追加一个条目，让 d 成为学习者：接收日志，但不投票。
          - kind: mark
            name: append
            node: a
            where: { index: 4 }
            text:
              en: d has caught up, and a second entry makes it a voter.
              zh: d 追上日志后，第二个条目让它成为投票成员。
          - kind: completed
            name: write
            node: c1
            where: { input: 1, status: ok }
            text:
              en: 'A write commits on a, c and d: three of four voters.'
              zh: 写入在 a、c、d 上提交，即四个投票成员中的三个。
          - kind: completed
            name: write
            node: c2
            where: { status: info }
            text:
              en: Two of four are no majority, so the next write times out.
              zh: 四个中的两个不够多数，下一次写入超时。
  - title:
      en: Leader election
      zh: 领导者选举
    claims:
      - id: 106
        text:
          en: A server is a follower, a candidate or the leader; timeouts, votes and higher terms change its role.
          zh: 服务器的角色是跟随者、候选人或领导者；超时、选票和更高的任期触发角色转换。
        reason:
          en: A timeout suggests that there is no leader, a majority makes one, and a higher term shows that a server is out of date.
          zh: 超时意味着可能没有领导者，多数票产生领导者，而更高的任期说明自己已经过时。
        scenarios: [role-transition-table]
        subject:
          properties: [election-safety]
        events:
          - kind: mark
            name: role
            node: a
            where: { to: candidate, term: 1 }
            text:
              en: a hears from no leader, times out and becomes a candidate.
              zh: a 收不到领导者的消息，超时后成为候选人。
          - kind: mark
            name: role
            node: a
            where: { to: candidate, term: 2 }
            text:
              en: a has not won, and starts a new election in term 2.
              zh: a 没能当选，在任期 2 重新发起选举。
          - kind: mark
            name: role
            node: a
            where: { to: leader }
            text:
              en: A majority votes for a, which becomes leader.
              zh: a 得到多数票，成为领导者。
          - kind: mark
            name: role
            node: a
            where: { cause: higherTerm }
            text:
              en: a sees the higher term {term}, and becomes a follower again.
              zh: a 看到更高的任期 {term}，退回跟随者。
          - kind: mark
            name: role
            node: c
            where: { cause: leader }
            text:
              en: The candidate c hears from the winner of its term, and follows it.
              zh: 候选人 c 收到本任期胜出者的消息，转为跟随者。
      - id: 107
        text:
          en: When heartbeats stop, a follower becomes a candidate and is elected as the new leader.
          zh: 心跳停止后，跟随者成为候选人并当选为新的领导者。
        reason:
          en: Heartbeats keep resetting the followers' election timers, so a timer expires soon after the leader is gone.
          zh: 心跳不断重置跟随者的选举计时器；领导者一消失，很快就会有计时器到期。
        scenarios: [leader-fail-reelect]
        subject:
          properties: [election-safety]
        events:
          - kind: mark
            name: role
            node: n2
            where: { to: candidate, term: 2 }
            text:
              en: n2 has had no heartbeat for a whole election timeout, and becomes a candidate.
              zh: 整个选举超时内都没有心跳，n2 成为候选人。
          - kind: mark
            name: role
            node: n2
            where: { to: leader }
            text:
              en: n2 gets a majority in term {term}, and replaces the leader.
              zh: n2 在任期 {term} 得到多数票，接任领导者。
      - id: 108
        text:
          en: The leader sends regular heartbeats, which keep its followers from starting elections.
          zh: 领导者定期发送心跳，使跟随者不会发起选举。
        reason:
          en: A heartbeat arrives every 100 ms and resets a timer that needs at least 150 ms to expire.
          zh: 心跳每 100 ms 到达一次并重置计时器，而计时器至少要 150 ms 才会到期。
        scenarios: [leader-heartbeats]
        subject:
          metrics: [leaders-elected]
        events:
          - kind: sent
            name: AppendEntries
            node: s1
            to: s2
            where: { round: 2 }
            text:
              en: s1 has nothing to replicate, and sends an empty AppendEntries as a heartbeat.
              zh: s1 没有内容要复制，便发送空的 AppendEntries 作为心跳。
          - kind: delivered
            name: AppendEntries
            node: s1
            to: s2
            text:
              en: The heartbeat resets the election timer of s2.
              zh: 心跳重置了 s2 的选举计时器。
          - kind: delivered
            name: AppendEntries
            node: s1
            to: s2
            where: { round: 3 }
            text:
              en: The next heartbeat arrives before the timer can expire.
              zh: 计时器还没到期，下一次心跳又到了。
  - title:
      en: Terms
      zh: 任期
    terms: [term(任期)]
    claims:
      - id: 109
        text:
          en: Each election starts a higher term, so terms act as a logical clock.
          zh: 每次选举都开启更高的任期，因此任期起到逻辑时钟的作用。
        reason:
          en: A candidate always increments its term, and every server adopts a higher term that it sees, so a higher term means a later election.
          zh: 候选人总是先递增任期，服务器见到更高的任期就跟进，所以任期越高，选举越晚。
        scenarios: [term-without-leader]
        subject:
          properties: [term-monotonic]
        events: &events1
          - kind: picture
            name: split-vote
          - kind: mark
            name: role
            node: a
            where: { to: candidate, term: 2 }
            text:
              en: a times out, and raises the term from 1 to 2 for a new election.
              zh: a 超时，把任期从 1 增加到 2，发起新的选举。
          - kind: mark
            name: role
            node: a
            where: { to: leader }
            text:
              en: A majority adopts term 2, and elects a.
              zh: 多数派进入任期 2，并选出 a。
      - id: 110
        text:
          en: A term can end without any leader.
          zh: 一个任期可能在没有选出领导者的情况下结束。
        reason:
          en: Each server votes only once per term, so a tie can be broken only in a new term.
          zh: 每台服务器在一个任期内只能投一票，平票只能留到新的任期解决。
        scenarios: [term-without-leader]
        subject:
          focus: { kind: election, term: 1 }
        events: *events1
  - title:
      en: The election process
      zh: 选举过程
    terms: [选举过程详解, 先来先得, first-come-first-served]
    claims:
      - id: 111
        text:
          en: A candidate increments its term, votes for itself, and requests votes from all others in parallel.
          zh: 候选人递增任期、给自己投票，并行地向其他所有服务器请求选票。
        reason:
          en: The new term gives every server a fresh vote, and parallel requests collect a majority in one round trip.
          zh: 新的任期让每台服务器重新拥有一票，并行请求则只需一次往返就能凑齐多数。
        scenarios: [election-steps]
        subject:
          focus: { kind: election, term: 1 }
        events:
          - kind: mark
            name: role
            node: s1
            where: { to: candidate }
            text:
              en: s1 times out, raises its term to 1 and votes for itself.
              zh: s1 超时，把任期增加到 1，并投自己一票。
          - kind: sent
            name: RequestVote
            node: s1
            to: s5
            text:
              en: s1 asks all four other servers for their votes at once.
              zh: s1 同时向其他四台服务器请求投票。
          - kind: mark
            name: role
            node: s1
            where: { to: leader }
            text:
              en: With its own vote and two more, s1 has 3 of 5 and becomes leader.
              zh: 自己的一票加上另外两票，s1 得到五票中的三票，成为领导者。
      - id: 112
        text:
          en: 'First outcome: the candidate gets a majority, including its own vote, and becomes leader.'
          zh: 第一种结果：候选人连同自己的一票获得多数，成为领导者。
        reason:
          en: Three of five votes leave too few for any rival, so the candidate need not wait for the other servers.
          zh: 拿到五票中的三票，对手就不可能过半，候选人不必再等其余服务器。
        scenarios: [election-outcome-win]
        subject:
          focus: { kind: election, term: 1 }
        events:
          - kind: mark
            name: role
            node: s1
            where: { to: leader }
            text:
              en: With its own vote and two more, s1 has 3 of 5 and becomes leader.
              zh: 自己的一票加上另外两票，s1 得到五票中的三票，成为领导者。
      - id: 113
        text:
          en: 'Second outcome: the candidate hears from the winner of its term and becomes a follower.'
          zh: 第二种结果：候选人收到本任期胜出者的消息，转为跟随者。
        reason:
          en: A term has at most one leader, so a message from that leader tells the other candidate that it has lost.
          zh: 一个任期最多只有一个领导者，收到它的消息，另一个候选人就知道自己落选了。
        scenarios: [abc-second-candidate-yields]
        subject:
          focus: { kind: election, term: 1 }
        events:
          - kind: mark
            name: vote
            node: c
            where: { rejection: voted }
            text:
              en: c has already voted for a, so it rejects b.
              zh: c 已经投给了 a，因此拒绝 b。
          - kind: mark
            name: role
            node: b
            where: { cause: leader }
            text:
              en: b gets a message from a, the leader of its own term, and becomes a follower.
              zh: b 收到同一任期的领导者 a 发来的消息，转为跟随者。
      - id: 114
        text:
          en: 'Third outcome: the election times out without a winner, and the candidate retries in a new term.'
          zh: 第三种结果：选举超时仍无人胜出，候选人在新任期重试。
        reason:
          en: One vote of three is no majority, and the candidate cannot know whether more will come, so it tries again after each timeout.
          zh: 三票中的一票不够多数，候选人又无法知道还会不会有票，只能每次超时后重试。
        scenarios: [election-outcome-timeout]
        subject:
          properties: [election-safety]
        events:
          - kind: mark
            name: role
            node: s1
            where: { term: 2 }
            text:
              en: s1 still has only its own vote when the timer expires, and starts again in term 2.
              zh: 计时器到期时 s1 仍只有自己的一票，于是在任期 2 重新选举。
      - id: 115
        text:
          en: The winner immediately announces itself to all other servers.
          zh: 胜出者立即向其他所有服务器宣告自己当选。
        reason:
          en: The other servers' election timers are still running, and the winner's first message resets them before they start another election.
          zh: 其他服务器的选举计时器仍在走，胜出者的第一条消息将其重置，避免新一轮选举。
        scenarios: [winner-broadcasts-immediately]
        subject:
          focus: { kind: election, term: 1 }
        events:
          - kind: sent
            name: AppendEntries
            node: s1
            to: s5
            text:
              en: s1 wins, and in the same instant sends AppendEntries to all four other servers.
              zh: s1 当选，并在同一时刻向其他四台服务器发送 AppendEntries。
          - kind: delivered
            name: AppendEntries
            node: s1
            to: s2
            text:
              en: 'The message was already on its way: s2 learns who won, and resets its timer.'
              zh: 消息早已发出：s2 得知谁当选，并重置计时器。
      - id: 116
        text:
          en: A server votes at most once per term, even if it restarts.
          zh: 每台服务器在一个任期内最多投一票，重启后也是如此。
        reason:
          en: A server writes its vote to disk before it responds, so it still knows the vote after a restart.
          zh: 服务器先把选票写入磁盘再响应，重启之后仍然记得投给了谁。
        scenarios: [vote-once]
        subject:
          focus: { kind: election, term: 1 }
        events:
          - kind: mark
            name: vote
            node: c
            where: { granted: true }
            text:
              en: c votes for a, and writes the vote to disk before it responds.
              zh: c 投票给 a，并在响应之前把选票写入磁盘。
          - kind: mark
            name: vote
            node: c
            where: { rejection: voted }
            text:
              en: b asks in the same term. c has recovered its vote for a, and rejects b.
              zh: b 在同一任期来拉票。c 已从磁盘恢复投给 a 的记录，于是拒绝。
      - id: 117
        text:
          en: A server rejects a candidate whose log is behind its own; without that rule, committed writes are lost.
          zh: 服务器拒绝日志落后于自己的候选人；没有这条规则，已提交的写入会丢失。
        reason:
          en: A committed entry is on a majority, so a candidate without it needs the vote of a server that has it, and that server refuses.
          zh: 已提交的条目存在于多数派上，缺少它的候选人必须争取其中某台的选票，而那台服务器会拒绝。
        scenarios: [vote-uptodate, vote-uptodate-bug]
        subject:
          focus: { kind: entry, index: 2 }
          properties: [leader-completeness]
        events:
          - kind: mark
            name: commit
            node: s1
            where: { index: 2 }
            text:
              en: s1 commits x = 1 with s2. s3 does not have the entry.
              zh: s1 与 s2 一起提交了 x = 1，s3 没有这个条目。
          - run: vote-uptodate
            kind: mark
            name: vote
            node: s2
            where: { rejection: log }
            text:
              en: s2 rejects s3, whose log is shorter than its own.
              zh: s3 的日志比自己的短，s2 拒绝投票。
          - run: vote-uptodate-bug
            kind: mark
            name: vote
            node: s2
            where: { candidate: s3, granted: true }
            text:
              en: s2 votes for s3, although the log of s3 is shorter.
              zh: 尽管 s3 的日志更短，s2 还是投了票。
          - run: vote-uptodate-bug
            kind: mark
            name: truncate
            node: s2
            text:
              en: The new leader makes s2 discard the committed write.
              zh: 新领导者让 s2 丢弃了已提交的写入。
      - id: 118
        text:
          en: Among equally qualified candidates, the first request to arrive gets the vote.
          zh: 候选人条件相同时，选票给最先到达的请求。
        reason:
          en: A server has one vote per term and gives it at once, so none is left for a later request.
          zh: 服务器每个任期只有一票，而且当场投出，后到的请求就无票可得。
        scenarios: [vote-fcfs]
        subject:
          focus: { kind: election, term: 1 }
        events:
          - kind: mark
            name: vote
            node: s2
            where: { candidate: s5, granted: true }
            text:
              en: The request of s5 reaches s2 first, and gets its vote.
              zh: s5 的请求先到达 s2，得到了它的选票。
          - kind: mark
            name: vote
            node: s2
            where: { rejection: voted }
            text:
              en: 's1 has an equally good log, but asks too late: s2 has already voted.'
              zh: s1 的日志同样新，但来晚了：s2 已经投过票。
          - kind: mark
            name: role
            node: s5
            where: { to: leader }
            text:
              en: s5 has a majority, and becomes leader.
              zh: s5 得到多数票，成为领导者。
      - id: 119
        text:
          en: Two candidates among four servers can get two votes each, so neither wins the term.
          zh: 四台服务器中的两个候选人可能各得两票，该任期因平票而无人当选。
        reason:
          en: A majority of four is three, and no server may change its vote within a term.
          zh: 四台服务器的多数是三台，而同一任期内谁也不能改票。
        scenarios: [four-node-split-vote]
        subject:
          focus: { kind: election, term: 4 }
        events: &events2
          - kind: mark
            name: role
            node: c
            where: { to: candidate, term: 4 }
          - kind: mark
            name: role
            node: d
            where: { to: candidate, term: 4 }
          - kind: mark
            name: vote
            node: b
            where: { term: 4, granted: true }
          - kind: mark
            name: vote
            node: a
            where: { term: 4, granted: true }
          - kind: picture
            name: split-vote
          - kind: mark
            name: leader
            text:
              en: Only after another timeout is {node} elected, in term {term}.
              zh: 又经过一次超时，{node} 才在任期 {term} 当选。
          - kind: completed
            name: write
            node: c1
            where: { status: ok }
            text:
              en: c1's write, which has waited for a leader, now succeeds.
              zh: c1 的写入一直在等领导者，现在终于成功。
      - id: 120
        text:
          en: A split vote prolongs the outage, because writes wait until there is a leader.
          zh: 平票会延长不可用时间，因为写入要等到选出领导者才能处理。
        reason:
          en: Only a leader accepts writes, and after a tie the next election starts only when another timeout expires.
          zh: 只有领导者能接受写入，而平票之后要再等一次超时才会重新选举。
        scenarios: [four-node-split-vote]
        subject:
          metrics: [outage-max]
        events: *events2
      - id: 121
        text:
          en: Randomized election timeouts prevent repeated split votes; with identical timeouts, no new leader is elected.
          zh: 随机化的选举超时可以避免反复平票；超时相同时则选不出新的领导者。
        reason:
          en: With random timeouts, one server usually asks before the others wake; with equal ones, all vote for themselves every time.
          zh: 超时随机时，通常有一台服务器抢先拉票；超时相同时，每一轮大家都同时投给自己。
        scenarios: [split-vote-randomized, split-vote-fixed]
        subject:
          metrics: [leaders-elected]
        events:
          - run: split-vote-randomized
            kind: mark
            name: candidate
            where: { term: 2 }
            text:
              en: The random timeout of {node} expires first.
              zh: '{node} 的随机超时最先到期。'
          - run: split-vote-randomized
            kind: mark
            name: leader
            text:
              en: '{node} collects a majority, and leads term {term}.'
              zh: '{node} 凑齐多数票，成为任期 {term} 的领导者。'
          - run: split-vote-fixed
            kind: mark
            name: candidate
            node: d
            where: { term: 2 }
            text:
              en: b, c and d time out together, and each votes for itself.
              zh: b、c、d 同时超时，各自投给自己。
          - run: split-vote-fixed
            kind: mark
            name: candidate
            node: d
            where: { term: 3 }
            text:
              en: They time out together again, and the tie repeats.
              zh: 它们再次同时超时，平票重演。
      - id: 122
        text:
          en: Clusters have an odd size, because a fourth server adds messages but tolerates no additional crash.
          zh: 集群节点数取奇数，因为第四台服务器只增加消息量，并不能多容忍一次崩溃。
        reason:
          en: A majority is 2 of 3, 3 of 4 and 3 of 5, so only the fifth server allows a second crash.
          zh: 三台的多数是二，四台和五台的多数都是三，所以加到第五台才能多容忍一次崩溃。
        scenarios: [cluster-of-3, cluster-of-4, cluster-of-5]
        subject:
          metrics: [failures-survived, messages-per-write]
        events:
          - kind: completed
            name: write
            node: c1
            where: { input: one-down, status: ok }
            text:
              en: With one server down, every cluster still has a majority, and commits.
              zh: 宕机一台时，三个集群都还有多数派，写入成功。
          - run: cluster-of-5
            kind: completed
            name: write
            node: c1
            where: { input: two-down, status: ok }
            text:
              en: 3 of 5 servers are a majority, so the write commits.
              zh: 五台中的三台仍是多数，写入成功。
          - run: cluster-of-3
            kind: completed
            name: write
            node: c1
            where: { input: two-down, status: info }
            text:
              en: 1 of 3 is no majority, so the write times out.
              zh: 三台中的一台不够多数，写入超时。
          - run: cluster-of-4
            kind: completed
            name: write
            node: c1
            where: { input: two-down, status: info }
            text:
              en: 2 of 4 are no majority either.
              zh: 四台中的两台同样不够多数。
  - title:
      en: Log replication
      zh: 日志复制
    terms: [Replicated state machines（复制状态机）, 请求完整流程]
    claims:
      - id: 123
        text:
          en: Replicas that start in the same state and apply the same commands in order end in the same state.
          zh: 初始状态相同、按相同顺序执行相同命令的副本，最终状态也相同。
        reason:
          en: The result of a command depends only on the state before it, and the log gives every server the same commands in the same order.
          zh: 命令的结果只取决于执行前的状态，而日志让每台服务器按相同顺序得到相同的命令。
        scenarios: [rsm-determinism]
        subject:
          properties: [deterministic-apply]
        events:
          - kind: mark
            name: apply
            node: n1
            where: { index: 5 }
            text:
              en: n1 applies the command at index 5.
              zh: n1 应用索引 5 的命令。
          - kind: mark
            name: apply
            node: n2
            where: { index: 5 }
            text:
              en: n2 applies the same command to the same state, and gets the same result.
              zh: n2 在相同的状态上应用同一条命令，得到相同的结果。
      - id: 124
        text:
          en: 'A state machine must be deterministic: replicas diverge if a command reads the local clock.'
          zh: 状态机必须是确定性的：命令一旦读取本地时钟，副本就会出现分歧。
        reason:
          en: The log replicates commands, not their results, so an input from outside the log gives each server a different state.
          zh: 日志复制的是命令而不是结果，任何来自日志之外的输入都会让各服务器的状态出现分歧。
        scenarios: [rsm-clock-offset, rsm-local-clock]
        subject:
          properties: [deterministic-apply]
        events:
          - run: rsm-clock-offset
            kind: mark
            name: apply
            node: s3
            where: { index: 3 }
            text:
              en: s3 applies the write, using only what is in the entry.
              zh: s3 应用这次写入，只使用条目里的内容。
          - run: rsm-local-clock
            kind: mark
            name: apply
            node: s3
            where: { index: 3 }
            text:
              en: s3 applies the write, and reads its own clock while it does so.
              zh: s3 应用这次写入时读取了自己的时钟。
      - id: 125
        text:
          en: The leader appends a write, replicates it in parallel, commits it on a majority, applies it and responds.
          zh: 领导者追加写入、并行复制，获得多数确认后提交、应用，再答复客户端。
        reason:
          en: An entry of the current term that is on a majority survives every election, so the leader can respond without waiting for the rest.
          zh: 本任期的条目一旦存到多数派，就不会因任何选举而丢失，领导者不必等其余服务器即可响应。
        card:
          en: Raft
          zh: Raft
        scenarios: [write-flow-trace]
        subject:
          focus: { kind: entry, index: 2 }
        events:
          - kind: mark
            name: append
            node: s1
            where: { index: 2 }
            text:
              en: s1 appends x = 1 to its log, and sends it to all followers in parallel.
              zh: s1 把 x = 1 追加到日志，并行发给所有跟随者。
          - kind: mark
            name: replicate
            node: s1
            where: { copies: 2 }
            text:
              en: '{follower} confirms. s1 knows of only two copies, and needs three of five to commit.'
              zh: '{follower} 确认收到。s1 目前只知道有两份副本，而提交需要五份中的三份。'
          - kind: mark
            name: commit
            node: s1
            where: { index: 2 }
            text:
              en: s3 confirms a third copy. That is a majority, so s1 commits the entry.
              zh: s3 确认了第三份副本，凑成多数，s1 提交该条目。
          - kind: mark
            name: apply
            node: s1
            where: { index: 2 }
            text:
              en: s1 applies the entry to its state machine, and responds through s5, which forwarded c1's request.
              zh: s1 把条目应用到状态机，并经转发请求的 s5 答复 c1。
          - kind: completed
            name: write
            node: c1
            where: { status: ok }
            text:
              en: c1 gets its acknowledgement.
              zh: c1 收到成功响应。
      - id: 126
        text:
          en: A majority is enough to commit; waiting for every server, as two-phase commit does, stalls after one failure.
          zh: 多数派确认即可提交；若像两阶段提交那样等待所有服务器，一台故障就会停滞。
        reason:
          en: Two of three servers already overlap with every other majority, so waiting for the third only lets one failure stop all commits.
          zh: 三台中的两台已经与任何多数派相交，再等第三台，只会让一次故障卡住所有提交。
        scenarios: [quorum-core-one-paused, quorum-core-write-all]
        subject:
          properties: [liveness]
        events:
          - run: quorum-core-one-paused
            kind: mark
            name: commit
            node: n1
            where: { role: leader, term: 2 }
            text:
              en: '{node} is back and elected again. It commits with two of the three servers, while n3 is paused.'
              zh: n3 仍在暂停，{node} 重启后再次当选，凭三台中的两台完成提交。
          - run: quorum-core-write-all
            kind: mark
            name: leader
            where: { term: 2 }
          - run: quorum-core-write-all
            kind: mark
            name: replicate
            where: { copies: 2 }
            text:
              en: Index {index} is on two of three servers, but {node} waits for the paused n3.
              zh: 索引 {index} 已存到三台中的两台，{node} 却还在等暂停的 n3。
      - id: 127
        text:
          en: Each log entry has an index and a term, and the servers' logs can differ for a while.
          zh: 每条日志都有索引和任期，各服务器的日志可能暂时不同。
        reason:
          en: A leader can fail before it has replicated its entries, and the next leader finds such leftovers by their index and term.
          zh: 领导者可能没复制完条目就出了故障，下一任领导者靠索引和任期找出这些残留。
        scenarios: [log-matching-check]
        subject:
          focus: { kind: entry, index: 3 }
        events:
          - kind: mark
            name: start
            node: s3
            text:
              en: 'The logs differ at index 3: s1 has an entry of term 2 there, and s3 one of term 1.'
              zh: 两份日志在索引 3 处不同：s1 的条目属于任期 2，s3 的属于任期 1。
          - kind: sent
            name: AppendEntriesReply
            node: s3
            where: { success: false }
            text:
              en: s3 rejects the new entry, because the one before it has another term than the leader's.
              zh: 新条目的前一条与领导者的任期不符，s3 拒绝接收。
          - kind: mark
            name: truncate
            node: s3
            text:
              en: s3 replaces its entries from index 3 with those of the leader.
              zh: s3 用领导者的条目替换了索引 3 起的内容。
      - id: 128
        text:
          en: The leader keeps replicating to lagging followers until all logs are identical.
          zh: 领导者持续向落后的跟随者复制，直到所有日志完全相同。
        reason:
          en: The leader tracks how much of its log each follower has, and keeps sending the rest.
          zh: 领导者记录着每个跟随者的日志进度，并不断补发缺少的部分。
        scenarios: [logs-eventually-identical]
        subject:
          focus: { kind: entry, index: 21 }
        events:
          - kind: mark
            name: commit
            node: s1
            where: { index: 21 }
            text:
              en: s1 commits index 21, while s4 and s5 are cut off and fall behind.
              zh: s1 提交了索引 21，被隔开的 s4 和 s5 已经落后。
          - kind: mark
            name: append
            node: s5
            where: { index: 21 }
            text:
              en: s5 is reachable again, and s1 sends it all that it missed.
              zh: s5 恢复连通，s1 补发了它错过的全部条目。
          - kind: mark
            name: append
            node: s4
            where: { index: 21 }
            text:
              en: s4 catches up in the same way.
              zh: s4 也以同样的方式追上。
      - id: 129
        text:
          en: An acknowledged write is never rolled back, even after crashes and power losses.
          zh: 已确认的写入不会被回滚，崩溃和断电之后也是如此。
        reason:
          en: A write is acknowledged only when a majority has it on disk, and only a server that has it can be elected.
          zh: 写入在多数派落盘之后才被确认，而只有拥有它的服务器才能当选。
        scenarios: [acked-never-lost]
        subject:
          properties: [committed-never-removed]
        events:
          - kind: completed
            name: write
            where: { status: ok }
            text:
              en: A majority has the write of {node} on disk, and only now is it acknowledged.
              zh: '{node} 的写入已在多数派落盘，这时才得到确认。'
          - kind: mark
            name: leader
            text:
              en: '{node} wins term {term}, with every acknowledged write in its log.'
              zh: '{node} 赢得任期 {term}，所有已确认的写入都在它的日志里。'
      - id: 130
        text:
          en: 'Committing and applying are separate steps: a server applies an entry only after it is committed.'
          zh: 提交和应用是两个步骤：日志提交之后，服务器才把它应用到状态机。
        reason:
          en: An uncommitted entry can still be overwritten, but an applied command cannot be undone.
          zh: 未提交的条目还可能被覆盖，而应用过的命令无法撤销。
        scenarios: [commit-before-apply]
        subject:
          focus: { kind: entry, index: 1 }
        events:
          - kind: mark
            name: append
            node: s2
            where: { index: 1 }
            text:
              en: s2 stores the entry, but does not apply it yet.
              zh: s2 保存了条目，但暂不应用。
          - kind: mark
            name: apply
            node: s1
            where: { index: 1 }
            text:
              en: s1 learns that a majority has the entry, commits it and then applies it.
              zh: s1 得知多数派已保存，先提交，再应用。
          - kind: mark
            name: apply
            node: s2
            where: { index: 1 }
            text:
              en: The next heartbeat tells s2 of the commit, and only now s2 applies the entry.
              zh: 下一次心跳带来了提交的消息，s2 这才应用该条目。
  - title:
      en: Safety
      zh: 安全性
    claims:
      - id: 131
        text:
          en: Safety holds during all faults, while liveness is guaranteed only after they end.
          zh: 安全性在任何故障期间都成立，活性则只在故障结束后才有保证。
        reason:
          en: Safety rests on overlapping majorities, whatever the timing, but progress needs a majority that can communicate in time.
          zh: 安全性依靠多数派相交，与时序无关；而要取得进展，必须有一个能及时通信的多数派。
        scenarios: [calm-after-faults]
        subject:
          properties: [state-machine-safety, leader-within-bound]
        events:
          - kind: dropped
            name: AppendEntries
            node: n1
            text:
              en: The leader n1 fails to reach {to}. It commits nothing without a majority, however long that takes.
              zh: 领导者 n1 联系不上 {to}。无论等多久，没有多数派它就不提交。
          - kind: mark
            name: leader
            text:
              en: A majority that can communicate elects {node}, and makes progress again.
              zh: 能够互通的多数派选出 {node}，系统重新取得进展。
      - id: 132
        text:
          en: Raft guarantees election safety, leader append-only, log matching, leader completeness and state machine safety.
          zh: Raft 保证选举安全、领导者只追加、日志匹配、领导者完整性和状态机安全。
        reason:
          en: Single votes allow one leader per term, that leader has every committed entry, and followers only copy its log.
          zh: 一人一票保证每个任期至多一个领导者，它拥有全部已提交的条目，而跟随者只会照抄它的日志。
        scenarios: [summary-constraints]
        subject:
          properties: [election-safety, leader-completeness]
        events: *events3
  - title:
      en: Election safety
      zh: 选举安全性
    terms: [brain split]
    claims:
      - id: 133
        text:
          en: Single votes and majorities allow one leader per term; a double vote causes split brain, which loses data.
          zh: 一人一票加多数派保证每个任期只有一个领导者；重复投票会造成脑裂，导致数据丢失。
        reason:
          en: Any two majorities share a server, so two leaders in one term are possible only if that server votes twice.
          zh: 任意两个多数派必有一台共同的服务器，只有它投了两次票，同一任期才会出现两个领导者。
        scenarios: [single-vote-one-leader, split-brain-double-vote]
        subject:
          properties: [election-safety]
        events:
          - kind: mark
            name: vote
            node: c
            where: { candidate: a, granted: true }
            text:
              en: a and b both need the vote of c, which votes for a.
              zh: a 和 b 都需要 c 的一票，c 投给了 a。
          - run: single-vote-one-leader
            kind: mark
            name: vote
            node: c
            where: { rejection: voted }
            text:
              en: c rejects b, because it has already voted in this term.
              zh: c 在本任期已投过票，因此拒绝 b。
          - run: split-brain-double-vote
            kind: mark
            name: vote
            node: c
            where: { candidate: b, granted: true }
            text:
              en: c votes again in the same term, for b.
              zh: c 在同一任期又投给了 b。
          - run: split-brain-double-vote
            kind: completed
            name: write
            node: c2
            where: { input: 20, status: ok }
            text:
              en: b acknowledges c2's write of x = 20.
              zh: b 确认了 c2 写入的 x = 20。
          - run: split-brain-double-vote
            kind: completed
            name: read
            node: c2
            where: { output: 10 }
            text:
              en: 'c2 reads 10: its acknowledged write is lost.'
              zh: c2 读到 10：已确认的写入丢失了。
  - title:
      en: Log matching
      zh: 日志匹配
    claims:
      - id: 134
        text:
          en: Logs that share an entry are identical before it, but only thanks to the consistency check.
          zh: 两份日志若有相同的条目，则此前的内容也相同，这依赖于一致性检查。
        reason:
          en: A follower accepts an entry only if the one before it matches the leader's, so by induction all earlier entries match too.
          zh: 只有前一个条目与领导者的一致，跟随者才接收新条目；依此类推，之前的条目全都一致。
        scenarios: [log-matching-check, log-matching-no-check]
        subject:
          focus: { kind: entry, index: 3 }
          properties: [log-matching]
        events:
          - kind: mark
            name: start
            node: s3
            text:
              en: 'The logs differ at index 3: s1 has an entry of term 2 there, and s3 one of term 1.'
              zh: 两份日志在索引 3 处不同：s1 的条目属于任期 2，s3 的属于任期 1。
          - run: log-matching-check
            kind: sent
            name: AppendEntriesReply
            node: s3
            where: { success: false }
            text:
              en: s3 rejects index 4, because its index 3 has another term than the leader's.
              zh: s3 的索引 3 与领导者的任期不符，它拒绝了索引 4。
          - run: log-matching-no-check
            kind: mark
            name: append
            node: s3
            where: { index: 4 }
            text:
              en: s3 accepts index 4 without that check, and keeps its wrong index 3.
              zh: s3 不做检查就接收了索引 4，错误的索引 3 留了下来。
          - run: log-matching-check
            kind: mark
            name: truncate
            node: s3
            text:
              en: s3 replaces its entries from index 3 with those of the leader.
              zh: s3 用领导者的条目替换了索引 3 起的内容。
      - id: 135
        text:
          en: Followers can have missing or extra entries (Figure 7); the leader overwrites their logs with its own.
          zh: 跟随者的日志可能缺失或多出条目（图 7）；领导者用自己的日志覆盖它们。
        reason:
          en: The leader has every committed entry, so whatever conflicts with its log was never committed and can be replaced.
          zh: 领导者拥有全部已提交的条目，与它冲突的条目必然从未提交，可以放心覆盖。
        scenarios: [figure7-all]
        subject:
          focus: { kind: entry, index: 4 }
        events:
          - kind: mark
            name: leader
            node: top1
            text:
              en: top1 wins term 8, and sends its new entry at index 11 to all followers.
              zh: top1 赢得任期 8，把索引 11 的新条目发给所有跟随者。
          - kind: mark
            name: truncate
            node: d
            text:
              en: d has {entries} extra entries, which conflict with it, and discards them.
              zh: d 多出的 {entries} 个条目与之冲突，被丢弃。
          - kind: mark
            name: backtrack
            node: top1
            where: { follower: f }
            text:
              en: f has rejected the entry, so the leader goes back to find where their logs agree.
              zh: f 拒绝了这个条目，领导者向前回退，寻找双方一致的位置。
          - kind: mark
            name: truncate
            node: f
            text:
              en: f replaces {entries} entries from index {index} with those of the leader.
              zh: f 把索引 {index} 起的 {entries} 个条目换成了领导者的。
      - id: 136
        text:
          en: After each rejection, the leader lowers nextIndex by one until the logs match.
          zh: 每被拒绝一次，领导者就把 nextIndex 减一，直到日志匹配。
        reason:
          en: A plain rejection says only that the logs differ at that index, so the leader tries each earlier one until they agree.
          zh: 一次拒绝只说明日志在该位置不一致，领导者只好逐个向前试探，直到一致为止。
        scenarios: [nextindex-walkback]
        subject:
          focus: { kind: entry, index: 4 }
        events:
          - kind: mark
            name: backtrack
            node: s1
            where: { nextIndex: 23 }
            text:
              en: s3 rejects the request, so s1 lowers nextIndex to 23.
              zh: s3 拒绝了请求，s1 把 nextIndex 减到 23。
          - kind: mark
            name: backtrack
            node: s1
            where: { nextIndex: 22 }
            text:
              en: s3 rejects that too, and nextIndex becomes 22.
              zh: s3 再次拒绝，nextIndex 减到 22。
          - kind: mark
            name: backtrack
            node: s1
            where: { nextIndex: 4 }
            text:
              en: After 20 rejections, nextIndex is 4.
              zh: 被拒绝 20 次之后，nextIndex 减到了 4。
          - kind: mark
            name: truncate
            node: s3
            where: { index: 4 }
            text:
              en: The logs agree at index 3, so s3 accepts, and replaces all that follows.
              zh: 日志在索引 3 处一致，s3 接受请求，并替换其后的全部条目。
  - title:
      en: Leader completeness
      zh: 领导者完整性
    terms: [leader completeness vs election restriction]
    claims:
      - id: 137
        text:
          en: Every later leader has all committed entries, because voters compare the last term before the log length.
          zh: 后续的领导者都拥有全部已提交的日志，因为投票时先比较最后的任期，再比较长度。
        reason:
          en: A long log can consist of old entries that were never committed, so only the last term shows which log is more recent.
          zh: 长日志里可能全是从未提交的旧条目，只有最后一个条目的任期才能说明谁更新。
        scenarios: [uptodate-term-beats-length, length-before-term]
        subject:
          focus: { kind: entry, index: 3 }
          properties: [leader-completeness]
        events:
          - kind: mark
            name: commit
            node: s2
            where: { index: 3 }
            text:
              en: s2 commits index 3 in term 3. s1 lacks that entry, but has a longer log from term 1.
              zh: s2 在任期 3 提交了索引 3。s1 没有这个条目，却有一份来自任期 1 的更长的日志。
          - run: uptodate-term-beats-length
            kind: mark
            name: vote
            node: s3
            where: { rejection: log }
            text:
              en: 's3 rejects s1: its own log ends in term 3, and that of s1 in term 1.'
              zh: s3 拒绝 s1：自己的日志止于任期 3，s1 的止于任期 1。
          - run: length-before-term
            kind: mark
            name: vote
            node: s3
            where: { candidate: s1, granted: true }
            text:
              en: s3 compares the lengths first, and votes for s1.
              zh: s3 先比较长度，把票投给了 s1。
      - id: 138
        text:
          en: Entries flow only from the leader to its followers, so a leader never changes its existing entries.
          zh: 日志只从领导者流向跟随者，因此领导者从不改动自己已有的条目。
        reason:
          en: The election ensures that a leader already has every committed entry, so in a conflict it is always the follower that changes its log.
          zh: 选举保证了领导者已拥有全部已提交的条目，所以发生冲突时，修改日志的总是跟随者。
        scenarios: [leader-append-only]
        subject:
          properties: [leader-append-only]
        events:
          - kind: mark
            name: append
            where: { role: leader, term: 3 }
            text:
              en: '{node} is elected for term 3. It keeps its whole log, and appends index {index} at the end.'
              zh: '{node} 当选任期 3 的领导者，保留自己的全部日志，只在末尾追加索引 {index}。'
          - kind: mark
            name: append
            where: { role: follower, term: 3 }
            text:
              en: The follower {node} copies that entry from the leader.
              zh: 跟随者 {node} 从领导者那里复制了这个条目。
          - kind: mark
            name: truncate
            text:
              en: '{node} overwrites its entries from index {index}, but only now that it is a follower.'
              zh: '{node} 覆盖了索引 {index} 起的条目，但此时它已是跟随者。'
  - title:
      en: Stale leaders
      zh: 过期领导者
    terms: [corner case, 网络分割]
    claims:
      - id: 139
        text:
          en: A partition can leave two leaders at the same time, but in different terms.
          zh: 网络分区可能导致同时存在两个领导者，但它们的任期不同。
        reason:
          en: A leader steps down when it sees a higher term, and the partition keeps that term from reaching b.
          zh: 领导者看到更高的任期才会退位，而分区让 b 无从看到。
        scenarios: [stale-leader-abcde]
        subject:
          properties: [election-safety]
        events: &events4
          - kind: mark
            name: leader
            node: b
            text:
              en: b is elected for term 1.
              zh: b 当选任期 1 的领导者。
          - kind: dropped
            name: AppendEntries
            node: b
            to: e
            text:
              en: The heartbeats of b no longer reach the other side.
              zh: b 的心跳再也到不了另一侧。
          - kind: mark
            name: leader
            node: e
            where: { term: 2 }
            text:
              en: c, d and e are a majority, and elect e for term 2.
              zh: c、d、e 构成多数派，选出 e 担任任期 2 的领导者。
          - kind: dropped
            name: AppendEntries
            node: e
            to: b
            text:
              en: The news of term 2 does not reach b, which remains leader of term 1.
              zh: 任期 2 的消息传不到 b，它仍是任期 1 的领导者。
      - id: 140
        text:
          en: A stale leader cannot reach a majority, so it never acknowledges a write and later discards it.
          zh: 过期的领导者联系不到多数派，因此不会确认写入，之后还会将其丢弃。
        reason:
          en: The entry reaches only two of five servers, so it is never committed, and the new leader's log replaces it.
          zh: 这个条目只到达五台中的两台，始终没有提交，最终被新领导者的日志覆盖。
        scenarios: [stale-leader-write-not-acked]
        subject:
          focus: { kind: entry, index: 3 }
        events:
          - kind: mark
            name: append
            node: b
            where: { index: 3 }
            text:
              en: The stale leader b accepts x = 1 into its log.
              zh: 过期的领导者 b 把 x = 1 写进了日志。
          - kind: mark
            name: replicate
            node: b
            where: { copies: 2 }
            text:
              en: Only a confirms it. With 2 of 5 copies, b cannot commit.
              zh: 只有 a 确认。五份中只有两份，b 无法提交。
          - kind: completed
            name: write
            node: c1
            where: { status: info }
            text:
              en: c1 times out without an acknowledgement.
              zh: c1 等到超时，也没有收到确认。
          - kind: mark
            name: truncate
            node: b
            text:
              en: b now follows the leader of term 2, and discards the entry.
              zh: b 转而跟随任期 2 的领导者，丢弃了这个条目。
      - id: 141
        text:
          en: A stale leader that reads from its local state returns overwritten values.
          zh: 过期的领导者若直接读取本地状态，会返回已被覆盖的旧值。
        reason:
          en: A local read involves no other server, so b cannot notice that a new leader has accepted a newer write.
          zh: 本地读取不经过其他服务器，b 察觉不到新领导者已经接受了更新的写入。
        scenarios: [leader-read-local]
        subject:
          properties: [linearizable]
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
          - kind: mark
            name: read
            node: b
            text:
              en: b answers c2's read from its own state, without asking any other server.
              zh: b 不询问任何服务器，直接用本地状态应答 c2 的读取。
      - id: 142
        text:
          en: Confirming leadership with a majority before each read prevents stale reads, but adds a round trip.
          zh: 每次读取前向多数派确认领导权可以避免过期读，但会多一次往返。
        reason:
          en: Every majority includes a server that voted for the new leader, so a deposed leader can never get its confirmation.
          zh: 任何多数派里都有投票给新领导者的服务器，被取代的领导者不可能得到确认。
        scenarios: [leader-read-local, leader-read-quorum]
        subject:
          metrics: [stale-reads, read-latency-median]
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
      - id: 143
        text:
          en: A leader lease also prevents stale reads, but only while clock drift stays within its bound.
          zh: 领导者租约也能避免过期读，但前提是时钟漂移不超过设定的上限。
        reason:
          en: The leader measures its lease with its own clock, so a slow clock lets the lease outlast the election of a successor.
          zh: 领导者用自己的时钟计算租约；时钟走慢了，继任者都已当选，它还以为租约有效。
        scenarios: [stale-leader-lease, stale-leader-lease-drift]
        subject:
          metrics: [stale-reads]
        events:
          - kind: completed
            name: write
            node: c1
            where: { input: 2 }
            text:
              en: c1 writes x = 2 through the new leader e.
              zh: c1 通过新领导者 e 写入 x = 2。
          - run: stale-leader-lease
            kind: delivered
            name: ClientRequest
            node: c2
            to: b
            text:
              en: The lease of b has expired, so b does not serve c2's read.
              zh: b 的租约已经到期，它不再处理 c2 的读取。
          - run: stale-leader-lease-drift
            kind: mark
            name: read
            node: b
            where: { leased: true }
            text:
              en: By its slow clock, b still has its lease, so it serves the read.
              zh: 按 b 走慢的时钟，租约仍然有效，于是它处理了这次读取。
          - run: stale-leader-lease
            kind: completed
            name: read
            node: c2
            where: { output: 2 }
            text:
              en: c2 reads the current value 2 from e.
              zh: c2 从 e 读到了最新值 2。
      - id: 144
        text:
          en: In basic Raft, a stale leader keeps its role for as long as the partition lasts.
          zh: 在基本的 Raft 中，只要分区持续，过期的领导者就一直保持其角色。
        reason:
          en: In basic Raft, only a message with a higher term deposes a leader, and none crosses the partition.
          zh: 在基本的 Raft 中，只有带着更高任期的消息才能让领导者退位，而这样的消息过不了分区。
        scenarios: [stale-leader-forever]
        subject:
          properties: [election-safety]
        events: *events4
      - id: 145
        text:
          en: With CheckQuorum, a leader that no longer hears from a majority steps down by itself.
          zh: 启用 CheckQuorum 后，收不到多数派消息的领导者会主动退位。
        reason:
          en: The leader counts who has responded in each election timeout, so it needs no message from the other side to step down.
          zh: 领导者在每个选举超时周期内清点有谁响应，不需要另一侧的消息也能自行退位。
        scenarios: [stale-leader-forever, checkquorum-stepdown]
        subject:
          properties: [election-safety]
        events:
          - kind: dropped
            name: AppendEntries
            node: e
            to: b
            text:
              en: e is elected for term 2, but the news does not reach b.
              zh: e 当选任期 2 的领导者，但消息传不到 b。
          - run: checkquorum-stepdown
            kind: mark
            name: role
            node: b
            where: { cause: noQuorum }
            text:
              en: For a whole election timeout, b has heard only from a, so it steps down.
              zh: 整整一个选举超时里 b 只收到 a 的响应，于是主动退位。
  - title:
      en: State machine safety
      zh: 状态机安全性
    terms: [corner case]
    claims:
      - id: 146
        text:
          en: An old-term entry on a majority can still be overwritten (Figure 8), so counting replicas is unsafe.
          zh: 旧任期的日志即使已复制到多数派，仍可能被覆盖（图 8），因此不能按副本数提交。
        reason:
          en: Voters compare the last terms, so s5 with its entry of term 3 beats the servers whose logs end in term 2, however many they are.
          zh: 投票比较的是最后一个条目的任期；日志止于任期 2 的服务器再多，也挡不住持有任期 3 条目的 s5。
        scenarios: [figure8, figure8-bug]
        subject:
          focus: { kind: entry, index: 2 }
          properties: [leader-completeness]
        events:
          - kind: mark
            name: append
            node: s2
            where: { index: 2, term: 2 }
            text:
              en: (a) s1 leads term 2, and replicates index 2 only to s2.
              zh: （a）s1 是任期 2 的领导者，只把索引 2 复制给了 s2。
          - kind: mark
            name: append
            node: s5
            where: { index: 2, term: 3 }
            text:
              en: (b) s1 has crashed. s5 wins term 3, and puts a different entry at index 2.
              zh: （b）s1 已崩溃。s5 赢得任期 3，在索引 2 写入另一个条目。
          - kind: mark
            name: leader
            node: s1
            where: { term: 4 }
            text:
              en: s5 has crashed before replicating it. s1 is back, and wins term 4.
              zh: s5 还没复制就崩溃了。s1 重启后赢得任期 4。
          - run: figure8
            kind: mark
            name: replicate
            node: s1
            where: { index: 2, copies: 3 }
            text:
              en: (c) Index 2 is on 3 of 5 servers, but s1 does not commit it, because it is from an older term.
              zh: （c）索引 2 已存到五台中的三台，但它属于旧任期，s1 不提交。
          - run: figure8-bug
            kind: mark
            name: commit
            node: s1
            where: { index: 2 }
            text:
              en: (c) Index 2 is on 3 of 5 servers, and s1 commits it, although it is from an older term.
              zh: （c）索引 2 已存到五台中的三台，尽管它属于旧任期，s1 还是提交了。
          - kind: mark
            name: leader
            node: s5
            where: { term: 5 }
            text:
              en: (d) s1 has crashed again. s5 wins term 5, because its log ends in term 3.
              zh: （d）s1 再次崩溃。s5 的日志止于任期 3，因而赢得任期 5。
          - run: figure8
            kind: mark
            name: truncate
            node: s3
            text:
              en: s5 overwrites index 2, which was never committed.
              zh: s5 覆盖了索引 2，好在它从未提交。
          - run: figure8-bug
            kind: mark
            name: truncate
            node: s3
            text:
              en: s5 overwrites index 2, so a committed entry is lost.
              zh: s5 覆盖了索引 2，已提交的条目就此丢失。
      - id: 147
        text:
          en: A new leader commits old entries only indirectly, by committing a no-op of its own term.
          zh: 新领导者通过提交本任期的空操作日志，间接提交旧任期的日志。
        reason:
          en: A leader may count replicas only for entries of its own term, so without a no-op the old entries wait for the next write.
          zh: 领导者只能按副本数提交本任期的条目；没有空操作，旧条目就得等到下一次写入。
        scenarios: [noop-commits-old-entries, noop-missing]
        subject:
          focus: { kind: entry, index: 3 }
          metrics: [committed-entries]
        events:
          - run: noop-commits-old-entries
            kind: mark
            name: append
            node: s2
            where: { index: 3 }
            text:
              en: s2 wins term 2, and appends a no-op at once.
              zh: s2 赢得任期 2，立即追加一个空操作。
          - run: noop-missing
            kind: mark
            name: leader
            node: s2
            text:
              en: s2 wins term 2, and appends nothing.
              zh: s2 赢得任期 2，但什么也不追加。
          - run: noop-commits-old-entries
            kind: mark
            name: commit
            node: s2
            where: { index: 3 }
            text:
              en: The no-op is on a majority, which commits the two old entries with it.
              zh: 空操作存到多数派，两个旧条目随之一起提交。
          - run: noop-missing
            kind: mark
            name: replicate
            node: s2
            where: { index: 2 }
            text:
              en: The old entries are on a majority, but s2 may not commit them.
              zh: 旧条目已在多数派上，s2 却不能提交它们。
      - id: 148
        text:
          en: Once a current-term entry is on a majority, a server without it cannot win (Figure 8e).
          zh: 本任期的日志复制到多数派之后，缺少它的服务器就无法当选（图 8e）。
        reason:
          en: The logs of a majority now end in term 4, and all those servers reject a candidate whose log ends in term 3.
          zh: 多数派的日志都已止于任期 4，它们都会拒绝日志止于任期 3 的候选人。
        scenarios: [figure8-e]
        subject:
          focus: { kind: entry, index: 2 }
        events:
          - kind: mark
            name: append
            node: s5
            where: { index: 2, term: 3 }
            text:
              en: s5 wins term 3, and puts its own entry at index 2.
              zh: s5 赢得任期 3，在索引 2 写入自己的条目。
          - kind: mark
            name: leader
            node: s1
            where: { term: 4 }
            text:
              en: s5 has crashed before replicating it. s1 is back, and wins term 4.
              zh: s5 还没复制就崩溃了。s1 重启后赢得任期 4。
          - kind: mark
            name: commit
            node: s1
            where: { index: 3 }
            text:
              en: s1 gets an entry of term 4 onto a majority, which also commits index 2.
              zh: s1 把任期 4 的条目复制到多数派，索引 2 随之提交。
          - kind: mark
            name: vote
            node: s3
            where: { candidate: s5, term: 5, rejection: log }
            text:
              en: 's5 campaigns again, but s3 rejects it: term 4 is later than term 3.'
              zh: s5 再次参选，但被 s3 拒绝：任期 4 比任期 3 新。
  - title:
      en: Leader crashes
      zh: 领导者崩溃
    terms: [corner case]
    claims:
      - id: 149
        text:
          en: 'A follower crash does not affect clients: the leader retries until the follower catches up.'
          zh: 跟随者崩溃不影响客户端：领导者不断重试，直到它追上进度。
        reason:
          en: The leader and the other follower are still a majority, and the leader's log has all that the crashed follower misses.
          zh: 领导者和另一个跟随者仍是多数派，而崩溃的跟随者缺少的条目都在领导者的日志里。
        scenarios: [follower-crash-catchup]
        subject:
          metrics: [availability]
        events:
          - kind: mark
            name: commit
            node: s1
            where: { index: 10 }
            text:
              en: s1 keeps committing with s2 alone.
              zh: s1 只靠 s2 继续提交。
          - kind: mark
            name: replicate
            node: s1
            where: { follower: s3, index: 46 }
            text:
              en: s1 has kept retrying, and s3 now has all 46 entries.
              zh: s1 不断重试，s3 终于补齐了全部 46 个条目。
      - id: 150
        text:
          en: If the leader crashes during a write, the next leader keeps or discards the entry; a retry applies once.
          zh: 领导者在写入途中崩溃时，新领导者会保留或丢弃该条目；重试只生效一次。
        reason:
          en: The client cannot know whether its entry survived, so it retries with the same sequence number, which the servers apply only once.
          zh: 客户端无法知道条目是否保留，于是带着同一个序号重试，而同一个序号服务器只执行一次。
        scenarios: [leader-crash-stage-4-kept, leader-crash-stage-4-lost]
        subject:
          focus: { kind: entry, index: 4 }
        events:
          - kind: mark
            name: append
            node: s2
            where: { index: 4 }
            text:
              en: The write x = 1 reaches only s1 and s2.
              zh: x = 1 这次写入只到达了 s1 和 s2。
          - run: leader-crash-stage-4-kept
            kind: mark
            name: leader
            node: s2
            text:
              en: s2 is elected, and keeps the entry.
              zh: s2 当选，条目得以保留。
          - run: leader-crash-stage-4-lost
            kind: mark
            name: truncate
            node: s2
            text:
              en: s5 was elected without the entry, so s2 discards it.
              zh: 没有该条目的 s5 当选，s2 只好丢弃它。
          - kind: sent
            name: ClientRequest
            node: c1
            to: s2
            where: { sequence: 2 }
            text:
              en: c1 has no response, and retries with the same sequence number.
              zh: c1 没有收到响应，带着同一个序号重试。
          - run: leader-crash-stage-4-kept
            kind: mark
            name: apply
            node: s2
            where: { index: 4 }
            text:
              en: s2 commits and applies the original entry.
              zh: s2 提交并应用了原来的条目。
          - run: leader-crash-stage-4-kept
            kind: mark
            name: apply
            node: s2
            where: { index: 6 }
            text:
              en: The retry has a sequence number that is already applied, so s2 only repeats the result.
              zh: 重试的序号已经执行过，s2 只返回上次的结果。
          - run: leader-crash-stage-4-lost
            kind: mark
            name: apply
            node: s5
            where: { index: 5 }
            text:
              en: The sequence number is new to s5, so it applies the retry.
              zh: s5 没见过这个序号，于是执行重试的请求。
  - title:
      en: Summary
      zh: 总结
    claims:
      - id: 151
        text:
          en: The election rules and the replication rules together keep Raft safe under random faults.
          zh: 选举规则与日志复制规则共同保证 Raft 在随机故障下的安全性。
        reason:
          en: The election rules give each term at most one leader with all committed entries, and the replication rules make every log follow its log.
          zh: 选举规则保证每个任期至多一个领导者且拥有全部已提交的条目，复制规则再让所有日志向它看齐。
        scenarios: [summary-constraints]
        subject:
          properties: [one-vote-a-term, own-term-commit]
        events: *events3
