// Collects what clients and mocks can see at the end of a trial, and what the servers have stored.

import { dropRepeats, findEndpoint } from '../../../services/servers/index.ts';
import { joinWords } from '../../../services/wire/index.ts';
import { groupBy } from '../../../util/index.ts';
import type { World } from '../../run/world.ts';
import { listTokens, type Recording, type Sample } from './recording.ts';
import { listCredentials, withPath } from './request-text.ts';
import { readStoredData } from './stores/stored-data.ts';
import type { Addressed, Trial } from './trial.ts';

const MAX_READS = 12;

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
  const usable = samples.filter(
    ({ method, isUsable }) => method !== 'HEAD' && method !== 'OPTIONS' && isUsable,
  );
  const kinds = [...groupBy(usable, ({ route }) => route).values()]
    .filter((kind) => kind.every(({ isRead }) => isRead))
    .sort(([one], [other]) => Number(one!.isWrite) - Number(other!.isWrite));
  const chosen = new Map<string, Sample>();
  for (const subject of subjects) {
    const tokens = [...listTokens(subject), ...listCredentials(subject)];
    const rate = (read: Sample): number =>
      [...listTokens(read), ...listCredentials(read)].filter((token) => tokens.includes(token))
        .length;
    for (const reads of kinds) {
      const valid = reads.filter(({ validFromUs }) => validFromUs <= cutUs);
      const [best = reads[0]!] = valid.toSorted((one, other) => rate(other) - rate(one));
      const own = findItemPath(best, subject);
      const candidates = [
        ...(own === null ? [] : [{ ...best, path: own }]),
        ...(valid.length === 0 ? [] : [best, ...valid]),
      ];
      const distinct = groupBy(candidates, ({ path, body }) => `${path} ${body}`);
      for (const [key, [read]] of [...distinct].slice(0, 3)) {
        const { path, body } = read!;
        const bytes = withPath(body === best.body ? best.bytes : read!.bytes, path);
        chosen.set(`${key} ${listCredentials(best).join()}`, { ...best, path, bytes });
      }
    }
  }
  const counts = new Map<string, number>();
  return [...chosen.values()].slice(0, MAX_READS).flatMap(({ method, path, bytes, port, call }) => {
    const request = joinWords(method, path, call.http!.operation ?? '');
    const isSameService = nodes[call.to]!.service === nodes[replicas[0]!]!.service;
    return (isSameService ? replicas : [call.to]).map((node) => {
      const label = `${request}${isSameService && replicas.length > 1 ? ` on ${nodes[node]!.name}` : ''}`;
      const count = (counts.get(label) ?? 0) + 1;
      counts.set(label, count);
      return {
        label: count === 1 ? label : `${label} (${method === 'GET' ? 'user ' : ''}${count})`,
        bytes,
        port,
        node,
      };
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
    if (endpoint === undefined || !('listSideEffects' in endpoint)) return [];
    const effects = dropRepeats(endpoint.listSideEffects(), (one) => one.idempotencyKey);
    return [[host.name, effects.map(({ content }) => content)] as const];
  });
  return Object.fromEntries(entries);
}
