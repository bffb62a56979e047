title:
  en: Distributed locks
  zh: 分布式锁
sections:
  - title:
      en: RedLock
      zh: RedLock 锁
    terms: [Redis 的 RedLock 锁, lock validity time]
    claims:
      - id: 69
        text:
          en: Independent Redis masters remove the single point of failure; a primary with an asynchronous replica grants a lock twice.
          zh: 多个相互独立的 Redis 主节点消除了单点故障；而异步主从切换会把同一把锁授予两次。
        reason:
          en: RedLock needs only a majority of independent nodes (A), while a promoted replica may never have received the lock (B).
          zh: RedLock 只需要多数独立节点（A）；而被提升的从库可能根本没收到那把锁（B）。
        scenarios: [redlock-minority-down, failover-async]
        subject:
          focus: { kind: lock, key: x }
          properties: [mutual-exclusion-grant]
        events:
          - run: failover-async
            kind: mark
            name: acquired
            node: c1
            text:
              en: The primary grants c1 the lock before its replica has the key.
              zh: 从库还没收到这个键，主库就把锁给了 c1。
          - run: failover-async
            kind: mark
            name: promoted
            node: replica
            text:
              en: The replica becomes the primary, without c1's lock.
              zh: 从库被提升为主库，但它没有 c1 的锁。
          - run: redlock-minority-down
            kind: mark
            name: acquired
            node: c1
            where: { key: x, votes: 3 }
            text:
              en: Two nodes are down, but the other three are a majority, so c1 gets the lock.
              zh: 两个节点宕机，其余三个仍是多数，c1 照样获得锁。
      - id: 70
        text:
          en: The client asks the nodes one after another, which takes longer than asking them in parallel.
          zh: 客户端逐个向节点请求加锁，比并行请求耗时更长。
        reason:
          en: Three votes take three round trips one after another (A), but only one round trip in parallel (B).
          zh: 依次请求，凑齐三票需要三次往返（A）；并行请求只需要一次（B）。
        scenarios: [redlock-sequential, redlock-parallel]
        subject:
          focus: { kind: lock, key: x }
          metrics: [wait-max]
        events:
          - run: redlock-sequential
            kind: sent
            name: Set
            node: c1
            to: r1
            text:
              en: c1 asks only r1, and waits for its response.
              zh: c1 只向 r1 请求，然后等待响应。
          - run: redlock-parallel
            kind: sent
            name: Set
            node: c1
            to: r5
            text:
              en: c1 asks all five nodes at once.
              zh: c1 同时向五个节点请求。
          - run: redlock-sequential
            kind: sent
            name: Set
            node: c1
            to: r2
            text:
              en: r1 has responded, and only now c1 asks r2.
              zh: r1 响应之后，c1 才向 r2 请求。
          - run: redlock-parallel
            kind: mark
            name: acquired
            node: c1
            text:
              en: c1 has a majority after one round trip.
              zh: 一次往返之后，c1 就得到了多数票。
          - run: redlock-sequential
            kind: mark
            name: acquired
            node: c1
            text:
              en: c1 has a majority after three round trips.
              zh: 三次往返之后，c1 才得到多数票。
      - id: 71
        text:
          en: A majority of votes is enough for RedLock; requiring more than N/2+1 tolerates one failure fewer.
          zh: 获得多数票即可，要求多于 N/2+1 票会少容忍一个节点故障。
        refutes:
          en: RedLock needs more than N/2+1 votes
          zh: RedLock 需要多于 N/2+1 票
        reason:
          en: Two clients cannot both have 2 of 3 votes, so a third vote is not needed for exclusion, and one crash then blocks the lock.
          zh: 两个客户端不可能都拿到三票中的两票，互斥用不着第三票；多要这一票，一个节点宕机就无法加锁。
        scenarios: [seed-redlock-literal-quorum, seed-redlock-literal-quorum-as-written]
        subject:
          focus: { kind: lock, key: x }
          properties: [majority-suffices]
        events:
          - run: seed-redlock-literal-quorum
            kind: mark
            name: acquired
            node: c1
            where: { key: x, votes: 2 }
            text:
              en: c1 has 2 of 3 votes, a majority, and holds the lock.
              zh: c1 得到三票中的两票，已是多数，获得锁。
          - run: seed-redlock-literal-quorum-as-written
            kind: mark
            name: rolled-back
            node: c1
            where: { votes: 2 }
            text:
              en: c1 has the same two votes, but needs more than N/2+1, which is all three.
              zh: c1 同样得到两票，但规则要求多于 N/2+1，也就是三票全得。
      - id: 72
        text:
          en: The time spent acquiring is subtracted from the validity, so a majority that arrives too late does not count.
          zh: 加锁耗时要从锁的有效时间中扣除，多数票来得太晚则加锁失败。
        reason:
          en: The first keys are already expiring while the client waits for the last vote, so only the remaining time is safe to use.
          zh: 客户端等待最后一票时，先写入的键已经在倒计时，能安全使用的只有剩下的时间。
        scenarios: [redlock-slow-node-validity, redlock-slow-node-unchecked]
        subject:
          focus: { kind: lock, key: x }
          properties: [validity-at-return]
        events:
          - kind: sent
            name: Set
            node: c1
            where: { command.1: x }
            text:
              en: c1 notes the time and asks for lock x. Its majority depends on a slow node.
              zh: c1 记下时间，开始申请锁 x；能否过半取决于一个很慢的节点。
          - run: redlock-slow-node-validity
            kind: mark
            name: rolled-back
            node: c1
            where: { votes: 3 }
            text:
              en: The third vote arrives when no validity is left, so c1 releases all nodes.
              zh: 第三票到达时有效期已经耗尽，c1 于是释放所有节点。
      - id: 73
        text:
          en: An attempt without a majority fails and is released on all nodes.
          zh: 未获得多数票的加锁尝试失败，并在所有节点上释放。
        reason:
          en: Two of five votes do not exclude another client, and keys that were left behind would block others until they expire.
          zh: 五票中的两票排除不了其他客户端，而残留的键在过期之前还会挡住别人。
        scenarios: [redlock-majority-down]
        subject:
          focus: { kind: lock, key: x }
          metrics: [orphan-life-max]
        events:
          - kind: mark
            name: rolled-back
            node: c1
            where: { votes: 2 }
            text:
              en: c1 has only 2 of 5 votes, so it gives up the attempt and sends a release to every node.
              zh: c1 只得到五票中的两票，于是放弃这次尝试，向所有节点发送释放请求。
          - kind: delivered
            name: Release
            node: c1
            to: r4
            text:
              en: r4 deletes c1's key, long before it would expire.
              zh: r4 删除了 c1 的键，不必等它过期。
      - id: 74
        text:
          en: A release goes to every node, because a node may have set the key although its response was lost.
          zh: 释放请求要发给所有节点，因为响应丢失的节点也可能已经加锁。
        reason:
          en: The client cannot tell a lost request from a lost response, so a node that seemed silent may still hold its key.
          zh: 客户端分不清丢的是请求还是响应，没有回音的节点上也可能留着它的键。
        scenarios: [lost-reply-orphan, lost-reply-orphan-ackers-only]
        subject:
          focus: { kind: lock, key: x }
          metrics: [orphan-life-max]
        events:
          - kind: dropped
            name: RedisReply
            node: r2
            to: c1
            text:
              en: r2 has set the key, but its response is lost.
              zh: r2 已经写入了键，但它的响应丢了。
          - run: lost-reply-orphan
            kind: sent
            name: Release
            node: c1
            to: r2
            text:
              en: c1 sends the release to every node, including r2.
              zh: c1 向所有节点发送释放请求，包括 r2。
          - run: lost-reply-orphan-ackers-only
            kind: sent
            name: Release
            node: c1
            text:
              en: c1 sends the release only to the nodes that responded.
              zh: c1 只向有响应的节点发送释放请求。
          - run: lost-reply-orphan
            kind: sent
            name: RedisReply
            node: r2
            to: c1
            where: { reply: 1 }
            text:
              en: r2 has deleted the key.
              zh: r2 删除了这个键。
      - id: 75
        text:
          en: A paused RedLock holder loses an update, unless the resource checks fencing tokens.
          zh: RedLock 虽然简洁，但若资源不校验 fencing token，持有者停顿就会导致更新丢失。
        refutes:
          en: RedLock alone is enough to protect a resource
          zh: 单靠 RedLock 就足以保护资源
        reason:
          en: A paused client cannot notice that its lease has expired, so only the resource can stop its late write, by rejecting the older token.
          zh: 暂停中的客户端察觉不到租约已过期，只有资源一方拒绝较旧的 token，才能拦住这次迟到的写入。
        card:
          en: RedLock
          zh: RedLock
        scenarios: [kleppmann-gc-pause, kleppmann-gc-pause-fenced]
        subject:
          focus: { kind: lock, key: x }
          properties: [no-lost-update]
        events:
          - kind: picture
            name: lease-expired
          - kind: completed
            name: increment
            node: c2
            where: { output: 1 }
            text:
              en: c2 increments x to 1.
              zh: c2 把 x 加到 1。
          - kind: mark
            name: writing
            node: c1
            text:
              en: c1 sends its write, as if it still held the lock.
              zh: c1 照常发出写请求，仿佛自己仍持有锁。
          - run: kleppmann-gc-pause-fenced
            kind: picture
            name: write-rejected
            text:
              en: The resource has seen c2's higher token, so it rejects c1's write.
              zh: 资源已见过 c2 更大的 token，于是拒绝了 c1 的写入。
  - title:
      en: ZooKeeper locks
      zh: ZooKeeper 锁
    terms: [基于 ZooKeeper 的分布式锁, 缺陷, 临时节点, 有序节点, 事件监听]
    claims:
      - id: 76
        text:
          en: Each client creates an ephemeral sequential znode, and the one with the lowest number holds the lock.
          zh: 每个客户端创建一个临时顺序节点，序号最小者持有锁。
        reason:
          en: ZooKeeper numbers the znodes in one order that all clients see, so exactly one of them is the lowest.
          zh: ZooKeeper 按所有客户端都认可的唯一顺序给 znode 编号，序号最小的只有一个。
        card:
          en: ZooKeeper locks
          zh: ZooKeeper 锁
        scenarios: [zk-queue]
        subject:
          focus: { kind: lock, key: x }
        events: &events1
          - kind: mark
            name: acquired
            node: c1
            where: { sequence: 0 }
            text:
              en: c1 has created znode 0. No number is lower, so it holds the lock.
              zh: c1 创建了 0 号 znode，没有比它更小的，于是获得锁。
          - kind: mark
            name: watching
            node: c2
            where: { sequence: 1 }
            text:
              en: c2 gets znode 1, so it waits and watches znode 0.
              zh: c2 拿到 1 号，于是等待，并监听 0 号。
          - kind: mark
            name: watching
            node: c3
            where: { predecessor: 1 }
            text:
              en: c3 gets znode 2, and watches only znode 1, not the holder's.
              zh: c3 拿到 2 号，只监听 1 号，而不是持有者的节点。
          - kind: delivered
            name: WatchEvent
            to: c2
            text:
              en: The holder has deleted its znode, and only c2 is notified.
              zh: 持有者删除了自己的 znode，只有 c2 收到通知。
          - kind: mark
            name: acquired
            node: c2
            text:
              en: Znode 1 is now the lowest, so c2 holds the lock.
              zh: 现在 1 号最小，c2 获得锁。
      - id: 77
        text:
          en: Every waiting client watches only the znode directly before its own.
          zh: 每个等待的客户端只监听排在自己前面的那个节点。
        reason:
          en: A client's turn cannot come before its predecessor is gone, so a release needs to wake only one client.
          zh: 前一个节点消失之前不可能轮到自己，所以每次释放只需唤醒一个客户端。
        scenarios: [zk-queue]
        subject:
          focus: { kind: lock, key: x }
          metrics: [wakeups-max]
        events: *events1
      - id: 78
        text:
          en: If all waiters watch the whole queue, one change wakes every one of them.
          zh: 若所有等待者都监听整个队列，一次变更就会唤醒全部等待者（羊群效应）。
        reason:
          en: A watch on the whole queue fires for every waiter, although only the next one can get the lock.
          zh: 监听整个队列时，每个等待者都会被唤醒，而能拿到锁的只有排在最前面的一个。
        scenarios: [zk-queue, zk-herd]
        subject:
          focus: { kind: lock, key: x }
          metrics: [notifications]
          properties: [no-herd]
        events:
          - kind: picture
            name: wakeup
      - id: 79
        text:
          en: 'The herd effect loads the servers: with 150 contenders it halves the rate of grants.'
          zh: 羊群效应加重服务器负载：150 个竞争者时，加锁速率下降一半。
        reason:
          en: After each release, every waiter in B reads the queue again, and the next holder's requests wait behind those reads.
          zh: 在 B 中，每次释放后所有等待者都要重读队列，下一个持有者的请求只能排在这些读取后面。
        scenarios: [zk-herd-throughput-150, zk-herd-throughput-150-all]
        subject:
          focus: { kind: lock, key: x }
          metrics: [grants-per-second, wait-max]
        events:
          - kind: picture
            name: wakeup
      - id: 80
        text:
          en: On equal saturated servers, quorum writes give ZooKeeper a sixth of RedLock's lock throughput; server speed is an input.
          zh: 服务器相同且满载时，多数派写入使 ZooKeeper 的加锁吞吐量约为 RedLock 的六分之一；服务器速度是输入参数。
        reason:
          en: Every ZooKeeper lock and unlock passes through one leader and is replicated to a majority, while Redis nodes answer independently.
          zh: ZooKeeper 每次加锁、解锁都要经过唯一的领导者并复制到多数派，而各 Redis 节点独立应答，互不通信。
        scenarios: [redlock-throughput, zk-throughput]
        subject:
          metrics: [grants-per-second]
        events:
          - run: redlock-throughput
            kind: sent
            name: RedisReply
            where: { reply.simple: OK }
            text:
              en: '{node} sets a key and responds at once, without contacting another server.'
              zh: '{node} 写入键后立即响应，不需要联系其他服务器。'
          - run: zk-throughput
            kind: sent
            name: AppendEntries
            node: n1
            where: { entries.0.index: 26, entries.0.command.change.op: create }
            text:
              en: To create a znode, the leader n1 must first replicate the request to its followers.
              zh: 要创建 znode，领导者 n1 必须先把请求复制给跟随者。
          - run: zk-throughput
            kind: delivered
            name: AppendEntriesReply
            to: n1
            where: { matchIndex: 26 }
            text:
              en: '{node} confirms its copy. Only with this majority can n1 answer the client.'
              zh: '{node} 确认已保存。凑够多数派，n1 才能应答客户端。'
      - id: 81
        text:
          en: A short network outage is harmless, but one longer than the session timeout ends the session and frees the lock.
          zh: 短暂的网络抖动没有影响，但中断超过会话超时就会使会话过期并释放锁。
        reason:
          en: The lock is an ephemeral znode, which lives as long as the session, and ZooKeeper cannot tell a silent client from a dead one.
          zh: 锁是与会话同生共死的临时 znode，而 ZooKeeper 分不清客户端是失联还是宕机。
        scenarios: [zk-jitter-below-timeout, zk-session-lost]
        subject:
          focus: { kind: lock, key: x }
        events:
          - kind: mark
            name: acquired
            node: c1
            text:
              en: c1 acquires lock x.
              zh: c1 获得锁 x。
          - run: zk-jitter-below-timeout
            kind: completed
            name: increment
            node: c1
            where: { status: ok }
            text:
              en: c1's session has survived the outage, so it finishes its work under the lock.
              zh: c1 的会话挺过了断网，它持锁完成了操作。
          - run: zk-session-lost
            kind: mark
            name: lost
            node: c1
            text:
              en: c1 has heard nothing from ZooKeeper for too long, and stops relying on its lock.
              zh: c1 太久没有收到 ZooKeeper 的消息，不再认为自己持有锁。
          - run: zk-session-lost
            kind: picture
            name: session-expired
          - run: zk-session-lost
            kind: mark
            name: acquired
            node: c2
            text:
              en: c2 now has the lowest znode, and holds the lock.
              zh: c2 的 znode 成为最小的，它获得了锁。
