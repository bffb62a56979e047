// Overview: `extendProtocol` derives a protocol from a built-in one by subclassing, as planted bugs
// do. `extension-points.ts` lists the methods that users may override, `rules.ts` and
// `raft-rules.ts` have their types, and `subclass.ts` rejects all others.

import {
  defineProtocol,
  getProtocolOptions,
  type PlantedBug,
  type ProtocolDefinition,
} from '../../protocols/index.ts';
import { isMapping, omit, suggest } from '../../util/index.ts';
import { PROTOCOLS } from '../model/registry.ts';
import { EXTENSION_POINTS } from './extension-points.ts';
import type { ProtocolRules } from './rules.ts';
import { createSubclass, listMethods, type Class, type Fail } from './subclass.ts';

type Classes = Readonly<Record<string, Class>>;

/** The second argument of {@link extendProtocol}. */
export interface ProtocolExtension<Rules> {
  /** The name that scenarios use under `protocol:`. */
  readonly name: string;
  /** Returns a subclass of `base`. It is called for each mode and planted bug that has a class. */
  readonly subclass: (base: new (...args: unknown[]) => Rules) => new (...args: unknown[]) => Rules;
}

/**
 * Derives a protocol from a built-in one by overriding some of its rules. The result keeps the
 * configuration, checks, fault targets and reports of the original. A check of the built-in
 * mechanism is reported as differing, and does not fail a run.
 *
 * @throws TypeError if the subclass has a method that is not one of the protocol's rules
 * @example
 * export const smallQuorum = extendProtocol('redlock', {
 *   name: 'small-quorum',
 *   subclass: (RedLock) =>
 *     class extends RedLock {
 *       quorum() {
 *         return super.quorum() - 1;
 *       }
 *     },
 * });
 */
export function extendProtocol<Name extends keyof ProtocolRules>(
  protocol: Name,
  extension: ProtocolExtension<ProtocolRules[Name]>,
): ProtocolDefinition {
  const fail: Fail = (problem) => {
    throw new TypeError(
      `extendProtocol(${typeof protocol === 'string' ? `"${protocol}"` : ''}): ${problem}`,
    );
  };
  checkArguments(protocol, extension, fail);
  const { classes: keys, rules, mechanismChecks } = EXTENSION_POINTS[protocol];
  const options = getProtocolOptions(PROTOCOLS[protocol]!)!;
  const { nodes, monitor, bugs, search = {} } = options;

  const subclass = extension.subclass as (base: Class) => unknown;
  const cache = new Map<object, Classes>();
  const extend = (classes: object): Classes => {
    if (!cache.has(classes)) {
      const extended = { ...(classes as Classes) };
      for (const key of keys) extended[key] = createSubclass(extended[key]!, subclass, rules, fail);
      cache.set(classes, extended);
    }
    return cache.get(classes)!;
  };

  const correct = nodes.classes as Classes;
  const listOverrides = (classes: Partial<Classes>): string[] =>
    keys.flatMap((key) => listMethods(classes[key] ?? correct[key]!, correct[key]!));
  const overridden = listOverrides(extend(correct));
  // The subclass would hide a planted bug in the same rule.
  const isVisible = ({ classes = {} }: PlantedBug<object>): boolean =>
    !listOverrides(classes).some((rule) => overridden.includes(rule));

  const definition = defineProtocol({
    ...options,
    name: extension.name,
    nodes: {
      ...nodes,
      createServer: (context, classes) => nodes.createServer(context, extend(classes)),
      createClient: (context, classes) => nodes.createClient(context, extend(classes)),
    },
    monitor: {
      ...monitor,
      create: (context) => {
        const created = monitor!.create(context) as { expectChangedRules?(): void };
        created.expectChangedRules?.();
        return created;
      },
    },
    bugs: { ...bugs, planted: bugs!.planted.filter(isVisible) },
    // `explore` cannot read the private fields of a subclass, so it would merge different states.
    search: omit(search, 'states'),
  });
  return { ...definition, basedOn: protocol, mechanismChecks };
}

function checkArguments(protocol: unknown, extension: unknown, fail: Fail): void {
  const names = Object.keys(EXTENSION_POINTS);
  if (typeof protocol !== 'string' || !names.includes(protocol))
    fail(`the first argument must be one of these names: ${names.join(', ')}`);
  if (!isMapping(extension))
    fail('the second argument must be an object: write { name, subclass }');
  const keys = ['name', 'subclass'];
  for (const key of Object.keys(extension))
    if (!keys.includes(key)) fail(`unknown key "${key}": ${suggest(key, keys)}`);
  const { name, subclass } = extension;
  if (typeof name !== 'string' || name === '' || name === protocol)
    fail(`the new protocol needs a name of its own: write name: 'my-${protocol}'`);
  if (typeof subclass !== 'function' || /^class\b/.test(String(subclass)))
    fail('subclass must be a function: write (Base) => class extends Base { ... }');
}
