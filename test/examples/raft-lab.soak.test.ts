import { describe, expect, test } from 'vitest';

import {
  createLab2025,
  createSettings,
  createWorkshop,
  ONE_SEED,
  PAXOS,
  WITH_GO,
} from './raft-lab/labs.ts';

/** A node that panics would otherwise restart until the liveness bound. */
const UNTIL_HEAL = ['--set', 'liveness=none'];

describe('the kit for the Raft lab', WITH_GO, () => {
  test.each([
    ['applyCh delivered index', 'state.Bytes(), p.latest.Snapshot', 'state.Bytes(), nil', 1_500],
    ['applied different commands', 'log[applied]}', 'log[applied] + "  "[:p.me]}', 1_000],
  ])('reports "%s"', (message, correct, mistake, powerLossMs) => {
    const { fuzz } = createWorkshop(createLab2025(PAXOS.replace(correct, mistake)));
    const settings = [...createSettings(powerLossMs), ...UNTIL_HEAL];
    expect(fuzz([...ONE_SEED, '--no-shrink', ...settings]).output).toContain(message);
  });
});
