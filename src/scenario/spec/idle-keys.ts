import type { ProtocolDefinition } from '../../protocols/kit/protocol.ts';
import type { Problems } from './problems.ts';
import type { ScenarioFile } from './schema.ts';

type LinkKeys = Pick<
  NonNullable<ScenarioFile['network']>,
  'reorder' | 'reorderBy' | 'bytesPerSecond' | 'queueBytes'
>;

/** Keys of a link that only say more about another one. */
const ADDITIONS = [
  ['reorderBy', 'reorder', 'add reorder: 10%, say'],
  ['queueBytes', 'bytesPerSecond', 'add bytesPerSecond'],
] as const;
/** What clients do without a value of their own. */
const VALUELESS: readonly string[] = ['read', 'delete', 'increment'];

/** Warns of keys that change nothing as the file stands: who wrote them expects something of them. */
export function warnOfIdleKeys(
  { network, workload }: ScenarioFile,
  protocol: ProtocolDefinition,
  problems: Problems,
): void {
  const warnOfLink = (link: LinkKeys, base: LinkKeys, path: readonly (string | number)[]): void => {
    for (const [key, other, fix] of ADDITIONS)
      if (link[key] !== undefined && link[other] === undefined && base[other] === undefined)
        problems.warn([...path, key], `changes nothing without \`${other}\``, fix);
  };
  if (network !== undefined) warnOfLink(network, {}, ['network']);
  for (const [index, link] of (network?.links ?? []).entries())
    warnOfLink(link, network ?? {}, ['network', 'links', index]);
  if (workload?.values === undefined) return;
  const idle =
    protocol.valueFor !== undefined ||
    Object.entries(workload.mix).every(([f, weight]) => weight === 0 || VALUELESS.includes(f));
  if (idle)
    problems.warn(
      ['workload', 'values'],
      `changes nothing: what ${protocol.name} clients ask for here has no such values`,
      'leave it out',
    );
}
