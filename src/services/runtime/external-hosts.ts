/** The simulated server to suggest for each URL scheme. */
const SERVERS: Readonly<Record<string, string>> = {
  postgres: 'postgres({ schema })',
  postgresql: 'postgres({ schema })',
  redis: 'redis()',
  rediss: 'redis()',
  http: 'http({ ... })',
  https: 'http({ ... })',
};

/**
 * Returns advice for a host outside the simulation that an environment variable points to, or null
 * if no variable mentions the host.
 */
export function describeExternalHost(
  service: string,
  host: string,
  env: Readonly<Record<string, string | undefined>>,
): string | null {
  for (const [variable, value = ''] of Object.entries(env)) {
    const [, scheme = '', rest = value] = /^([a-z][a-z\d+.-]*):\/\/(.*)$/is.exec(value) ?? [];
    const [named] = /[^@/?#]*(?=[/?#]|$)/.exec(rest.replace(/^[^/?#]*@/, '')) ?? [];
    if (named?.replace(/:\d+$/, '').toLowerCase() !== host.toLowerCase()) continue;
    const server = SERVERS[scheme.toLowerCase()];
    const suggestion = server === undefined ? '' : `, such as ${server}`;
    return `${service} tried to connect to ${host} (from the environment variable ${variable}), but real hosts are unreachable in a simulation. Add a simulated server from splitbrain/services${suggestion}, and set ${variable} to use its name`;
  }
  return null;
}
