import { isIP } from 'node:net';

import type { Deployment, Program } from './deployment.ts';
import { isFromExample } from './environment.ts';

/** An address that a program finds in its environment. */
export interface Endpoint {
  readonly program: Program;
  readonly variable: string;
  /** Null if the variable holds only a host, or a host and a port. */
  readonly url: URL | null;
  /** In lower case. All names of the machine itself are `localhost`. */
  readonly host: string;
  readonly port: number | undefined;
}

const LOCAL_HOST = /^(localhost|127\.0\.0\.1|0\.0\.0\.0|\[?::1?\]?|host\.docker\.internal)$/;
const HOST_VARIABLE = /(HOST(NAME)?S?|BROKERS?|SERVERS?|ADDR(ESS)?|ENDPOINTS?)$/;
/** Variables that the running service does not use. */
const UNUSED = /(^|_)(TEST|SHADOW)(_|$)|^npm_/;

export function listEndpoints({ programs }: Deployment): Endpoint[] {
  return programs.flatMap((program) =>
    Object.entries(program.env).flatMap(([variable, value]) => {
      const address = UNUSED.test(variable) ? null : parseAddress(variable, value, program);
      if (address === null) return [];
      const host = address.host.toLowerCase();
      return [{ ...address, program, variable, host: LOCAL_HOST.test(host) ? 'localhost' : host }];
    }),
  );
}

/** Whether the program may read the variable. An example file often lists some that nothing reads. */
export function isRead(deployment: Deployment, { program, variable }: Endpoint): boolean {
  const { sources } = deployment;
  const { envFile } = program;
  if (envFile === null || !isFromExample(deployment, envFile, variable)) return true;
  const hasHiddenSource =
    !sources.has(/\S/, program.folder) ||
    program.processes.some((line) => /(?:^|\/)node_modules\//.test(line) && !program.isJob);
  // A computed name, or a library that reads all variables, may lead to any of them.
  return (
    hasHiddenSource ||
    sources.has(new RegExp(`\\b${RegExp.escape(variable)}\\b|env\\[\`|\\bnconf\\b`))
  );
}

function parseAddress(
  variable: string,
  value: string,
  { env }: Program,
): Pick<Endpoint, 'url' | 'host' | 'port'> | null {
  // The first host of a list stands for all.
  const first = value.replace(/,[^/]*/, '');
  if (first.includes('://') && URL.canParse(first)) {
    const url = new URL(first);
    return url.hostname === '' ? null : { url, host: url.hostname, port: parsePort(url.port) };
  }
  const [, host, port] = /^([\w.-]+)(?::(\d+))?$/.exec(first) ?? [];
  if (host === undefined || !HOST_VARIABLE.test(variable)) return null;
  return { url: null, host, port: parsePort(port ?? env[variable.replace(HOST_VARIABLE, 'PORT')]) };
}

export function parsePort(text: string | undefined): number | undefined {
  const port = Number(text);
  return Number.isInteger(port) && port > 0 && port < 65_536 ? port : undefined;
}

/** Returns the service that an address already leads to. */
export function findService(
  deployment: Deployment,
  host: string,
  port: number,
): string | undefined {
  const key = host === 'localhost' ? `localhost:${port}` : host;
  const isOwn = deployment.services.has(key) && deployment.services.get(key)!.value !== null;
  return isOwn
    ? key
    : (deployment.hosts.get(key)?.split(':')[0] ?? deployment.composeHosts.get(key));
}

/** Whether `hosts` can make this name lead to a service. */
export function isMappable(host: string): boolean {
  return isIP(host) === 0 && /^[\w.-]+$/.test(host);
}

/** Returns a host's own name for its service if that is a valid one, and otherwise a new name. */
export function nameService(deployment: Deployment, host: string, wish: string): string {
  const isRemoved = deployment.services.get(host)?.value === null;
  if (isRemoved) return host;
  return deployment.chooseName(host !== 'localhost' && /^[a-z][a-z-]*$/.test(host) ? host : wish);
}
