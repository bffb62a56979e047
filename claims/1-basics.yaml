title:
  en: Basic concepts and the CAP theorem
  zh: 分布式系统基本概念
sections:
  - terms: [CAP 定理]
    claims:
      - id: 1
        text:
          en: During a network partition, a store can be consistent or available, but not both.
          zh: 网络分区期间，存储系统只能在一致性和可用性之间二选一。
        reason:
          en: A server that is cut off cannot learn of newer writes, so it must either answer with what it has (A) or refuse to answer (B).
          zh: 被隔开的服务器无从得知更新的写入，只能要么用手头的旧数据应答（A），要么拒绝应答（B）。
        scenarios: [cap-triangle-available, cap-triangle-consistent]
        subject:
          metrics: [smaller-side-availability, stale-reads]
      - id: 2
        text:
          en: In a consistent store, every server returns the latest acknowledged value.
          zh: 在满足一致性的存储中，每台服务器都返回最新确认的值。
        reason:
          en: Before a follower answers a read, it asks the leader how far the log is committed and catches up to that point.
          zh: 跟随者应答读请求之前，先向领导者询问日志已提交到哪里，追上之后才返回。
        scenarios: [lin-read-after-write]
        subject:
          properties: [linearizable]
        events: &events1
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
      - id: 3
        text:
          en: An available store responds to every request, but may return stale data.
          zh: 可用的系统会响应每个请求，但返回的数据可能已过期。
        reason:
          en: Each side answers from the replicas that it can reach, which lack the other side's writes.
          zh: 每一侧都只用自己能联系上的副本应答，而这些副本没有另一侧的写入。
        scenarios: [cap-triangle-available]
        subject:
          metrics: [availability, stale-reads]
      - id: 4
        text:
          en: A partition-tolerant system keeps serving when some servers fail; Raft needs a majority of them.
          zh: 具备分区容错性的系统在部分服务器故障时仍能服务；Raft 要求多数派存活。
        reason:
          en: Elections and commits need only three of the five servers, so the survivors carry on without the other two.
          zh: 选举和提交都只需要五台中的三台，所以少了两台，其余服务器照常工作。
        scenarios: [minority-down]
        subject:
          metrics: [availability, failures-survived]
        events:
          - kind: mark
            name: leader
            node: n2
            text:
              en: The three remaining servers are a majority, and elect n2.
              zh: 剩下的三台服务器仍是多数派，它们选出了 n2。
          - kind: mark
            name: commit
            node: n2
            text:
              en: n2 commits index {index} with these three servers alone.
              zh: n2 仅凭这三台服务器就提交了索引 {index}。
      - id: 5
        text:
          en: A link that is slower than the timeout has the same effect as a partition.
          zh: 链路延迟一旦超过超时时间，效果就等同于网络分区。
        reason:
          en: A server cannot tell a late response from a lost one, so it gives up on both when the timeout expires.
          zh: 服务器分不清响应是迟到还是丢失，超时一到只能同样放弃。
        scenarios: [cap-latency-within-timeout, cap-latency-is-partition]
        subject:
          metrics: [availability]
  - title:
      en: Data consistency
      zh: 数据一致性
    terms: [数据一致性（C侧）, 强一致性, 弱一致性, 不一致性窗口]
    claims:
      - id: 6
        text:
          en: Weak consistency makes writes much faster, at the price of stale reads.
          zh: 弱一致性以读到旧值为代价，换来低得多的写入延迟。
        reason:
          en: A waits for a distant replica before it acknowledges a write; B acknowledges at once, while the other replicas still have the old value.
          zh: A 要等远方的副本收到才确认写入；B 立即确认，此时其他副本还是旧值。
        scenarios: [pacelc-consistent, pacelc-available]
        subject:
          metrics: [write-latency-median, stale-reads]
      - id: 7
        text:
          en: With strong consistency, every read that starts after an update completes returns that update.
          zh: 强一致性下，更新完成后开始的任何读取都能读到该更新。
        reason:
          en: A write is acknowledged only after it is committed, and every read first catches up with all that is committed.
          zh: 写入提交之后才会被确认，而每次读取都会先追上全部已提交的内容。
        scenarios: [lin-read-after-write]
        subject:
          focus: { kind: operations }
        events: *events1
      - id: 8
        text:
          en: Under weak consistency, reads can miss a write until an inconsistency window has passed.
          zh: 弱一致性下，不一致窗口结束之前，读请求可能看不到已完成的写入。
        reason:
          en: The primary acknowledges a write before the replicas have it, so they return the old value until it arrives.
          zh: 主库不等副本收到就确认写入，在写入送达之前，副本只能返回旧值。
        scenarios: [inconsistency-window]
        subject:
          metrics: [stale-reads, window-max]
      - id: 9
        text:
          en: Under eventual consistency, every replica returns the new value some time after writes stop.
          zh: 最终一致性下，写入停止一段时间后，各副本都会返回新值。
        reason:
          en: Replication continues in the background, so every replica catches up once there are no new writes.
          zh: 复制一直在后台进行，只要不再有新的写入，每个副本终会追上。
        scenarios: [three-consistency-levels-eventual]
        subject:
          properties: [linearizable]
        events:
          - kind: completed
            name: write
            node: c1
            where: { input: new }
          - kind: completed
            name: read
            node: c2
            where: { output: new }
  - title:
      en: Consistency solutions
      zh: 一致性解决方案
    claims:
      - id: 10
        text:
          en: 'Two-phase commit keeps several databases consistent: all prepare first, then all commit.'
          zh: 两阶段提交让多个数据库保持一致：先全部准备，再全部提交。
        reason:
          en: A prepared participant has promised that it can commit, so one decision by the coordinator binds them all.
          zh: 参与者一旦准备就绪，就承诺了自己一定能提交，因此协调者的一个决定对所有参与者都有效。
        scenarios: [2pc-happy-cost]
        subject:
          focus: { kind: transaction, id: n1.1.1 }
        events:
          - kind: mark
            name: voting
            node: n1
            text:
              en: 'Phase one: the coordinator n1 asks every participant to prepare.'
              zh: 第一阶段：协调者 n1 要求每个参与者做好准备。
          - kind: mark
            name: prepared
            node: n4
            text:
              en: n4, the last participant, has its change on disk and votes yes.
              zh: 最后一个参与者 n4 也已把修改写入磁盘，投出赞成票。
          - kind: mark
            name: decided
            node: n1
            where: { outcome: commit }
            text:
              en: 'Phase two: every vote is yes, so n1 logs the decision to commit.'
              zh: 第二阶段：全票赞成，n1 把“提交”的决定写入日志。
          - kind: completed
            name: order
            text:
              en: The logged decision is final, so c1 gets its result before the participants have committed.
              zh: 写入日志的决定不会再变，所以参与者还没提交，c1 就得到了结果。
          - kind: mark
            name: resolved
            node: n4
            where: { outcome: commit }
            text:
              en: n4 commits too, so all three databases have the change.
              zh: n4 也完成提交，三个数据库都有了这次修改。
      - id: 11
        text:
          en: A distributed lock lets only one client at a time work on a shared resource.
          zh: 分布式锁保证同一时刻只有一个客户端操作共享资源。
        reason:
          en: Only one client at a time can have a majority of the Redis nodes (A) or the lowest znode (B).
          zh: 同一时刻，只可能有一个客户端占有多数 Redis 节点（A）或序号最小的 znode（B）。
        scenarios: [redlock-happy, zk-happy]
        subject:
          focus: { kind: lock, key: x }
          metrics: [holders-max]
        events:
          - run: redlock-happy
            kind: mark
            name: acquired
            where: { key: x }
            text:
              en: '{node} sets its key on {votes} of 5 nodes, a majority, and holds lock x.'
              zh: '{node} 在 5 个节点中的 {votes} 个上加锁成功，达到多数，获得锁 x。'
          - run: redlock-happy
            kind: mark
            name: rolled-back
            where: { key: x }
            text:
              en: '{node} also wants x, but gets no majority and must try again.'
              zh: '{node} 也想要锁 x，但凑不够多数，只能稍后重试。'
          - run: zk-happy
            kind: mark
            name: acquired
            where: { key: x }
            text:
              en: '{node} has the lowest znode, and holds lock x.'
              zh: '{node} 的 znode 序号最小，获得锁 x。'
          - run: zk-happy
            kind: mark
            name: watching
            where: { key: x }
            text:
              en: '{node} finds a lower znode in the queue, and waits.'
              zh: '{node} 发现队列里有序号更小的 znode，于是等待。'
          - run: zk-happy
            kind: mark
            name: acquired
            where: { key: x, sequence: 1 }
            text:
              en: '{node} gets the lock only after that znode is deleted.'
              zh: 前面的 znode 被删除之后，{node} 才获得锁。
      - id: 12
        text:
          en: A durable queue, retries and an idempotent consumer apply a message once despite crashes.
          zh: 持久化队列、重试加幂等消费，使消息在多次宕机后仍只生效一次。
        reason:
          en: The broker stores the message and delivers it until it is acknowledged, and the consumer remembers which messages it has applied.
          zh: 消息队列持久化消息并反复投递，直到收到确认；消费者则记得自己处理过哪些消息。
        scenarios: [mq-reliable-delivery]
        subject:
          focus: { kind: transaction, id: c1/1 }
        events:
          - kind: mark
            name: credited
            node: b
          - kind: mark
            name: duplicate-ignored
            node: b
      - id: 13
        text:
          en: Raft and Paxos both make servers agree on one sequence of commands, in spite of crashes.
          zh: 即使发生崩溃，Raft 和 Paxos 都能让各服务器对同一个命令序列达成一致。
        reason:
          en: In both protocols, a decision and a new leader each need a majority, and any two majorities share a server.
          zh: 两种协议中，做出决定和产生新领导者都需要多数派，而任意两个多数派必有交集。
        scenarios: [paxos-agreement, consensus-agreement]
        subject:
          properties: [agreement, state-machine-safety]
        events:
          - kind: mark
            name: leader
            text:
              en: '{node} becomes leader with the support of a majority.'
              zh: '{node} 得到多数派支持，成为领导者。'
          - run: consensus-agreement
            kind: mark
            name: commit
            where: { role: leader }
            text:
              en: '{node} commits index {index} once a majority has stored it.'
              zh: 多数派保存之后，{node} 才提交索引 {index}。
  - title:
      en: Service availability
      zh: 服务可用性
    terms: [服务可用性（A侧）]
    claims:
      - id: 14
        text:
          en: Availability means that the service responds whenever a client sends a request.
          zh: 可用性指客户端任何时候发出请求，服务都能给出响应。
        reason:
          en: In A every server answers by itself, while B fails every request that cannot reach a majority.
          zh: A 的每台服务器都独立应答；B 只要联系不上多数副本，请求就会失败。
        scenarios: [cap-triangle-available, cap-triangle-consistent]
        subject:
          metrics: [availability]
  - title:
      en: High availability solutions
      zh: 高可用解决方案
    terms: [服务降级, 流量控制, 异地多活]
    claims:
      - id: 15
        text:
          en: A load balancer spreads requests evenly over several servers, which raises throughput and availability.
          zh: 负载均衡器把请求均匀分给多台服务器，吞吐量和可用性随之提高。
        reason:
          en: Each of four servers gets a quarter of the requests, which is within its capacity.
          zh: 四台服务器各分到四分之一的请求，都没有超出自己的容量。
        scenarios: [single-server, load-balanced]
        subject:
          metrics: [shop1-requests, throughput]
      - id: 16
        text:
          en: Degradation drops non-core features under load, so that the core feature keeps working.
          zh: 负载过高时，服务降级舍弃非核心功能，使核心功能保持可用。
        reason:
          en: Both features share one database, so every recommendation that is shed leaves capacity for the cart.
          zh: 两个功能共用一个数据库，每舍弃一个推荐请求，就为购物车腾出一份容量。
        scenarios: [flash-sale-all-equal, flash-sale-degraded]
        subject:
          metrics: [cart-availability, recommendations-availability]
      - id: 17
        text:
          en: A circuit breaker opens when many calls to a dependency time out or fail.
          zh: 对某个依赖的调用频繁超时或出错时，熔断器打开。
        reason:
          en: The breaker counts the recent failures, and stops calling the dependency when their share passes its threshold.
          zh: 熔断器统计最近的失败，比例一旦达到阈值，就不再调用该依赖。
        scenarios: [cascade-with-breaker]
        subject:
          metrics: [prices-availability]
        events:
          - kind: mark
            name: breaker-open
            node: shop
      - id: 18
        text:
          en: An open breaker rejects calls at once, so they hold no thread.
          zh: 熔断器打开后，调用被立即拒绝，不再占用线程。
        reason:
          en: Without a breaker, each call to the frozen service holds a thread until it times out, which leaves none for healthy features.
          zh: 没有熔断器时，每个发往故障服务的调用都占着线程直到超时，正常的功能也就无线程可用。
        scenarios: [cascade-without-breaker, cascade-with-breaker]
        subject:
          metrics: [failure-latency-p90, prices-availability]
        events:
          - run: cascade-with-breaker
            kind: mark
            name: breaker-open
            node: shop
      - id: 19
        text:
          en: The breaker closes again after a trial call shows that the dependency has recovered.
          zh: 试探调用表明依赖已恢复后，熔断器重新关闭。
        reason:
          en: An open breaker lets a trial call through from time to time, and closes when one succeeds.
          zh: 熔断器打开后会不时放行一次试探调用，一旦成功就恢复闭合。
        scenarios: [cascade-with-breaker]
        subject:
          metrics: [prices-availability]
        events:
          - kind: mark
            name: breaker-open
            node: shop
          - kind: mark
            name: breaker-closed
            node: shop
      - id: 20
        text:
          en: Flow control prevents congestion collapse, with a fixed rate limit or a limit that adapts like TCP's window.
          zh: 流量控制避免拥塞崩溃：既可以固定限流，也可以像 TCP 拥塞窗口那样自适应调整。
        reason:
          en: Without a limit, the database works on queued requests that have already timed out; a limit keeps the queue short.
          zh: 不限流时，数据库忙于处理早已超时的排队请求；限流则让队列保持很短。
        scenarios: [overload-unlimited, overload-rate-limited, overload-adaptive-limit]
        subject:
          metrics: [throughput, concurrency-limit-decreases]
      - id: 21
        text:
          en: With several active regions, clients switch to another region when one fails.
          zh: 异地多活部署下，一个地域故障时客户端会切换到其他地域。
        reason:
          en: Every region has a copy of the data and accepts writes, so a client only has to retry elsewhere.
          zh: 每个地域都有数据副本，也都接受写入，客户端换个地域重试即可。
        scenarios: [multi-region-evacuate]
        subject:
          metrics: [availability]
        events:
          - kind: picture
            name: client-switch
      - id: 22
        text:
          en: A breaker protects the caller from a failing dependency; degradation protects the core from overload.
          zh: 熔断使调用方不被故障依赖拖垮，降级使核心业务不被过载压垮。
        reason:
          en: A breaker reacts to failed calls and frees threads (B), while degradation reacts to load and frees database capacity (C).
          zh: 熔断针对失败的调用，腾出的是线程（B）；降级针对过高的负载，腾出的是数据库容量（C）。
        scenarios: [protection-none, protection-breaker, protection-degradation]
        subject:
          metrics: [rejected-no-thread, rejected-by-server]
  - title:
      en: Partition tolerance
      zh: 分区容错性
    terms: [分区容错性（P侧）]
    claims:
      - id: 23
        text:
          en: The link between two parts of a system can fail, so each part continues without the other.
          zh: 系统两部分之间的链路可能中断，此时两边各自独立运行。
        reason:
          en: Neither side can tell a cut link from a crash, so b keeps its role while the other side elects e.
          zh: 两侧都分不清是链路断了还是对方宕机，于是 b 继续当领导者，另一侧则选出了 e。
        scenarios: [stale-leader-abcde]
        subject:
          properties: [election-safety]
        events:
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
      - id: 24
        text:
          en: Partitions cannot be ruled out, so the real choice is between consistency and availability.
          zh: 网络分区无法避免，因此真正要取舍的是一致性与可用性。
        reason:
          en: The partition hits both stores; they differ only in whether the smaller side answers with old data (A) or fails (B).
          zh: 两个系统都躲不过分区，区别只在于少数一侧是返回旧数据（A）还是报错（B）。
        scenarios: [cap-triangle-available, cap-triangle-consistent]
        subject:
          metrics: [smaller-side-availability]
          properties: [linearizable]
