// Reads captions as a reader does, and compares their values with the recorded states, the lock
// timeline and the history. It shares no code with the pictures.

import { COMMIT_FIELD, LOG_FIELD, LOG_FIRST_FIELD } from '../../src/protocols/index.ts';
import type { OpenRun } from '../../src/page/app/open-run.ts';
import { Kind } from '../../src/sim/index.ts';

export interface Caption {
  readonly text: string;
  readonly timeUs: number;
  readonly row?: number;
}

function readState({ model, states }: OpenRun, { timeUs, row }: Caption) {
  const { head, rows } = model.data;
  const lastRow = model.firstAt(timeUs + 1) - 1;
  const id = (name: string) => model.names.indexOf(name);
  const node = (name: string) => (id(name) < 0 ? undefined : states.at(id(name), row ?? lastRow));
  return {
    head,
    timeUs,
    id,
    node,
    names: model.names,
    ended: head.operations.filter(({ completeUs }) => completeUs !== null && completeUs <= timeUs),
    hasRole: (name: string, role: string, term: string) =>
      node(name)?.look.role === role &&
      (node(name).fields.term ?? node(name).fields.ballot) === +term,
    entry: (name: string, index: string) =>
      node(name)?.fields[LOG_FIELD]?.[+index - (node(name).fields[LOG_FIRST_FIELD] ?? 1)],
    holds: (name: string, key?: string) =>
      head.locks.holds.filter(
        (hold) =>
          hold.client === id(name) &&
          hold.key === (key ?? hold.key) &&
          hold.fromUs <= timeUs &&
          timeUs <= (hold.beliefEndUs ?? Infinity),
      ),
    rowsNow: (kind: number) =>
      [...rows.kind.subarray(model.firstAt(timeUs), lastRow + 1).keys()]
        .map((offset) => model.row(lastRow - offset))
        .filter((other) => other.kind === kind),
  };
}

type Check = (state: ReturnType<typeof readState>, ...values: string[]) => boolean;

