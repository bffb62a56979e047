import type { UnsupportedFeature } from '../../../sim/engine/limits.ts';
import { describeUse, rejectUse, TLS_ADVICE, type ClientLink } from '../unsupported.ts';

/** Startup parameters that are safe to ignore, with the values for which that is true. */
const HARMLESS: ReadonlyMap<string, RegExp> = new Map([
  ['user', /^/],
  ['database', /^/],
  ['application_name', /^/],
  ['extra_float_digits', /^/],
  ['client_encoding', /^'?utf-?8'?$/i],
  ['datestyle', /^iso(?:, ?mdy)?$/i],
  ['timezone', /^(?:etc\/)?utc$/i],
  ['replication', /^(?:false|off|no|0)$/i],
]);

/**
 * A client that has not continued within this time after TLS was declined is assumed to require it.
 */
export const TLS_FALLBACK_US = 1_000_000;

/** Reports the parameters of a startup message that the server does not apply. */
export function checkStartupParameters(link: ClientLink, startup: Buffer): void {
  const { limits } = link.host.simulation;
  const fields = startup.toString('utf8', 8).split('\0');
  for (let i = 0; i + 1 < fields.length && fields[i] !== ''; i += 2) {
    const [name, value] = [fields[i]!, fields[i + 1]!];
    if (value === '' || HARMLESS.get(name.toLowerCase())?.test(value) === true) continue;
    if (name === 'replication') {
      rejectUse(link, 'PostgreSQL replication');
      continue;
    }
    const use = describeUse(
      link,
      `the PostgreSQL connection parameter ${name}`,
      'The server ignored it.',
    );
    // A search path changes what every query means. A missing timeout only leaves a case untested.
    if (/search_path/.test(`${name} ${value}`)) limits.tolerate(use);
    else limits.note({ kind: 'ignored-setting', message: use.message });
  }
}

export function describeTlsUse(link: ClientLink): UnsupportedFeature {
  return describeUse(link, 'TLS', TLS_ADVICE);
}
