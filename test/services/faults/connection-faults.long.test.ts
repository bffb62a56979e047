import { describe, expect, it } from 'vitest';

import { redis } from '../../../src/api/services.ts';
import { collectFaults } from '../../../src/report/html/fault-data.ts';
import { SEND } from '../../../src/sim/engine/event-kind.ts';
import type { Segment } from '../../../src/sim/tcp/segment.ts';
import { program, runFaults } from './service-faults.ts';

const BOTH = ['ran /1', 'ran /2'];
const withCaller = (env: Record<string, string>) => ({
  services: { api: program('api'), caller: program('caller', env) },
});

describe('a fault that a request starts', () => {
  it.each([
    ['reset-connection', 'sent', ['ran /1'], ['got /1', 'ECONNRESET']],
    ['reset-connection', 'answered', BOTH, ['got /1', 'ECONNRESET']],
    ['close-connection', 'sent', ['ran /1'], ['got /1', 'end']],
    ['close-connection', 'answered', BOTH, ['got /1', 'end']],
    ['half-open-connection', 'sent', ['ran /1'], ['got /1', 'ECONNRESET']],
    ['half-open-connection', 'answered', BOTH, ['got /1']],
    ['drop-connection', 'sent', ['ran /1'], ['got /1', 'ECONNRESET']],
    ['drop-connection', 'answered', BOTH, ['got /1']],
  ])('%s on %s', async (kind, on, served, seen) => {
    const when = { request: 'GET /2', on };
    const { log, text, report } = await runFaults([{ kind, when, for: '500ms' }]);
    expect([log('api'), log('caller')]).toEqual([served, seen]);
    expect(text).toContain('caller to api:3000');
    expect(text).toContain(`${on === 'sent' ? 'before' : 'after'} api received "GET /2"`);
    expect(report).toMatchObject({ effect: 1, connections: [{ from: 'caller', to: 'api' }] });
  });

  it.each(['1', '2', '3', '4'])('is precise without latency, seed %s', async (seed) => {
    const fault = { kind: 'reset-connection', when: { request: 'GET /2', on: 'sent' } };
    const { log } = await runFaults([fault], { network: { latency: '0us' } }, seed);
    expect(log('api')).toEqual(['ran /1']);
  });

  it.each([
    ['reset-connection', ['ECONNREFUSED']],
    ['close-connection', ['end']],
  ])('%s of an attempt to connect', async (kind, seen) => {
    const { log, report } = await runFaults([{ kind, when: { request: 'connect', on: 'sent' } }]);
    expect([log('api'), log('caller')]).toEqual([[], seen]);
    expect(report.endUs).toBe(report.startUs);
  });

  it.each([
    ['kill', 'api', 'sent', undefined, ['ran /1'], ['got /1', 'end']],
    ['kill', 'api', 'answered', undefined, BOTH, ['got /1', 'got /2', 'end']],
    ['kill', 'api', 'answered', 'lost', BOTH, ['got /1', 'end']],
    ['power-loss', 'api', 'answered', 'lost', BOTH, ['got /1']],
    ['kill', 'caller', 'sent', undefined, BOTH, ['got /1']],
    ['kill', 'caller', 'sent', 'lost', ['ran /1'], ['got /1']],
    ['power-loss', 'caller', 'sent', 'lost', ['ran /1'], ['got /1']],
    ['kill', 'caller', 'answered', undefined, BOTH, ['got /1']],
  ])('%s of %s on %s, in flight: %s', async (kind, target, on, inFlight, served, seen) => {
    const fault = { kind, target, when: { request: 'GET /2', on }, ...(inFlight && { inFlight }) };
    const { log } = await runFaults([fault]);
    expect([log('api'), log('caller').slice(0, seen.length)]).toEqual([served, seen]);
    expect(log('caller').includes('got /2')).toBe(seen.includes('got /2'));
  });

  it('finds the connection of a message that the server pushes', async () => {
    const fault = {
      kind: 'reset-connection',
      when: { request: 'message news *', from: 'cache', on: 'sent' },
    };
    const services = { cache: redis(), subscriber: program('subscriber') };
    const { log, text } = await runFaults([fault], { services });
    expect(log('subscriber')).toEqual(['ECONNRESET']);
    expect(text).toContain('before subscriber received');
  });

  it('delays only the response to that request', async () => {
    const when = { request: 'GET /2', on: 'sent' };
    const { timeMs, text } = await runFaults([{ kind: 'slow-responses', delay: '1s', when }]);
    expect(timeMs('caller', 'got /2') - timeMs('api', 'ran /2')).toBeGreaterThan(1_000);
    expect(text).toContain('"GET /2" by 1s');
  });
});

