import { execFileSync } from 'node:child_process';
import { expect, it } from 'vitest';

const built = (path: string): string => JSON.stringify(new URL(path, import.meta.url).href);

const PROGRAM = `
import { campaignWith } from ${built('../../dist/index.js')};
const tests = [];
const campaign = campaignWith({ register: (_name, body) => tests.push(body), rerun: () => '' });
const seats = new URL(${built('../../examples/seats.sim.ts')});
const options = { seeds: '1..20', shrink: false };
campaign('as it is', seats, options);
campaign('with its planted bug', seats, { ...options, change: { bug: 'hasty' } });
for (const test of tests) await test().then(() => console.log('passed'), ({ message }) => console.log(message));
`;

it('campaign runs a file that exports a simulation, also with its planted bug', () => {
  const args = ['--input-type=module', '--eval', PROGRAM];
  const env = { ...process.env, CI: 'true' };
  const [first, ...failure] = execFileSync(process.execPath, args, { encoding: 'utf8', env }).split(
    '\n',
  );
  expect(first).toBe('passed');
  expect(failure.join('\n')).toContain('› seats are not sold twice');
});
