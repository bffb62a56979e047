import { describe, expect, test } from 'vitest';

import { createLab2025, createWorkshop, PAXOS, QUICK, WITH_GO } from './raft-lab/labs.ts';

describe('the kit for the Raft lab', WITH_GO, () => {
  test('passes a correct node', () => {
    const { code, output } = createWorkshop(createLab2025()).fuzz(QUICK);
    expect(code, output).toBe(0);
    expect(output).not.toMatch(/^Not exercised: /m);
  });

  test('names the parts of the lab that are not written yet', () => {
    const code = PAXOS.replace('p.persister.Save(', '// $&').replace('p.keep(index,', '// $&');
    const { output } = createWorkshop(createLab2025(code)).fuzz(['--help']);
    expect(output.match(/(?<=^Not exercised: )\w+/gm)).toEqual(['crashes', 'snapshots']);
  });

  test.each([
    ['no Raft', { 'main.go': 'package main' }, /func Make.*raft\.go/],
    ['two Rafts', { ...createLab2025(), 'old/raft.go': PAXOS }, /several[^]*old[^]*raft1/],
    ['another Make', createLab2025(PAXOS.replace('me int,', 'me string,')), /Make\(peers/],
    ['a missing package', createLab2025(PAXOS.replace('"fmt"', '"6.5840/x"')), /"6.5840\/x"/],
    [
      'a changed Persister',
      createLab2025(PAXOS.replace('ReadSnapshot', 'ReadMine')),
      /raft1.raft\.go:\d+.*ReadMine[^]*Persister/,
    ],
  ])('explains a lab with %s', (_, files, message) => {
    const { code, output } = createWorkshop(files).fuzz([]);
    expect(output).toMatch(message);
    expect(code).toBe(64);
  });

  test('needs Go, and a current folder outside the lab', () => {
    const { lab, fuzz } = createWorkshop(createLab2025());
    expect(fuzz([], { env: { PATH: lab.folder } }).output).toContain('Install Go');
    expect(fuzz([], { cwd: lab.path('src') }).output).toContain('outside the lab');
  });
});
