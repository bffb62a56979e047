// People edit a scenario that a command wrote, and keep it. A checksum in its last line tells.

import { hashKey } from '../seeded-hash.ts';

const PREFIX = '# Checksum, so that -o does not replace this file once it is edited: ';

export function addSeal(yaml: string): string {
  return `${yaml}${PREFIX}${hashKey(yaml)}\n`;
}

export function hasIntactSeal(yaml: string): boolean {
  return addSeal(yaml.slice(0, yaml.lastIndexOf(PREFIX))) === yaml;
}
