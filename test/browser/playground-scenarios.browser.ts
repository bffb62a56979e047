import { testScenarios } from './scenario-tests.ts';

/** One scenario of each protocol. */
const NAMES = [
  ...[
    'showcase',
    'gap-left-open',
    'kleppmann-gc-pause',
    'zk-herd',
    'etcd-late-release',
    '2pc-one-no',
  ],
  ...[
    '3pc-partition',
    'paxos-commit-coordinator-crash',
    'percolator-late-prewrite',
    'tcc-suspension',
  ],
  ...[
    'at-without-global-locks',
    'mq-async-flush-loses',
    'notify-dual-write-gap',
    'failover-loses-writes',
    'page-cache',
  ],
];

testScenarios((name) => NAMES.includes(name));
