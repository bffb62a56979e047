import { SocketAddress } from 'node:net';

const GROUPS = 8;

/** Returns the shortest spelling of an IPv6 address: `::` for `::0`. */
export function normalizeIpv6(address: string): string {
  return new SocketAddress({ address, family: 'ipv6' }).address;
}

/** Parses an IPv6 address that `net.isIPv6` has accepted into its 16 bytes. */
export function parseIpv6(address: string): Buffer {
  const [head = '', tail = ''] = address.replace(/%.*$/, '').split('::');
  const [first, last] = [parseGroups(head), parseGroups(tail)];
  const zeros = new Array<number>(GROUPS - first.length - last.length).fill(0);
  return Buffer.from([...first, ...zeros, ...last].flatMap((group) => [group >> 8, group & 0xff]));
}

function parseGroups(text: string): number[] {
  if (text === '') return [];
  return text.split(':').flatMap((group) => {
    if (!group.includes('.')) return [Number.parseInt(group, 16)];
    const ipv4 = Buffer.from(group.split('.').map(Number));
    return [ipv4.readUInt16BE(0), ipv4.readUInt16BE(2)];
  });
}
