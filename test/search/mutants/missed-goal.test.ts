import { expect, it } from 'vitest';

import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { KeyValueReplica } from '../../../src/protocols/consensus/raft/key-value-replica.ts';
import { defineProtocol, getProtocolOptions } from '../../../src/protocols/index.ts';
import { readSubject } from '../../../src/search/index.ts';
import { searchForBug } from '../../../src/search/mutants/bug-search.ts';

class SkipsPreVote extends KeyValueReplica {
  protected override startPreVote(): void {
    this.startElection(false);
  }
}

it.each([
  [3, undefined],
  [30, 'granted pre-vote'],
])('%d runs of a harmless bug miss the goal %s', (budget, goal) => {
  const bug = { ...raft.bugs[0]!, id: 'skips', classes: { core: SkipsPreVote } };
  const protocol = defineProtocol({ ...getProtocolOptions(raft), bugs: { planted: [bug] } });
  const text =
    'name: a\nprotocol: raft\nconfig: { preVote: true }\nduration: 500ms\nfaults: default\n';
  const subject = { ...readSubject(text, 'a.yaml'), protocols: { raft: protocol } };
  const task = {
    kind: 'hunt',
    protocol: 'raft',
    bug: 'skips',
    repeat: 1,
    strategy: 'random',
  } as const;
  const [result] = searchForBug(
    { ...task, budget, invariants: true, swarm: false, setups: false },
    [subject],
  );
  expect([result!.found, result!.by, result!.missedGoal]).toEqual([goal !== undefined, null, goal]);
});
