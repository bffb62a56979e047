import { AmqpReader, AmqpWriter, type Table } from './tables.ts';

/** Message properties in the order of their flag bits, highest first. */
const TYPES = {
  contentType: 'text',
  contentEncoding: 'text',
  headers: 'table',
  deliveryMode: 'octet',
  priority: 'octet',
  correlationId: 'text',
  replyTo: 'text',
  expiration: 'text',
  messageId: 'text',
  timestamp: 'long',
  type: 'text',
  userId: 'text',
  appId: 'text',
  clusterId: 'text',
} as const;
const NAMES = Object.keys(TYPES) as readonly (keyof typeof TYPES)[];
const FIRST_FLAG = 15;

interface PropertyTypes {
  readonly text: string;
  readonly table: Table;
  readonly octet: number;
  readonly long: number;
}
export type Properties = { readonly [K in keyof typeof TYPES]?: PropertyTypes[(typeof TYPES)[K]] };

export function readProperties(text: string): Properties {
  const reader = new AmqpReader(Buffer.from(text, 'latin1'));
  const flags = reader.uint16();
  const read = {
    text: () => reader.shortText(),
    table: () => reader.table(),
    octet: () => reader.uint8(),
    long: () => reader.int64(),
  };
  const present = NAMES.filter((_, at) => (flags & (1 << (FIRST_FLAG - at))) !== 0);
  return Object.fromEntries(present.map((name) => [name, read[TYPES[name]]()]));
}

export function writeProperties(properties: Properties): string {
  const body = new AmqpWriter();
  let flags = 0;
  for (const [at, name] of NAMES.entries()) {
    const value = properties[name];
    if (value === undefined) continue;
    flags |= 1 << (FIRST_FLAG - at);
    const type = TYPES[name];
    if (type === 'text') body.shortText(value as string);
    else if (type === 'table') body.table(value as Table);
    else if (type === 'octet') body.uint8(value as number);
    else body.int64(value as number);
  }
  return new AmqpWriter().uint16(flags).piece(body.take()).take().toString('latin1');
}
