# Each design has the suite that `--set` changes, its settings, and the source of its label.
# `level` is the consistency that it is meant to give, if that is weaker than linearizable.
unsafe:
  - { suite: raft, config: { reads: leaderLocal }, source: 'Jepsen: etcd and Consul (2014)' }
  - { suite: raft, config: { reads: anyLocal }, source: 'Consul: Consistency Modes, stale' }
  - { suite: raft, config: { sessions: false }, source: 'Ongaro 2014, §6.3' }
  - {
      suite: raft,
      config: { sessions: false, requests: forward },
      source: 'Jepsen: Redis-Raft 1b3fbf6',
    }
  - {
      suite: raft,
      config: { reads: lease, checkQuorum: true, stickyLeader: true, clockDriftPpm: 0 },
      source: 'Ongaro 2014, §6.4.1',
    }
  - { suite: redlock, config: { fence: none }, source: 'Kleppmann 2016' }
  - { suite: redlock, config: { fence: none, ttl: 30s, aof: always }, source: 'Kleppmann 2016' }
  - {
      suite: redlock,
      config: { aof: everysec, restartDelay: 0s },
      source: 'Redis: Distributed Locks, crash recovery',
    }
  - {
      suite: redlock,
      config: { replication: async },
      servers: 3,
      source: 'Redis: Distributed Locks, failover',
    }
  - {
      suite: redlock,
      config: { driftPpm: 0, driftConst: 0s, aof: always },
      source: 'Redis: Distributed Locks, clock drift',
    }
  - {
      suite: redlock,
      config:
        {
          fence: quorum-max-writeback,
          aof: always,
          checkBelief: false,
          maxmemory: 2kb,
          maxmemoryPolicy: allkeys-random,
          neighbourWrites: 10ms,
        },
      source: 'Redis: Key eviction',
    }
  - { suite: zookeeper, config: { fence: none }, source: 'Curator: Tech Note 10' }
  - {
      suite: zookeeper,
      config: { fence: none, checkBelief: false, sessionTimeout: 30s },
      source: 'Junqueira 2016: Note on fencing',
    }
  - {
      suite: zookeeper,
      config: { guid: false, fence: czxid, checkBelief: false },
      source: 'ZooKeeper: Recipes, recoverable errors',
    }
  - {
      suite: zookeeper,
      config: { guaranteedDelete: false, fence: czxid, checkBelief: false },
      source: 'Curator: guaranteed deletes',
    }
  - { suite: 2pc, config: { heuristic: commit }, source: 'X/Open XA, §2.3.3' }
  - {
      suite: 2pc,
      config: { heuristic: rollback, heuristicTimeout: 500ms },
      source: 'X/Open XA, §2.3.3',
    }
  - { suite: 2pc, config: { reads: plain }, source: 'MySQL: Restrictions on XA Transactions' }
  - {
      suite: 2pc,
      config: { unknownBranch: error, preparedOwner: connection, verifyUnknown: false },
      source: 'MariaDB: XA Transactions',
    }
  - {
      suite: tcc,
      config: { fenceRetention: 700ms, messageLifetime: 400ms },
      source: 'Seata: TCC fence, suspension',
    }
  - {
      suite: leaderless,
      config: { readCopies: 1, writeCopies: 1 },
      source: 'Bailis and others 2012',
    }
  - { suite: leaderless, config: { clock: wall }, source: 'Jepsen: Cassandra (2013)' }
  - {
      suite: leaderless,
      config: { clock: asked, repair: before, sloppy: true },
      servers: 5,
      source: 'DeCandia and others 2007, §4.6',
    }
  - {
      suite: leaderless,
      config: { clock: asked, repair: never },
      source: 'Attiya, Bar-Noy and Dolev 1995',
    }
  - { suite: leaderless, config: { flush: everyTenSeconds }, source: 'Cassandra: commitlog_sync' }
  - {
      suite: sequential,
      config: { acknowledge: 1 },
      level: sequential,
      source: 'Jepsen: MongoDB (2013)',
    }
  - {
      suite: sequential,
      config: { acknowledge: majority, acknowledgeWithin: 100ms, afterThat: asynchronous },
      level: sequential,
      source: 'MySQL: Semisynchronous Replication',
    }
  - {
      suite: sequential,
      config: { acknowledge: majority, successor: any },
      level: sequential,
      source: 'Kafka: unclean leader election',
    }
  - {
      suite: sequential,
      config: { acknowledge: majority, reads: random },
      level: sequential,
      source: 'Terry and others 1994',
    }
  - {
      suite: causal,
      config: { causal: false },
      level: weak-causal,
      source: 'Lloyd and others 2011',
    }
safe:
  - { suite: raft, config: { reads: log }, source: 'Ongaro 2014, §6.4' }
  - { suite: raft, config: { reads: readIndex, followerReads: true }, source: 'Ongaro 2014, §6.4' }
  - { suite: raft, config: { preVote: true, checkQuorum: true }, source: 'Ongaro 2014, §9.6' }
  - {
      suite: raft,
      config: { reads: lease, checkQuorum: true, stickyLeader: true, clockDriftPpm: 250000 },
      source: 'Ongaro 2014, §6.4.1',
    }
  - {
      suite: redlock,
      config:
        {
          fence: quorum-max-writeback,
          aof: always,
          checkBelief: false,
          serverClock: monotonic,
          driftPpm: 250000,
        },
      source: 'Kleppmann 2016',
    }
  - {
      suite: zookeeper,
      config: { fence: czxid, checkBelief: false },
      source: 'Junqueira 2016: Note on fencing',
    }
  - {
      suite: zookeeper,
      config: { fence: czxid, checkBelief: false, watchWith: exists },
      source: 'ZooKeeper: Recipes, locks',
    }
  - { suite: 2pc, config: { presume: commit }, source: 'Mohan and others 1986' }
  - { suite: 2pc, config: { termination: cooperative }, source: 'Bernstein and others 1987, §7.4' }
  - { suite: tcc, config: { tryTimeout: 500ms }, source: 'Seata: TCC mode' }
  - {
      suite: leaderless,
      config: { clock: asked, repair: before },
      source: 'Attiya, Bar-Noy and Dolev 1995',
    }
  - {
      suite: leaderless,
      config: { clock: promised, writeCopies: majority },
      source: 'Rystsov 2018',
    }
  - {
      suite: sequential,
      config: { acknowledge: majority },
      level: sequential,
      source: 'ZooKeeper: Consistency Guarantees',
    }
  - {
      suite: sequential,
      config: { acknowledge: majority, reads: primary },
      source: 'Oki and Liskov 1988',
    }
  - {
      suite: causal,
      config: { spread: gossip },
      level: weak-causal,
      source: 'Lloyd and others 2011',
    }
