import {
  canonicalJson,
  formatKey,
  getPrecedesFrom,
  NEVER,
  type History,
  type Operation,
} from '../../../history/index.ts';
import { getOrCreate } from '../../../util/index.ts';
import { compileModelTasks } from '../../linearizability/compile/search-tasks.ts';
import { validateFunctions } from '../../linearizability/compile/validate-operations.ts';
import type { Model } from '../../models/model.ts';
import { anomaly, because, fact } from '../../verdict/fact.ts';
import {
  INITIAL,
  type Observation,
  type ObservedHistory,
  type Proof,
  type Read,
} from './observations.ts';

/** The membership of one element, as a register. `INITIAL` is in one of the two lists. */
interface Membership {
  readonly key: number;
  readonly text: string;
  readonly adders: number[];
  readonly removers: number[];
}

interface SetObject {
  readonly key: number;
  readonly elements: Map<string, Membership>;
  /** The elements that are not simply added once. A read of the set reads each as a register. */
  readonly changing: Set<Membership>;
}

/** The most memberships that the reads of a history may test, which bounds the memory. */
const MAX_MEMBERSHIP_READS = 2_000_000;

const isAdd = ({ f }: Operation): boolean => f === 'add' || f === 'insert';
const isRemove = ({ f }: Operation): boolean => f === 'remove' || f === 'delete';
const isRead = ({ f }: Operation): boolean => f === 'read' || f === 'get';

/**
 * Finds the writers behind each result of a history of the model `set`, or returns the
 * reason why it cannot.
 * @throws CheckError if an operation does not fit the model.
 */
export function observeSets(history: History, model: Model): ObservedHistory | string {
  validateFunctions(history, model);
  // Compiling validates the values, and builds no search task until one is used.
  compileModelTasks(history, model, history.dialect);
  return new SetObserver(history).observe();
}

class SetObserver {
  readonly #history: History;
  readonly #operations: readonly Operation[];
  readonly #sets = new Map<string, SetObject>();
  #keys = 0;
  #misread: Proof | undefined;

  constructor(history: History) {
    this.#history = history;
    this.#operations = history.operations();
    for (const operation of this.#operations) {
      if (operation.status === 'fail' || !(isAdd(operation) || isRemove(operation))) continue;
      // The result false means that the set did not change.
      if (operation.status === 'ok' && operation.output === false) continue;
      const set = this.#getSet(operation);
      const element = this.#getElement(set, operation.input);
      (isAdd(operation) ? element.adders : element.removers).push(operation.index);
      if (isRemove(operation) || element.adders.length > 1) set.changing.add(element);
    }
  }

  observe(): ObservedHistory | string {
    const reads = this.#operations.filter(isRead);
    if (
      reads.reduce((sum, read) => sum + this.#getSet(read).changing.size, 0) > MAX_MEMBERSHIP_READS
    )
      return `the number of reads times the number of removed or repeated elements exceeds ${MAX_MEMBERSHIP_READS}; check a shorter history`;
    const observations = this.#operations.map((operation) => this.#observeOperation(operation));
    return { observations, misread: this.#misread, describeWrite: (id) => this.#describeWrite(id) };
  }

  #observeOperation(operation: Operation): Observation {
    const { index, f, input, status, invoke } = operation;
    const { columns } = this.#history;
    const output = status === 'ok' ? operation.output : undefined;
    const set = this.#getSet(operation);
    const base = {
      operation: index,
      process: columns.process[index]!,
      invoke,
      precedesFrom: status === 'fail' ? NEVER : getPrecedesFrom(columns, index),
    };
    if (isRead(operation)) {
      const isUnknown =
        output === undefined || (output === null && this.#history.dialect.nilRead === 'unknown');
      const reads = isUnknown ? [] : this.#readSet(index, set, (output ?? []) as unknown[]);
      return { ...base, writtenKeys: [], reads };
    }
    const element = this.#getElement(
      set,
      f === 'contains' && Array.isArray(input) ? input[0] : input,
    );
    const reads =
      typeof output === 'boolean'
        ? [this.#readMembership(index, element, output !== isAdd(operation))]
        : [];
    if (f === 'contains' || output === false) return { ...base, writtenKeys: [], reads };
    return {
      ...base,
      writtenKeys: set.changing.has(element) ? [element.key] : [element.key, set.key],
      reads,
    };
  }

  #readSet(reader: number, set: SetObject, result: readonly unknown[]): Read[] {
    const present = new Set(result.map((value) => this.#getElement(set, value)));
    const writers = [...present]
      .filter((element) => !set.changing.has(element))
      .flatMap((element) => this.#readMembership(reader, element, true).writers);
    return [
      { type: 'set', key: set.key, writers },
      ...[...set.changing].map((element) =>
        this.#readMembership(reader, element, present.has(element)),
      ),
    ];
  }

  #readMembership(
    reader: number,
    { key, text, adders, removers }: Membership,
    isPresent: boolean,
  ): Read {
    const writers = isPresent ? adders : removers;
    if (writers.length === 0)
      this.#misread ??= {
        operations: [reader],
        anomaly: isPresent
          ? anomaly(
              'element out of nowhere',
              fact`#${reader} saw ${text}, which no operation added.`,
            )
          : anomaly(
              'lost element',
              fact`#${reader} missed the initial element ${text}, which no operation removed.`,
            ),
        reasons: [
          because(
            'rule',
            fact`A set starts with the elements of --initial, and only operations that did not fail can change it.`,
          ),
        ],
      };
    return { type: 'register', key, writers };
  }

  #getSet({ key }: Operation): SetObject {
    return getOrCreate(this.#sets, canonicalJson(key ?? null), () => {
      const { initial } = this.#history.dialect;
      const elements = new Map<string, Membership>();
      for (const text of Array.isArray(initial) ? initial.map((value) => canonicalJson(value)) : [])
        elements.set(text, { key: this.#keys++, text, adders: [INITIAL], removers: [] });
      return { key: this.#keys++, elements, changing: new Set(elements.values()) };
    });
  }

  #getElement({ elements }: SetObject, value: unknown): Membership {
    const text = canonicalJson(value);
    return getOrCreate(elements, text, () => ({
      key: this.#keys++,
      text,
      adders: [],
      removers: [INITIAL],
    }));
  }

  #describeWrite(index: number): string {
    const operation = this.#operations[index]!;
    const [noun, preposition] = isAdd(operation) ? ['addition', 'to'] : ['removal', 'from'];
    const place = operation.key === undefined ? '' : ` ${preposition} ${formatKey(operation.key)}`;
    return `the ${noun} of ${canonicalJson(operation.input)}${place}`;
  }
}
