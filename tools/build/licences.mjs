// Collects the licence notices of bundled packages, which must accompany every copy of their code.
import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';

const PACKAGE_FOLDER = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/;
const SEPARATOR = `\n\n${'='.repeat(80)}\n\n`;

/** Returns the notices of all packages that the modules with these ids belong to. */
export function collectNotices(moduleIds) {
  const filesByFolder = new Map();
  for (const id of [...new Set(moduleIds)].sort()) {
    const file = id.replaceAll(sep, '/');
    const folder = PACKAGE_FOLDER.exec(file)?.[0];
    if (folder !== undefined)
      filesByFolder.set(folder, [...(filesByFolder.get(folder) ?? []), file]);
  }
  return Array.from(filesByFolder, ([folder, files]) => formatNotice(folder, files)).join(
    SEPARATOR,
  );
}

/** Returns the names of the packages in the result of {@link collectNotices}. */
export function listNoticedPackages(notices) {
  return notices.split(SEPARATOR).map((notice) => notice.split(' ', 1)[0]);
}

function formatNotice(folder, files) {
  const { name, version } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = new Set([readLicence(folder), ...files.flatMap(readLicenceHeader)]);
  return [`${name} ${version}`, ...texts].join('\n\n');
}

/** Reads the licence file, or else the licence section at the end of the README. */
function readLicence(folder) {
  const names = readdirSync(folder);
  const read = (pattern) => {
    const name = names.find((candidate) => pattern.test(candidate));
    return name === undefined ? undefined : readFileSync(join(folder, name), 'utf8');
  };
  const text = read(/^licen[cs]e/i) ?? read(/^readme/i)?.match(/^[# ]*licen[cs]e\b[^]*/im)?.[0];
  if (text === undefined)
    throw new Error(`${folder} has no licence text, so it cannot be bundled: use another package`);
  return text.trim();
}

/** A file by another author, such as Alea in seedrandom, starts with its own licence. */
function readLicenceHeader(file) {
  const header = /^(?:\s*\/\/.*|\s*\/\*[^]*?\*\/)*/.exec(readFileSync(file, 'utf8'))[0];
  return /permission is hereby granted/i.test(header)
    ? [header.replaceAll(/^\/\/ ?/gm, '').trim()]
    : [];
}
