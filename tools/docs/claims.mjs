import { readdirSync, readFileSync } from 'node:fs';

import { parse } from 'yaml';

const FOLDER = new URL('../../claims/', import.meta.url);

/** Reads the chapters in claims/, each with the name of its `file`. */
export const readChapters = () =>
  readdirSync(FOLDER)
    .sort()
    .map((file) => ({ file, ...parse(readFileSync(new URL(file, FOLDER), 'utf8')) }));
