/** What can stand in the place of something real, by the scheme of its URL. */
const SERVERS: Readonly<Record<string, string>> = {
  postgres: 'postgres({ schema })',
  postgresql: 'postgres({ schema })',
  redis: 'redis()',
  rediss: 'redis()',
  http: 'http({ ... })',
  https: 'http({ ... })',
};

/** What to do about a name or an address that is none of the simulation's, where an environment variable led there; null: none did. */
export function adviceOnOutside(
  service: string,
  host: string,
  env: Readonly<Record<string, string | undefined>>,
): string | null {
  for (const [variable, value = ''] of Object.entries(env)) {
    const [, scheme = '', rest = value] = /^([a-z][a-z\d+.-]*):\/\/(.*)$/is.exec(value) ?? [];
    const [named] = /[^@/?#]*(?=[/?#]|$)/.exec(rest.replace(/^[^/?#]*@/, '')) ?? [];
    if (named?.replace(/:\d+$/, '').toLowerCase() !== host.toLowerCase()) continue;
    const server = SERVERS[scheme.toLowerCase()];
    const which = server === undefined ? '' : `, such as ${server}`;
    return `${service} wants ${host}, by its variable ${variable}: nothing real is reached from here. Put a server of splitbrain/services beside it${which}, and write its name there`;
  }
  return null;
}
