import { AmqpError, unsupported } from './errors.ts';
import { QUEUE_ARGUMENTS } from './queue-settings.ts';
import { EXCHANGE_TYPES, type Exchange } from './routing.ts';

export function rejectReservedName(kind: string, name: string): void {
  if (name === '' || name.startsWith('amq.'))
    throw new AmqpError(
      'ACCESS_REFUSED',
      name === ''
        ? 'operation not permitted on the default exchange'
        : `${kind} name '${name}' contains reserved prefix 'amq.*'`,
    );
}

type Setting = string | number | boolean | null;

/** Maps declaration fields to their AMQP names. */
const FLAGS: Readonly<Record<string, string>> = {
  type: 'type',
  isDurable: 'durable',
  isExclusive: 'exclusive',
  isAutoDelete: 'auto_delete',
  isInternal: 'internal',
};
const ARGUMENTS: Readonly<Record<string, string>> = {
  ...QUEUE_ARGUMENTS,
  alternate: 'alternate-exchange',
};

/** Throws if a redeclaration differs from the existing exchange or queue. */
export function assertEquivalent<T extends { readonly name: string }>(
  kind: string,
  existing: T,
  requested: T,
): void {
  const field = (Object.keys(existing) as (keyof T & string)[]).find(
    (one) => one !== 'consumerTimeoutMs' && existing[one] !== requested[one],
  );
  if (field === undefined) return;
  const format = (value: Setting): string => {
    if (field in FLAGS) return `'${String(value)}'`;
    return formatArgument(field === 'isQuorum' ? (value === true ? 'quorum' : 'classic') : value);
  };
  const name = FLAGS[field] ?? ARGUMENTS[field];
  throw new AmqpError(
    'PRECONDITION_FAILED',
    `inequivalent arg '${name}' for ${kind} '${existing.name}' in vhost '/': received ${format(requested[field] as Setting)} but current is ${format(existing[field] as Setting)}`,
  );
}

/** Formats an argument for an error message, with the type that most clients send it as. */
function formatArgument(value: Setting): string {
  if (value === null) return 'none';
  if (typeof value === 'boolean') return `the value '${value}' of type 'bool'`;
  const types = { byte: 0x80, short: 0x8000, signedint: 0x8000_0000, long: Infinity };
  const type =
    typeof value === 'number'
      ? Object.entries(types).find(([, below]) => value < below)![0]
      : 'longstr';
  return `the value '${String(value)}' of type '${type}'`;
}

/** Parses an exchange type such as `direct`. */
export function parseExchangeType(name: string): Exchange['type'] {
  const type = EXCHANGE_TYPES.find((known) => known === name);
  if (type !== undefined) return type;
  // Plugins add these types.
  if (name.startsWith('x-')) throw unsupported(`exchanges of type ${name}`);
  throw new AmqpError('COMMAND_INVALID', `unknown exchange type '${name}'`);
}
