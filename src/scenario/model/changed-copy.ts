/** Matches the copy of `shop.yaml` that `--set` writes: `shop-4bc32617.yaml`. */
const CHANGED_COPY = /^(.+)-[\da-f]{8}\.ya?ml$/i;

/**
 * A `--set` copy keeps the scenario's name but needs its own protocol name, because a command may
 * load both.
 * @param copy The name of the file, without its folder.
 */
export function chooseProtocolName(name: string, copy: string): string {
  return CHANGED_COPY.exec(copy)?.[1] === name ? copy.replace(/\.ya?ml$/i, '') : name;
}

/** Reverses {@link chooseProtocolName}. */
export function findOriginalProtocol(protocol: string): string {
  return CHANGED_COPY.exec(`${protocol}.yaml`)?.[1] ?? protocol;
}
