import { parse, parseDocument, stringify } from 'yaml';

import { asMapping } from './data.ts';
import { upgradeScenario, upgradeStoredScenario } from './scenario.ts';

/** Tells whether a protocol has clients that follow a workload or a script. Services have none. */
export type HasClients = (protocol: string) => boolean;

/** The other words that releases up to 0.5.0 accepted for the keys that decide. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  protocol: ['type', 'algorithm'],
  topology: ['cluster', 'servers', 'nodes', 'clients'],
  duration: ['time', 'runfor'],
  script: ['steps', 'operations', 'ops'],
};

/** Like {@link upgradeStoredScenario}, for YAML. A text that needs no change keeps its layout. */
export function upgradeScenarioText(text: string, hasClients: HasClients): string {
  const data = asMapping(tryParse(text));
  const entries = Object.entries(data);
  const scenario = Object.fromEntries(entries.map(([key, value]) => [toStandardKey(key), value]));
  // The text of a run with services is generated, and compared with the one that they give now.
  if (!hasClients(String(scenario['protocol'])))
    return stringify(data) === text ? stringify(upgradeScenario(data)) : text;
  const isUnchanged =
    upgradeStoredScenario(scenario) === scenario ||
    asMapping(scenario['topology'])['clients'] === 0;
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
