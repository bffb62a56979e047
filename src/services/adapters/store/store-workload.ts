import { findModel, findWorkload, selectVariant } from '../../../checker/index.ts';
import type { ProtocolWorkload } from '../../../protocols/index.ts';
import type { AdapterSettings } from '../options.ts';

export const STORE_MIX = { read: 1, write: 1 };

/** In these models, the argument of `add` is an element and not an amount. */
const COLLECTIONS: readonly string[] = [
  'set',
  'set-full',
  'queue',
  'stack',
  'total-queue',
  'at-least-once-queue',
];
const WITHOUT_ARGUMENT: readonly string[] = [
  'read',
  'get',
  'dequeue',
  'poll',
  'pop',
  'peek',
  'drain',
];
/** These operations must often meet an element that was added. */
const LOOKUPS: readonly string[] = ['remove', 'delete', 'contains'];
/** The operations of the built-in models that succeed in any state, or in one that was just read. */
const FINAL_WRITES: readonly string[] = [
  'write',
  'put',
  'set',
  'append',
  'add',
  'increment',
  'enqueue',
  'push',
  'broadcast',
  'generate',
  'cas',
];
const FEW_ELEMENTS = 5;
const MANY_ELEMENTS = 2 ** 31 - 1;

/** @throws TypeError if the model does not have an operation of the mix. */
export function createStoreWorkload(settings: AdapterSettings): ProtocolWorkload {
  const { model = 'kv', operations: mixed = Object.keys(STORE_MIX) } = settings;
  const dataType = typeof model === 'string' ? findModel(model) : (model ?? undefined);
  const known = dataType
    ? selectVariant(dataType, mixed)
    : typeof model === 'string'
      ? findWorkload(model)
      : undefined;
  const stray = mixed.find((f) => known?.functions.includes(f) === false);
  if (stray !== undefined)
    throw new TypeError(
      `workload.mix: the model "${known!.name}" has no operation \`${stray}\`. Use its operations (${known!.functions.join(', ')}), or set \`model\`.`,
    );
  const { finalWrite } = settings;
  if (finalWrite !== undefined && (finalWrite === 'read' || !mixed.includes(finalWrite)))
    throw new TypeError(
      `adapter.finalWrite: \`${finalWrite}\` is not a write of \`workload.mix\` (${mixed.join(', ')}). Name one, or add it there.`,
    );
  const writes = listFinalWrites(settings);
  const needsFinalRead = known?.functions.includes('read') === true && !mixed.includes('read');
  const isCollection = typeof model === 'string' && COLLECTIONS.includes(known?.name ?? model);
  const generateValue =
    settings.generateValue ?? (isCollection ? createElementGenerator(settings, mixed) : undefined);
  return {
    operations: needsFinalRead ? [...mixed, 'read'] : mixed,
    createFinalWrite: ({ generate }) => generate(writes),
    ...(generateValue && { generateValue: (...args) => generateValue(...args) ?? null }),
  };
}

export function listFinalWrites({ finalWrite, model = 'kv' }: AdapterSettings): readonly string[] {
  return finalWrite !== undefined ? [finalWrite] : typeof model === 'string' ? FINAL_WRITES : [];
}

function createElementGenerator(
  { workload }: AdapterSettings,
  operations: readonly string[],
): ProtocolWorkload['generateValue'] {
  const { values = operations.some((f) => LOOKUPS.includes(f)) ? FEW_ELEMENTS : 'unique' } =
    workload;
  const count = values === 'unique' ? MANY_ELEMENTS : values;
  return (f, _key, _keys, stream) =>
    WITHOUT_ARGUMENT.includes(f) ? null : 1 + stream.below(count);
}
