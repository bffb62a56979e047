import { join } from 'node:path';

import { expect, it } from 'vitest';

import {
  findChangedInputs,
  findDifferingInputs,
  mergeFingerprints,
  relocateFingerprints,
  summarizeFingerprints,
  toFingerprints,
} from '../../../src/search/campaign/campaign-inputs.ts';
import { takeFingerprint } from '../../../src/sim/guard/host-inputs.ts';

const HERE = import.meta.dirname;
const MISSING = takeFingerprint('content', join(HERE, 'absent.js'));

it('inputs are relative to the project, and probes outside it are left out', () => {
  const base = join(HERE, '/../../../../elsewhere/project');
  const inputs = [
    ['content', 'src/a.js'],
    ['content', '../linked.js'],
    ['listing', '.'],
    ['type', 'src'],
    ['type', '../project-2/node_modules'],
  ].map(([kind, path]) => ({ kind, path: join(base, path), fingerprint: '1' }));
  expect(Object.keys(toFingerprints(inputs, base))).toEqual([
    'content src/a.js',
    'content ../linked.js',
    'listing .',
    'type src',
  ]);
});

it('an input that changed during a campaign equals neither of its versions', () => {
  const total = { 'content a': '1', 'content b': '1' };
  mergeFingerprints(total, { 'content a': '1', 'content b': '2', 'content c': '3' });
  for (const version of ['1', '2']) {
    const other = { 'content a': '1', 'content b': version, 'content d': '4' };
    expect(findDifferingInputs(total, other)).toEqual(['b']);
  }
  expect(total['content c']).toBe('3');
});

it.each([
  ['results.ts', takeFingerprint('content', join(HERE, 'results.ts')), 0],
  ['results.ts', 'other', 1],
  ['results.ts', MISSING, 1],
  ['absent.js', 'other', 1],
  ['absent.js', MISSING, 0],
])('an input is compared with its stored fingerprint: %#', (file, fingerprint, changes) => {
  expect(findChangedInputs({ [`content ${file}`]: fingerprint }, HERE)).toHaveLength(changes);
});

it.each([
  ['content a.js', 'content a.js'],
  ['content ../../../../absent.js', 'content ../../../absent.js'],
  ['type ../../../../absent.js', 'type ../../../../absent.js'],
  ['listing ../../../..', 'listing ../../../..'],
])('after the project has moved up one folder, %s is %s', (before, after) => {
  expect(relocateFingerprints({ [before]: '1' }, join(HERE, 'old'), HERE)).toEqual({
    [after]: '1',
  });
});

it('a summary represents an installed package by its manifest', () => {
  const summary = summarizeFingerprints({
    'type my_node_modules': '1',
    'content node_modules/a/package.json': '2',
    'content node_modules/a/index.js': '3',
    'type node_modules/a/package.json': '4',
    'content node_modules/b/package.json': MISSING,
    'content a.js': MISSING,
  });
  expect(Object.entries(summary)).toEqual([
    ['content a.js', MISSING],
    ['content node_modules/a/package.json', '2'],
    ['type my_node_modules', '1'],
  ]);
});
