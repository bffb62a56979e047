import type { Consistency } from '../../../../src/checker/consistency/lattice/consistency.ts';
import type { History } from '../../../../src/history/history.ts';
import { scriptHistory, transactionHistory } from './scripted-history.ts';

export interface GoldenCase {
  readonly name: string;
  readonly history: History;
  /**
   * The weakest model that the history violates. `core` is the expected counterexample, and
   * `details` are expected in the summary.
   */
  readonly consistency: Consistency;
  readonly core: readonly number[];
  readonly details: readonly string[];
}

export const REGISTER_CASES: readonly GoldenCase[] = [
  {
    name: 'stale read',
    consistency: 'linearizable',
    core: [3, 4],
    details: ['Stale read', 'c2', 'x = 1', 'c0', 'x := 2'],
    history: scriptHistory(
      'c0 write y 7',
      'c0 write x 1',
      'c1 read y 7',
      'c0 write x 2',
      'c2 read x 1',
      'c1 read x 2',
    ),
  },
  {
    name: 'store buffering (both miss the other write)',
    consistency: 'sequential',
    core: [1, 2, 3, 4],
    details: ['Ordering cycle', '#1', '#3', '#2', '#4'],
    history: scriptHistory(
      'c2 write z 9',
      'c0 write x 1',
      'c1 write y 1',
      'c0 read y null',
      'c1 read x null',
      'c2 read z 9',
    ),
  },
  {
    name: 'own write lost',
    consistency: 'read-your-writes',
    core: [0, 2],
    details: ['Read-your-writes violation', 'c0', 'x = null', '#2', 'x = 1', '#0'],
    history: scriptHistory('c0 write x 1', 'c1 write y 5', 'c0 read x null', 'c1 read y 5'),
  },
  {
    name: 'own older write',
    consistency: 'read-your-writes',
    core: [0, 1, 3],
    details: ['Read-your-writes violation', 'c0', 'x = 1', '#3', 'x = 2', '#1'],
    history: scriptHistory('c0 write x 1', 'c0 write x 2', 'c1 read x 2', 'c0 read x 1'),
  },
  {
    name: 'non-monotonic read',
    consistency: 'monotonic-reads',
    core: [0, 1, 3, 4],
    details: ['Non-monotonic read', 'c1', 'x = 1', '#4', 'x = 2', '#3'],
    history: scriptHistory(
      'c0 write x 1',
      'c0 write x 2',
      'c1 read x 1',
      'c1 read x 2',
      'c1 read x 1',
    ),
  },
  {
    name: 'flip-flop between concurrent writes',
    consistency: 'monotonic-reads',
    core: [0, 1, 2, 3, 4],
    details: ['Flip-flop', 'c2', 'x = 2', '#3', 'x = 1', '#4'],
    history: scriptHistory(
      'c0 begins write x 1',
      'c1 begins write x 2',
      'c0 ends',
      'c1 ends',
      'c2 read x 1',
      'c2 read x 2',
      'c2 read x 1',
    ),
  },
  {
    name: 'writes out of order',
    consistency: 'monotonic-writes',
    core: [0, 1, 2, 3],
    details: ['Writes out of order', 'c1', 'x = null', '#3', '#0', 'x = 1', '#1'],
    history: scriptHistory('c0 write x 1', 'c0 write y 2', 'c1 read y 2', 'c1 read x null'),
  },
  {
    name: 'causal reversal: the reply without the question',
    consistency: 'writes-follow-reads',
    core: [0, 1, 2, 3, 4],
    details: ['Causal reversal', 'c2', '#4', '#0'],
    history: scriptHistory(
      'c0 write question 1',
      'c1 read question 1',
      'c1 write answer 2',
      'c2 read answer 2',
      'c2 read question null',
    ),
  },
  {
    name: 'the reply before the question, through a chain of three',
    consistency: 'weak-causal',
    core: [0, 1, 2, 3, 4, 5, 6, 7],
    details: ['Causal reversal', 'c3', 'x = 1', '#7', '#1', 'x = 2'],
    history: scriptHistory(
      'c0 write x 1',
      'c0 write x 2',
      'c1 read x 2',
      'c1 write y 3',
      'c2 read y 3',
      'c2 write z 4',
      'c3 read z 4',
      'c3 read x 1',
    ),
  },
  {
    name: 'replicas that never agree',
    consistency: 'causal-convergence',
    core: [0, 1, 2, 3],
    details: ['Disagreement', 'c0', 'x = 2', '#2', 'c1', 'x = 1', '#3'],
    history: scriptHistory(
      'c0 begins write x 1',
      'c1 begins write x 2',
      'c0 ends',
      'c1 ends',
      'c0 read x 2',
      'c1 read x 1',
      'c2 write y 3',
    ),
  },
  {
    name: 'converged without a common view',
    consistency: 'pram',
    core: [0, 1, 2, 3, 4, 5, 6],
    details: ['Inconsistent view', 'c1', 'z = null', '#4', '#0', 'z = 1'],
    history: scriptHistory(
      'c0 write z 1',
      'c0 write x 1',
      'c0 write y 1',
      'c1 write x 2',
      'c1 read z null',
      'c1 read y 1',
      'c1 read x 2',
    ),
  },
  {
    name: 'dirty read',
    consistency: 'read-your-writes',
    core: [0, 1],
    details: ['Dirty read', 'c1', 'x = 1', '#1', '#0'],
    history: scriptHistory('c0 write x 1 fail', 'c1 read x 1', 'c1 write x 2'),
  },
  {
    name: 'value out of nowhere',
    consistency: 'pram',
    core: [1],
    // Not product wording: the title of a stored anomaly kind, which is stable.
    details: ['Read of a value that was never written', 'c1', 'x = 7', '#1'],
    history: scriptHistory('c0 write x 1', 'c1 read x 7'),
  },
  {
    name: 'read from the future',
    consistency: 'weak-causal',
    core: [0, 2],
    details: ['Read from the future', 'c0', 'x = 1', '#0', '#2'],
    history: scriptHistory('c0 read x 1', 'c1 read y null', 'c0 write x 1'),
  },
  {
    name: 'circular causality',
    consistency: 'weak-causal',
    core: [0, 1, 2, 3],
    details: ['Circular causality', 'c1', 'y = 1', '#2', 'c0', 'x = 2', '#0'],
    history: scriptHistory('c0 read x 2', 'c0 write y 1', 'c1 read y 1', 'c1 write x 2'),
  },
  {
    name: 'lost update by compare-and-set',
    consistency: 'sequential',
    core: [0, 1, 2],
    details: ['Lost update', '#1', '#2', 'x = 1'],
    history: scriptHistory(
      'c0 write x 1',
      'c1 begins cas x 1 2',
      'c2 begins cas x 1 3',
      'c1 ends',
      'c2 ends',
    ),
  },
  {
    name: 'not converged',
    consistency: 'quiescent-convergence',
    core: [2, 3],
    details: ['Not converged', '#2', '#3'],
    history: scriptHistory(
      'c0 begins write x 1',
      'c1 begins write x 2',
      'c0 ends',
      'c1 ends',
      'c2 read x 1',
      'c3 read x 2',
    ),
  },
  {
    name: 'a write lost at the end',
    consistency: 'quiescent-convergence',
    core: [0, 2],
    details: ['Not converged', '#0', '#2'],
    history: scriptHistory('c0 write x 1', 'c1 write y 1', 'c2 read x null'),
  },
];

