// Collects what clients and mocks can see at the end of a trial, and what the servers have stored.

import { canonicalJson } from '../../../history/index.ts';
import { findEndpoint, type HttpRecord } from '../../../services/servers/index.ts';
import { groupBy } from '../../../util/index.ts';
import type { World } from '../../run/world.ts';
import { listTokens, type Recording, type Sample } from './recording.ts';
import { listCredentials, withPath } from './request-text.ts';
import { readStoredData } from './stores/stored-data.ts';
import type { Addressed, Trial } from './trial.ts';

const MAX_READS = 12;
const IDEMPOTENCY_HEADERS = ['idempotency-key', 'x-idempotency-key', 'x-request-id'];
/** A receiver can recognize a repeated event by these. */
const EVENT_ID = /"(?:event|message|delivery|idempotency)_?(?:id|key)":\s*"?[^,}"]+/i;
/** Many APIs take a question as a POST. The mock's `safeToRepeat` names further ones. */
const QUESTION =
  /(?:^|[/_-])(?:check|verify|validate|search|query|quotes?|estimates?|lookup|score|rates?|token|introspect|graphql)(?:$|[/_-])/i;

/** A read that shows the state of a service. */
export interface Read extends Addressed {
  /** `GET /orders` */
  readonly label: string;
}

/** Values by the place that has them, such as `GET /orders` or `db.orders`. */
export type Places = Readonly<Record<string, unknown>>;

export interface State {
  readonly reads: Places;
  /** The requests that each mock has executed. */
  readonly effects: Places;
  readonly stored: Places;
}

export function observeState(trial: Trial, reads: readonly Read[]): State {
  const responses = reads.map((read) => {
    const { status, body } = trial.send(read);
    // The text of an error may have the time, or the id of the request.
    return [read.label, status !== null && status < 400 ? body : { status }] as const;
  });
  return {
    reads: Object.fromEntries(responses),
    effects: listEffects(trial.world),
    stored: readStoredData(trial.world),
  };
}

/**
 * Chooses the clients' reads that can show the effect of these requests: each kind of read as their
 * senders would send it, and for the items that they name.
 */
export function chooseReads(
  { samples, nodes }: Recording,
  subjects: readonly Sample[],
  cutUs: number,
  replicas: readonly number[],
): Read[] {
  const kinds = groupBy(
    samples.filter(({ method, isUsable }) => method === 'GET' && isUsable),
    ({ route }) => route,
  );
  const chosen = new Map<string, Sample>();
  for (const subject of subjects) {
    const tokens = [...listTokens(subject), ...listCredentials(subject)];
    const rate = (read: Sample): number =>
      [...listTokens(read), ...listCredentials(read)].filter((token) => tokens.includes(token))
        .length;
    for (const reads of kinds.values()) {
      const valid = reads.filter(({ validFromUs }) => validFromUs <= cutUs);
      const [best = reads[0]!] = valid.toSorted((one, other) => rate(other) - rate(one));
      const own = findItemPath(best, subject);
      const paths = [
        ...(own === null ? [] : [own]),
        ...new Set(valid.length === 0 ? [] : [best.path, ...valid.map(({ path }) => path)]),
      ];
      for (const path of paths.slice(0, 3))
        chosen.set(`${path} ${listCredentials(best).join()}`, {
          ...best,
          path,
          bytes: withPath(best.bytes, path),
        });
    }
  }
  const counts = new Map<string, number>();
  return [...chosen.values()].slice(0, MAX_READS).flatMap(({ path, bytes, port, call }) => {
    const isSameService = nodes[call.to]!.service === nodes[replicas[0]!]!.service;
    return (isSameService ? replicas : [call.to]).map((node) => {
      const label = `GET ${path}${isSameService && replicas.length > 1 ? ` on ${nodes[node]!.name}` : ''}`;
      const count = (counts.get(label) ?? 0) + 1;
      counts.set(label, count);
      return { label: count === 1 ? label : `${label} (user ${count})`, bytes, port, node };
    });
  });
}

/** Returns `/orders/7` for the read `GET /orders/*` and the write `POST /orders/7/cancel`. */
function findItemPath({ route }: Sample, { path }: Sample): string | null {
  const wanted = route.split(' ')[1]!.split('/');
  const given = path.split('?')[0]!.split('/');
  const last = wanted.lastIndexOf('*');
  const isMatch =
    last >= 0 &&
    last < given.length &&
    wanted.slice(0, last).every((one, at) => one === '*' || one === given[at]);
  return isMatch ? [...given.slice(0, last + 1), ...wanted.slice(last + 1)].join('/') : null;
}

function listEffects({ simulation }: World): Places {
  const entries = simulation.hosts.flatMap((host) => {
    const endpoint = findEndpoint(host);
    if (endpoint?.kind === 'http')
      return [[host.name, listHttpEffects(endpoint.requests)] as const];
    return endpoint?.kind === 'message'
      ? [[host.name, listMessages(endpoint.read())] as const]
      : [];
  });
  return Object.fromEntries(entries);
}

function listHttpEffects(requests: readonly HttpRecord[]): unknown[] {
  const effects = requests.filter(
    ({ method, path, status, isSafeToRepeat }) =>
      !['GET', 'HEAD', 'OPTIONS'].includes(method) &&
      status < 400 &&
      isSafeToRepeat !== true &&
      !QUESTION.test(path),
  );
  const findKey = ({ method, headers, body }: HttpRecord): string | undefined =>
    IDEMPOTENCY_HEADERS.map((name) => headers[name]).find((key) => key !== undefined) ??
    (['PUT', 'DELETE'].includes(method)
      ? canonicalJson(body)
      : EVENT_ID.exec(JSON.stringify(body))?.[0]);
  const distinct = groupBy(effects, (one) =>
    findKey(one) === undefined ? one : `${one.method} ${one.path} ${findKey(one)!}`,
  );
  return [...distinct.values()].map(([first]) => ({
    request: `${first!.method} ${first!.path}`,
    body: first!.body,
  }));
}

/** The text of a message often mixes data with links that differ in each run. */
function listMessages(messages: readonly object[]): unknown[] {
  const mails = messages as readonly {
    to?: unknown;
    subject?: unknown;
    headers?: Readonly<Record<string, string>>;
  }[];
  const distinct = groupBy(mails, (mail) => mail.headers?.['message-id'] ?? mail);
  return [...distinct.values()].map(([first]) => ({ to: first!.to, subject: first!.subject }));
}
