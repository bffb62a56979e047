export const ANY_ADDRESS = '0.0.0.0';
export const ANY_ADDRESS_6 = '::';
export const LOOPBACK = '127.0.0.1';
/** The only IPv6 address that a simulated machine has. */
export const LOOPBACK_6 = '::1';

export function isIpv6(address: string): boolean {
  return address.includes(':');
}

export function isLoopback(address: string): boolean {
  return address === LOOPBACK_6 || address.startsWith('127.');
}
