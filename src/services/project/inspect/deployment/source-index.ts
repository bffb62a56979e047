import { statSync } from 'node:fs';
import { join, posix } from 'node:path';

import { getKind, readText } from '../../files/index.ts';
import { tryRead } from '../try-read.ts';

const SOURCE =
  /\.(?:[cm]?[jt]sx?|prisma)$|(?:^|\/)(?:bin\/[^./]+|\.sequelizerc|ormconfig\.\w+|config\.json|configs?\/.*\.(?:json5?|ya?ml|toml))$/;
const NOT_RUN = /\.(?:d|test|spec|e2e-spec|min)\.\w+$/;
const COMMENT_LINE = /^[ \t]*(?:\/\/.*|# .*|\/\*[^]*?(?:\*\/|(?![^])))/gm;
const MAX_FILE_BYTES = 500_000;

/** Whether a path of the project is in a folder, which may be `.`. */
export function isInside(folder: string, path: string): boolean {
  return folder === '.' || path.startsWith(`${folder}/`);
}

/** Searches the code and the configuration files of a project, apart from their comment lines. */
export class SourceIndex {
  readonly #texts: ReadonlyMap<string, string>;

  /** @param notes Receives the problems of the files that cannot be read. */
  constructor(folder: string, files: readonly string[], notes: string[]) {
    const isSmallFile = (path: string): boolean =>
      getKind(path) === 'file' && statSync(path).size <= MAX_FILE_BYTES;
    const read = (file: string): string =>
      tryRead(notes, file, () => readText(join(folder, file))) ?? '';
    this.#texts = new Map(
      files
        .filter(
          (file) => SOURCE.test(file) && !NOT_RUN.test(file) && isSmallFile(join(folder, file)),
        )
        .map((file) => [file, read(file).replace(COMMENT_LINE, '')]),
    );
  }

  /** Returns the files in `folder` whose text matches, the shallowest first. */
  search(pattern: RegExp, folder = '.'): { readonly file: string; readonly text: string }[] {
    return [...this.#texts]
      .filter(([file, text]) => isInside(folder, file) && pattern.test(text))
      .map(([file, text]) => ({ file, text }));
  }

  has(pattern: RegExp, folder = '.'): boolean {
    return this.search(pattern, folder).length > 0;
  }

  /** Whether a file names one of these packages, or a module inside it. */
  importsPackage(names: readonly string[]): boolean {
    const choices = names.map((text) => RegExp.escape(text)).join('|');
    return this.has(new RegExp(`(?:from|import|require) ?\\(?['"](?:${choices})['"/]`));
  }

  /** Whether another file imports a path that ends in the name of this one. */
  isImported(file: string): boolean {
    const name = posix.basename(file.replace(/(?:\/index)?\.\w+$/, ''));
    const pattern = new RegExp(
      `(?:from|import|require) ?\\(?['"](?:[.~#]|@/|src/)[^'"]*\\b${RegExp.escape(name)}(?:/index)?(?:\\.\\w+)?['"]`,
    );
    return this.search(pattern).some((other) => other.file !== file);
  }
}
