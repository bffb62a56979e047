import { expect, it } from 'vitest';

import { compileScenario } from '../../../src/scenario/compile/compile.ts';
import { PROTOCOLS } from '../../../src/scenario/model/registry.ts';
import { listUnexpectedVerdicts } from '../../bundled/bundled.ts';

it('a replica that rejoins after a partition does not depose the primary', () => {
  const text = `
name: back
title: back
protocol: replication
topology: { servers: 3, clients: 1 }
duration: 5s
workload: { mix: { write: 1 }, keys: 1, think: [20ms, 20ms] }
faults:
  - { id: cut, at: 500ms, for: 3s, kind: partition, groups: [[n2], [n1, n3, c1]] }
require: { events: [{ mark: primary, times: 1 }] }`;
  const scenario = compileScenario(text, 'back.yaml', PROTOCOLS);
  expect(listUnexpectedVerdicts(scenario, ['1', '2', '3'])).toEqual([]);
});
