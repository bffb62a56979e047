import { parse, parseDocument } from 'yaml';

import { asMapping } from './data.ts';
import { upgradeStoredScenario } from './scenario.ts';

/** Tells whether a protocol has clients that follow a workload or a script. Services have none. */
export type HasClients = (protocol: string) => boolean;

/** The other words that releases up to 0.5.0 accepted for the keys that decide. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  protocol: ['type', 'algorithm'],
  topology: ['cluster', 'servers', 'nodes', 'clients'],
  duration: ['time', 'runfor'],
  script: ['steps', 'operations', 'ops'],
};

/** Like {@link upgradeStoredScenario}, for YAML. Returns the same text if the run stays the same. */
export function keepClientsIdle(text: string, hasClients: HasClients): string {
  const entries = Object.entries(asMapping(tryParse(text)));
  const scenario = Object.fromEntries(entries.map(([key, value]) => [toStandardKey(key), value]));
  const isUnchanged =
    upgradeStoredScenario(scenario) === scenario ||
    asMapping(scenario['topology'])['clients'] === 0 ||
    !hasClients(String(scenario['protocol']));
  if (isUnchanged) return text;
  const yaml = parseDocument(text);
  yaml.set('script', []);
  return yaml.toString({ lineWidth: 0 });
}

function tryParse(text: string): unknown {
  try {
    return parse(text, { logLevel: 'error' });
  } catch {
    return null; // The compiler reports the error with its line.
  }
}

function toStandardKey(written: string): string {
  const key = written.toLowerCase().replaceAll(/[-_ ]/g, '');
  return Object.keys(SYNONYMS).find((standard) => SYNONYMS[standard]!.includes(key)) ?? key;
}
