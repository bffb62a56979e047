import type { Outcome } from '../../protocols/index.ts';
import { IncarnationEnv, RandomStream } from '../../sim/index.ts';
import { fact } from '../../util/index.ts';
import { TIMED_OUT, type AdapterNode } from './adapter-node.ts';
import type { ChoiceRecord } from './choices.ts';
import type { Perform } from './contract.ts';
import type { Reply, Request } from './transport.ts';

/**
 * `roaming`: a client has one session. `sticky`: it has one with each server. `redirected`: the
 * same, but a server that refuses an operation keeps it in its session, wherever it succeeds.
 */
export type SessionScope = 'roaming' | 'sticky' | 'redirected';

interface RetryOptions {
  /** @defaultValue `roaming` */
  readonly sessions?: SessionScope;
  /** The servers that this client asks. @defaultValue All. */
  readonly servers?: readonly string[];
  attempt(server: string, request: Request): Promise<Reply>;
  /** Whether the request may be sent again after an unknown outcome. */
  isRepeatable(request: Request): boolean;
  /** Which refused writes fail. A retry that succeeds hides a refusal that had an effect. */
  readonly checksRefusals?: 'all' | 'some';
  /** Whether each server must complete a final write, unless it refuses it. */
  readonly needsEveryServer?: boolean;
  /** The time for one attempt. */
  readonly attemptMs: number;
}

const ROUNDS = 2;
/** Giving up costs writes, which other bugs need, so only this share of the runs does it. */
const IMPATIENT_RUN_PPM = 250_000;
const GIVE_UP_PPM = 500_000;
/** A client that always stayed with one server would rarely meet a deposed leader. */
const SWITCH_PPM = 50_000;
/** Each client draws how many failures in a row it accepts from its server, so that some stay in a minority. */
const TOLERATED_FAILURES = [0, 0, 4];

/** Creates a client that keeps to a server while it responds, and otherwise tries the others in turn. */
export function createRetryingClient(node: AdapterNode, options: RetryOptions): Perform {
  const random = node.env.random('servers');
  const { sessions = 'roaming', servers = node.context.servers } = options;
  let home = random.below(servers.length);
  const toleratedFailures = random.pick(TOLERATED_FAILURES);
  let failuresAtHome = 0;
  const { seed } = IncarnationEnv.hostOf(node.env).simulation.streams;
  const isImpatient = new RandomStream(seed, 'adapter/impatient').chance(IMPATIENT_RUN_PPM);
  const isChecked = (reply: Reply, choices: ChoiceRecord | undefined): boolean => {
    if (options.checksRefusals !== 'some') return options.checksRefusals === 'all';
    if (reply.type !== 'refused' || reply.isByAdapter !== true) return false;
    const gives =
      choices?.stated === undefined
        ? isImpatient && node.env.random('refusals').chance(GIVE_UP_PPM)
        : choices.stated.givesUp === true;
    if (gives && choices !== undefined) choices.made.givesUp = true;
    return gives;
  };
  return async ({ final, choices, ...operation }) => {
    const request = { id: node.createId(), ...operation };
    if (random.chance(SWITCH_PPM)) home = random.below(servers.length);
    // The final writes begin at each server in turn, and rivals meet at the same one.
    if (final !== undefined)
      home = (final.turn + (options.needsEveryServer === true ? 0 : final.retry)) % servers.length;
    const stated = servers.indexOf(choices?.stated?.server ?? '');
    if (stated >= 0) home = stated;
    if (choices !== undefined) choices.made.server = servers[home];
    let turn = home;
    let refusedBy: string | undefined;
    let outcome: Outcome = { type: 'fail' };
    for (let left = ROUNDS * servers.length; left > 0; left -= 1) {
      const server = servers[turn]!;
      const origin = { server, ...(sessions !== 'roaming' && { session: refusedBy ?? server }) };
      const result = await node.within(options.attemptMs, options.attempt(server, request));
      if (result === TIMED_OUT) node.env.tell?.(() => fact`times out on its attempt at ${server}`);
      const reply: Reply = result === TIMED_OUT ? { type: 'info', error: 'timeout' } : result;
      if (turn === home) failuresAtHome = reply.type === 'ok' ? 0 : failuresAtHome + 1;
      if (reply.type === 'ok') return { ...reply, ...origin };
      if (reply.type === 'refused' && reply.isByAdapter === true && sessions === 'redirected')
        refusedBy ??= server;
      // The checker reads the error `compare`.
      const isNamed = final !== undefined && reply.error !== 'compare';
      const error = isNamed ? `${reply.error!} (${server})` : reply.error!;
      if (reply.type === 'fail') return { ...reply, ...origin, error };
      const isUnknown: boolean =
        outcome.type === 'info' || (reply.type === 'info' && operation.f !== 'read');
      outcome = { type: isUnknown ? 'info' : 'fail', ...origin, error };
      turn = (turn + 1) % servers.length;
      // Only a client that returns to its server can see what that server has lost.
      if (sessions === 'roaming' && failuresAtHome > toleratedFailures) home = turn;
      await node.sleep(node.timeoutMs / 20);
      if (isUnknown && !options.isRepeatable(request)) break;
      if (operation.f !== 'read' && final === undefined && isChecked(reply, choices)) break;
    }
    return outcome;
  };
}
