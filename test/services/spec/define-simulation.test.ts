import { expect, it } from 'vitest';

import { compileDocument } from '../../../src/search/documents/document.ts';
import type { NodeSources } from '../../../src/scenario/model/node-source.ts';
import { simulation } from '../../../src/services/define/define-simulation.ts';
import { runScenario } from '../../../src/scenario/runner/run.ts';
import type { NodeProgram } from '../../../src/sim/engine/env.ts';

class Honest implements NodeProgram {
  lies = false;

  onStart(): void {
    this.lies = false;
  }
}
class Liar extends Honest {
  override onStart(): void {
    this.lies = true;
  }
}

it.each<[string, NodeSources]>([
  ['as a class', { n: Liar }],
  ['as a function', { n: () => new Liar() }],
  ['with a count', { n: [Liar, 2] }],
])('accepts the nodes of a planted bug %s', (_how, nodes) => {
  const { scenario, protocol } = simulation({
    name: 'village',
    nodes: { n: [Honest, 2] },
    duration: '1s',
    always: { 'nobody lies': (sim) => sim.nodes<Honest>('n').every(({ lies }) => !lies) },
    bugs: { liar: { nodes } },
  });
  const verdictWith = (bug: object): string => {
    const document = { ...scenario, ...bug };
    const subject = { document, file: 'village.ts', protocols: { village: protocol } };
    const { properties } = runScenario(compileDocument(subject), { seed: '1' });
    return properties.find(({ name }) => name === 'nobody lies')!.verdict;
  };
  expect(verdictWith({})).toBe('holds');
  expect(verdictWith({ bug: 'liar' })).toBe('violated');
});

it('resolves an alias of a consistency level, and rejects an unknown level', () => {
  const define = (level: string) =>
    simulation({ name: 'village', nodes: { n: Honest }, consistency: [level as never] });
  expect(define('causal').protocol.consistency!({})).toEqual(['weak-causal']);
  expect(() => define('sequentail')).toThrow(/sequentail[^]*sequential/);
});