describe('a fault at a given time', () => {
  it('hits all matching connections, and links them in the report', async () => {
    const services = { api: program('api'), caller: { ...program('caller'), replicas: 3 } };
    const fault = {
      kind: 'reset-connection',
      at: '1s',
      from: ['caller1', 'caller3'],
      which: 'all',
    };
    const { log, result } = await runFaults([fault], { services });
    expect(['1', '2', '3'].map((n) => log(`caller${n}`).at(-1))).toEqual([
      'ECONNRESET',
      'got /2',
      'ECONNRESET',
    ]);
    expect(collectFaults(result)[0]!.links).toHaveLength(4);
  });

  it('waits for a busy connection', async () => {
    const { log } = await runFaults([{ kind: 'close-connection', at: '200ms', which: 'busy' }]);
    expect(log('caller')).toEqual(['got /1', 'end']);
  });

  it('has no effect if `from` has opened no connection', async () => {
    const { report } = await runFaults([{ kind: 'reset-connection', at: '200ms', from: 'api' }]);
    expect(report.effect).toBe(0);
  });

  it('leaves it to keep-alive probes to find a half-open connection', async () => {
    const fault = { kind: 'half-open-connection', at: '500ms', which: 'idle' };
    const { timeMs } = await runFaults([fault], withCaller({ KEEP_ALIVE_MS: '2000' }));
    expect(timeMs('caller', 'ECONNRESET') - timeMs('caller', 'got /2')).toBeCloseTo(2_000, -2);
  });

  it('lets keep-alive probes time out on a connection that drops its packets', async () => {
    const definition = { ...withCaller({ KEEP_ALIVE_MS: '1000' }), duration: '15s' };
    const { log } = await runFaults([{ kind: 'drop-connection', at: '500ms' }], definition);
    expect(log('caller').at(-1)).toBe('ETIMEDOUT');
  });

  it.each([
    [{ PAUSE_MS: '2000' }, 'ECONNRESET'],
    [{ PAUSE_MS: '1400' }, 'got /2'],
    [{ PAUSE_MS: '2000', KEEP_ALIVE_MS: '1000' }, 'got /2'],
  ])('drops connections that are idle for too long: %o', async (env, last) => {
    const fault = { kind: 'drop-idle-connections', idle: '1500ms' };
    expect((await runFaults([fault], withCaller(env))).log('caller').at(-1)).toBe(last);
  });

  it('delays responses without retransmissions, until the fault ends', async () => {
    const fault = { kind: 'slow-responses', target: 'api', delay: '1s', for: '1800ms' };
    const { timeMs, result, report } = await runFaults([fault]);
    expect(timeMs('caller', 'got /1') - timeMs('api', 'ran /1')).toBeCloseTo(1_010, -2);
    expect(timeMs('caller', 'got /2')).toBeCloseTo(1_800, -2);
    expect(report.effect).toBe(2);
    const { trace } = result;
    const rows = Array.from({ length: trace.keptRows() }, (_, index) => trace.row(index));
    const sent = rows.filter(({ kind }) => kind === SEND).map(({ payload }) => payload as Segment);
    expect(sent.filter(({ type }) => type === 'tcp-data')).toHaveLength(4);
  });

  it('adds jitter in both directions, and loses nothing', async () => {
    const { log, report, timeMs } = await runFaults([{ kind: 'jitter', delay: '400ms' }]);
    expect(log('caller')).toEqual(['got /1', 'got /2']);
    expect(report.effect).toBe(4);
    expect(timeMs('caller', 'got /2')).toBeGreaterThan(500);
  });
});

it.each([
  [{ kind: 'jitter', delay: ['1ms', '2ms'] }, 'one duration'],
  [{ kind: 'drop-idle-connections', idle: '0s' }, 'above 0'],
  [{ kind: 'slow-responses', delay: '1s' }, 'needs "target"'],
  [{ kind: 'kill', target: 'api', inFlight: 'lost' }, 'remove `inFlight`'],
  [{ kind: 'reset-connection', which: 'some' }, 'busy'],
])('rejects %o', async (fault, phrase) => {
  await expect(runFaults([fault])).rejects.toThrow(phrase);
});

it('does not call a plain service the leader', async () => {
  const { text, result } = await runFaults([{ kind: 'pause', target: 'leader', at: '1s' }]);
  expect(text).toContain('(the busiest server)');
  expect(collectFaults(result)[0]!.text).not.toContain('leader');
});
