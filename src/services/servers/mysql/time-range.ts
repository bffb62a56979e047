/** Returns the last time that a server's clock can show. MariaDB 11.5 made timestamps unsigned. */
export function getLastTimeMs(version: string): number {
  const [major = 0, minor = 0] = version.split('.', 2).map(Number);
  const isUnsigned = major > 11 || (major === 11 && minor >= 5);
  return (isUnsigned ? 0xffff_ffff : 0x7fff_ffff) * 1_000;
}
