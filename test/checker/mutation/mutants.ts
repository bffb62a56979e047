/**
 * A mutation that removes one rule from an algorithm, by replacing the source text `from` with
 * `to`. Rules that random histories rarely exercise are tested in `dominance.test.ts` and
 * `rare-orders.test.ts`.
 */
export interface Mutant {
  readonly rule: string;
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

const engine = 'checker/linearizability/search/engine.ts';
const dominance = 'checker/linearizability/search/dominance.ts';
const goals = 'checker/linearizability/search/register-goals.ts';
const zones = 'checker/linearizability/zones/zone-check.ts';

export const MUTANTS: readonly Mutant[] = [
  {
    rule: 'only operations that are possible in every state are spared by an overwrite',
    file: engine,
    from: 'else if (this.machine.isTotal(action))',
    to: 'else',
  },
  {
    rule: 'an overwrite spares only if it is blind',
    file: engine,
    from: 'if (machine.isBlind(action))\n',
    to: 'if (!machine.isPure(action))\n',
  },
  {
    rule: 'a spared operation may still be used at its own completion',
    file: engine,
    from: '(wasSpared && this.machine.isPure(this.slotAction[goal]!))',
    to: 'wasSpared',
  },
  {
    rule: 'a completing operation that was spared during the extension may still be used',
    file: engine,
    from: 'const added = this.#open.add(config, 0);',
    to: 'const added = goalSpared ? -1 : this.#open.add(config, 0);',
  },
  {
    rule: 'among equal operations, only one with an earlier completion takes precedence',
    file: engine,
    from: 'slotDeadline[other]! < slotDeadline[slot]!',
    to: 'other !== slot',
  },
  {
    rule: 'no more crashed operations are used than were invoked',
    file: engine,
    from: 'taken >= this.crashAvailable[kind]!',
    to: 'taken > this.crashAvailable[kind]!',
  },
  {
    rule: 'a used operation is not used again',
    file: engine,
    from: 'const unused = this.pending[word]! & ~data[base + USED + word]!;',
    to: 'if (this.#open.count > 60) return;\n      const unused = this.pending[word]!;',
  },
  {
    rule: 'dominance: spared is better than free and used',
    file: dominance,
    from: '(sparedB & ~sparedA) | ',
    to: '',
  },
  {
    rule: 'dominance: free is not better than used',
    file: dominance,
    from: ' | (usedB & ~(usedA | sparedA))',
    to: '',
  },
  {
    rule: 'dominance: only within one state',
    file: dominance,
    from: 'data[base + STATE] !== state || ',
    to: '',
  },
  {
    rule: 'goals: a value may be reached through several compare-and-sets',
    file: goals,
    from: 'next < this.#count',
    to: 'false',
  },
  {
    rule: 'goals: a compare-and-set that is owed may be used whatever it writes',
    file: goals,
    from: 'return owed && this.#register.kind(action) === CAS;',
    to: 'return false;',
  },
  {
    rule: 'goals: a failed comparison needs any other value',
    file: goals,
    from: 'if (kind === OTHER) return false;',
    to: '',
  },
  {
    rule: 'goals: other open operations also contribute goals',
    file: goals,
    from: 'if (kind === WRITE || ((spared & (1 << slot)) !== 0 && slot !== goal)) continue;',
    to: 'if (kind === WRITE || slot !== goal) continue;',
  },
  {
    rule: 'goals: a crashed compare-and-set may lead to the value',
    file: goals,
    from: 'if (register.kind(action) !== CAS) continue;',
    to: 'continue;',
  },
  {
    rule: 'zones: forward zones do not overlap, backward ones are not inside',
    file: zones,
    from: 'if (heldUntil[o]! > f) {',
    to: 'if (false) {',
  },
  {
    rule: 'zones: forward zones do not overlap',
    file: zones,
    from: 'if (heldUntil[o]! > f) {',
    to: 'if (heldUntil[o]! > f && f > lastBegin[w]!) {',
  },
  {
    rule: 'zones: a backward zone does not lie inside a forward one',
    file: zones,
    from: 'if (heldUntil[o]! > f) {',
    to: 'if (heldUntil[o]! > f && f < lastBegin[w]!) {',
  },
  {
    rule: 'zones: the initial value is a write before everything',
    file: zones,
    from: 'const heldUntil = initialLastBegin.slice();',
    to: 'const heldUntil = new Int32Array(objects).fill(-1);',
  },
  {
    rule: 'zones: no read ends before its write begins',
    file: zones,
    from: 'if (end < invoke[w]! && end < violationAt) {',
    to: 'if (false) {',
  },
  {
    rule: 'zones: a value that is read was written',
    file: zones,
    from: '} else if (end < violationAt) {',
    to: '} else if (false) {',
  },
  {
    rule: 'zones: the first completion of a cluster may be a read',
    file: zones,
    from: 'if (end < firstEnd[w]!) firstEnd[w] = end;',
    to: '',
  },
  {
    rule: 'zones: the last invocation of a cluster may be a read',
    file: zones,
    from: 'if (begin > lastBegin[w]!) lastBegin[w] = begin;',
    to: '',
  },
  {
    rule: 'zones: values written twice are left to the search',
    file: 'checker/linearizability/zones/writer-table.ts',
    from: 'if (object[other] === object[write]) return false;',
    to: 'if (object[other] === object[write]) return true;',
  },
  {
    rule: 'a failed write did not happen',
    file: 'checker/linearizability/compile/compile-registers.ts',
    from: 'if (status === FAIL) continue;\n      kind[i] = WRITE;',
    to: 'kind[i] = WRITE;',
  },
  {
    rule: 'a failed comparison constrains the state',
    file: 'checker/linearizability/compile/compile-registers.ts',
    from: 'if (status === FAIL && !comparisonFailed) continue;',
    to: 'if (status === FAIL) continue;',
  },
  {
    rule: 'a failed operation of any other model did not happen',
    file: 'checker/linearizability/compile/search-tasks.ts',
    from: 'if (model.refuses?.(call, op.error, dialect) !== true) continue;',
    to: '',
  },
  {
    rule: 'containers: no value is taken more often than it was put',
    file: 'checker/linearizability/monitors/put-take-pairs.ts',
    from: 'if (takes.some((take, at) => !(begin(puts[at] ?? -1) < end(take))))',
    to: 'if (takes.length > puts.length + 1)',
  },
  {
    rule: 'containers: a take cannot return empty while an element is present',
    file: 'checker/linearizability/monitors/container-monitor.ts',
    from: 'if (empty !== undefined) return empty;',
    to: '',
  },
  {
    rule: 'queue: values are dequeued in FIFO order',
    file: 'checker/linearizability/monitors/queue-monitor.ts',
    from: 'if (latest >= 0 && take >= 0 && end(take) < popped(latest)) return [latest, b];',
    to: '',
  },
  {
    rule: 'stack: some element is pushed first and popped last',
    file: 'checker/linearizability/monitors/nesting.ts',
    from: 'if (outermost < 0) return this.#listRemaining(first, last);',
    to: 'if (outermost < 0) return undefined;',
  },
  {
    rule: 'stack: the element pushed first must be popped last',
    file: 'checker/linearizability/monitors/nesting.ts',
    from: 'return ended > lastPopBegan || ended === Infinity ? index : -1;',
    to: 'return index;',
  },
  {
    rule: 'logs and growing sets: the order that reads show agrees with real time',
    file: 'checker/linearizability/monitors/ranked-order.ts',
    from: 'if (latest >= 0 && end(item.operation) < begin(latest)) return [latest, item.operation];',
    to: '',
  },
];
