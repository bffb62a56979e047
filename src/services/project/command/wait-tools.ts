// Programs that wait for a server. Each becomes an attempt to connect to the server's port.

import type { CommandPlan } from '../../runtime/index.ts';
import { ProjectError } from '../files/index.ts';
import { checkOptions, parseOptions, type Invocation, type Program } from './invocation.ts';
import { branch, chain, KEEP, sequence } from './plans.ts';

const USE_DEPENDS_ON = 'Remove it, and use `dependsOn` to wait for another service.';

/** @param timeoutMs How long to keep trying: 0 for one attempt, null for no limit. */
function connect(address: string, timeoutMs: number | null): CommandPlan {
  const [, host = 'localhost', port] =
    /^(?:tcp:(?:\/\/)?)?(?:([\w.-]+)?:)?(\d+)$/.exec(address) ?? [];
  if (port === undefined || Number.isNaN(timeoutMs))
    throw new ProjectError(
      `cannot wait for "${address}": expected host:port and a numeric timeout`,
      USE_DEPENDS_ON,
    );
  return { kind: 'connect', host, port: Number(port), timeoutMs };
}

/** Parses a duration such as `2`, `0.5` or `1m`. */
export function parseSeconds(text: string): number {
  const [, number, unit = 's'] = /^(\d*\.?\d+)(ms|s|m|h)?$/.exec(text) ?? [];
  if (number === undefined)
    throw new ProjectError(`"${text}" is not a duration`, 'Write a number of seconds.');
  return Number(number) * { ms: 0.001, s: 1, m: 60, h: 3_600 }[unit]!;
}

const toTimeoutMs = (text: string): number | null => parseSeconds(text) * 1_000 || null;

function createWaitFor(isAlwaysStrict: boolean): Program {
  return (args, invocation) => {
    const valued = '-h --host -p --port -t --timeout';
    const parsed = parseOptions(args, valued, 'anywhere');
    checkOptions('wait-for-it', parsed, `${valued} -s --strict -q --quiet`);
    const { get, operands, rest } = parsed;
    const [address = `${get('-h', '--host')[0] ?? ''}:${get('-p', '--port')[0] ?? ''}`, ...words] =
      operands;
    const wait = connect(address, toTimeoutMs(get('-t', '--timeout')[0] ?? '15'));
    if (words.length + rest.length === 0) return wait;
    const command = invocation.run([...words, ...rest], invocation);
    const isStrict = isAlwaysStrict || get('-s', '--strict').length > 0;
    return isStrict ? branch(wait, command, KEEP) : sequence([wait, command]);
  };
}

function resolveDockerize(args: readonly string[], invocation: Invocation): CommandPlan {
  const valued = '-wait -timeout -wait-retry-interval';
  const parsed = parseOptions(args, valued);
  checkOptions('dockerize', parsed, valued);
  const timeoutMs = toTimeoutMs(parsed.get('-timeout')[0] ?? '10');
  const waits = parsed.get('-wait').map((address) => connect(address, timeoutMs));
  return chain([...waits, invocation.run(parsed.operands, invocation)]);
}

/** `wait-on` and `wait-port` take their timeout in milliseconds. */
function resolveWaitOn(args: readonly string[]): CommandPlan {
  const { operands, get } = parseOptions(
    args,
    '-t --timeout -i --interval -d --delay -o --output',
    'anywhere',
  );
  const timeoutMs = Number(get('-t', '--timeout')[0] ?? 0);
  return chain(operands.map((address) => connect(address, timeoutMs === 0 ? null : timeoutMs)));
}

function rejectUse(program: string): never {
  throw new ProjectError(
    `${program} is supported only to test whether a server is up`,
    'Do this step in a Node.js script.',
  );
}

function createPing(program: string, portOption: string, defaultPort: number): Program {
  return (args) => {
    const { operands, get } = parseOptions(
      args,
      `-h --host ${portOption} --port -u -a`,
      'anywhere',
    );
    if (!operands.some((word) => word.toLowerCase() === 'ping')) rejectUse(program);
    return connect(
      `${get('-h', '--host')[0] ?? ''}:${get(portOption, '--port')[0] ?? defaultPort}`,
      0,
    );
  };
}

export const WAIT_TOOLS: Readonly<Record<string, Program>> = {
  'wait-for-it': createWaitFor(false),
  'wait-for-it.sh': createWaitFor(false),
  'wait-for': createWaitFor(true),
  'wait-for.sh': createWaitFor(true),
  'wait-on': resolveWaitOn,
  'wait-port': resolveWaitOn,
  dockerize: resolveDockerize,
  nc: (args) => {
    const { options, operands } = parseOptions(args, '-w', 'anywhere');
    if (!options.some(([name]) => name.includes('z'))) rejectUse('nc');
    return connect(operands.join(':'), 0);
  },
  pg_isready: (args, { env }) => {
    const { get } = parseOptions(
      args,
      '-h --host -p --port -U --username -d --dbname -t --timeout',
      'anywhere',
    );
    const [, urlHost, urlPort] =
      /^postgres\w*:\/\/(?:.*@)?([\w.-]+)(?::(\d+))?/.exec(get('-d', '--dbname')[0] ?? '') ?? [];
    const host = get('-h', '--host')[0] ?? urlHost ?? env['PGHOST'] ?? '';
    return connect(`${host}:${get('-p', '--port')[0] ?? urlPort ?? env['PGPORT'] ?? 5432}`, 0);
  },
  'redis-cli': createPing('redis-cli', '-p', 6379),
  mysqladmin: createPing('mysqladmin', '-P', 3306),
};