/** Each group of a pattern is a value that its check verifies. */
const CHECKS: readonly (readonly [RegExp, Check])[] = [
  [
    /^(\S+) (?:is (?:also )?elected for|became leader of|becomes leader in) (?:term|ballot) (\d+)/,
    (s, name, term) => s.hasRole(name, 'leader', term),
  ],
  [
    /^(\S+) starts an election for (?:term|ballot) (\d+)/,
    (s, name, term) => s.hasRole(name, 'candidate', term),
  ],
  [
    /^(\S+) (?:commits index|decides slot) (\d+)/,
    (s, name, index) => s.node(name)?.fields[COMMIT_FIELD] >= +index,
  ],
  [
    /^(\S+) commits index (\d+) .* on (\d+) of (\d+) servers/,
    (s, name, index, copies, total) => {
      const servers = s.names.filter((_, node) => s.head.nodes[node].kind === 'server');
      const up = servers.filter((other) => s.node(other).look.tone !== 'down');
      const seen = up.filter((other) => s.entry(other, index) === s.entry(name, index)).length;
      // The log of a server that is down is not recorded.
      return (
        s.entry(name, index) !== undefined &&
        servers.length === +total &&
        seen <= +copies &&
        +copies <= seen + servers.length - up.length
      );
    },
  ],
  [/^(\S+) appends (?:index|slot) (\d+)/, (s, name, index) => s.entry(name, index) !== undefined],
  [
    /^(\S+) acquires lock (\w+) after waiting ([\d.]+ m?s)/,
    (s, name, key, time) =>
      s.holds(name, key).some(({ fromUs }) => fromUs === s.timeUs) &&
      isAbout(
        time,
        s.timeUs -
          s.head.operations.findLast(
            ({ node, invokeUs }) => node === s.id(name) && invokeUs < s.timeUs,
          ).invokeUs,
      ),
  ],
  [
    /^(\S+) acquired lock (\w+) while (\S+) still believed/,
    (s, name, key, other) => s.holds(name, key).length > 0 && s.holds(other, key).length > 0,
  ],
  [/but (\S+) still believes/, (s, name) => s.holds(name).length > 0],
  [
    /^(\S+) writes (\w+) = (\d+)(?:\.| too| out)/,
    (s, name, key, value) =>
      s.head.locks.writes.some(
        (write) =>
          write.atUs === s.timeUs &&
          write.client === s.id(name) &&
          write.key === key &&
          write.value === +value,
      ),
  ],
  [
    /has granted (\d+) locks/,
    (s, count) => s.head.locks.holds.filter(({ fromUs }) => fromUs <= s.timeUs).length === +count,
  ],
  [
    /^(\d+) znodes .*? lock (\w+)/,
    (s, count, key) =>
      s.head.locks.queue.filter(
        ({ path, fromUs, toUs }) =>
          path.startsWith(`/lock/${key}/`) && fromUs <= s.timeUs && s.timeUs < (toUs ?? Infinity),
      ).length === +count,
  ],
  [
    /^(\w+) .*?from (\S+) to (\S+) is lost\.$/,
    (s, type, from, to) =>
      s
        .rowsNow(Kind.DROP)
        .some(
          ({ node, peer, payload }) =>
            payload.type === type && node === s.id(from) && peer === s.id(to),
        ),
  ],
  [
    /^(\S+) (?:prepares|decides|\w+ its branch).*? transaction ([\w.]*\w)/,
    (s, name, gid) =>
      s
        .rowsNow(Kind.MARK)
        .some(({ node, payload }) => node === s.id(name) && payload.detail.gid === gid),
  ],
  [
    /^(\d+) write transactions have succeeded/,
    (s, count) =>
      s.ended.filter(({ f, status }) => status === 'ok' && f !== 'read' && f !== 'audit').length ===
      +count,
  ],
  [
    // A read under a downgraded lock is part of an increment, so it is not in the history.
    /^(\S+) reads (\w+) = (\d+) under/,
    (s, name, key, value) =>
      s.holds(name, key).length > 0 &&
      s
        .rowsNow(Kind.DELIVER)
        .some(({ node, payload }) => node === s.id(name) && payload.value === +value),
  ],
  [
    /^(\S+) reads (\w+) (?:and gets|=) (\d+|null)\b(?! under)/,
    (s, name, key, value) =>
      s.ended.some(
        (read) =>
          read.completeUs === s.timeUs &&
          read.node === s.id(name) &&
          read.key === key &&
          String(read.output ?? null) === value,
      ),
  ],
  [
    /^(\S+) gets no result/,
    (s, name) =>
      s.ended.some(
        ({ node, status, completeUs }) =>
          node === s.id(name) && status === 'info' && completeUs === s.timeUs,
      ),
  ],
  [
    /^Of (\d+) completed requests, (\d+)%/,
    (s, count, percent) =>
      s.ended.length === +count &&
      Math.floor((100 * s.ended.filter(({ status }) => status === 'ok').length) / +count) ===
        +percent,
  ],
  [/began: .*?(\d+) failed/, (s, count) => countSinceFault(s, 'fail') === +count],
  [/began: .*?(\d+) with unknown/, (s, count) => countSinceFault(s, 'info') === +count],
];

function countSinceFault({ head, ended }: ReturnType<typeof readState>, wanted: string): number {
  const faultUs = Math.min(...head.faults.map(({ startUs }) => startUs ?? Infinity));
  return ended.filter(
    ({ status, error, completeUs }) =>
      status === wanted && error !== 'compare' && completeUs >= faultUs,
  ).length;
}

/** A duration is shown with three significant digits. */
function isAbout(text: string, us: number): boolean {
  return Math.abs(parseFloat(text) * (text.endsWith('ms') ? 1e3 : 1e6) - us) <= us / 100;
}

export function isTrue(run: OpenRun, caption: Caption): boolean {
  return CHECKS.every(([pattern, check]) => {
    const match = pattern.exec(caption.text);
    return match === null || check(readState(run, caption), ...match.slice(1));
  });
}
