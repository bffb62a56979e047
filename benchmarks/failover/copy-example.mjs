import { cpSync, existsSync, readFileSync, statSync } from 'node:fs';

/** Copies a failover example to where it finds the packages of test/packages, and returns the URL. */
export function copyExample(name) {
  const copy = new URL(`../../test/packages/.splitbrain/${name}/`, import.meta.url);
  cpSync(new URL(`../../examples/failover/${name}/`, import.meta.url), copy, {
    recursive: true,
    // Workers load the simulation too, while others already read the copy.
    filter: (from, to) =>
      !existsSync(to) || statSync(to).isDirectory() || !readFileSync(from).equals(readFileSync(to)),
  });
  return copy;
}
