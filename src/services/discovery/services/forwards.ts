// Finds the paths that a gateway passes on, by watching where a request to each of them arrives.

import type { Call } from '../../../sim/index.ts';
import { createRequest, type SentRequest, type Session } from '../sessions/session.ts';

/** It has two segments, so that a route such as `/orders/{id}` does not match it. */
const MARKER = '/splitbrain/probe';

/** The gateway passes `prefix + rest` on to the service as `servicePrefix + rest`. */
export interface Forward {
  readonly gateway: string;
  readonly prefix: string;
  readonly service: string;
  readonly servicePrefix: string;
}

export type SentCredentials = Pick<SentRequest, 'headers' | 'cookies'>;

interface Gateway {
  readonly address: string;
  /** Sends requests to the gateway. */
  readonly session: Session;
  readonly prefixes: readonly string[];
  readonly credentials: SentCredentials | undefined;
}

export interface GatewayPaths {
  readonly forwards: readonly Forward[];
  /** A path that it refused without passing it on, for lack of credentials. */
  readonly refusedPath: string | undefined;
}

/**
 * @param calls The call log, which grows with each request.
 * @param findService Returns the address of the other service that received a call.
 */
export async function findForwards(
  { address, session, prefixes, credentials }: Gateway,
  calls: readonly Call[],
  findService: (call: Call) => string | undefined,
): Promise<GatewayPaths> {
  const forwards: Forward[] = [];
  let refusedPath: string | undefined;
  for (const prefix of new Set(['', ...prefixes])) {
    const first = calls.length;
    const { status } = await session.send({
      ...createRequest('get', prefix + MARKER),
      ...credentials,
    });
    const found = calls.slice(first).flatMap((call) => {
      const path = call.http?.path.split('?')[0] ?? '';
      const service = findService(call);
      if (service === undefined || !path.endsWith(MARKER)) return [];
      return { gateway: address, prefix, service, servicePrefix: path.slice(0, -MARKER.length) };
    });
    forwards.push(...found);
    if (found.length === 0 && (status === 401 || status === 403)) refusedPath ??= prefix + MARKER;
  }
  return { forwards, refusedPath };
}

/** Returns where the clients send the requests for a path of a service. */
export function findEntrance(
  forwards: readonly Forward[],
  service: string,
  path: string,
): { readonly address: string; readonly path: string } {
  // The outer one of two gateways in a row is the entrance.
  const isInner = ({ gateway }: Forward): boolean =>
    forwards.some((one) => one.service === gateway);
  const [forward] = forwards
    .filter((one) => one.service === service && `${path}/`.startsWith(`${one.servicePrefix}/`))
    .sort(
      (one, other) =>
        Number(isInner(one)) - Number(isInner(other)) ||
        other.servicePrefix.length - one.servicePrefix.length ||
        one.prefix.length - other.prefix.length,
    );
  if (forward === undefined) return { address: service, path };
  const rest = path === '/' ? '' : path.slice(forward.servicePrefix.length);
  return { address: forward.gateway, path: forward.prefix + rest || '/' };
}
