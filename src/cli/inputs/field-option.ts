import { validateMapping, type FieldMapping } from '../../history/index.ts';
import { CommandError } from '../io/exit-codes.ts';

/** Parses the values of `--field`. */
export function parseFields(pairs: readonly string[]): FieldMapping {
  const roles = new Map<string, string>();
  for (const pair of pairs) {
    const [, name, role] = /^(.+)=([^=]+)$/.exec(pair) ?? [];
    if (name === undefined || role === undefined)
      throw new CommandError(
        `--field ${pair}: expected NAME=ROLE, such as register=key or trace=ignore`,
      );
    if ((roles.get(name) ?? role) !== role)
      throw new CommandError(
        `--field ${pair}: ${name} already has the role ${roles.get(name)!}; remove one of the two`,
      );
    roles.set(name, role);
  }
  const fields: unknown = Object.fromEntries(roles);
  validateMapping(fields);
  return fields;
}
