import { stripVTControlCharacters } from 'node:util';

import type { NodeActivity } from '../../runtime/index.ts';
import { isClearSuccess } from '../../wire/index.ts';
import { CallLog, PRINT, type Call, type Simulation } from '../../../sim/index.ts';
import type { ServiceProbe } from '../probe/service-probe.ts';
import { NO_OUTCOME, type Outcome, type SentRequest, type Session } from './session.ts';
import { ServiceActivity } from '../../activity/service-activity.ts';
import type { ServiceClient } from '../../spec/service-options.ts';

/** A response that takes longer than this without faults is a stream or a long poll. */
const RESPONSE_TIMEOUT_MS = 4_000;
/** Lets the work that a handler did not await fail before the next request. */
const SETTLE_MS = 20;
const MAX_LOG_LINES = 50;

/** Sends requests to a service from a client of a running simulation. */
export class LiveSession implements Session {
  readonly #simulation: Simulation;
  readonly #probe: ServiceProbe;
  readonly #client: ServiceClient;
  readonly #target: string;
  readonly #activity: ServiceActivity;
  readonly #calls: readonly Call[];

  /** The run must keep its trace, and have a call log from its start. */
  constructor(simulation: Simulation, probe: ServiceProbe, client: ServiceClient, target: string) {
    this.#simulation = simulation;
    this.#probe = probe;
    this.#client = client;
    this.#target = target;
    this.#activity = ServiceActivity.find(simulation)!;
    this.#calls = CallLog.of(simulation).calls;
  }

  wait(ms: number): Promise<void> {
    return this.#client.wait(ms);
  }

  async send({ service, method, url, headers, cookies, body }: SentRequest): Promise<Outcome> {
    const [firstRow, firstCall] = [this.#simulation.trace.rows, this.#calls.length];
    const options = { headers, cookies: false as const, timeout: RESPONSE_TIMEOUT_MS };
    const pairs = Object.entries(cookies).map((pair) => pair.join('='));
    if (pairs.length > 0) options.headers = { ...headers, cookie: pairs.join('; ') };
    this.#probe.takeObservations();
    this.#probe.takeCrashes();
    for (const { unknownHosts } of this.#services) unknownHosts.clear();
    const response = await this.#client.http[method](
      service ?? this.#target,
      url,
      body,
      options,
    ).catch((error: unknown) => error as NodeJS.ErrnoException);
    await this.wait(SETTLE_MS);
    const observations = this.#probe.takeObservations();
    const [crash = null] = this.#probe.takeCrashes();
    const calls = this.#calls
      .slice(firstCall)
      .filter(({ from }) => this.#activity.services.has(from));
    const refused = calls.flatMap(({ response: one }) => (one?.isError === true ? [one.text] : []));
    const exchange = this.#calls
      .slice(firstCall)
      .findLast(({ from, http }) => http !== null && this.#activity.clients.has(from))?.http;
    const evidence: Outcome = {
      ...NO_OUTCOME,
      ...observations,
      errors: [...observations.errors, ...refused],
      crash,
      logLines: this.#readLog(firstRow),
      mocks: calls
        .map(({ to }) => this.#simulation.nameOf(to))
        .filter((name) => this.#activity.setup.mocks.includes(name)),
      unknownHosts: this.#services.flatMap(({ unknownHosts }) => [...unknownHosts]),
    };
    if (!(response instanceof Error))
      return {
        ...evidence,
        ...response,
        isAccepted: isClearSuccess(exchange!),
      };
    if (response.code === 'ETIMEDOUT')
      return { ...evidence, status: exchange?.status ?? null, isEndless: crash === null };
    return { ...evidence, errors: [...evidence.errors, response.message] };
  }

  get #services(): NodeActivity[] {
    return [...this.#activity.services.values()];
  }

  #readLog(firstRow: number): string[] {
    const { trace } = this.#simulation;
    const lines: string[] = [];
    for (let index = firstRow; index < trace.rows && lines.length < MAX_LOG_LINES; index += 1) {
      const { kind, node, payload } = trace.row(index);
      if (kind === PRINT && this.#activity.services.has(node))
        lines.push(stripVTControlCharacters(String(payload)));
    }
    return lines;
  }
}
