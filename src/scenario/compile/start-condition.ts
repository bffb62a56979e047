import { matchesNodeName, type Moment, type RequestWindow, type Trigger } from '../../sim/index.ts';
import { isResolvedLater, toNodeName, type Names } from './target.ts';
import { suggest, type Path } from '../../util/index.ts';
import { acceptsName } from '../../protocols/index.ts';
import type { Problems } from '../spec/problems.ts';
import { readRequestWindow } from '../spec/request-window.ts';
import type { MomentEntry, TriggerEntry } from '../spec/schema.ts';
import { parseDurationUs } from '../spec/units.ts';

/**
 * Compiles `at`, `when` and `after` to a start condition, and reports one that can never be met.
 */
export class StartConditionCompiler {
  readonly #names: Names;
  readonly #problems: Problems;

  constructor(names: Names, problems: Problems) {
    this.#names = names;
    this.#problems = problems;
  }

  /** @param self The id of the fault or step, which cannot wait for itself. */
  compile(entry: MomentEntry, path: Path, self: string | null): Moment {
    const problems = this.#problems;
    if (entry.when !== undefined) {
      if (entry.at !== undefined)
        problems.add(path, 'has both `at` and `when`', 'keep one; `after` delays a `when`', 'at');
      const when = this.#compileTrigger(entry.when, [...path, 'when'], self);
      const delayUs = entry.after === undefined ? 0 : parseDurationUs(entry.after);
      if (delayUs >= this.#names.endUs)
        problems.add(
          path,
          `never happens: a delay of ${entry.after ?? ''} is at least as long as the fault phase`,
          'increase `duration` or shorten the delay',
          'after',
        );
      return { when, delayUs };
    }
    if (entry.after !== undefined)
      problems.add(
        path,
        '`after` requires `when`',
        'add the `when:` trigger, or use `at:`',
        'after',
      );
    const atUs = entry.at === undefined ? 0 : parseDurationUs(entry.at);
    if (atUs >= this.#names.endUs)
      problems.add(
        path,
        `never happens: the fault phase has ended by ${entry.at ?? '0us'}`,
        'increase `duration` or use an earlier time',
        'at',
      );
    return { atUs };
  }

  #checkWindow(window: RequestWindow, path: Path, self: string | null): void {
    const { sinceUs = 0, sinceFault, beforeUs = Infinity, withinUs } = window;
    const report = (key: string, cause: string, fix: string): void => {
      this.#problems.add([...path, key], `can never fire: ${cause}`, fix);
    };
    if (sinceFault === self)
      report('sinceFault', `${self} waits for itself`, 'refer to another fault');
    if (sinceUs >= this.#names.endUs)
      report(
        'since',
        'the fault phase has ended by then',
        'increase `duration` or use an earlier time',
      );
    if (beforeUs <= sinceUs)
      report('before', 'the counting has not begun by then', 'use a later time');
    if (withinUs === 0) report('within', 'it waits for no time', 'use a longer duration');
  }

  #compileTrigger(entry: TriggerEntry, path: Path, self: string | null): Trigger {
    const names = this.#names;
    const reportUnknown = (
      key: string,
      noun: string,
      value: string,
      known: readonly string[],
    ): void => {
      this.#problems.add(
        [...path, key],
        known.length === 0
          ? `can never fire: unknown ${noun} "${value}" (this scenario has none)`
          : `can never fire: unknown ${noun} "${value}"`,
        known.length === 0 ? 'remove this trigger' : suggest(value, known),
      );
    };
    const node = (key: 'node' | 'from' | 'to', word: string | undefined): string | null => {
      if (word === undefined) return null;
      const all = [...names.servers, ...names.clients];
      const name = toNodeName(word, names);
      if (all.includes(name)) return name;
      if (isResolvedLater(name, names))
        this.#problems.add(
          [...path, key],
          `"${name}" can be the target of a fault, but a trigger needs the name of one node`,
          `remove \`${key}\` to match any node, or write one of ${all.join(', ')}`,
        );
      else reportUnknown(key, 'node', name, all);
      return name;
    };
    if ('mark' in entry) {
      if (!acceptsName(names.marks, entry.mark))
        reportUnknown('mark', 'mark', entry.mark, names.marks);
      return {
        kind: 'mark',
        mark: entry.mark,
        node: node('node', entry.node),
        where: entry.where ?? {},
        nth: entry.nth ?? 1,
      };
    }
    if ('message' in entry) {
      if (!acceptsName(names.messageTypes, entry.message))
        reportUnknown('message', 'message type', entry.message, names.messageTypes);
      const [from, to] = [node('from', entry.from), node('to', entry.to)];
      return {
        kind: 'message',
        type: entry.message,
        from,
        to,
        on: entry.on ?? 'sent',
        nth: entry.nth ?? 1,
      };
    }
    if ('disk' in entry) {
      const { disk: change, file = null, nth = 1 } = entry;
      if (change === 'sync' && file !== null)
        this.#problems.add([...path, 'file'], 'a sync covers the whole disk', 'remove `file`');
      if (names.serviceNodes.includes(entry.node ?? '') && ['append', 'put'].includes(change))
        this.#problems.add(
          [...path, 'node'],
          'can never fire: a service writes through `node:fs`, not `env.disk`',
          'use `disk: write`, or kind: kill-at-write or power-loss-at-write',
        );
      return { kind: 'disk', change, file, node: node('node', entry.node), nth };
    }
    if ('request' in entry) {
      const nodeOrService = (key: 'from' | 'to', name: string | undefined): string | null =>
        name !== undefined && names.servers.some((server) => matchesNodeName(server, name))
          ? name
          : node(key, name);
      const [from, to] = [nodeOrService('from', entry.from), nodeOrService('to', entry.to)];
      const { request, on = 'delivered', nth = 1 } = entry;
      const window = readRequestWindow(entry);
      if (entry.sinceFault !== undefined && !names.faultIds.includes(entry.sinceFault))
        reportUnknown('sinceFault', 'fault', entry.sinceFault, names.faultIds);
      this.#checkWindow(window, path, self);
      return { kind: 'request', request, from, to, on, nth, ...window };
    }
    if ('event' in entry) {
      if (entry.event > names.maxEvents)
        this.#problems.add(
          [...path, 'event'],
          `can never fire: the run ends at event ${names.maxEvents}`,
          'increase maxEvents or use an earlier event',
        );
      return { kind: 'event', event: entry.event };
    }
    if ('fault' in entry) {
      if (!names.faultIds.includes(entry.fault))
        reportUnknown('fault', 'fault', entry.fault, names.faultIds);
      else if (entry.fault === self)
        this.#problems.add(
          [...path, 'fault'],
          `can never fire: ${self} waits for itself`,
          'refer to another fault',
        );
      else if (entry.is === 'ended' && names.lastingFaultIds.includes(entry.fault))
        this.#problems.add(
          [...path, 'fault'],
          `can never fire: ${entry.fault} lasts until the end of the fault phase`,
          `give ${entry.fault} a \`for\` or an \`until\``,
        );
      return { kind: 'fault', id: entry.fault, edge: entry.is === 'started' ? 'start' : 'end' };
    }
    if (!acceptsName(names.stepIds, entry.operation))
      reportUnknown('operation', 'scripted operation', entry.operation, names.stepIds);
    else if (entry.operation === self)
      this.#problems.add(
        [...path, 'operation'],
        `can never fire: ${self} waits for itself`,
        'refer to another step',
      );
    return {
      kind: 'operation',
      id: entry.operation,
      edge: entry.is === 'invoked' ? 'invoke' : 'complete',
      ...(entry.nth === undefined ? {} : { nth: entry.nth }),
    };
  }
}