export const TRANSACTION_CASES: readonly GoldenCase[] = [
  {
    name: 'write cycle',
    consistency: 'read-committed',
    core: [0, 1, 2],
    details: ['Write cycle (G0)', '#0', '#1'],
    history: transactionHistory(
      {
        steps: [
          ['append', 'x', 1],
          ['append', 'y', 1],
        ],
      },
      {
        steps: [
          ['append', 'x', 2],
          ['append', 'y', 2],
        ],
      },
      {
        steps: [
          ['r', 'x', [1, 2]],
          ['r', 'y', [2, 1]],
        ],
      },
      { steps: [['append', 'z', 9]] },
    ),
  },
  {
    name: 'dirty read (aborted)',
    consistency: 'read-committed',
    core: [0, 1],
    details: ['Dirty read (G1a)', '#1', 'x = 1', '#0'],
    history: transactionHistory(
      { steps: [['w', 'x', 1]], status: 'fail' },
      { steps: [['r', 'x', 1]] },
      { steps: [['w', 'x', 2]] },
    ),
  },
  {
    name: 'intermediate read',
    consistency: 'read-committed',
    core: [0, 1],
    details: ['Intermediate read (G1b)', '#1', 'x = 1', '#0'],
    history: transactionHistory(
      {
        steps: [
          ['w', 'x', 1],
          ['w', 'x', 2],
        ],
      },
      { steps: [['r', 'x', 1]] },
    ),
  },
  {
    name: 'dirty update',
    consistency: 'read-committed',
    core: [0, 2],
    details: ['Dirty read (G1a)', '#2', '#0'],
    history: transactionHistory(
      { steps: [['append', 'x', 1]], status: 'fail' },
      { steps: [['append', 'x', 2]] },
      { steps: [['r', 'x', [1, 2]]] },
    ),
  },
  {
    name: 'circular information flow',
    consistency: 'read-committed',
    core: [0, 1],
    details: ['Circular information flow (G1c)', '#0', '#1'],
    history: transactionHistory(
      {
        steps: [
          ['w', 'x', 1],
          ['r', 'y', 1],
        ],
      },
      {
        steps: [
          ['w', 'y', 1],
          ['r', 'x', 1],
        ],
      },
      { steps: [['r', 'x', 1]] },
    ),
  },
  {
    name: 'incompatible orders',
    consistency: 'read-committed',
    core: [2, 3],
    details: ['Incompatible orders (incompatible-order)', '#3', '#2'],
    history: transactionHistory(
      { steps: [['append', 'x', 1]] },
      { steps: [['append', 'x', 2]] },
      { steps: [['r', 'x', [1, 2]]] },
      { steps: [['r', 'x', [2, 1]]] },
    ),
  },
  {
    name: 'internal inconsistency',
    consistency: 'read-atomic',
    core: [1],
    details: ['Internal inconsistency (internal)', '#1', 'x = 1', 'x = 2'],
    history: transactionHistory(
      { steps: [['w', 'x', 1]] },
      {
        steps: [
          ['w', 'x', 2],
          ['r', 'x', 1],
        ],
      },
    ),
  },
  {
    name: 'fractured read',
    consistency: 'read-atomic',
    core: [0, 1],
    details: ['Fractured read', '#1', 'x = 1', '#0', 'y = 1'],
    history: transactionHistory(
      {
        steps: [
          ['w', 'x', 1],
          ['w', 'y', 1],
        ],
      },
      {
        steps: [
          ['r', 'x', 1],
          ['r', 'y', null],
        ],
      },
      { steps: [['w', 'z', 1]] },
    ),
  },
  {
    name: 'lost update',
    consistency: 'snapshot-isolation',
    core: [0, 1],
    details: ['Lost update', '#0', '#1', 'x = null'],
    history: transactionHistory(
      {
        steps: [
          ['r', 'x', null],
          ['w', 'x', 1],
        ],
      },
      {
        steps: [
          ['r', 'x', null],
          ['w', 'x', 2],
        ],
      },
      { steps: [['r', 'y', null]] },
    ),
  },
  {
    name: 'lost update of a list',
    consistency: 'snapshot-isolation',
    core: [0, 1],
    details: ['Lost update', '#0', '#1'],
    history: transactionHistory(
      {
        steps: [
          ['r', 'x', []],
          ['append', 'x', 1],
        ],
      },
      {
        steps: [
          ['r', 'x', []],
          ['append', 'x', 2],
        ],
      },
      { steps: [['r', 'x', [1, 2]]] },
    ),
  },
  {
    name: 'read skew of registers',
    consistency: 'snapshot-isolation',
    core: [1, 2, 3],
    details: ['Read skew (G-single)', '#3', 'x = 1', '#1'],
    history: transactionHistory(
      { steps: [['w', 'x', 1]] },
      {
        steps: [
          ['r', 'x', 1],
          ['w', 'x', 2],
        ],
      },
      {
        steps: [
          ['r', 'x', 2],
          ['w', 'y', 5],
        ],
      },
      {
        steps: [
          ['r', 'y', 5],
          ['r', 'x', 1],
        ],
      },
    ),
  },
  {
    name: 'write skew that also overwrites',
    consistency: 'snapshot-isolation',
    core: [0, 1],
    details: ['Read skew (G-single)', '#0', '#1'],
    history: transactionHistory(
      {
        steps: [
          ['r', 'y', []],
          ['append', 'z', 1],
          ['append', 'x', 1],
        ],
      },
      {
        steps: [
          ['r', 'z', []],
          ['append', 'y', 1],
          ['append', 'x', 2],
        ],
      },
      { steps: [['r', 'w', []]] },
    ),
  },
  {
    name: 'read skew',
    consistency: 'snapshot-isolation',
    core: [0, 1, 2],
    details: ['Read skew (G-single)', '#2', '#0'],
    history: transactionHistory(
      { steps: [['append', 'x', 1]] },
      {
        steps: [
          ['r', 'x', [1]],
          ['append', 'y', 2],
        ],
      },
      {
        steps: [
          ['r', 'y', [2]],
          ['r', 'x', []],
        ],
      },
    ),
  },
  {
    name: 'long fork',
    consistency: 'snapshot-isolation',
    core: [0, 1, 2, 3],
    details: ['Long fork (G-nonadjacent)', '#2', '#3', '#0', '#1'],
    history: transactionHistory(
      { steps: [['w', 'x', 1]] },
      { steps: [['w', 'y', 1]] },
      {
        steps: [
          ['r', 'x', 1],
          ['r', 'y', null],
        ],
      },
      {
        steps: [
          ['r', 'y', 1],
          ['r', 'x', null],
        ],
      },
      { steps: [['w', 'z', 1]] },
    ),
  },
  {
    name: 'write skew',
    consistency: 'serializable',
    core: [0, 1],
    details: ['Write skew (G2-item)', '#0', '#1'],
    history: transactionHistory(
      {
        steps: [
          ['r', 'x', []],
          ['append', 'y', 1],
        ],
      },
      {
        steps: [
          ['r', 'y', []],
          ['append', 'x', 1],
        ],
      },
      { steps: [['r', 'z', []]] },
    ),
  },
  {
    name: 'stale read of a serializable store',
    consistency: 'strict-serializable',
    core: [0, 1],
    details: ['Stale read (G-single-realtime)', '#1', 'x = null', '#0'],
    history: transactionHistory(
      { steps: [['w', 'x', 1]] },
      { steps: [['r', 'x', null]], after: 0 },
      { steps: [['r', 'x', 1]] },
    ),
  },
];
